/** Connects the faults of a snapshot, and those that an explanation blames, with the account's fault periods. Pure. */

import type { FailureCauses } from "../../../../contract/cause-calls.ts";
import { readableLine } from "../../../../shared/batch/cause-text.ts";
import { rateSetBy } from "../../../../shared/command/command-notices.ts";
import { givesCommand } from "../../../../shared/command/command-source.ts";
import { withDisplayWords } from "../../../../shared/command/command-verbs.ts";
import { type ActiveFault, type FaultState, listActiveFaults } from "../../../../shared/health/active-faults.ts";
import type { FaultPeriod } from "../../../../shared/health/health.ts";
import { quoted } from "../../../../shared/narration/turning-point-text.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { visitorRateText } from "../../../../shared/plan/visitor-rate.ts";

/** What is left of one fault period. */
export interface FaultGroup {
	/** Null if the account has none: for a worn drive, a request to a service, or a fault that it has yet to read. */
	readonly period: FaultPeriod | null;
	readonly active: readonly ActiveFault[];
}

const faultsBySnapshot = new WeakMap<FaultState, readonly ActiveFault[]>();

/** The status sentence and the list of faults both need them for each snapshot. */
export function activeFaultsOf(view: FaultState, plan: Plan): readonly ActiveFault[] {
	const faults = faultsBySnapshot.get(view) ?? listActiveFaults(view, plan);
	faultsBySnapshot.set(view, faults);
	return faults;
}

export const singleFaults = (faults: readonly ActiveFault[]): readonly ActiveFault[] =>
	faults.flatMap((fault) => (fault.members.length === 0 ? fault : fault.members));

/** In order of time. A folded fault stays folded if all its members have the same period. */
export function groupFaults(
	faults: readonly ActiveFault[],
	periods: readonly FaultPeriod[],
	atUs: number,
): readonly FaultGroup[] {
	if (faults.length === 0) return [];
	const open = periods.filter((period) => period.atUs <= atUs && (period.endUs === null || atUs < period.endUs));
	const bySlot = new Map(open.flatMap((period) => period.slots.map((slot) => [slot, period] as const)));
	const periodOf = ({ slots, members }: ActiveFault): FaultPeriod | null =>
		bySlot.get((members[0]?.slots ?? slots)[0] ?? "") ?? null;
	const parts = faults.flatMap((fault) => (new Set(fault.members.map(periodOf)).size > 1 ? fault.members : fault));
	const byPeriod = Map.groupBy(parts, periodOf);
	return [
		...open.flatMap((period) => (byPeriod.has(period) ? { period, active: byPeriod.get(period) ?? [] } : [])),
		...(byPeriod.get(null) ?? []).map((fault) => ({ period: null, active: [fault] })),
	];
}

export type TestedFault = FailureCauses["notNeeded"][number];

/** What a fault of an explanation has done. A rule can have several periods, and an `ask` has none. */
export function periodsOf(fault: TestedFault, periods: readonly FaultPeriod[], plan: Plan): readonly FaultPeriod[] {
	return periods.filter(
		(period) =>
			period.line !== "" &&
			(fault.firings ?? [fault]).some((command) => period.atUs >= command.atUs && givesCommand(command, period, plan)),
	);
}

export interface BlamedFault extends TestedFault {
	/** Null unless it has exactly one. */
	readonly period: FaultPeriod | null;
	/** For use within a sentence. */
	readonly name: string;
}

export function resolveFault(fault: TestedFault, periods: readonly FaultPeriod[], plan: Plan): BlamedFault {
	const [first, ...others] = periodsOf(fault, periods, plan);
	const period = others.length === 0 ? (first ?? null) : null;
	const rate = rateSetBy(fault.line, plan);
	const loadName = rate === null ? undefined : `the change to ${visitorRateText(rate)}`;
	const name = period?.name ?? loadName ?? quoted(readableLine(withDisplayWords(fault.line, plan)));
	return { ...fault, atUs: first?.atUs ?? fault.atUs, period, name };
}
