/**
 * The legend of a topology, for the window and for exports. It is derived from the scene, and paints each symbol with
 * the function that the drawing uses. Pure.
 */

import { groupBy } from "../../shared/group-by.ts";
import type { MessageForm, MessageStyle } from "../flights.ts";
import { closed, cornersOf } from "../geometry/polygons.ts";
import { drawingLabels } from "../labels.ts";
import { type NodeState, nodeStates } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { hasWrongClock } from "./clocks/clock-reading.ts";
import { isClient } from "./flow-layout/blocks.ts";
import { flowKey } from "./flow-painter/flow-key.ts";
import { sceneForLayout } from "./flow-painter/flow-scene.ts";
import { paintGroupIcon, paintTile } from "./group-painter.ts";
import { displayName } from "./item-sizes.ts";
import type { LegendEntry } from "./legend-entry.ts";
import { drawnSwitches, linkLines } from "./link-lines.ts";
import { bundleWidthPx, detourPaths } from "./link-painter.ts";
import { paintDetourBand, paintLinkArrowhead, paintLinkMark, paintStrand } from "./link-symbols.ts";
import { hasSuspicionBadge, isTroubled, paintRings, suspicionStateOf } from "./node-painter.ts";
import { paintAlertBadge, paintNodeSymbol, paintStateBadge, roleSymbolKey } from "./node-symbol.ts";
import { noGroup } from "./partition/partition-groups.ts";
import { paintFloor, paintGroupLetter, paintWall } from "./partition/partition-painter.ts";
import { paintClock, paintLoadBar, paintMessage, paintQueueBadge } from "./small-symbols.ts";
import type { TopologyLayout } from "./topology-layout.ts";
import { isSpareTile } from "./topology-model.ts";
import {
	type DirectionState,
	directionStates,
	type Emphasis,
	type NodeLook,
	type TopologyScene,
} from "./topology-scene.ts";

export type { LegendEntry };

/** A narrow bar shows only the start of a legend, so the symbols that need no explanation come last. */
export interface TopologyLegend {
	/** The flows and gauges. The window always shows these. */
	readonly key: readonly LegendEntry[];
	readonly notable: readonly LegendEntry[];
	readonly ordinary: readonly LegendEntry[];
}

export const legendSymbolHeightPx = 16;

const labels = drawingLabels.topologyLegend;
const origin = { x: 0, y: 0 };
const iconWidthPx = 16;
const lineWidthPx = 28;
const sampleLine = [-lineWidthPx / 2, lineWidthPx / 2].map((x) => ({ x, y: 0 }));
const namedRolesMax = 3;
const basicForms = ["message", "reply", "lost"] as const;

const icon = (text: string, paint: LegendEntry["paint"]): LegendEntry => ({ text, widthPx: iconWidthPx, paint });
const line = (text: string, paint: LegendEntry["paint"]): LegendEntry => ({ text, widthPx: lineWidthPx, paint });
const when = (isShown: boolean, ...entries: readonly LegendEntry[]): readonly LegendEntry[] => (isShown ? entries : []);

const messageEntry = (text: string, form: MessageForm, isCopy = false): LegendEntry =>
	icon(text, (surface, palette) => paintMessage(surface, { form, isCopy }, { ...origin, sizePx: 7 }, palette));

const stateEntry = (state: NodeState, text: string = drawingLabels.nodeStates[state]): LegendEntry =>
	icon(text, (surface, palette) => {
		if (state === "down") paintNodeSymbol(surface, { ...origin, radius: 9, role: "server", state }, palette);
		else paintStateBadge(surface, state, { ...origin, radius: 8 }, palette);
	});

const linkEntry = (state: DirectionState): LegendEntry =>
	line(labels.links[state], (surface, palette) => {
		paintStrand(surface, sampleLine, { state, widthPx: 1.8, opacity: 1 }, palette);
		paintLinkMark(surface, state, { ...origin, sizePx: 8 }, palette);
	});

const ringEntry = (text: string, emphasis: Emphasis): LegendEntry =>
	icon(text, (surface, palette) =>
		paintRings({ surface, palette }, { ...origin, radius: 4, role: "client" }, emphasis),
	);

/** One load of each colour. */
const sampleLoadRatios = [0.4, 0.7, 0.95];

