/**
 * The account of a run as of a time. Only earlier occurrences are read, so neither a sentence nor a count reveals the
 * future. Three steps shorten it: nodes that did the same together, repetitions, and topics with too many lines.
 * None of them folds across the beginning of a phase (phases.ts). Pure.
 */

import { oneLine } from "../events/preview.ts";
import { groupBy } from "../group-by.ts";
import {
	importances,
	labelCharsMax,
	longLabelCharsMax,
	type Occurrence,
	type TurningPoint,
	who,
} from "../narration/turning-point.ts";
import { listText } from "../narration/turning-point-text.ts";
import { formatAccountTime } from "../time-text.ts";
import { formatThousands } from "../units.ts";
import { splitIntoPhases } from "./phases.ts";

/** A sentence is folded once it would be there this often. */
const repetitionsFoldedMin = 4;
/** A topic with more lines keeps its first and last ones, and counts the others. */
const topicLinesMax = 8;
const topicFirstLines = 3;
const topicLastLines = 3;
const nodesMax = 64;

export interface Line {
	readonly first: Occurrence;
	/** The sentence without its ending, and the ending: a detail, a period or a count. */
	readonly sentence: string;
	readonly ending: string;
	/** The time by which the sentence is true. Later than that of `first` if it names or counts later occurrences. */
	readonly trueFromUs: number;
	/** The sentence with its subjects in the order of the plan, so that it is the same whichever was first. */
	readonly likeness: string;
	readonly importance: number;
	readonly label: string;
	readonly nodes: readonly number[];
	readonly count: number;
	readonly lastUs: number;
}

/** Splits occurrences with one text into bursts, in each of which every subject appears once. */
function splitIntoBursts(occurrences: readonly Occurrence[]): readonly (readonly Occurrence[])[] {
	const bursts: Occurrence[][] = [];
	const subjects = new Set<string>();
	let previousUs = Number.NEGATIVE_INFINITY;
	for (const occurrence of occurrences) {
		if (subjects.has(occurrence.subject) || occurrence.atUs - previousUs > occurrence.togetherUs) {
			bursts.push([]);
			subjects.clear();
		}
		bursts.at(-1)?.push(occurrence);
		subjects.add(occurrence.subject);
		previousUs = occurrence.atUs;
	}
	return bursts;
}

const withSubject = (text: string, subject: string): string => text.replace(who, () => subject);

function distinctNodes(parts: readonly { readonly nodes: readonly number[] }[]): readonly number[] {
	return [...new Set(parts.flatMap(({ nodes }) => nodes))].slice(0, nodesMax);
}

export function isOneTime(fromUs: number, lastUs: number): boolean {
	return formatAccountTime(fromUs) === formatAccountTime(lastUs);
}

/** Names both ends, so that a count of "more" cannot be read as leaving out the line's own time. */
function periodText(fromUs: number, lastUs: number): string {
	const from = formatAccountTime(fromUs);
	return isOneTime(fromUs, lastUs) ? `at ${from}` : `between ${from} and ${formatAccountTime(lastUs)}`;
}

function byNodes({ nodes: [a = 0, aOther = 0] }: Occurrence, { nodes: [b = 0, bOther = 0] }: Occurrence): number {
	return a - b || aOther - bOther;
}

function pluralSentence(burst: readonly Occurrence[]): string {
	const { pluralText, subjectNoun } = burst[0] as Occurrence;
	const subjects = burst.map(({ subject }) => subject);
	return withSubject(pluralText, listText(subjects, subjectNoun));
}

/** The line has the time of the first subject, so it names that one first. */
function burstLine(burst: readonly Occurrence[]): Line {
	const first = burst[0] as Occurrence;
	const lastUs = (burst.at(-1) as Occurrence).atUs;
	const common = {
		first,
		importance: first.importance,
		nodes: distinctNodes(burst),
		count: burst.length,
		lastUs,
		trueFromUs: lastUs,
	};
	if (burst.length === 1) {
		const sentence = withSubject(first.text, first.subject);
		return {
			...common,
			sentence,
			likeness: sentence,
			ending: first.detail,
			label: withSubject(first.label, first.subject),
		};
	}
	const inPlanOrder = burst.toSorted(byNodes);
	const sharedDetail = burst.every(({ detail }) => detail === first.detail) ? first.detail : "";
	const isInstant = isOneTime(first.atUs, lastUs);
	return {
		...common,
		sentence: pluralSentence(inPlanOrder.toSorted((a, b) => a.atUs - b.atUs)),
		likeness: pluralSentence(inPlanOrder),
		ending: `${sharedDetail}${isInstant ? "" : ` (${periodText(first.atUs, lastUs)})`}`,
		label: withSubject(first.label, `${formatThousands(burst.length)} ${first.subjectNoun}`),
	};
}

function mergeLines(lines: readonly Line[]): Line {
	return {
		...(lines[0] as Line),
		nodes: distinctNodes(lines),
		count: lines.reduce((sum, { count }) => sum + count, 0),
		lastUs: lines.reduce((latestUs, { lastUs }) => Math.max(latestUs, lastUs), 0),
	};
}

/** For a line whose sentence names no subject. */
function firstSubjectText({ first }: Line): string {
	return first.subject === "" ? "" : `, starting with ${first.subject}`;
}

/**
 * One line for all. The count includes the first of them.
 * @param example an earlier line that is kept, and is not counted
 */
