/** In a lab with only a few items: each cache's copies, and the versions in the database. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { isWipedSince } from "../../../shared/view/members.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readNames, readNumber } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { webDefaults } from "../../common/fact-names.ts";
import { serverService } from "../../database/fact-names.ts";
import { cacheService, firstVersion, itemName, listedItemsMax } from "../fact-names.ts";
import { type CacheModel, findLastWrite } from "./model.ts";
import { cacheStrings as labels } from "./strings.ts";

/** Empty if the lab has more items than a cache lists. */
export function listShelvedItems(plan: Plan): readonly string[] {
	const used = instancesOf(plan, "web-server")
		.filter(({ config }) => readNames(config, "cache").length > 0)
		.map(({ config }) => readNumber(config, "items", webDefaults.items));
	const count = Math.max(
		0,
		...used,
		...instancesOf(plan, cacheService).map(({ config }) => readNumber(config, "warm")),
	);
	return count > listedItemsMax ? [] : Array.from({ length: count }, (_, slot) => itemName(slot + 1));
}

/** No fact tells which of several servers has a version. */
function findOnlyDatabase(plan: Plan): readonly number[] {
	const servers = nodesWith(plan, serverService);
	return servers.length === 1 ? servers : [];
}

const textOf = (items: readonly string[], item: string, version: number): string =>
	items.length === 1 ? labels.version(version) : labels.itemVersion(item, version);

export function placeItems(plan: Plan): readonly ShelfPlace[] {
	const items = listShelvedItems(plan);
	if (items.length === 0) return [];
	const sample = textOf(items, itemName(items.length), 99);
	const look = { owner: "node", slots: items.length, sample, noun: labels.noun, showsGaps: true } as const;
	return [
		...nodesWith(plan, cacheService).map((node) => ({
			...look,
			id: placeId("copies", node),
			nodes: [node],
			hasNote: true,
		})),
		...findOnlyDatabase(plan).map((node) => ({ ...look, id: placeId("originals", node), nodes: [node] })),
	];
}

function readCopies({ node, contents }: CacheModel, items: readonly string[]): Shelf {
	const rows = items.map((item) => contents?.rows.find((row) => row.item === item));
	const tokens = rows.flatMap((row, slot): Token | readonly Token[] => {
		if (!row?.copy) return [];
		return {
			slot,
			text: textOf(items, row.item, row.copy.version),
			state: row.isStale ? "bad" : "held",
			legend: row.isStale ? labels.legends.stale : labels.legends.latest,
			description: `${row.item}, ${labels.copy(row)}`,
			event: contents?.eventIndex,
			eventNote: labels.latestContents,
		};
	});
	const place = placeId("copies", node);
	if (contents === null || items.length > 1) return { place, tokens };
	const copy = rows[0]?.copy;
	return { place, tokens, note: { texts: copy ? labels.expires(copy.leftUs) : [labels.noCopy], tone: "plain" } };
}

export function readItems(props: CaptionProps, caches: readonly CacheModel[]): readonly Shelf[] {
	const items = listShelvedItems(props.plan);
	if (items.length === 0) return [];
	const rows = caches.flatMap(({ contents }) => contents?.rows ?? []);
	const tokens = items.map((item, slot): Token => {
		const write = findLastWrite(props, item);
		const cached = rows.flatMap((row) => (row.item === item && row.copy ? [row.copy.version] : []));
		const version = Math.max(write?.value.version ?? firstVersion, ...cached);
		return {
			slot,
			text: textOf(items, item, version),
			state: "held",
			legend: labels.legends.latest,
			description: `${item}, ${labels.version(version)}`,
			event: write?.index,
		};
	});
	const originals = findOnlyDatabase(props.plan)
		.filter((node) => props.facts.length > 0 && !isWipedSince(props, { node, atUs: 0 }))
		.map((node) => ({ place: placeId("originals", node), tokens }));
	return [...caches.map((cache) => readCopies(cache, items)), ...originals];
}
