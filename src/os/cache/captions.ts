/** Captions for look-aside caches: their items and hits, or their stale copies. Pure. */

import { formatThousands } from "../../shared/units.ts";
import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { findOverload } from "../../shared/view/gauges.ts";
import type { Detail } from "../../shared/view/shelves.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";
import { cacheService } from "./fact-names.ts";
import { type CacheModel, cacheFacts, countStale, readCaches } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readItems } from "./view/shelves.ts";
import { cacheStrings as labels } from "./view/strings.ts";

export { profiles } from "./profile.ts";

function describeCache({ contents }: CacheModel): Caption | null {
	if (contents === null) return null;
	if (countStale(contents) > 0) return bad(labels.staleCopies(countStale(contents)));
	if (contents.did === "refuse" && contents.version !== null) return warning(labels.refused(contents.version));
	return plain(contents.size === 0 ? labels.empty : labels.caption(contents.size, contents));
}

function describeBesideGauge(cache: CacheModel): Caption | null {
	const caption = describeCache(cache);
	if (caption?.tone !== "plain") return caption;
	return cache.contents?.hits ? plain(labels.hitsSoFar(cache.contents)) : null;
}

function listDetails({ contents }: CacheModel): readonly Detail[] {
	if (contents === null) return [];
	return [
		{ label: labels.details.size, text: labels.fill(contents.size, contents.capacity) },
		{ label: labels.details.lookups, text: labels.lookups(contents), event: contents.eventIndex },
		{ label: labels.details.refused, text: formatThousands(contents.refused) },
		...contents.rows.map((row) => ({ label: row.item, text: labels.copy(row) })),
	];
}

export const captions: CaptionSource = {
	services: [cacheService],
	factNames: cacheFacts,
	outline,
	read(props) {
		const caches = readCaches(props);
		const overload = caches.every(({ contents }) => contents?.size === 0)
			? findOverload(props, "db-server")
			: undefined;
		return {
			byNode: captionEach(caches, describeCache),
			besideGauges: captionEach(caches, describeBesideGauge),
			gauges: readGauges(props.plan, caches),
			shelves: readItems(props, caches),
			detailsOf: (node) => caches.filter((cache) => cache.node === node).flatMap(listDetails),
			conclusion: overload && { text: labels.overloads(overload.length, overload.name), isProblem: true },
		};
	},
};