function countRepetitions(lines: readonly Line[], example?: Line): Line {
	const merged = mergeLines(lines);
	const isUniform = lines.every(({ likeness }) => likeness === merged.likeness);
	const times = formatThousands(isUniform ? lines.length : merged.count);
	const isMore = example !== undefined && (!isUniform || example.likeness === merged.likeness);
	const count = isMore ? `${times} more` : times;
	const period = periodText(merged.first.atUs, merged.lastUs);
	const { commonText, countedText } = merged.first;
	if (!isUniform && countedText !== "")
		return { ...merged, sentence: `${count} ${countedText}`, ending: ` ${period}`, trueFromUs: merged.lastUs };
	const sentence = isUniform ? merged.sentence : commonText;
	// Straight after a second clause, the count would seem to belong to that clause.
	const counting = /[,:;]/.test(sentence) ? ` (${count} times ${period})` : ` ${count} times ${period}`;
	return { ...merged, sentence, ending: isUniform ? counting : `${counting}${firstSubjectText(merged)}` };
}

/** If the lines differ in their details, the first is kept as an example. */
function foldRepetitions(lines: readonly Line[]): readonly Line[] {
	const [first, ...others] = lines;
	if (first === undefined || lines.length < repetitionsFoldedMin) return lines;
	if (lines.every(({ likeness, ending }) => likeness === first.likeness && ending === ""))
		return [countRepetitions(lines)];
	const rest = countRepetitions(others, first);
	const importance = Math.max(importances.minor, rest.importance - 1);
	return [first, { ...rest, importance }];
}

function isPlainRepetition(a: Line, b: Line): boolean {
	return a.ending === "" && b.ending === "" && a.likeness === b.likeness && a.first.owner === b.first.owner;
}

/** A few repetitions are folded only if nothing happened between them. */
function foldNeighbours(lines: readonly Line[]): readonly Line[] {
	const runs: Line[][] = [];
	for (const line of lines) {
		const run = runs.at(-1);
		if (run?.[0] !== undefined && isPlainRepetition(run[0], line)) run.push(line);
		else runs.push([line]);
	}
	return runs.flatMap((run) => (run.length === 1 ? run : countRepetitions(run)));
}

function abridgeTopic(lines: readonly Line[]): readonly Line[] {
	if (lines.length <= topicLinesMax) return lines;
	const merged = mergeLines(lines.slice(topicFirstLines, -topicLastLines));
	const counting: Line = {
		...merged,
		importance: importances.minor,
		sentence: `${formatThousands(merged.count)} more ${merged.first.topic}`,
		trueFromUs: merged.lastUs,
		ending: ` ${periodText(merged.first.atUs, merged.lastUs)}${firstSubjectText(merged)}`,
	};
	return [...lines.slice(0, topicFirstLines), counting, ...lines.slice(-topicLastLines)];
}

const byTime = (a: Occurrence, b: Occurrence): number => a.atUs - b.atUs || a.index - b.index;

const inLogOrder = (lines: readonly Line[]): readonly Line[] => lines.toSorted((a, b) => byTime(a.first, b.first));

function topicLines(occurrences: readonly Occurrence[]): readonly Line[] {
	const latest = occurrences.at(-1);
	if (latest?.isRecurring === true) return [burstLine([latest])];
	const bursts = groupBy(occurrences, ({ text }) => text).flatMap(splitIntoBursts);
	const lines = inLogOrder(bursts.map(burstLine));
	const status = lines.at(-1)?.first.isStatus === true ? lines.slice(-1) : [];
	const repetitions = groupBy(
		lines.slice(0, lines.length - status.length),
		({ first, likeness }) => first.commonText || likeness,
	);
	return abridgeTopic(inLogOrder([...repetitions.flatMap(foldRepetitions), ...status]));
}

function phaseLines(phase: readonly Occurrence[]): readonly Line[] {
	const lines = groupBy(phase, ({ topic, owner }) => `${topic} ${owner}`).flatMap(topicLines);
	const linesByFirst = new Map(lines.map((line) => [line.first, line]));
	return foldNeighbours(phase.flatMap((occurrence) => linesByFirst.get(occurrence) ?? []));
}

export function toTurningPoint(line: Line): TurningPoint {
	const { first, sentence, ending, label, nodes, count, lastUs, importance } = line;
	const { atUs, index, owner, tone } = first;
	const charsMax = tone === "problem" && importance === importances.major ? longLabelCharsMax : labelCharsMax;
	const text = `${sentence}${ending}`;
	return { atUs, index, owner, tone, nodes, text, label: oneLine(label, charsMax), count, lastUs, importance };
}

export function linesAt(occurrences: readonly Occurrence[], atUs: number, fromUs: number): readonly Line[] {
	const known = occurrences.filter((occurrence) => occurrence.atUs >= fromUs && occurrence.atUs <= atUs);
	return splitIntoPhases(known.sort(byTime)).flatMap(phaseLines);
}

/**
 * The account up to and including `atUs`, in log order. It has a few lines for each topic and phase.
 * @param fromUs for the account of a period; earlier occurrences are neither listed nor counted
 */
export function turningPointsAt(occurrences: readonly Occurrence[], atUs: number, fromUs = 0): readonly TurningPoint[] {
	return linesAt(occurrences, atUs, fromUs).map(toTurningPoint);
}

/** The `count` most important turning points, in their order. Of equally important ones, the earlier are kept. */
export function mostImportant<Point extends TurningPoint>(points: readonly Point[], count: number): readonly Point[] {
	const kept = new Set(points.toSorted((a, b) => b.importance - a.importance).slice(0, count));
	return points.filter((point) => kept.has(point));
}
