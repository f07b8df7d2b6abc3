/** The legend's entries for tokens, arrows, flows, gauges and timers. Pure. */

import { groupBy } from "../../../shared/group-by.ts";
import type { Arrow, Token } from "../../../shared/view/shelves.ts";
import { boxAround } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import type { GaugeRoom } from "../flow-view.ts";
import type { LegendEntry } from "../legend-entry.ts";
import { rackKey } from "../racks/rack-key.ts";
import { paintMessage, paintTimerRing } from "../small-symbols.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { paintRelationArrow } from "./arrow-painter.ts";
import { paintFlowArrow } from "./flow-painter.ts";
import { type DrawnFlow, drawnFlows } from "./flow-scene.ts";
import { paintBar, paintCell, paintDot } from "./gauge-marks.ts";
import { drawnTokens } from "./shelf-scene.ts";
import { paintTokenMark, tokenColourOf } from "./token-marks.ts";

const labels = drawingLabels.topologyLegend;
const origin = { x: 0, y: 0 };
const wideSymbolPx = 34;
const smallSymbolPx = 14;

function flowEntry(text: string, failure: DrawnFlow["failure"]): LegendEntry {
	const points = [-wideSymbolPx / 2 + 2, wideSymbolPx / 2 + 2].map((x) => ({ x, y: 0 }));
	return {
		text,
		widthPx: wideSymbolPx,
		paint: (surface, palette) => paintFlowArrow(surface, { points, widthPx: 5, failure }, palette),
	};
}

const dotEntry = (text: string, isAbandoned: boolean): LegendEntry => ({
	text,
	widthPx: smallSymbolPx,
	paint: (surface, palette) => paintDot({ surface, palette }, origin, smallSymbolPx, isAbandoned),
});

function gaugeEntry({ form, place: { legend: text } }: GaugeRoom, hasLimit: boolean): LegendEntry {
	switch (form) {
		case "queue":
			return dotEntry(text, false);
		case "cells":
			return {
				text,
				widthPx: smallSymbolPx,
				paint: (surface, palette) => paintCell({ surface, palette }, origin, smallSymbolPx, palette.good),
			};
		case "bar": {
			const area = { x: -wideSymbolPx / 2, y: -5, width: wideSymbolPx, height: 10 };
			const amount = { value: 3, max: 10, limit: hasLimit ? 8 : undefined, tone: "plain" } as const;
			return { text, widthPx: wideSymbolPx, paint: (surface, palette) => paintBar({ surface, palette }, area, amount) };
		}
	}
}

export const timerEntry = (names: readonly string[]): LegendEntry => ({
	text: labels.timer(names.join(", ")),
	widthPx: smallSymbolPx + 2,
	paint: (surface, palette) => paintTimerRing(surface, { ...origin, radius: smallSymbolPx / 2 }, 0.7, palette),
});

/** @param name with its service, as in `snapshot.marker` */
const markedMessageEntry = (name: string): LegendEntry => ({
	text: name.slice(name.indexOf(".") + 1),
	widthPx: smallSymbolPx + 2,
	paint: (surface, palette) =>
		paintMessage(surface, { form: "message", isCopy: false, isMarked: true }, { ...origin, sizePx: 8 }, palette),
});

type KeyedLook = Pick<Token, "state" | "hue" | "legend">;

/** The end of a long key is cut off, so trouble comes before the states that pass. */
const stateOrder: readonly Token["state"][] = [
	"held",
	"done",
	"active",
	"bad",
	"missing",
	"new",
	"unreachable",
	"pending",
	"moved",
];
const marksPerEntryMax = 2;
const markPitchPx = smallSymbolPx + 3;

function tokenEntry(text: string, looks: readonly KeyedLook[]): LegendEntry {
	const marks = [...new Map(looks.map((look) => [`${look.state} ${tokenColourOf(look)}`, look])).values()].slice(
		0,
		marksPerEntryMax,
	);
	const size = { width: smallSymbolPx, height: smallSymbolPx };
	return {
		text,
		widthPx: marks.length * markPitchPx,
		paint(surface, palette) {
			for (const [index, look] of marks.entries())
				paintTokenMark(
					{ surface, palette },
					boxAround({ x: (index - (marks.length - 1) / 2) * markPitchPx, y: 0 }, size),
					look,
				);
		},
	};
}

function arrowEntry({ legend: text, kind }: Arrow): LegendEntry {
	const points = [-smallSymbolPx, smallSymbolPx].map((x) => ({ x, y: 0 }));
	return {
		text,
		widthPx: smallSymbolPx * 2,
		paint: (surface, palette) => paintRelationArrow({ surface, palette }, { kind, points }),
	};
}

function shelfKey(layout: TopologyLayout, scene: TopologyScene): readonly LegendEntry[] {
	const tiles = scene.nodes.flatMap(({ tile, state }, node) =>
		state === "up" && layout.vertices[node]?.item.kind === "summary" ? (tile ?? []) : [],
	);
	const looks = [...drawnTokens(layout, scene), ...tiles].sort(
		(a, b) => stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state),
	);
	const byLegend = Map.groupBy(looks, ({ legend }) => legend);
	const arrows = new Map(scene.arrows?.map((arrow) => [arrow.legend, arrow]));
	return [
		...[...byLegend].map(([text, alike]) => tokenEntry(text, alike)),
		...[...arrows.values()].filter(({ legend }) => !byLegend.has(legend)).map(arrowEntry),
	];
}

export function flowKey(layout: TopologyLayout, scene: TopologyScene): readonly LegendEntry[] {
	if (layout.kind === "racks") return rackKey(layout, scene, shelfKey(layout, scene));
	const flows = drawnFlows(layout, scene);
	const gauges = new Map(scene.gauges?.map((gauge) => [gauge.place, gauge]));
	// A bar that stands in for cells or a queue is explained by its own text.
	const rooms = layout.items
		.flatMap(({ card }) => [card?.gauges ?? [], card?.queue ?? []].flat())
		.filter(({ place, form }) => gauges.has(place.id) && form === place.kind);
	const entriesOf = (some: readonly GaugeRoom[]): readonly LegendEntry[] =>
		groupBy(some, ({ place }) => place.legend).map(([room]) =>
			gaugeEntry(room, gauges.get(room.place.id)?.limit !== undefined),
		);
	const hasAbandoned = rooms.some(({ form, place }) => form === "queue" && gauges.get(place.id)?.abandoned);
	return [
		...shelfKey(layout, scene),
		...(layout.outline?.markedNames.map(markedMessageEntry) ?? []),
		...(flows.length > 0 ? [flowEntry(labels.flow, undefined)] : []),
		...(flows.some(({ failure }) => failure !== undefined) ? [flowEntry(labels.failingFlow, "error")] : []),
		// The end of a long key is cut off, and the other gauges have texts of their own.
		...entriesOf(rooms.filter(({ form }) => form === "queue")),
		...(hasAbandoned ? [dotEntry(labels.abandoned, true)] : []),
		...entriesOf(rooms.filter(({ form }) => form !== "queue")),
	];
}
