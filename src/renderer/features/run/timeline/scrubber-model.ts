/** The scrubber's marks as plain data, their descriptions, and the time that a slider position stands for. Pure. */

import type { CommandOwner } from "../../../../shared/command/command-owners.ts";
import { nodeSlot } from "../../../../shared/command/fault-slots.ts";
import { commandKindsByEvent } from "../../../../shared/health/fault-periods.ts";
import {
	type FaultPeriod,
	type Health,
	isActiveAt,
	type Period,
	type Reason,
} from "../../../../shared/health/health.ts";
import { nodeNounOf } from "../../../../shared/plan/node-noun.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { formatAccountTime, formatShortDuration } from "../../../../shared/time-text.ts";
import { toBarMarks } from "../../../parts/fault-marks.ts";
import {
	type BarMark,
	describeKind,
	endsFault,
	phraseKeyOf,
	withoutConsequences,
} from "../../../parts/fault-wording.ts";
import { strings } from "../../../strings.ts";
import type { RunState } from "../state/run-state.ts";

const labels = strings.transport;
const linesMax = 8;
/** Up to this many nodes are listed by name. */
const namedMax = 3;

export interface MarkOptions {
	readonly showsPlanned: boolean;
	/** They tell the owners of the faults that have happened. */
	readonly periods?: readonly FaultPeriod[];
}

/** The faults and repairs that have happened, followed by the planned ones. */
export function listBarMarks(
	{ marks, plannedFaults, plan }: Pick<RunState, "marks" | "plannedFaults" | "plan">,
	{ showsPlanned, periods = [] }: MarkOptions,
): readonly BarMark[] {
	const periodsByTime = Map.groupBy(periods, ({ atUs }) => atUs);
	const happened = marks.flatMap((mark) => {
		const period = periodsByTime.get(mark.atUs)?.findLast(({ index }) => index <= mark.index);
		const owner = mark.mark === "fault" ? ((mark.load ?? period)?.owner ?? null) : null;
		return toBarMarks([mark], plan).map((barMark) => ({ ...barMark, owner }));
	});
	const nodeNoun = nodeNounOf(plan);
	const planned = showsPlanned ? plannedFaults.map((fault) => ({ ...fault, nodeNoun, isPlanned: true })) : [];
	return [...happened, ...planned].filter(({ kind }) => kind !== "nodeBooted");
}

export interface MarkLine extends Pick<BarMark, "atUs" | "owner" | "isPlanned"> {
	/** "server-1 crashes" */
	readonly text: string;
}

/** One line per time, kind and owner, or one for each of a few nodes. */
export function toMarkLines(marks: readonly BarMark[]): readonly MarkLine[] {
	const groups = Map.groupBy(withoutConsequences(marks), (mark) => `${mark.atUs} ${phraseKeyOf(mark)} ${mark.owner}`);
	return [...groups.values()].flatMap((group) => {
		const { atUs, owner = null, isPlanned = false } = group[0] as BarMark;
		const each = new Set(group.slice(0, namedMax).map((mark) => describeKind([mark])));
		const texts = each.size === group.length ? [...each] : [describeKind(group)];
		return texts.map((text) => ({ atUs, owner, isPlanned, text }));
	});
}

/** Lines such as "4 s: server-1 crashes (planned)". */
export function describeMarks(marks: readonly BarMark[]): readonly string[] {
	const lines = toMarkLines(marks);
	const texts = lines
		.slice(0, linesMax)
		.map(({ atUs, text, isPlanned = false }) => labels.mark(formatShortDuration(atUs), text, isPlanned));
	return lines.length > linesMax ? [...texts, labels.moreMarks(lines.length - linesMax)] : texts;
}

/** A shortage says why another reason lasts, and is left out while the band of that one covers it. */
export function listBarReasons(reasons: readonly Reason[]): readonly Reason[] {
	const covers = (other: Reason, { fromUs, endUs }: Period): boolean =>
		other.isShortage !== true && isActiveAt(other, fromUs) && (other.endUs ?? Infinity) >= (endUs ?? Infinity);
	return reasons.filter((reason) => reason.isShortage !== true || !reasons.some((other) => covers(other, reason)));
}