function loadEntry(
	text: string,
	paintSample: (
		surface: Surface,
		palette: DrawingPalette,
		sample: { readonly x: number; readonly loadRatio: number },
	) => void,
): LegendEntry {
	const pitchPx = iconWidthPx + 1;
	return {
		text,
		widthPx: sampleLoadRatios.length * pitchPx,
		paint(surface, palette) {
			for (const [i, loadRatio] of sampleLoadRatios.entries())
				paintSample(surface, palette, { x: (i - (sampleLoadRatios.length - 1) / 2) * pitchPx, loadRatio });
		},
	};
}

const entries = {
	message: messageEntry(drawingLabels.request, "message"),
	reply: messageEntry(drawingLabels.reply, "reply"),
	lost: messageEntry(drawingLabels.lost, "lost"),
	held: messageEntry(drawingLabels.held, "held"),
	duplicate: messageEntry(drawingLabels.copy, "message", true),
	routine: icon(labels.routine, (surface, palette) =>
		paintMessage(surface, { form: "message", isCopy: false, isRoutine: true }, { ...origin, sizePx: 8 }, palette),
	),
	troubled: icon(labels.troubled, (surface, palette) => paintAlertBadge(surface, { ...origin, radius: 8 }, palette)),
	wall: line(drawingLabels.partition, (surface, palette) => {
		const outline = cornersOf({ left: -11, top: -5, right: 11, bottom: 5 });
		paintFloor(surface, outline, palette);
		paintWall(surface, { points: closed(outline), widthPx: 5 }, palette);
	}),
	ungrouped: { text: labels.ungrouped, widthPx: 0, paint: () => {} },
	letter: icon(labels.letter, (surface, palette) => paintGroupLetter(surface, 0, { ...origin, radius: 8 }, palette)),
	oneWay: line(labels.oneWay, (surface, palette) => {
		paintStrand(surface, sampleLine, { state: "up", widthPx: 1.8, opacity: 1 }, palette);
		paintLinkArrowhead(surface, sampleLine, 0.9, palette.faint);
	}),
	detour: line(labels.detour, (surface, palette) => {
		paintDetourBand(surface, [sampleLine], palette);
		paintLinkArrowhead(surface, sampleLine, 0.68, palette.message);
	}),
	bundle: line(labels.bundle, (surface, palette) =>
		paintStrand(surface, sampleLine, { state: "up", widthPx: bundleWidthPx, opacity: 1 }, palette),
	),
	load: loadEntry(labels.load, (surface, palette, { x, loadRatio }) =>
		paintLoadBar(surface, { x: x - 7, y: -4, width: 14, height: 8 }, loadRatio, palette),
	),
	tile: loadEntry(labels.tile, (surface, palette, { x, loadRatio }) =>
		paintTile({ surface, palette }, { x, y: 0, radius: 7 }, { state: "up", loadRatio }),
	),
	expand: icon(labels.collapsedGroup, (surface, palette) =>
		paintGroupIcon({ surface, palette }, "summary", { ...origin, sizePx: 14 }),
	),
	collapse: icon(labels.expandedGroup, (surface, palette) =>
		paintGroupIcon({ surface, palette }, "grid", { ...origin, sizePx: 14 }),
	),
	queue: icon(labels.queue, (surface, palette) => paintQueueBadge(surface, "3", { ...origin, sizePx: 11 }, palette)),
	clock: icon(labels.clock, (surface, palette) => paintClock(surface, { ...origin, sizePx: 14 }, palette.warning)),
	selected: ringEntry(labels.selected, { isSelected: true }),
	marked: ringEntry(labels.marked, { isMarked: true }),
};

export const plainLinkEntry: LegendEntry = linkEntry("up");

/** The meaning of a marked node in a walkthrough. */
export const changedEntry: LegendEntry = { ...entries.marked, text: "changed" };

/** Roles that look alike share an entry. */
function roleEntries(roles: readonly string[]): readonly LegendEntry[] {
	return groupBy([...new Set(roles)], roleSymbolKey).map((alike) => {
		const names = [...alike.slice(0, namedRolesMax).map(displayName), ...(alike.length > namedRolesMax ? ["…"] : [])];
		const symbol = { ...origin, radius: 8, role: alike[0] ?? "" };
		return icon(names.join(", "), (surface, palette) => paintNodeSymbol(surface, symbol, palette));
	});
}

/** A client whose requests fail has the same badge as a faulty node, but is not at fault. */
function troubleEntries(nodes: readonly NodeLook[]): readonly LegendEntry[] {
	const troubled = nodes.filter(isTroubled);
	const hasOnlyClients = troubled.every((node) => isClient(node) && node.faults === undefined);
	return when(troubled.length > 0, { ...entries.troubled, ...(hasOnlyClients && { text: labels.failingClient }) });
}

