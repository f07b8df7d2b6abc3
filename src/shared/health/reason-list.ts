/** Finds the periods in which a service had a reason not to serve. They begin and end no outage. Pure. */
import type { Clause } from "../narration/narration.ts";
import { usPerSecond } from "../units.ts";
import type { Health, Reason } from "./health.ts";

/** Bounds the memory, because a session file can claim any number. */
const periodsMax = 100_000;
/** A start that takes this long after a fault is no ordinary one. */
const startLimitUs = usPerSecond;
/** A shorter gap can be routine, like the handover from one leader to the next. */
const handoverUsMax = 100_000;

interface OpenPeriod extends Clause {
	readonly id: string;
	readonly fromUs: number;
	endUs: number | null;
	/** The service has not served yet, like Raft before its first election. */
	readonly isStart: boolean;
}

interface Watch {
	describe(): Clause | null;
	open: OpenPeriod | null;
	hasServed: boolean;
}

export class ReasonList {
	readonly #watches: Watch[] = [];
	readonly #periods: OpenPeriod[] = [];

	/** The time before all services first served; null if they did at once. */
	get start(): Health["start"] {
		const starts = this.#periods.filter(({ isStart }) => isStart);
		const last = starts.find(({ endUs }) => endUs === null) ?? starts.at(-1);
		return last === undefined ? null : { text: last.text, endUs: last.endUs };
	}

	watch(describe: Watch["describe"]): void {
		this.#watches.push({ describe, open: null, hasServed: false });
	}

	check(atUs: number): void {
		for (const [position, watch] of this.#watches.entries()) {
			const clause = watch.describe();
			watch.hasServed ||= clause === null;
			if (clause?.text === watch.open?.text) continue;
			if (watch.open !== null) watch.open.endUs = atUs;
			watch.open = clause && {
				...clause,
				id: `reason ${position}`,
				fromUs: atUs,
				endUs: null,
				isStart: !watch.hasServed && !clause.isShortage,
			};
			if (watch.open !== null && this.#periods.length < periodsMax) this.#periods.push(watch.open);
		}
	}

	/**
	 * A service that is starting or handing over has no reason to give, unless a fault is involved or users suffer.
	 * @param firstFaultUs infinite if there is no fault, and likewise `firstTroubleUs` for the outages
	 */
	until(
		reachedUs: number,
		{ firstFaultUs, firstTroubleUs }: { readonly firstFaultUs: number; readonly firstTroubleUs: number },
	): readonly Reason[] {
		const startEndUs = this.start?.endUs ?? reachedUs;
		const isStartLate = Math.min(firstFaultUs + startLimitUs, firstTroubleUs) < startEndUs;
		const lateUs = firstFaultUs < Math.min(startEndUs, firstTroubleUs) ? firstFaultUs : 0;
		const reasons = this.#periods.flatMap(({ isStart, ...period }): readonly Reason[] => {
			const endUs = period.endUs ?? Number.POSITIVE_INFINITY;
			const isUndisturbed = endUs < Math.min(firstFaultUs, firstTroubleUs);
			if (!isStart && isUndisturbed && endUs - period.fromUs < handoverUsMax) return [];
			const fromUs = isStart ? Math.max(period.fromUs, lateUs) : period.fromUs;
			return (isStart && !isStartLate) || fromUs >= endUs ? [] : [{ ...period, fromUs }];
		});
		// A shortage during a start that is not yet late explains nothing.
		const firstUs = reasons.find(({ isShortage }) => !isShortage)?.fromUs ?? Number.POSITIVE_INFINITY;
		return reasons.filter(({ isShortage, fromUs }) => !isShortage || fromUs >= firstUs);
	}
}
