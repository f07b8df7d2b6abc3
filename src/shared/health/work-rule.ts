/**
 * The one rule that judges work, for all services. A stream is the units of one asker, kind and key, and a unit is bad
 * if it failed or was late. Pure.
 *
 * - A stream is troubled from the beginning of a bad unit to its end and, after a failure, until a later one is served.
 * - If it has another bad unit within ten units or a second, and no new fault explains that, it had not recovered.
 *   If that unit failed, the stream needs ten successes in a row, and a second without a bad unit.
 * - After a repair, the first success of an asker ends its earlier failures, for all keys.
 * - An outage lasts while any stream is troubled. It is partial while other work is served.
 */
import { usPerSecond } from "../units.ts";
import { countUntil } from "./count-until.ts";
import type { FaultPeriods } from "./fault-periods.ts";
import type { Outage, Period } from "./health.ts";
import type { Stream, Unit, WorkLedger } from "./work-ledger.ts";

/** A period in which a stream is troubled. */
export interface Trouble extends Period {
	/** When the log first showed it. */
	readonly noticedUs: number;
	/** Its bad units. Never empty. */
	readonly units: readonly Unit[];
	/** Log index of its end; -1 if it has none. */
	readonly endIndex: number;
	/** It ended because its asker was gone. */
	readonly isAbandoned: boolean;
}

const successStreak = 10;
const quietUs = usPerSecond;
/** Only the latest units of a stream show that it is served. */
const evidenceUnitCount = 3;
const evidenceAgeUsMin = 5 * usPerSecond;
/** A stream flows while all its latest units were served this recently. */
const flowUs = usPerSecond / 4;

/** When the log shows that a unit is bad; infinite if it is not. A waiting unit can still end before this time. */
export function noticedUsOf({ outcome, dueUs, endUs }: Unit): number {
	if (dueUs < endUs) return dueUs;
	return outcome === "failed" ? endUs : Number.POSITIVE_INFINITY;
}

const isBad = (unit: Unit): boolean => Number.isFinite(noticedUsOf(unit));

interface Instant {
	readonly endUs: number;
	readonly endIndex: number;
}

/** Bad units of one stream that belong together, and the successes that began after the last of them. */
class Episode {
	readonly units: Unit[] = [];
	noticedUs = Number.POSITIVE_INFINITY;
	/** The latest end of a bad unit. */
	lastEnd: Instant = { endUs: -1, endIndex: -1 };
	/** One of its units failed after a success. */
	isFlapping = false;
	successCount = 0;
	firstSuccess: Unit | null = null;
	#hadSuccess = false;

	get latest(): Unit {
		return this.units.at(-1) as Unit;
	}

	addBad(unit: Unit): void {
		this.units.push(unit);
		this.noticedUs = Math.min(this.noticedUs, noticedUsOf(unit));
		if (unit.endUs >= this.lastEnd.endUs) this.lastEnd = unit;
		this.#hadSuccess ||= this.successCount > 0;
		this.isFlapping ||= this.#hadSuccess && unit.outcome === "failed";
		this.successCount = 0;
		this.firstSuccess = null;
	}

	addSuccess(unit: Unit): void {
		this.successCount++;
		if (unit.endUs < (this.firstSuccess?.endUs ?? Number.POSITIVE_INFINITY)) this.firstSuccess = unit;
	}

	hasStreakBy(atUs: number): boolean {
		return this.successCount >= successStreak && atUs - this.lastEnd.endUs >= quietUs;
	}
}

class StreamJudge {
	readonly #stream: Stream;
	readonly #ledger: WorkLedger;
	readonly #faults: FaultPeriods;

	constructor(stream: Stream, ledger: WorkLedger, faults: FaultPeriods) {
		this.#stream = stream;
		this.#ledger = ledger;
		this.#faults = faults;
	}

