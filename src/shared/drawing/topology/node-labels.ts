/**
 * The text and font sizes of a node's label: name, state with warnings, and local clock. Details are dropped when space is short.
 * Shared by the window and exports. Pure.
 */

import { drawingLabels } from "../labels.ts";
import { type NodeState, nodeTones, type Tone } from "../node-state.ts";
import { shortDuration } from "../time-scale.ts";

/**
 * Level of detail. 0: no label fits; 1: the name, plus an abnormal status or the clock skew if there is a spare line; 2: also a
 * normal status, the queue length and the skew; 3: also the local clock.
 */
export type LabelLevel = 0 | 1 | 2 | 3;

/** A part of a line that has one colour. */
export interface TextRun {
	readonly text: string;
	readonly tone: Tone | "ink" | "soft";
}

export interface LabelLine {
	/** The line's text style, a key of `LabelTypography`: `name` for the node's name, `word` for its status, `digits` for its clock. */
	readonly face: "name" | "word" | "digits";
	readonly runs: readonly TextRun[];
}

export interface NodeLabelData {
	readonly name: string;
	readonly state: NodeState;
	/** Estimated number of messages waiting for the CPU. */
	readonly queueLength: number;
	/** Number of nodes that suspect it or consider it dead. */
	readonly suspicionCount: number;
	/** Empty if unknown. */
	readonly clockText: string;
	readonly skewUs: number;
}

/** Smaller skews are not shown. */
const shownSkewUsMin = 500;

export function skewText(skewUs: number): string {
	return Math.abs(skewUs) < shownSkewUsMin ? "" : `${skewUs > 0 ? "+" : "−"}${shortDuration(Math.abs(skewUs))}`;
}

/**
 * The lines of a node's label. With room for only one line, an abnormal state colours the name; otherwise the state is spelled out.
 * @param hasSpareLine whether a level 1 label has room for a second line
 */
export function nodeLabelLines(
	{ name, state, queueLength, suspicionCount, clockText, skewUs }: NodeLabelData,
	level: LabelLevel,
	hasSpareLine = true,
): readonly LabelLine[] {
	if (level <= 1 && !hasSpareLine) return [{ face: "name", runs: [{ text: name, tone: state === "up" ? "ink" : nodeTones[state] }] }];
	const warnings: TextRun[] = [];
	if (suspicionCount > 0) warnings.push({ text: drawingLabels.suspectedBy(suspicionCount), tone: "warning" });
	if (level >= 2 && queueLength > 0) warnings.push({ text: drawingLabels.queue(queueLength), tone: "warning" });
	const showsState = state !== "suspected" && (level >= 2 || state !== "up");
	const statusRuns: readonly TextRun[] = showsState ? [{ text: drawingLabels.nodeStates[state], tone: nodeTones[state] }, ...warnings] : warnings;
	const skew = skewText(skewUs);
	const clockRuns: TextRun[] = [];
	if (level >= 3 && clockText !== "" && state !== "down") clockRuns.push({ text: clockText, tone: "soft" });
	// A single spare line shows the skew only if there is no status to show.
	if ((level >= 2 || statusRuns.length === 0) && skew !== "" && state !== "down") clockRuns.push({ text: skew, tone: "warning" });
	// If the clock does not need the third line, split a long status line in two.
	const splitsStatus = level >= 3 && clockRuns.length === 0 && showsState && warnings.length > 0;
	const statusLines = splitsStatus ? [statusRuns.slice(0, 1), warnings] : statusRuns.length === 0 ? [] : [statusRuns];
	return [
		{ face: "name", runs: [{ text: name, tone: "ink" }] },
		...statusLines.map((runs) => ({ face: "word", runs }) as const),
		...(clockRuns.length === 0 ? [] : [{ face: "digits", runs: clockRuns } as const]),
	];
}

/** Font sizes in pixels: `name` for the node's name, `word` for its status, `digits` for its clock. */
export interface LabelTypography {
	readonly name: number;
	readonly word: number;
	readonly digits: number;
	readonly lineHeight: number;
}

/** Font sizes for the label of a node with this radius. @param scale the text scale of the surrounding page */
export function labelTypography(radius: number, scale = 1): LabelTypography {
	const name = Math.min(16 * scale, Math.max(11.5 * scale, radius * 0.5));
	return { name, word: Math.max(11.5 * scale, name * 0.84), digits: Math.max(11 * scale, name * 0.76), lineHeight: name * 1.16 };
}

/** Gap between the runs of a line, relative to the font size. */
export const runGapRatio = 0.5;
