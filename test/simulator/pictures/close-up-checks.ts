/** Lays out a close-up, and compares its lines and labels with the raw events of the run. */
import { expect } from "vitest";
import { type Box, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { type ArrowLayout, layOutArrows } from "../../../src/drawing/state-timeline/close-up/arrow-layout.ts";
import type { ArrowLine } from "../../../src/drawing/state-timeline/close-up/arrow-lines.ts";
import { closeUpNote } from "../../../src/drawing/state-timeline/close-up/close-up-note.ts";
import { stretchedAxis } from "../../../src/drawing/state-timeline/close-up/stretched-axis.ts";
import { linearAxis } from "../../../src/drawing/state-timeline/time-axis.ts";
import type { StateTimelineData } from "../../../src/drawing/state-timeline/timeline-data.ts";
import { measurePrintText as measure } from "../../../src/drawing/state-timeline/timeline-style.ts";
import type { CloseUpSource, FramedCloseUp } from "../../../src/engine/story/close-up/read-close-up.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import type { ToldRun } from "../../support/runs/told-run.ts";
import { arrivalUs, type RunTruth, type TrueMessage } from "../story/run-truth.ts";

const edges = { leftPx: 112, rightPx: 692 };
const lanePx = 15;

export const sourceOf = (run: ToldRun): CloseUpSource => ({
	plan: run.plan,
	services: serviceTables,
	source: (range) => run.eventsIn(range),
	untilUs: run.untilUs,
	isClient: (node) => /client|crowd/.test(run.plan.nodes[node]?.role ?? ""),
});

/** A timeline in which no node has a state. */
export const dataOf = (frame: FramedCloseUp): StateTimelineData => ({
	...frame,
	headUs: frame.toUs,
	nodes: [],
	problems: [],
	bands: [],
	bandsOmitted: 0,
	work: null,
	outages: [],
	failedChecks: [],
	points: [],
});

function endOf(message: TrueMessage, toUs: number): { readonly fate: string; readonly atUs: number } {
	if (arrivalUs(message) <= toUs) return { fate: "delivered", atUs: arrivalUs(message) };
	const drop = message.drops.find(({ atUs }) => atUs <= toUs);
	if (drop === undefined) return { fate: "inTransit", atUs: toUs };
	return { fate: drop.fields.reason === "nodeDown" ? "lostAtReceiver" : "lostOnTheWay", atUs: drop.atUs };
}

interface Truth {
	/** In the range, or in transit at its start. */
	readonly sent: readonly TrueMessage[];
	readonly fromUs: number;
	readonly toUs: number;
	/** The node whose lane touches this height. */
	nodeAt(y: number): string | undefined;
}

function expectTrueLines(lines: readonly ArrowLine[], { sent, fromUs, toUs, nodeAt }: Truth): void {
	const ends: { readonly x: number; readonly atUs: number }[] = [];
	for (const { arrow, from, to, fate } of lines) {
		const message = sent.find(({ index }) => index === arrow.index)!;
		const end = endOf(message, toUs);
		const isDelivered = end.fate === "delivered";
		const aheadY = to.y + Math.sign(to.y - from.y) * (lanePx - 1);
		const behindY = from.y - Math.sign(to.y - from.y) * (lanePx - 1);
		expect([nodeAt(behindY), nodeAt(aheadY), fate]).toEqual([message.from, message.to, end.fate]);
		expect(nodeAt(from.y) !== undefined, "it starts at a lane").toBe(message.atUs >= fromUs);
		expect(nodeAt(to.y) !== undefined, "it touches a lane").toBe(isDelivered);
		if (message.call !== null) expect(arrow.kind).not.toBe("message");
		const together = sent.filter(
			(one) => one.atUs === message.atUs && one.from === message.from && one.to === message.to,
		);
		expect(arrow.count).toBeLessThanOrEqual(together.filter((one) => endOf(one, toUs).fate === fate).length);
		ends.push({ x: from.x, atUs: Math.max(fromUs, message.atUs) });
		if (end.atUs > message.atUs) ends.push({ x: to.x, atUs: end.atUs });
	}
	expect(ends.filter((a) => ends.some((b) => Math.sign(a.x - b.x) !== Math.sign(a.atUs - b.atUs)))).toEqual([]);
}

function expectClearLabels({ labels }: ArrowLayout, lanes: readonly Box[], bounds: Box): void {
	const boxes = [...lanes, ...labels.map(({ box }) => box)];
	for (const { box, rows } of labels) {
		expect(boxes.filter((other) => overlapArea(box, other) > 0)).toEqual([box]);
		expect(overlapArea(box, bounds)).toBeCloseTo(overlapArea(box, box));
		expect(Math.max(...rows.map((row) => measure(row)))).toBeLessThan(box.right - box.left);
	}
}

/** Checks it as an export draws it, and as the window does. */
export function expectTrueCloseUp(frame: FramedCloseUp, truth: RunTruth): void {
	const { fromUs, toUs } = frame;
	const { arrows } = frame.closeUp!;
	const data = dataOf(frame);
	const sentWithin = truth.messages.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs);
	const carried = truth.messages.filter((one) => one.atUs < fromUs && endOf(one, fromUs).fate === "inTransit");
	const sent = [...carried, ...sentWithin];
	const nodes = [...new Set(arrows.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
	expect(nodes.length).toBeLessThanOrEqual(10);
	expect(arrows.length).toBeLessThanOrEqual(24);
	for (const axis of [stretchedAxis(data, edges, []), linearAxis(data, edges)]) {
		const pitchPx = axis.isToScale ? 30 : 54;
		const bounds = { left: edges.leftPx, right: edges.rightPx, top: 0, bottom: nodes.length * pitchPx };
		const lanes = nodes.map((_, row) => ({ ...bounds, top: row * pitchPx, bottom: row * pitchPx + lanePx }));
		const laneOf = (node: number): Box => lanes[nodes.indexOf(node)]!;
		const nodeAt = (y: number) => truth.names[nodes[lanes.findIndex(({ top, bottom }) => y >= top && y <= bottom)]!];
		const layout = layOutArrows({ arrows, axis, toUs, laneOf, obstacles: [], bounds, measure });
		expect(layout.lines).toHaveLength(arrows.length);
		expect(layout.labels).not.toHaveLength(0);
		expectTrueLines(layout.lines, { sent, fromUs, toUs, nodeAt });
		expectClearLabels(layout, lanes, bounds);
		const [, omitted = "0"] = /(?:^|\. )([\d,]+) [^.]*left out/.exec(closeUpNote(data, layout)) ?? [];
		const drawnCount = arrows.reduce((sum, { count, sentUs }) => sum + (sentUs < fromUs ? 0 : count), 0);
		expect(drawnCount + Number(omitted.replaceAll(",", ""))).toBe(sentWithin.length);
	}
}