export interface LegendSource {
	readonly layout: TopologyLayout;
	readonly scene: TopologyScene;
	/** Of the drawn messages. */
	readonly messages: readonly MessageStyle[];
	/** The basic message symbols to list. By default all, because they come and go in every frame. */
	readonly forms?: readonly MessageForm[];
	/** The rings mark only the nearest causes and effects. */
	readonly isConeNarrowed?: boolean;
}

/** Every symbol of the drawing. */
export function legendOf(source: LegendSource): TopologyLegend {
	const { layout, messages, forms = basicForms, isConeNarrowed = false } = source;
	const scene = sceneForLayout(layout, source.scene);
	const nodes = scene.nodes.filter(
		(_, node) => layout.vertices[node] !== undefined && !isSpareTile(layout.vertices[node].item),
	);
	const lines = linkLines(layout, scene);
	const strands = lines.flatMap((drawn) => drawn.strands);
	const linkStates = new Set(strands.map(({ state }) => state));
	const states = new Set(nodes.map(({ state }) => state));
	for (const node of nodes.filter(hasSuspicionBadge)) states.add(suspicionStateOf(node));
	const leaderTitle = nodes.find((node) => node.leaderTitle !== undefined)?.leaderTitle;
	const leaderText = leaderTitle === undefined ? undefined : labels.titledLeader(leaderTitle);
	const emphases: readonly Emphasis[] = [...nodes, ...lines];
	const hasCone = (side: "past" | "future"): boolean => emphases.some(({ cone }) => cone === side || cone === "both");
	const hasKind = (kind: string): boolean => layout.items.some((item) => item.kind === kind);
	const hasBundle = lines.some(
		({ kind, strands }) => kind === "edge" && strands.some(({ linkCount }) => linkCount > 1),
	);
	const detours = when(detourPaths(layout, scene).length > 0, entries.detour);
	const notable = [
		...basicForms.filter((form) => forms.includes(form)).map((form) => entries[form]),
		...when(
			messages.some(({ form }) => form === "held"),
			entries.held,
		),
		...when(
			messages.some(({ isCopy }) => isCopy),
			entries.duplicate,
		),
		...when(
			messages.some(({ isRoutine }) => isRoutine),
			entries.routine,
		),
		...troubleEntries(nodes),
		...when(layout.boundary !== undefined, entries.wall),
		...when(layout.boundary?.outsideGroup === noGroup, entries.ungrouped),
		...directionStates.filter((state) => state !== "up" && linkStates.has(state)).map(linkEntry),
		...when(
			strands.some(({ isOneWay }) => isOneWay),
			entries.oneWay,
		),
		...(layout.kind === "wiring" ? detours : []),
		...when(hasCone("past"), ringEntry(isConeNarrowed ? labels.nearestCauses : labels.causes, { cone: "past" })),
		...when(hasCone("future"), ringEntry(isConeNarrowed ? labels.nearestEffects : labels.effects, { cone: "future" })),
		...nodeStates
			.filter((state) => state !== "up" && states.has(state))
			.toReversed()
			.map((state) => stateEntry(state, state === "leader" ? leaderText : undefined)),
		...when(
			nodes.some(({ loadRatio }) => loadRatio !== null),
			entries.load,
		),
		...when(layout.kind === "wiring" && nodes.some(({ queueLength }) => queueLength > 0), entries.queue),
		...when(nodes.some(hasWrongClock), entries.clock),
	];
	const ordinary = [
		...when(hasKind("folded"), { ...entries.expand, text: labels.foldedGroup }),
		...when(hasKind("summary") && layout.kind !== "racks", entries.tile, entries.expand),
		...when(hasKind("grid"), entries.collapse),
		...when(layout.boundary?.enclosures[0]?.letterAt !== undefined, entries.letter),
		...when(linkStates.has("up"), plainLinkEntry),
		...when(hasBundle, entries.bundle),
		...roleEntries([...nodes, ...drawnSwitches(layout, scene)].map(({ role }) => role)),
		...when(
			emphases.some(({ isSelected }) => isSelected),
			entries.selected,
		),
		...when(
			emphases.some(({ isMarked }) => isMarked),
			entries.marked,
		),
	];
	const key = layout.kind === "wiring" ? [] : [...detours, ...flowKey(layout, scene)];
	return { key, notable, ordinary };
}
