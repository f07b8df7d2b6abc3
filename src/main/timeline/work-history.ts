/** Counts the units of work of a range by step, and finds when late work was waiting. */
import type { TimeSpan, WorkHistory } from "../../drawing/state-timeline/timeline-data.ts";
import type { WorkKind } from "../../shared/health/work.ts";
import type { Unit } from "../../shared/health/work-ledger.ts";

const stepsMax = 160;
/** A gap of less than this share of the range cannot be seen. Closing it bounds the number of periods. */
const visibleRatio = 1 / 2_000;

/** One, two or five times a power of ten, so that the bars keep their places while a run grows. */
function roundStepUs(leastUs: number): number {
	let powerUs = 1;
	while (5 * powerUs < leastUs) powerUs *= 10;
	return [powerUs, 2 * powerUs].find((stepUs) => stepUs >= leastUs) ?? 5 * powerUs;
}

/** Cuts periods to a range, and joins those that overlap or nearly touch. */
function joinPeriods(periods: readonly TimeSpan[], range: TimeSpan): readonly TimeSpan[] {
	const gapUsMax = (range.toUs - range.fromUs) * visibleRatio;
	const joined: { fromUs: number; toUs: number }[] = [];
	for (const period of periods.toSorted((a, b) => a.fromUs - b.fromUs)) {
		const last = joined.at(-1);
		const toUs = Math.min(period.toUs, range.toUs);
		if (last !== undefined && period.fromUs <= last.toUs + gapUsMax) last.toUs = Math.max(last.toUs, toUs);
		else joined.push({ fromUs: Math.max(period.fromUs, range.fromUs), toUs });
	}
	return joined;
}

/** @param reachedUs the time up to which the units are known */
export function workHistory(units: readonly Unit[], range: TimeSpan, reachedUs: number): WorkHistory | null {
	if (units.length === 0) return null;
	const stepUs = roundStepUs((range.toUs - range.fromUs) / stepsMax);
	const fromUs = Math.floor(range.fromUs / stepUs) * stepUs;
	const stepCount = Math.max(1, Math.ceil((range.toUs - fromUs) / stepUs));
	const zeros = (): number[] => new Array<number>(stepCount).fill(0);
	const counts = { served: zeros(), failed: zeros(), void: zeros() };
	const kinds = new Set<WorkKind>();
	const waits: TimeSpan[] = [];
	let voidText: string | undefined;
	for (const { kind, beganUs, dueUs, endUs, outcome, isDemand, reopenedUs } of units) {
		kinds.add(kind);
		if (dueUs < Math.min(endUs, reachedUs) && beganUs < range.toUs && endUs > range.fromUs)
			waits.push({ fromUs: beganUs, toUs: endUs });
		if (outcome === "waiting" || isDemand || endUs < range.fromUs || endUs > range.toUs) continue;
		// Work that stalled and then advanced is counted when it really ends.
		if (outcome === "served" && reopenedUs !== undefined) continue;
		if (outcome === "void") {
			voidText ??= kind.voidText;
			if (voidText === undefined || kind.voidText !== voidText) continue;
		}
		const step = Math.min(stepCount - 1, Math.floor((endUs - fromUs) / stepUs));
		counts[outcome][step] = (counts[outcome][step] as number) + 1;
	}
	return {
		nouns: [...new Set([...kinds].map(({ noun }) => noun.many))],
		fromUs,
		stepUs,
		served: counts.served,
		failed: counts.failed,
		voided: voidText === undefined ? null : { text: voidText, counts: counts.void },
		waits: joinPeriods(waits, range),
	};
}
