/** The legend's entries for the racks: cores, cells and arrows. Pure. */

import type { CoreTask } from "../../../shared/view/computer.ts";
import { boxAround } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { paintStyledArrow } from "../flow-painter/arrow-painter.ts";
import type { LegendEntry } from "../legend-entry.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { type CellLook, copyMarkOf, paintCell } from "./cell-painter.ts";
import { type RackArrow, rackArrows } from "./rack-arrows.ts";
import { styleOfArrow } from "./rack-painter.ts";
import type { RackView } from "./rack-view.ts";
import { paintPill } from "./row-painter.ts";
import { fillRows, type Row } from "./row-scene.ts";

const labels = drawingLabels.racks;
const symbolSize = { width: 24, height: 13 };
const symbolBox = boxAround({ x: 0, y: 0 }, symbolSize);
const widthPx = symbolSize.width + 2;

const pillEntry = (text: string, task?: Pick<CoreTask, "percent" | "state">): LegendEntry => ({
	text,
	widthPx,
	paint: (surface, palette) => paintPill({ surface, palette }, symbolBox, task),
});

const cellEntry = (text: string, look: CellLook): LegendEntry => ({
	text,
	widthPx,
	paint: (surface, palette) => paintCell({ surface, palette }, symbolBox, look),
});

function arrowEntry(text: string, kind: RackArrow["kind"]): LegendEntry {
	const points = [symbolBox.left, symbolBox.right].map((x) => ({ x, y: 0 }));
	const paint: LegendEntry["paint"] = (surface, palette) =>
		paintStyledArrow({ surface, palette }, { points }, styleOfArrow({ kind }));
	return { text, widthPx, paint };
}

function pillEntries(rows: readonly Row[]): readonly LegendEntry[] {
	const pills = rows.flatMap((row) => row.pills);
	const tasks = pills.flatMap(({ task }) => task ?? []);
	const percent = tasks.some((task) => task.percent !== null) ? 55 : null;
	return [
		...(pills.length > 0 ? [pillEntry(labels.key.core)] : []),
		...(tasks.length > 0 ? [pillEntry(labels.key.process, { percent, state: "running" })] : []),
		...(tasks.some(({ state }) => state === "takeover")
			? [pillEntry(labels.key.takenOver, { percent, state: "takeover" })]
			: []),
	];
}

/** Explains the number after a row of copies, with the first one as its example. */
function omittedEntries(rows: readonly Row[]): readonly LegendEntry[] {
	const count = rows.find(({ omittedCount }) => omittedCount > 0)?.omittedCount;
	if (count === undefined) return [];
	const text = labels.more(count);
	const sizePx = symbolSize.height;
	const paint: LegendEntry["paint"] = (surface, palette) =>
		surface.text(text, { x: 0, y: sizePx * 0.35, sizePx, weight: 600, anchor: "middle", fill: palette.soft });
	return [{ text: labels.key.omitted, widthPx: estimateWidth(text, sizePx), paint }];
}

function cellEntries({ machines }: RackView, { computer }: TopologyScene): readonly LegendEntry[] {
	const coreCount = Math.max(...[...machines.values()].map((place) => place.coreCount));
	const idle = { state: "up", coreCount, tasks: [] } as const;
	const contents = computer?.machines ?? [];
	const states = new Set(contents.flatMap(({ tasks }) => tasks.map(({ state }) => state)));
	const marks = new Set(contents.map(({ copies }) => copyMarkOf(copies)));
	const moved = (["takeover", "move", "backup"] as const).find((state) => states.has(state));
	const busy = (text: string, state: CoreTask["state"]) => cellEntry(text, { ...idle, tasks: [{ core: 0, state }] });
	return [
		...(states.has("running") ? [busy(labels.key.busy(coreCount), "running")] : []),
		...(moved === undefined ? [] : [busy(labels.key.tasks[moved], moved)]),
		...(["held", "new", "unreachable"] as const)
			.filter((copy) => marks.has(copy))
			.map((copy) => cellEntry(labels.key.copies[copy], { ...idle, copy })),
		cellEntry(labels.key.idle, idle),
	];
}

/** @param ofTokens the entries of the copies and blocks. The end of a long key is cut off, so the order matters. */
export function rackKey(
	layout: TopologyLayout,
	scene: TopologyScene,
	ofTokens: readonly LegendEntry[],
): readonly LegendEntry[] {
	const view = layout.racks;
	if (view === undefined) return ofTokens;
	const rows = fillRows(layout, scene);
	const kinds = new Set(rackArrows(view, rows, scene).map(({ kind }) => kind));
	const hasMoves = kinds.has("takeover") || kinds.has("move");
	const handovers = [
		...(kinds.has("shuffle") ? [arrowEntry(labels.key.shuffle, "shuffle")] : []),
		...(kinds.has("backup") ? [arrowEntry(labels.key.tasks.backup, "backup")] : []),
		...(hasMoves ? [arrowEntry(labels.key.moved, "move")] : []),
		...(kinds.has("copy") ? [arrowEntry(labels.key.copied, "copy")] : []),
	];
	const command = (["command", "result"] as const)
		.filter((kind) => kinds.has(kind))
		.map((kind) => arrowEntry(labels.key[kind], kind));
	// While blocks are counted, their colours need the explanation most.
	const isCounting = rows.some(({ copies }) => copies.some(({ state }) => state === "done" || state === "active"));
	const inRows = isCounting
		? [...ofTokens, ...handovers, ...pillEntries(rows), ...command, ...omittedEntries(rows)]
		: [...pillEntries(rows), ...ofTokens.slice(0, 1), ...handovers, ...command, ...ofTokens, ...omittedEntries(rows)];
	const entries = view.form === "cells" ? [...cellEntries(view, scene), ...handovers, ...command, ...ofTokens] : inRows;
	return entries.filter(({ text }, index) => entries.findIndex((other) => other.text === text) === index);
}
