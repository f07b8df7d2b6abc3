/** Helpers for the gauges of services. Pure. */

import type { GaugePlace } from "./outline.ts";
import { gaugeStrings as labels } from "./strings.ts";

/** @param gauge tells the gauges of one node apart */
export const placeId = (gauge: string, node: number): string => `${gauge}:${node}`;

type Look = Pick<GaugePlace, "legend"> & Partial<Pick<GaugePlace, "kind" | "slots">>;

/** A bar, unless `look` says otherwise. */
export function placeGauge(gauge: string, node: number, look: Look): GaugePlace {
	return { id: placeId(gauge, node), node, kind: "bar", slots: 1, ...look };
}

export const busyPlace = (node: number, limitRatio?: number): GaugePlace =>
	placeGauge("busy", node, { legend: limitRatio === undefined ? labels.busyLegend : labels.limitedLegend });