	troublesUntil(reachedUs: number): readonly Trouble[] {
		const episodes: Episode[] = [];
		for (const unit of this.#stream.units) {
			const episode = episodes.at(-1);
			if (isBad(unit)) {
				if (episode === undefined || this.#hadRecovered(episode, unit)) episodes.push(new Episode());
				episodes.at(-1)?.addBad(unit);
			} else if (unit.outcome === "served") episode?.addSuccess(unit);
		}
		return episodes.map((episode) => this.#toTrouble(episode, episode === episodes.at(-1) ? reachedUs : null));
	}

	/** Whether the next bad unit begins another trouble. */
	#hadRecovered(episode: Episode, next: Unit): boolean {
		const recovery = this.#recoveryOf(episode);
		if (recovery === null || next.beganUs < recovery.endUs) return false;
		return episode.hasStreakBy(next.beganUs) || this.#faults.hasBegunBetween(recovery.endUs, noticedUsOf(next));
	}

	/** The first success of the asker after a repair, or after it gave the key up. */
	#clearingSuccess({ latest, noticedUs }: Episode): Unit | null {
		const repairUs = this.#faults.repairUsAfter({ fromUs: latest.beganUs, noticedUs });
		const sinceUs = Math.min(repairUs, this.#stream.retiredUs);
		const successes = this.#ledger.successesOf(latest.asker);
		for (let position = countUntil(successes, sinceUs - 1, endUsOf); position < successes.length; position++) {
			const success = successes[position] as Unit;
			if (success.beganUs >= sinceUs) return success;
		}
		return null;
	}

	/** When the episode ended, if no bad unit follows; null if nothing shows an end. */
	#recoveryOf(episode: Episode): Instant | null {
		const { latest, lastEnd, firstSuccess } = episode;
		if (latest.outcome !== "failed") return lastEnd;
		const successes = [firstSuccess, this.#clearingSuccess(episode)].filter((unit) => unit !== null);
		const [success] = successes.sort((a, b) => a.endUs - b.endUs);
		if (success === undefined) return null;
		return success.endUs > lastEnd.endUs ? success : lastEnd;
	}

	/** @param reachedUs null if a later episode has shown that this one is over */
	#toTrouble(episode: Episode, reachedUs: number | null): Trouble {
		const { units, noticedUs, isFlapping, latest } = episode;
		const { closed } = this.#stream;
		const isCertain =
			reachedUs === null || !isFlapping || episode.hasStreakBy(reachedUs) || this.#clearingSuccess(episode) !== null;
		const recovery = isCertain || closed !== null ? this.#recoveryOf(episode) : null;
		const isAbandoned = closed !== null && (recovery === null || closed.atUs <= recovery.endUs);
		const end = isAbandoned ? { endUs: closed.atUs, endIndex: closed.index } : recovery;
		return {
			fromUs: onsetOf(units[0] ?? latest, noticedUs, this.#ledger, this.#faults),
			noticedUs,
			endUs: end?.endUs ?? null,
			endIndex: end?.endIndex ?? -1,
			units,
			isAbandoned,
		};
	}
}

const endUsOf = ({ endUs }: Unit): number => endUs;

/** When the trouble that begins with a unit began. */
function onsetOf(
	{ asker, kind, key, beganUs, dueUs, stalledUs = beganUs }: Unit,
	noticedUs: number,
	ledger: WorkLedger,
	faults: FaultPeriods,
): number {
	const successes = ledger.successesOf(asker);
	const count = countUntil(successes, beganUs, endUsOf);
	const recent = successes.slice(Math.max(0, count - successStreak), count);
	const served = recent.findLast((unit) => unit.kind === kind && unit.key === key && !isBad(unit));
	const fromUs = dueUs <= noticedUs ? stalledUs : beganUs;
	return faults.onsetOf({ fromUs, noticedUs }, served?.beganUs ?? -1);
}

/**
 * Later events can change the last troubles, because only its end shows that a wait was in vain, and only the next bad
 * unit that a success was luck.
 * @param reachedUs the time up to which the log has been read
 */
export function troublesUntil(ledger: WorkLedger, faults: FaultPeriods, reachedUs: number): readonly Trouble[] {
	const ended = ledger.streams.flatMap((stream) => new StreamJudge(stream, ledger, faults).troublesUntil(reachedUs));
	const waiting = ledger.waiting
		.filter(({ dueUs }) => dueUs < reachedUs)
		.map((unit): Trouble => {
			const { dueUs: noticedUs } = unit;
			const fromUs = onsetOf(unit, noticedUs, ledger, faults);
			return { fromUs, noticedUs, endUs: null, endIndex: -1, units: [unit], isAbandoned: false };
		});
	return [...ended, ...waiting];
}

/** Troubles that overlap or touch. */
export interface JoinedTroubles extends Period {
	readonly noticedUs: number;
	/** In order of their beginning. Never empty. */
	readonly troubles: readonly Trouble[];
}

/** @returns disjoint periods, in order of time */
export function joinTroubles(troubles: readonly Trouble[]): readonly JoinedTroubles[] {
	const joined: { fromUs: number; noticedUs: number; endUs: number | null; troubles: Trouble[] }[] = [];
	for (const trouble of troubles.toSorted((a, b) => a.fromUs - b.fromUs)) {
		const { fromUs, noticedUs, endUs } = trouble;
		const last = joined.at(-1);
		if (last === undefined || (last.endUs !== null && last.endUs < fromUs)) {
			joined.push({ fromUs, noticedUs, endUs, troubles: [trouble] });
			continue;
		}
		last.noticedUs = Math.min(last.noticedUs, noticedUs);
		last.endUs = last.endUs === null || endUs === null ? null : Math.max(last.endUs, endUs);
		last.troubles.push(trouble);
	}
	return joined;
}

/** The latest units of a stream that had been served or had failed by a time, the latest first. */
function latestUnits({ units }: Stream, atUs: number): readonly Unit[] {
	const latest: Unit[] = [];
	let position = countUntil(units, atUs, ({ beganUs }) => beganUs);
	while (position > 0 && latest.length < evidenceUnitCount) {
		const unit = units[--position] as Unit;
		if (unit.endUs <= atUs && unit.outcome !== "void") latest.push(unit);
	}
	return latest;
}

/**
 * An outage is partial if one of the last three units of some stream was served, and began after the outage and after
 * the overdue units of its asker, or if the stream still flows, however late. One that has long been idle shows nothing.
 */
export function stateAt(ledger: WorkLedger, { fromUs, troubles }: JoinedTroubles, atUs: number): Outage["state"] {
	const noticed = troubles.flatMap(({ units }) => units).filter((unit) => noticedUsOf(unit) <= atUs);
	const overdue = Map.groupBy(
		noticed.filter(({ endUs }) => endUs > atUs),
		({ asker }) => asker,
	);
	const lastBadUs = noticed.reduce((us, { endUs }) => Math.max(us, Math.min(endUs, atUs)), fromUs);
	const showsService = (stream: Stream): boolean => {
		const latest = latestUnits(stream, atUs);
		const [last] = latest;
		if (last === undefined || (stream.closed !== null && stream.closed.atUs <= atUs)) return false;
		const { kind, asker, key } = last;
		const stuck = overdue.get(asker) ?? [];
		if (kind.isLasting) return last.outcome === "served" && !stuck.some((unit) => unit.key === key);
		const flowing = latest.filter((unit) => unit.outcome === "served" && atUs - unit.endUs <= flowUs);
		if (flowing.length === evidenceUnitCount && flowing.every(({ beganUs }) => beganUs >= fromUs)) return true;
		const sinceUs = stuck.reduce((us, { beganUs }) => Math.max(us, beganUs), fromUs);
		const ageUsMax = Math.max(evidenceAgeUsMin, kind.patienceUs ?? 0, last.endUs - (latest.at(-1) ?? last).beganUs);
		return latest.some(
			({ outcome, ending, beganUs, endUs }) =>
				(outcome === "served" || ending?.isPartial === true) && beganUs >= sinceUs && lastBadUs - endUs <= ageUsMax,
		);
	};
	return ledger.streams.some(showsService) ? "partlyWorking" : "notWorking";
}
