/** Words a group of faults and repairs as one short label. Pure. */

import type { CommandOwner } from "../../shared/command/command-owners.ts";
import { faultEvents } from "../../shared/command/fault-events.ts";
import type { ControlMark } from "../../shared/events/control-mark.ts";
import { type NodeNoun, plainNodeNoun } from "../../shared/plan/node-noun.ts";
import { visitorRateText } from "../../shared/plan/visitor-rate.ts";
import { formatShortDuration } from "../../shared/time-text.ts";
import { strings } from "../strings.ts";

/** A fault or repair that has happened or is planned. */
export interface BarMark {
	readonly atUs: number;
	/** An event kind. */
	readonly kind: string;
	readonly mark: ControlMark;
	readonly isSpeedUp?: boolean | undefined;
	/** Set for a crowd's new rate. */
	readonly visitorRate?: number | undefined;
	/** The node's name, or a text that tells links apart. */
	readonly subject: string;
	/** Default: node. */
	readonly nodeNoun?: NodeNoun;
	readonly isPlanned?: boolean;
	readonly owner?: CommandOwner | null;
}

const labels = strings.lesson.marks;
/** With more kinds of events, a label only counts them. */
const phrasesMax = 2;

export const endsFault = ({ mark }: BarMark): boolean => mark !== "fault";

/** Equal for marks that one phrase can describe. */
export const phraseKeyOf = ({ kind, mark, isSpeedUp }: BarMark): string => `${kind} ${isSpeedUp ? "faster" : mark}`;

/** Marks with one `phraseKeyOf`: "web-1 crashes", "web-1 crashes 3 times", "2 nodes crash" or "5 crashes". */
export function describeKind(marks: readonly BarMark[]): string {
	const [first] = marks;
	if (first === undefined) return "";
	const { kind } = first;
	// Of several moves of the slider, the last one holds.
	if (first.visitorRate !== undefined) return visitorRateText(marks.at(-1)?.visitorRate ?? first.visitorRate);
	const event = faultEvents.get(kind);
	const subjects = new Set(marks.map(({ subject }) => subject));
	const repairText = event?.role === "fault" && endsFault(first) ? event.repairMark?.(first.subject) : undefined;
	const faultText = first.isSpeedUp ? labels.speedsUp(first.subject) : event?.mark(first.subject);
	const single = repairText ?? faultText ?? labels.other;
	if (marks.length === 1) return single;
	if (subjects.size === 1) return labels.repeated(single, marks.length);
	const several = labels.several(first.nodeNoun ?? plainNodeNoun)[kind];
	if (several !== undefined && subjects.size === marks.length) return `${marks.length} ${several}`;
	if (endsFault(first)) return labels.repairs(marks.length);
	// Its noun counts links, where the others count events.
	const count = kind === "linkChanged" ? subjects.size : marks.length;
	return event?.role === "fault" ? `${count} ${event.noun[1]}` : labels.faults(marks.length);
}

/** Lost writes belong to their crash, so they get words only on their own. */
export function withoutConsequences(marks: readonly BarMark[]): readonly BarMark[] {
	const causes = marks.filter(({ kind }) => faultEvents.get(kind)?.role !== "consequence");
	return causes.length > 0 ? causes : marks;
}

/** The number of nodes, if each has crashed and lost its disk as in a fire, and nothing else has happened; else 0. */
function countWiped(marks: readonly BarMark[]): number {
	const subjectsOf = (kind: string): ReadonlySet<string> =>
		new Set(marks.filter((mark) => mark.kind === kind).map(({ subject }) => subject));
	const wiped = subjectsOf("diskWiped");
	const count = [...subjectsOf("nodeCrashed")].filter((subject) => wiped.has(subject)).length;
	return marks.length === 2 * count ? count : 0;
}

/** One phrase for a node's fault and its end, where two would not make a sentence. */
function describePeriod([fault, end, ...others]: readonly BarMark[]): string | undefined {
	if (fault?.mark !== "fault" || end?.subject !== fault.subject || !endsFault(end) || others.length > 0)
		return undefined;
	if (fault.kind === "nodeCrashed" && end.kind === "nodeBooted") return labels.restarted(fault.subject);
	if (fault.kind !== end.kind) return undefined;
	return labels.lasting(describeKind([fault]), formatShortDuration(end.atUs - fault.atUs));
}

/** @param group in time order */
export function describeGroup(group: readonly BarMark[]): string {
	const marks = withoutConsequences(group);
	const wipedCount = countWiped(marks);
	if (wipedCount > 1) return labels.wiped(wipedCount, marks[0]?.nodeNoun ?? plainNodeNoun);
	const period = describePeriod(marks);
	if (period !== undefined) return period;
	const byKind = Map.groupBy(marks, phraseKeyOf);
	if (byKind.size > phrasesMax) {
		const repairs = marks.filter(endsFault);
		const faultCount = marks.length - repairs.length;
		// "Repair" also means restoring lost data, so repairs of one kind are called by their own name.
		const isOneKind = new Set(repairs.map(phraseKeyOf)).size === 1;
		const repairText = isOneKind ? describeKind(repairs) : labels.repairs(repairs.length);
		const counts = [faultCount > 0 && labels.faults(faultCount), repairs.length > 0 && repairText];
		return counts.filter((text) => text !== false).join(", ");
	}
	const [first = "", second] = [...byKind.values()].map(describeKind);
	if (second === undefined) return first;
	const name = `${marks[0]?.subject} `;
	const isSameNode = first.startsWith(name) && second.startsWith(name);
	return `${first}, ${isSameNode ? second.slice(name.length) : second}`;
}
