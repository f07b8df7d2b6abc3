/**
 * Compares the account of a run with the independent count of its work. It does not repeat the account's rule: it only
 * rejects claims that no reasonable rule may make. `Limits` has all the room that is left to that rule.
 */

import type { Outage } from "../../../src/shared/health/health.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import type { Fault } from "./matrix-cases.ts";
import type { Claim, ObservedCase } from "./observed-case.ts";
import type { Unit } from "./work-ledger.ts";

type Units = readonly Readonly<Unit>[];

/** Between `timelyUs` and `endlessUs`, it is a matter of choice whether a wait is an outage. */
export class Limits {
	readonly #slowestUs = new Map<string, number>();

	/** @param usual the units of the same lab without a fault */
	constructor(usual: Units) {
		for (const { kind, beganUs, endUs } of usual)
			if (endUs !== null) this.#slowestUs.set(kind, Math.max(endUs - beganUs, this.timelyUs(kind)));
	}

	/** A wait is no trouble if it also occurs without a fault, or is too short for a person to complain. */
	timelyUs(kind: string): number {
		return this.#slowestUs.get(kind) ?? usPerSecond;
	}

	/** A wait of ten times that is surely trouble. */
	endlessUs(kind: string): number {
		return 10 * this.timelyUs(kind);
	}

