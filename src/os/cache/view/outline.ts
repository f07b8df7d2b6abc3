/** The gauge of the items in each cache, unless they are few enough for shelves. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import type { Instance } from "../../../shared/view/plan-nodes.ts";
import { instancesOf, selectNodes } from "../../../shared/view/plan-nodes.ts";
import { readNames, readNumber } from "../../../shared/view/values.ts";
import { webDefaults } from "../../common/fact-names.ts";
import { cacheDefaults, cacheService } from "../fact-names.ts";
import type { CacheModel } from "./model.ts";
import { placeItems } from "./shelves.ts";
import { cacheOutlineStrings as labels } from "./strings.ts";

const cellsMax = 100;

/** The most items that the cache will hold: its size, unless its web servers ask for fewer. */
function countRoom(plan: Plan, { node, config }: Instance): number {
	const size = readNumber(config, "size", cacheDefaults.size);
	const itemCounts = instancesOf(plan, "web-server")
		.filter((server) => selectNodes(plan, readNames(server.config, "cache")).includes(node))
		.map((server) => readNumber(server.config, "items", webDefaults.items));
	return itemCounts.length === 0 ? size : Math.min(size, Math.max(readNumber(config, "warm"), ...itemCounts));
}

export function outline(plan: Plan): ServiceOutline {
	const shelves = placeItems(plan);
	if (shelves.length > 0) return { shelves };
	const places = instancesOf(plan, cacheService).map((cache) => {
		const slots = countRoom(plan, cache);
		if (slots > cellsMax) return placeGauge("items", cache.node, { legend: labels.barLegend });
		return placeGauge("items", cache.node, { kind: "cells", slots, legend: labels.cellLegend });
	});
	return { places };
}

export function readGauges(plan: Plan, caches: readonly CacheModel[]): readonly Gauge[] {
	return instancesOf(plan, cacheService).flatMap((cache) => {
		const contents = caches.find(({ node }) => node === cache.node)?.contents;
		if (!contents) return [];
		const amount = { value: contents.size, max: countRoom(plan, cache) };
		const tone = contents.size === 0 && contents.misses > 0 ? "bad" : "plain";
		return { place: placeId("items", cache.node), ...amount, texts: labels.items(amount), tone };
	});
}
