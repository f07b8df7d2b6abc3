/** Whether another run has the failure that a witness stands for. No run has the very same request. Pure. */

import type { Outcome } from "../../shared/batch/explanation.ts";
import { type BadWork, reactionUs, type Witness } from "../../shared/health/witnesses.ts";
import {
	describeHarms,
	filterHarms,
	type Harm,
	harmsWithin,
	lastUsOf,
	type ObservedOutage,
	sizeUsOf,
	type TimelyWork,
} from "./harm.ts";
import type { ObservedRun } from "./observed-run.ts";
import { sizeRatioMin, type TrackedFailure } from "./tracked-failure.ts";

/** Outages that follow each other closely, with no fault or repair since the first began. */
export interface Incident extends ObservedOutage {
	readonly count: number;
}

export interface IncidentWitness extends Witness {
	readonly incident: Incident;
	/** The beginning of its own outage. */
	readonly outageUs: number;
}

/** How the work that stands in for the witness fares in its phase. */
interface Fate {
	/** The share that is bad, or of the time in which it stands still; 0 unless some suffers as much as the witness. */
	readonly badRatio: number;
	readonly failedRatio: number;
	/** Counts late work too. */
	readonly servedRatio: number;
}

type Stream = Pick<BadWork, "noun" | "asker" | "key">;

/** Work that is served this often after its last bad unit has recovered. */
const recoveredCountMin = 3;
/** Work is at a standstill if at most this share of it is served, and is only slow from the other share on. */
const servedRatios = { standstillMax: 0.1, slowMin: 0.5 };

const harmsOf = ({ outages }: ObservedRun): readonly Harm[] => outages.flatMap(({ harms }) => harms);

function countTimely(streams: readonly TimelyWork[], fromUs: number, toUs: number): number {
	const batches = streams.flatMap((stream) => stream.batches);
	return batches.reduce((sum, { askedUs, count }) => (askedUs >= fromUs && askedUs < toUs ? sum + count : sum), 0);
}

class WitnessComparison {
	readonly fromUs: number;
	/** Exclusive. Work that begins later is not compared. */
	readonly toUs: number;
	readonly #witness: IncidentWitness;
	readonly #toleranceUs: number;
	/** Work of the phase that the saved run shows to be bad only after the next fault, which may be the reason. */
	readonly #undecided: readonly BadWork[];