	/** A state needs evidence, so it may lag behind the work. It may do so as long as a unit may wait. */
	get lagUs(): number {
		return 10 * Math.max(usPerSecond, ...this.#slowestUs.values());
	}
}

export interface Disagreement {
	readonly rule: string;
	readonly atUs: number;
	readonly isLive: boolean;
	/** The claim, and the count that contradicts it. */
	readonly text: string;
}

export interface Expectation {
	readonly limits: Limits;
	/** Undefined if the run has faults of its own, at unknown times. */
	readonly fault: Fault | null | undefined;
}

interface Comparison extends Expectation, Claim {
	/** Those that began by `reachedUs`, as of that time. */
	readonly units: Units;
	/** As of the end of the run. */
	readonly laterUnits: Units;
	/** The one at `atUs`. */
	readonly outage: Outage | undefined;
}

/** @returns the claim and the count, if they contradict each other */
type Rule = (comparison: Comparison) => string | undefined;

/** It is not a matter of choice what one of these is, or whether it was served. */
const requestKinds = new Set([
	"carts.add",
	"carts.look",
	"computation",
	"db-client.read",
	"db-client.write",
	"deadlock.work",
	"mutex.wait",
	"open",
	"pair-customer.order",
	"ping",
	"query",
	"quorum-client.add",
	"quorum-client.look",
	"register-client.request",
	"request",
	"save",
	"store-load.request",
	"ticket",
	"transaction",
	"visit",
]);

const never = Number.POSITIVE_INFINITY;
const seconds = (us: number | null): string => (us === null ? "the end" : `${(us / usPerSecond).toFixed(3)} s`);
const describeOutage = ({ fromUs, endUs }: Outage): string => `outage from ${seconds(fromUs)} to ${seconds(endUs)}`;
const streamOf = ({ kind, asker, key }: Unit): string => `${kind} of ${asker}${key === "" ? "" : ` for ${key}`}`;
const describeUnit = (unit: Unit): string =>
	`${streamOf(unit)}, ${seconds(unit.beganUs)} to ${seconds(unit.endUs)}, ${unit.outcome}`;

const waitUs = ({ beganUs, endUs }: Unit, reachedUs: number): number => (endUs ?? reachedUs) - beganUs;

const overlaps = ({ beganUs, endUs }: Unit, fromUs: number, toUs: number): boolean =>
	beganUs <= toUs && fromUs <= (endUs ?? never);

/** Every rule must call it trouble. */
const isSurelyTroubled = (unit: Unit, { limits, reachedUs }: Comparison): boolean =>
	unit.outcome === "failed" || (!unit.wasPaused && waitUs(unit, reachedUs) > limits.endlessUs(unit.kind));

/** Some rule may call it trouble. */
const isMaybeTroubled = (unit: Unit, { limits, reachedUs }: Comparison): boolean =>
	unit.outcome === "failed" || waitUs(unit, reachedUs) > limits.timelyUs(unit.kind);

const isRepairedIn = ({ fault }: Expectation, fromUs: number, toUs: number): boolean =>
	fault === undefined || (fault?.repairUs != null && fromUs <= fault.repairUs && fault.repairUs <= toUs);

const servedIn = (units: Units, fromUs: number, toUs: number): Units =>
	units.filter(({ outcome, endUs }) => outcome === "served" && endUs !== null && fromUs < endUs && endUs <= toUs);

/** A timeout reports a loss late. So the outage need only meet some time of the failed unit. */
const missedFailure: Rule = ({ units, health: { outages } }) => {
	const missed = units.filter(
		(unit) => unit.outcome === "failed" && !outages.some(({ fromUs, endUs }) => overlaps(unit, fromUs, endUs ?? never)),
	);
	return missed[0] && `no outage, but ${missed.length} failures, first ${describeUnit(missed[0])}`;
};

const missedWait: Rule = ({ units, outage, atUs, limits }) => {
	if (outage !== undefined) return undefined;
	const missed = units.filter(
		({ kind, beganUs, endUs, wasPaused }) =>
			!wasPaused && atUs - beganUs > limits.endlessUs(kind) && atUs < (endUs ?? never),
	);
	return missed[0] && `no outage, but ${missed.length} endless waits, first ${describeUnit(missed[0])}`;
};

/** A live run cannot know that trouble will return. But it knows of a failure that nothing has made good. */
const recoveryWithoutSuccess: Rule = (comparison) => {
	const { units, outage, atUs } = comparison;
	if (outage !== undefined) return undefined;
	const finished = units.filter(({ outcome, endUs }) => outcome !== "void" && (endUs ?? never) <= atUs);
	const failed = [...Map.groupBy(finished, streamOf).values()]
		.flatMap((stream) => stream.slice(-1))
		.find(({ outcome, beganUs }) => outcome === "failed" && !isRepairedIn(comparison, beganUs, atUs));
	return failed && `no outage, but nothing was repaired or served since ${describeUnit(failed)}`;
};

const recoveryThatDoesNotLast: Rule = (comparison) => {
	const { units, health, fault } = comparison;
	for (const outage of health.outages) {
		const endUs = outage.endUs ?? never;
		const relapse = units.find(
			(unit) =>
				unit.beganUs > endUs &&
				isSurelyTroubled(unit, comparison) &&
				!isRepairedIn(comparison, fault?.atUs ?? 0, unit.endUs ?? never),
		);
		if (relapse !== undefined) return `${describeOutage(outage)}, but the fault goes on: ${describeUnit(relapse)}`;
	}
	return undefined;
};

const outageWithoutFault: Rule = ({ health, fault }) => {
	if (fault === undefined) return undefined;
	const early = health.outages.find(({ noticedUs }) => noticedUs < (fault?.atUs ?? never));
	return early && `${describeOutage(early)} (${early.text}), but there was no fault`;
};

const outageWithoutTrouble: Rule = (comparison) => {
	const troubled = comparison.units.filter((unit) => isMaybeTroubled(unit, comparison));
	const baseless = comparison.health.outages.find(
		({ fromUs, endUs }) => !troubled.some((unit) => overlaps(unit, fromUs, endUs ?? never)),
	);
	return baseless && `${describeOutage(baseless)} (${baseless.text}), but nothing failed or was late in it`;
};

const outageOutlastsTrouble: Rule = (comparison) => {
	const { units, outage, atUs, limits } = comparison;
	const fromUs = atUs - limits.lagUs;
	if (outage === undefined || outage.fromUs > fromUs) return undefined;
	// In hindsight, a calm time between two troubles may belong to one outage.
	const isTroubled = units.some(
		(unit) => overlaps(unit, fromUs, outage.endUs ?? never) && isMaybeTroubled(unit, comparison),
	);
	const { length } = servedIn(units, fromUs, atUs);
	// Only the next request of an asker can show that its failure is over.
	const finished = units.filter(({ outcome, endUs }) => outcome !== "void" && (endUs ?? never) <= atUs);
	const isUntested = [...Map.groupBy(finished, ({ asker }) => asker).values()].some(
		(own) => own.at(-1)?.outcome === "failed",
	);
	if (isTroubled || isUntested || length === 0) return undefined;
	return `${describeOutage(outage)} (${outage.text}), but all ${length} units since ${seconds(fromUs)} were served in time`;
};

const notWorkingWhileServing: Rule = (comparison) => {
	const { outage, atUs, limits, fault, laterUnits } = comparison;
	if (outage?.state !== "notWorking") return undefined;
	// Work that began before the outage showed itself may only be draining.
	const isFresh = ({ beganUs }: Unit): boolean => beganUs > Math.max(outage.noticedUs, fault?.atUs ?? 0);
	const before = servedIn(comparison.units, atUs - limits.lagUs, atUs).filter(isFresh);
	const after = servedIn(laterUnits, atUs, atUs + limits.lagUs);
	const continued = before.findLast((unit) => after.some((next) => streamOf(next) === streamOf(unit)));
	if (continued === undefined || isRepairedIn(comparison, continued.beganUs, atUs + limits.lagUs)) return undefined;
	return `not working (${outage.counts}), but ${before.length} units were served before and ${after.length} after, such as ${describeUnit(continued)}`;
};

const partlyWorkingWithoutServing: Rule = ({ units, outage, atUs, limits }) => {
	const fromUs = atUs - limits.lagUs;
	if (outage?.state !== "partlyWorking" || servedIn(units, fromUs, atUs).length > 0) return undefined;
	return `partly working (${outage.counts}), but nothing was served since ${seconds(fromUs)}`;
};

const wrongTotals: Rule = ({ units, health, atUs }) => {
	if (!units.every(({ kind }) => requestKinds.has(kind))) return undefined;
	const rows = health.work.rows.filter(({ key }) => key === null);
	const sum = (field: "servedCount" | "failedCount"): number => rows.reduce((total, row) => total + row[field], 0);
	const count = (outcome: Unit["outcome"]): number =>
		units.filter((unit) => unit.outcome === outcome && (unit.endUs ?? never) <= atUs).length;
	const claimed = `${sum("servedCount")} served and ${sum("failedCount")} failed`;
	const counted = `${count("served")} served and ${count("failed")} failed`;
	return claimed === counted ? undefined : `${claimed}, but the count is ${counted}`;
};

/** These read only the list of outages, which is the same in all claims that know equally much of the run. */
const listRules: { readonly [name: string]: Rule } = {
	missedFailure,
	recoveryThatDoesNotLast,
	outageWithoutFault,
	outageWithoutTrouble,
};

const momentRules: { readonly [name: string]: Rule } = {
	missedWait,
	recoveryWithoutSuccess,
	outageOutlastsTrouble,
	notWorkingWhileServing,
	partlyWorkingWithoutServing,
	wrongTotals,
};

function unitsAsOf(units: Units, reachedUs: number): Units {
	return units
		.filter(({ beganUs }) => beganUs <= reachedUs)
		.map((unit) => ((unit.endUs ?? 0) <= reachedUs ? unit : { ...unit, endUs: null, outcome: "waiting" }));
}

/** @returns the first disagreement of each rule */
export function findDisagreements({ units, claims }: ObservedCase, expectation: Expectation): readonly Disagreement[] {
	const found = new Map<string, Disagreement>();
	for (const claim of claims) {
		const { atUs, reachedUs, health } = claim;
		const isLive = atUs === reachedUs;
		const outage = health.outages.find(({ fromUs, endUs }) => fromUs <= atUs && atUs < (endUs ?? never));
		const comparison = { ...claim, ...expectation, outage, units: unitsAsOf(units, reachedUs), laterUnits: units };
		for (const [rule, compare] of Object.entries(isLive ? { ...listRules, ...momentRules } : momentRules)) {
			const text = found.has(rule) ? undefined : compare(comparison);
			if (text !== undefined) found.set(rule, { rule, atUs, isLive, text });
		}
	}
	return [...found.values()];
}

export function describeDisagreement({ rule, atUs, isLive, text }: Disagreement): string {
	return `${rule} at ${seconds(atUs)}${isLive ? "" : " in hindsight"}: ${text}`;
}