/** Lines such as "2.0 s to 2.3 s: there was no leader", for the latest outages and reasons that touch a time range. */
export function describePeriods(
	{ outages, reasons }: Pick<Health, "outages" | "reasons">,
	range: { readonly fromUs: number; readonly toUs: number },
): readonly string[] {
	const periods = [
		...outages.map((outage) => ({ ...outage, text: strings.overview.outage })),
		...listBarReasons(reasons).map((reason) => ({
			...reason,
			text: reason.endUs === null ? reason.text : reason.pastText,
		})),
	];
	return periods
		.filter(({ fromUs, endUs }) => fromUs <= range.toUs && (endUs === null || endUs > range.fromUs))
		.sort((a, b) => a.fromUs - b.fromUs)
		.slice(-linesMax)
		.map(({ fromUs, endUs, text }) =>
			labels.period(formatAccountTime(fromUs), endUs === null ? null : formatAccountTime(endUs), text),
		);
}

/** How long a fault lasts. */
export interface BarSpan {
	readonly owner: CommandOwner | null;
	readonly fromUs: number;
	/** Null for a fault that is active, and lasts up to the present. */
	readonly toUs: number | null;
	readonly isPlanned: boolean;
	readonly isRepaired?: boolean;
}

/** The same for the events of a fault and of its repair. */
function familyOf({ kind }: BarMark): string {
	const commandKind = commandKindsByEvent.get(kind);
	return commandKind === undefined ? kind : nodeSlot(commandKind, 0);
}

/** A fault without a planned repair has no planned span. */
export function listBarSpans(
	marks: readonly BarMark[],
	periods: readonly FaultPeriod[],
	plan: Plan,
): readonly BarSpan[] {
	const isNode = ({ subject }: BarMark): boolean => planIndexOf(plan).vertexOf(subject) !== undefined;
	const repairs = marks.filter((mark) => mark.isPlanned === true && endsFault(mark));
	const ends = (repair: BarMark, fault: BarMark): boolean =>
		repair.kind === "networkHealed"
			? /^(link|network)/.test(fault.kind)
			: familyOf(repair) === familyOf(fault) && (repair.subject === fault.subject || !isNode(fault));
	const periodsByTime = Map.groupBy(periods, ({ atUs }) => atUs);
	// The repair of a part of a partition begins a period for the rest.
	const beginsPeriod = ({ atUs, kind }: BarMark): boolean =>
		periodsByTime.get(atUs)?.some((period) => period.kind === kind) === true;
	const faults = marks.filter((mark) => !endsFault(mark) || beginsPeriod(mark));
	const firsts = new Map(faults.toReversed().map((mark) => [`${mark.atUs} ${mark.kind} ${mark.owner}`, mark]));
	return [...firsts.values()].flatMap((fault) => {
		const { atUs: fromUs, owner = null, kind } = fault;
		const own = periodsByTime.get(fromUs)?.filter((period) => period.kind === kind && period.owner === owner) ?? [];
		const spans = own.map(({ endUs, slots }) => ({
			owner,
			fromUs,
			toUs: endUs,
			isPlanned: false,
			isRepaired: endUs !== null && slots.length > 0,
		}));
		if (fault.isPlanned !== true && !spans.some(({ toUs }) => toUs === null)) return spans;
		const candidates = repairs.filter((candidate) => candidate.atUs >= fromUs && ends(candidate, fault));
		// The repair of some node need not end a fault of "the leader", so the fault's own repair comes first.
		const isOwn = ({ subject }: BarMark): boolean => kind.startsWith("node") && subject === fault.subject;
		const repair = candidates.find(isOwn) ?? candidates[0];
		return repair === undefined ? spans : [{ owner, fromUs, toUs: repair.atUs, isPlanned: true }, ...spans];
	});
}

export interface SliderMove {
	/** The slider's new value, a multiple of `stepUs`. */
	readonly valueUs: number;
	readonly stepUs: number;
	/** The time before the move. */
	readonly fromUs: number;
	/** How precisely a pointer can aim; null for a key. */
	readonly pointerUs: number | null;
}

/** The present and the end lie between the slider's steps, so a move that comes close to one of them goes there. */
export function snapSliderMove(
	{ valueUs, stepUs, fromUs, pointerUs }: SliderMove,
	{ virtualUs, untilUs }: Pick<RunState["run"], "virtualUs" | "untilUs">,
): number {
	if (valueUs === 0) return 0;
	if (valueUs + stepUs > untilUs) return untilUs;
	const distanceUs = Math.abs(valueUs - virtualUs);
	if (pointerUs !== null) return distanceUs <= pointerUs ? virtualUs : valueUs;
	// A key must be able to leave the present.
	const isArriving = fromUs < virtualUs && valueUs > fromUs;
	return isArriving && distanceUs < stepUs ? virtualUs : valueUs;
}
