/** Collects the work, the faults and the reasons of a run, and reads its health (health.ts) from them. Pure. */

import type { Source } from "../narration/narration.ts";
import { plainNodeNoun } from "../plan/node-noun.ts";
import { ExperienceList } from "./experience-list.ts";
import { FaultPeriods } from "./fault-periods.ts";
import { type Health, isActiveAt, type Outage, type Reason, type WorkTotal } from "./health.ts";
import { LostQuorumList } from "./lost-quorum-list.ts";
import { describeCounts, describeReasons, describeSymptom, type RecordedOutage, withUnits } from "./outage-list.ts";
import { ReasonList } from "./reason-list.ts";
import { groupByNoun, totalOf } from "./work-counts.ts";
import { type Unit, WorkLedger } from "./work-ledger.ts";
import { storiesOf } from "./work-narration.ts";
import { workRowsAt } from "./work-rows.ts";
import { joinTroubles, noticedUsOf, stateAt, troublesUntil } from "./work-rule.ts";

/** What the rule has found up to a time. */
interface Judgement {
	readonly reachedUs: number;
	/** The event that had been handled last. */
	readonly source: Source;
	readonly outages: readonly RecordedOutage[];
}

export class HealthFold {
	readonly faults: FaultPeriods;
	readonly reasons = new ReasonList();
	readonly lostQuorums = new LostQuorumList();
	readonly experiences = new ExperienceList();
	readonly work: WorkLedger;
	/** The first message that its node had no handler for. */
	unhandled: { readonly atUs: number; readonly text: string } | undefined;
	readonly #source: () => Source;
	readonly #nameOf: (node: number) => string;
	#cached: Judgement | null = null;

	/** @param source the event that is being handled */
	constructor(source: () => Source, nameOf: (node: number) => string, nodeNoun = plainNodeNoun) {
		this.faults = new FaultPeriods(nodeNoun);
		this.#source = source;
		this.#nameOf = nameOf;
		this.work = new WorkLedger(this.faults, source);
	}

	/** @param reachedUs the time up to which the log has been fed, as for all these methods */
	outagesUntil(reachedUs: number): readonly RecordedOutage[] {
		const source = this.#source();
		if (this.#cached?.reachedUs !== reachedUs || this.#cached.source !== source) {
			const periods = joinTroubles(troublesUntil(this.work, this.faults, reachedUs));
			this.#cached = { reachedUs, source, outages: withUnits(periods, this.work.units) };
		}
		return this.#cached.outages;
	}

	reasonsUntil(reachedUs: number): readonly Reason[] {
		const firstTroubleUs = this.outagesUntil(reachedUs)[0]?.noticedUs ?? Number.POSITIVE_INFINITY;
		return this.reasons.until(reachedUs, { firstFaultUs: this.faults.firstFaultUs, firstTroubleUs });
	}

	storiesUntil(reachedUs: number): ReturnType<typeof storiesOf> {
		const troubles = this.outagesUntil(reachedUs).flatMap((outage) => outage.troubles);
		return storiesOf(this.work.units, troubles, this.#nameOf);
	}

	/** One for each kind of work that has begun. */
	totalsAt(atUs: number): readonly WorkTotal[] {
		return [...groupByNoun(this.work.units).values()].map((units) => {
			const { kind } = units[0] as Unit;
			return { ...totalOf(kind, units, atUs), ...(kind.isLasting && { isLasting: true }) };
		});
	}

	/** @param atUs the time of the counts and of the state */
	at(times: { readonly atUs: number; readonly reachedUs: number }): Omit<Health, "eventCount" | "checkFailures"> {
		const { reachedUs } = times;
		const atUs = Math.min(times.atUs, reachedUs);
		const outages = this.outagesUntil(reachedUs);
		const reasons = this.reasonsUntil(reachedUs);
		const active = outages.find((outage) => isActiveAt(outage, atUs));
		const troubled = (active?.badUnits ?? []).filter((unit) => noticedUsOf(unit) <= atUs);
		const unhandled = this.unhandled !== undefined && this.unhandled.atUs <= atUs && { unhandled: this.unhandled.text };
		const experience = this.experiences.at(atUs);
		return {
			outages: outages.map((outage) => this.describe(outage, reasons, atUs)),
			reasons,
			lostQuorums: this.lostQuorums.items,
			start: this.reasons.start,
			lulls: this.work.lulls.until(reachedUs),
			faults: this.faults.items,
			work: workRowsAt(this.work.units, troubled, atUs),
			lastServedUs: this.work.lastSuccessUsBy(atUs),
			...unhandled,
			...(experience && { experience }),
		};
	}

	/** @param askedUs the time of the counts and of the state */
	describe(outage: RecordedOutage, reasons: readonly Reason[], askedUs: number): Outage {
		const { fromUs, noticedUs, endUs, badUnits, otherUnits } = outage;
		// A playing window can reach a later outage before it has asked again.
		const atUs = askedUs < fromUs ? noticedUs : askedUs;
		const lastUs = endUs === null ? atUs : Math.min(atUs, endUs - 1);
		const hasServed = otherUnits.some((unit) => unit.outcome === "served" && unit.endUs <= lastUs);
		const usualState = hasServed ? "partlyWorking" : "notWorking";
		const counts = describeCounts(outage, atUs, this.#nameOf);
		const why = describeReasons(reasons, outage, atUs);
		const lastBadUs = badUnits
			.filter((unit) => noticedUsOf(unit) <= Math.max(atUs, noticedUs))
			.reduce((us, unit) => Math.max(us, Math.min(unit.endUs, atUs)), fromUs);
		const state = isActiveAt(outage, askedUs) ? stateAt(this.work, outage, Math.max(atUs, noticedUs)) : usualState;
		return {
			fromUs,
			noticedUs,
			endUs,
			state,
			symptom: describeSymptom(outage, this.work.units, { state, atUs: lastUs }),
			lastBadUs,
			counts,
			text: why === "" ? counts : `${why}, and ${counts}`,
		};
	}
}
