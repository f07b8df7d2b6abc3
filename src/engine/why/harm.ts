/** The work that an outage cost, in a form that can be sent between threads and compared between runs. Pure. */

import { joinWithAnd } from "../../shared/command/wording.ts";
import type { Noun, Outage } from "../../shared/overview/health.ts";
import type { HealthFold } from "../../shared/overview/health-fold.ts";
import { groupByNoun } from "../../shared/overview/work-counts.ts";
import type { Unit } from "../../shared/overview/work-ledger.ts";
import { noticedUsOf } from "../../shared/overview/work-rule.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";

/** A unit of work that failed or was late. */
interface BadUnit {
	readonly asker: number;
	readonly beganUs: number;
	readonly noticedUs: number;
	/** The end of the run, if it still waited. */
	readonly endUs: number;
	readonly hasFailed: boolean;
	/** See `WorkBook.beginDemand`. */
	readonly isDemand: boolean;
}

/** The bad units of one kind of work. */
export interface Harm {
	readonly noun: Noun;
	/** See `WorkKind`. */
	readonly failure: string;
	readonly units: readonly BadUnit[];
}

export interface ObservedOutage extends Pick<Outage, "fromUs" | "noticedUs" | "endUs" | "text"> {
	readonly harms: readonly Harm[];
}

export function observeOutages(health: HealthFold, reachedUs: number): readonly ObservedOutage[] {
	const reasons = health.reasonsUntil(reachedUs);
	return health.outagesUntil(reachedUs).map((outage) => {
		const { fromUs, noticedUs, endUs, badUnits } = outage;
		const harms = [...groupByNoun(badUnits).values()].map((group): Harm => {
			const { noun, failure = "failed" } = (group[0] as Unit).kind;
			const units = group.map((unit) => ({
				asker: unit.asker,
				beganUs: Math.max(fromUs, unit.beganUs),
				noticedUs: noticedUsOf(unit),
				endUs: Math.min(unit.endUs, reachedUs),
				hasFailed: unit.outcome === "failed",
				isDemand: unit.isDemand,
			}));
			return { noun, failure, units };
		});
		return { fromUs, noticedUs, endUs, text: health.describe(outage, reasons, reachedUs).text, harms };
	});
}

export interface Window {
	readonly fromUs: number;
	readonly toUs: number;
}

/** What a user had seen of the harm by the end of a period, without what was over before it. */
export function harmsWithin(harms: readonly Harm[], { fromUs, toUs }: Window): readonly Harm[] {
	const clip = (unit: BadUnit): BadUnit => ({
		...unit,
		beganUs: Math.max(unit.beganUs, fromUs),
		endUs: Math.min(unit.endUs, toUs),
		hasFailed: unit.hasFailed && unit.endUs <= toUs,
	});
	return harms
		.map((harm) => ({
			...harm,
			units: harm.units.filter((unit) => unit.endUs >= fromUs && unit.noticedUs <= toUs).map(clip),
		}))
		.filter(({ units }) => units.length > 0);
}

/** So that a quick refusal has a weight beside a long wait. */
const unitWeightUsMin = usPerSecond;

const weightUsOf = ({ beganUs, endUs }: BadUnit): number => Math.max(unitWeightUsMin, endUs - beganUs);

/** The time that units waited in vain. Whether a long wait ends with an error is often chance, and makes no difference. */
export function sizeUsOf(harms: readonly Harm[]): number {
	const units = harms.flatMap((harm) => harm.units);
	return units.reduce((sumUs, unit) => sumUs + weightUsOf(unit), 0);
}

/** A smaller part of an outage can be there or not by chance. */
const partSizeUsMin = 3 * usPerSecond;
/** The share of an outage's large parts that another run must have. */
const reproducedRatioMin = 0.75;

/** With fewer units, their number depends on whether a client gives up or goes on waiting. */
const comparedCountMin = 10;

interface Part {
	readonly sizeUs: number;
	readonly count: number;
}

/** For each kind of work, the harm to each asker, the largest first. A demand is a kind of its own. */
function partsByKind(harms: readonly Harm[]): ReadonlyMap<string, readonly Part[]> {
	const units = harms.flatMap(({ noun, units }) =>
		units.map((unit) => ({ kind: `${noun.many} ${unit.isDemand}`, unit })),
	);
	const partsOf = (group: typeof units): readonly Part[] =>
		[...Map.groupBy(group, ({ unit }) => unit.asker).values()]
			.map((own) => ({ sizeUs: own.reduce((sumUs, { unit }) => sumUs + weightUsOf(unit), 0), count: own.length }))
			.sort((a, b) => b.sizeUs - a.sizeUs);
	return new Map([...Map.groupBy(units, ({ kind }) => kind)].map(([kind, group]) => [kind, partsOf(group)]));
}

/**
 * Whether another run has the large parts of an outage, each with at least `sizeRatioMin` of its size. A part is what
 * one asker suffered of one kind of work in one phase. Askers are matched by rank, because timing decides who suffers
 * most. Without this, a fault that stops half of the users would explain an outage of all.
 */
export function hasSameParts(
	{ own, other }: { readonly own: readonly Harm[]; readonly other: readonly Harm[] },
	phases: readonly Window[],
	sizeRatioMin: number,
): boolean {
	let totalUs = 0;
	let reproducedUs = 0;
	for (const phase of phases) {
		const otherParts = partsByKind(harmsWithin(other, phase));
		for (const [kind, parts] of partsByKind(harmsWithin(own, phase))) {
			for (const [rank, { sizeUs, count }] of parts.filter((part) => part.sizeUs >= partSizeUsMin).entries()) {
				const found = otherParts.get(kind)?.[rank] ?? { sizeUs: 0, count: 0 };
				const hasCount = count < comparedCountMin || found.count >= count * sizeRatioMin;
				totalUs += sizeUs;
				if (hasCount && found.sizeUs >= sizeUs * sizeRatioMin) reproducedUs += sizeUs;
			}
		}
	}
	return reproducedUs >= totalUs * reproducedRatioMin;
}

export function lastUsOf(harms: readonly Harm[]): number {
	return harms.flatMap(({ units }) => units).reduce((latestUs, { endUs }) => Math.max(latestUs, endUs), 0);
}

/** "45 visits failed", "3 orders waited for up to 4 s" */
export function describeHarms(harms: readonly Harm[]): string {
	const clauses = [...Map.groupBy(harms, ({ noun }) => noun.many).values()].flatMap((group) => {
		const { noun, failure } = group[0] as Harm;
		const all = group.flatMap(({ units }) => units);
		const failedCount = all.filter(({ hasFailed }) => hasFailed).length;
		const late = all.filter(({ hasFailed, isDemand }) => !hasFailed && !isDemand);
		const demands = all.filter(({ isDemand }) => isDemand);
		const longest = (units: readonly BadUnit[]): string =>
			formatAccountDuration(units.reduce((us, { beganUs, endUs }) => Math.max(us, endUs - beganUs), 0));
		const waited = `waited for ${late.length === 1 ? "" : "up to "}${longest(late)}`;
		return [
			failedCount > 0 && `${pluralise(failedCount, noun.one, noun.many)} ${failure}`,
			late.length > 0 && `${pluralise(late.length, noun.one, noun.many)} ${waited}`,
			demands.length > 0 && `no new ${noun.one} was started for ${longest(demands)}`,
		];
	});
	return joinWithAnd(clauses.filter((clause) => clause !== false));
}