	constructor(witness: IncidentWitness, original: ObservedRun, toleranceUs: number) {
		const { outages } = original;
		const { phase, work, incident } = witness;
		const lastUs = lastUsOf(incident.harms);
		// The neighbouring outages must not pass for this one.
		const previousUs = outages.findLast(({ fromUs }) => fromUs < incident.fromUs)?.endUs ?? Number.NEGATIVE_INFINITY;
		const nextUs = outages.find(({ fromUs }) => fromUs > lastUs)?.fromUs ?? Number.POSITIVE_INFINITY;
		const phaseUs = Math.min(phase.fromUs, Math.max(work.askedUs, phase.fromUs - toleranceUs));
		this.fromUs = Math.max(phaseUs, Math.min(work.askedUs, (previousUs + incident.fromUs) / 2));
		this.toUs = Math.min(phase.toUs, lastUs + toleranceUs, (lastUs + nextUs) / 2 + 1);
		this.#witness = witness;
		this.#toleranceUs = toleranceUs;
		const nextFaultUs = this.nextFaultUsIn(original);
		this.#undecided = incident.harms
			.flatMap(({ units }) => units)
			.filter((unit) => this.#isAlike(unit) && unit.askedUs > work.askedUs && unit.noticedUs >= nextFaultUs);
	}

	/** What a later fault does is no part of the question. */
	nextFaultUsIn({ faults }: ObservedRun): number {
		return faults.find(({ atUs }) => atUs > this.#witness.atUs)?.atUs ?? Number.POSITIVE_INFINITY;
	}

	/** Work that began in the phase may show only after it that it is bad. */
	knownUsIn(run: ObservedRun): number {
		return Math.min(this.toUs + this.#toleranceUs, this.nextFaultUsIn(run) - 1);
	}

	/** The harm to the witness's kind of work in its phase, as it is known by a time. */
	harmsIn(run: ObservedRun, knownUs: number): readonly Harm[] {
		const { fromUs, toUs } = this;
		const { work, phase, atUs } = this.#witness;
		// Older work that fails in the phase may do so a moment sooner in another run.
		const failsFromUs =
			work.hasFailed && work.askedUs < phase.fromUs ? Math.max(phase.fromUs, atUs - reactionUs) : atUs;
		const isInPhase = ({ askedUs, endUs, hasFailed }: BadWork): boolean =>
			askedUs < toUs && (askedUs >= fromUs || endUs >= (hasFailed ? failsFromUs : atUs));
		const harms = filterHarms(harmsOf(run), (unit) => this.#isAlike(unit) && isInPhase(unit));
		return harmsWithin(harms, { fromUs, toUs: knownUs });
	}

	/** The same from the beginning of the outage. */
	earlierHarmsIn(run: ObservedRun): readonly Harm[] {
		const harms = filterHarms(harmsOf(run), (unit) => this.#isAlike(unit) && unit.askedUs < this.toUs);
		return harmsWithin(harms, { fromUs: this.#witness.incident.fromUs, toUs: this.knownUsIn(run) });
	}

	/** The same from the end of the phase to the next fault. */
	laterHarmsIn(run: ObservedRun): readonly Harm[] {
		const harms = filterHarms(harmsOf(run), (unit) => this.#isAlike(unit) && unit.askedUs >= this.toUs);
		return harmsWithin(harms, { fromUs: this.toUs, toUs: this.nextFaultUsIn(run) - 1 });
	}

	/**
	 * Whether the witness's kind of work fails before the phase and after it, with none served and no repair in between.
	 * A run can lack work in a short phase, or have only void units there, which shows no cure.
	 */
	failsAroundPhaseIn(run: ObservedRun): boolean {
		if (!this.#witness.work.hasFailed) return false;
		const knownUs = this.knownUsIn(run);
		const failedAskedUs = harmsOf(run)
			.flatMap(({ units }) => units)
			.filter((unit) => this.#isAlike(unit) && unit.hasFailed && unit.endUs <= knownUs)
			.map(({ askedUs }) => askedUs)
			.sort((a, b) => a - b);
		const beforeUs = failedAskedUs.findLast((us) => us < this.fromUs);
		const afterUs = failedAskedUs.find((us) => us >= this.toUs);
		if (beforeUs === undefined || afterUs === undefined) return false;
		const isRepaired = run.changes.some(({ atUs, isRepair }) => isRepair && atUs > beforeUs && atUs <= afterUs);
		const streams = run.timelyWork.filter((stream) => this.#isAlike(stream));
		return !isRepaired && countTimely(streams, beforeUs, afterUs) === 0;
	}

	/**
	 * Compares the witness's own stream. If the run has no such work then, its key stands in, or else its kind.
	 * @param servedByUs a later answer does not count, because the saved run is not known for that long
	 */
	fateIn(run: ObservedRun, servedByUs: number): Fate {
		const { work } = this.#witness;
		const knownUs = this.knownUsIn(run);
		const all = this.harmsIn(run, knownUs).flatMap(({ units }) => units);
		const scopes: readonly ((stream: Stream) => boolean)[] = [
			({ key, asker }) => key === work.key && asker === work.asker,
			({ key }) => key === work.key,
			() => true,
		];
		for (const isInScope of scopes) {
			const inScope = all.filter(isInScope);
			const streams = run.timelyWork.filter((stream) => this.#isAlike(stream) && isInScope(stream));
			// Work that was served before the phase's fault says nothing about it.
			const timelyFromUs = Math.max(this.fromUs, this.#witness.phase.fromUs);
			const timelyCount = countTimely(streams, timelyFromUs, this.toUs);
			// Older work stands in for a new request only if its asker has got no further.
			const fresh = inScope.filter(({ askedUs }) => askedUs >= this.fromUs);
			const isFresh = work.askedUs >= this.#witness.phase.fromUs && fresh.length + timelyCount > 0;
			const bad = isFresh ? fresh : inScope;
			const total = bad.length + timelyCount;
			if (total === 0) continue;
			const comparedUs = Math.min(knownUs, servedByUs, run.untilUs);
			const lateCount = bad.filter(({ hasFailed, endUs }) => !hasFailed && endUs < comparedUs).length;
			const stillRatio = this.#standstillRatio(inScope, streams, comparedUs);
			const badRatio = bad.some((unit) => this.#suffersAsMuch(unit)) ? Math.max(bad.length / total, stillRatio) : 0;
			const failedRatio = bad.filter(({ hasFailed }) => hasFailed).length / total;
			// Work that a run serves only because it lacks the next fault is no difference in this phase.
			const decidedUs = this.#undecided.filter(isInScope).reduce((us, unit) => Math.min(us, unit.askedUs), this.toUs);
			const decidedCount = bad.length === 0 ? timelyCount : countTimely(streams, timelyFromUs, decidedUs);
			const servedRatio = (decidedCount + lateCount) / (decidedCount + bad.length);
			return { badRatio, failedRatio, servedRatio: Math.min(servedRatio, 1 - stillRatio) };
		}
		return { badRatio: 0, failedRatio: 0, servedRatio: 0 };
	}

	/**
	 * The share of the phase, up to its end, in which work waits and none is served. An asker that waits asks for nothing
	 * new, so a count would let the few units before a standstill outweigh it.
	 */
	#standstillRatio(bad: readonly BadWork[], timely: readonly TimelyWork[], knownUs: number): number {
		const toUs = Math.min(this.toUs, knownUs);
		const waiting = bad.filter(({ endUs }) => endUs >= knownUs);
		const askedUs = waiting.reduce((us, unit) => Math.min(us, unit.askedUs), toUs);
		const servedUs = [
			...timely.flatMap(({ batches }) => batches.map((batch) => batch.askedUs)),
			...bad.filter((unit) => !unit.hasFailed && unit.endUs < knownUs).map(({ endUs }) => endUs),
		];
		const sinceUs = servedUs.reduce((us, one) => (one < toUs ? Math.max(us, one) : us), Math.max(this.fromUs, askedUs));
		return sinceUs < toUs ? (toUs - sinceUs) / (toUs - this.fromUs) : 0;
	}

	/** A witness that is older than its phase also exists in a run that lacks only later faults. */
	isAmong(harms: readonly Harm[]): boolean {
		const { work, phase } = this.#witness;
		const isWitness = ({ asker, key, askedUs }: BadWork): boolean =>
			asker === work.asker && key === work.key && askedUs === work.askedUs;
		const units = work.askedUs < phase.fromUs ? harms.flatMap((harm) => harm.units) : [];
		return units.some((unit) => isWitness(unit) && this.#suffersAsMuch(unit));
	}

	recoveryUsIn(run: ObservedRun): number | null {
		const { work, incident } = this.#witness;
		const isOwn = (stream: Stream): boolean => this.#isAlike(stream) && (work.key === "" || stream.key === work.key);
		const period = { fromUs: incident.fromUs, toUs: this.nextFaultUsIn(run) - 1 };
		const harms = harmsWithin(filterHarms(harmsOf(run), isOwn), period);
		if (harms.length === 0) return null;
		const lastUs = lastUsOf(harms);
		// Other work can keep the outage going.
		const isOver = run.outages.every(
			({ fromUs, endUs }) => fromUs > lastUs || (endUs !== null && endUs <= period.toUs),
		);
		const isServed = countTimely(run.timelyWork.filter(isOwn), lastUs, period.toUs) >= recoveredCountMin;
		return isOver || isServed ? lastUs : Number.POSITIVE_INFINITY;
	}

	/** Reads and writes of one key suffer together, and either can be rare. */
	#isAlike({ noun, key }: Stream): boolean {
		const { work } = this.#witness;
		return noun === work.noun || (key !== "" && key === work.key);
	}

	#suffersAsMuch(unit: BadWork): boolean {
		const { work } = this.#witness;
		const waitUsOf = ({ askedUs, endUs }: BadWork): number =>
			Math.min(endUs, this.toUs) - Math.max(askedUs, this.fromUs);
		return (unit.hasFailed && work.hasFailed) || waitUsOf(unit) >= waitUsOf(work) * sizeRatioMin;
	}
}

/** Work that is served slowly is no repetition of a standstill. */
const isOnlySlow = (own: Fate, other: Fate): boolean =>
	own.servedRatio <= servedRatios.standstillMax && other.servedRatio >= servedRatios.slowMin;

/** Another run has the same failure if, in the phase, the witness's work suffers as much and at least half as often. */
export function trackWitness(witness: IncidentWitness, original: ObservedRun, toleranceUs: number): TrackedFailure {
	const { phase, work, atUs, incident, outageUs } = witness;
	const { fromUs, endUs, count, harms } = incident;
	const comparison = new WitnessComparison(witness, original, toleranceUs);
	const knownUs = comparison.knownUsIn(original);
	const own = comparison.harmsIn(original, knownUs);
	const ownFate = comparison.fateIn(original, knownUs);
	const severity = sizeUsOf(own);
	const title = count === 1 ? incident.text : describeHarms(harms);
	const isOpen = endUs === null && phase.toUs > original.untilUs;
	return {
		failure: {
			check: null,
			outage: { fromUs, endUs, count },
			witness: { outageUs, noun: work.noun, hasFailed: work.hasFailed, atUs },
			title,
			atUs,
			isTimeExact: true,
			happened: title,
			observed: "",
			amount: describeHarms(own),
		},
		onset: title,
		harms,
		course: {
			fromUs: Math.max(fromUs, phase.fromUs),
			askedUs: Math.max(fromUs, work.askedUs),
			endUs: isOpen ? null : Math.min(endUs ?? phase.toUs, phase.toUs),
			spentFaultsUs: original.faults
				.filter((fault) => fault.endUs !== null && fault.endUs > fault.atUs && fault.endUs < fromUs)
				.map((fault) => fault.atUs),
			recoveryUsIn: (run) => comparison.recoveryUsIn(run),
		},
		isAnchored: false,
		causedByUs: atUs,
		question: { untilUs: comparison.toUs + toleranceUs },
		severity,
		lastUs: lastUsOf(own),
		outcomeIn(run): Outcome {
			if (run === null) return { kind: "undecided" };
			const found = comparison.harmsIn(run, comparison.knownUsIn(run));
			if (found.length === 0) {
				if (comparison.failsAroundPhaseIn(run))
					return { kind: "same", amount: describeHarms(own), severity, isSooner: false };
				const rest = comparison.earlierHarmsIn(run);
				return { kind: "cured", ...(rest.length > 0 && { restAmount: describeHarms(rest) }) };
			}
			// A run without the next fault is known for longer, which must not make it look worse.
			const comparable = harmsWithin(found, { fromUs: comparison.fromUs, toUs: knownUs });
			const measured = comparable.length > 0 ? comparable : found;
			const amount = describeHarms(measured);
			const fate = comparison.fateIn(run, knownUs);
			const isServed = isOnlySlow(ownFate, fate);
			const isLasting = lastUsOf(found) >= lastUsOf(own) - reactionUs;
			// The delays that another fault adds do not make that fault a cause of the errors.
			const failsAsOften = work.hasFailed && fate.failedRatio > ownFate.failedRatio * sizeRatioMin;
			const isRarer = fate.badRatio < ownFate.badRatio * sizeRatioMin && !failsAsOften;
			if ((isServed || isRarer) && !comparison.isAmong(found)) return { kind: "milder", amount, isServed, isLasting };
			return { kind: "same", amount, severity: sizeUsOf(measured), isSooner: false };
		},
		isPostponedIn: (run) => sizeUsOf(comparison.laterHarmsIn(run)) >= severity * sizeRatioMin,
	};
}
