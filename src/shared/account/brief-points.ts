/** The account of a run for a timeline, which has room for few lines and for no details. Pure. */

import { type Occurrence, type TurningPoint, who } from "../narration/turning-point.ts";
import { type NodeNoun, nodeNouns, plainNodeNoun } from "../plan/node-noun.ts";
import { formatAccountTime } from "../time-text.ts";
import { isOneTime, type Line, linesAt, toTurningPoint } from "./turning-point-selection.ts";

interface BriefPoint extends TurningPoint {
	readonly topic: string;
	/** `text` without its detail, period or count. If it covers several times, it ends with the last. */
	readonly sentence: string;
}

/** The answer to an `ask`, or a command without effect. */
const isRoutineReply = ({ tone, owner }: Occurrence): boolean => tone === "progress" && owner !== null;

/** Undefined unless its subject is a node. */
const nounOf = ({ subjectNoun }: Occurrence): NodeNoun | undefined =>
	nodeNouns.find(({ many }) => many === subjectNoun);

/** One fault for each of its nodes, all at one time. */
function isNodeFault({ first, nodes, count, lastUs }: Line): boolean {
	const namesNodes = first.subject !== "" && nounOf(first) !== undefined;
	return first.tone === "fault" && namesNodes && count === nodes.length && lastUs === first.atUs;
}

/** "a and b crashed, and the disks of these nodes were wiped" */
function joinFaults(earlier: Line, { first, count, ending, importance }: Line): Line {
	const { one, many } = nounOf(first) ?? plainNodeNoun;
	const clause = count === 1 ? first.text.replace(who, `that ${one}`) : first.pluralText.replace(who, `these ${many}`);
	const sentence = `${earlier.sentence}${earlier.ending}, and ${clause}`;
	return { ...earlier, sentence, ending, importance: Math.max(earlier.importance, importance) };
}

/** A timeline prints the time of the first occurrence, which must not seem to be that of all. */
function lastTimeText({ first, trueFromUs }: Line): string {
	return isOneTime(first.atUs, trueFromUs) ? "" : ` (the last at ${formatAccountTime(trueFromUs)})`;
}

function toBriefPoint(line: Line): BriefPoint {
	const { topic, briefText } = line.first;
	const point = toTurningPoint(line);
	const lastTime = lastTimeText(line);
	return { ...point, topic, sentence: briefText || `${line.sentence}${lastTime}`, label: `${point.label}${lastTime}` };
}

/** Like `turningPointsAt`. Faults that hit the same nodes at the same time share a line. */
export function briefPointsAt(occurrences: readonly Occurrence[], atUs: number, fromUs: number): readonly BriefPoint[] {
	const told = occurrences.filter((occurrence) => !isRoutineReply(occurrence));
	const groups = Map.groupBy(linesAt(told, atUs, fromUs), (line) =>
		isNodeFault(line) ? `${line.lastUs} ${line.nodes.toSorted((a, b) => a - b)}` : line,
	);
	return [...groups.values()].map((lines) => toBriefPoint(lines.reduce(joinFaults)));
}
