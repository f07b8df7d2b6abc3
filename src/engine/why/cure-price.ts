/** What a change that prevents a failure costs: the checks that it makes fail, and the work that it loses. Pure. */

import type { ComparedWork, Price, WorkOutcomes } from "../../shared/batch/explanation.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { checkLabel } from "../../shared/failure-text/failure-text.ts";
import type { WorkTotal } from "../../shared/health/health.ts";
import { theService } from "../../shared/health/work.ts";
import { pluralise } from "../../shared/plural.ts";
import { formatThousands } from "../../shared/units.ts";
import type { ObservedRun } from "./observed-run.ts";
import { differenceRatioMin } from "./tracked-failure.ts";

/** Clients that wait for each answer ask a little more or less often after any change. */
const shortfallRatioMin = 0.1;

const noWork: WorkOutcomes = { served: 0, late: 0, unserved: 0, unanswered: 0, void: 0 };

/** Work that has only just begun at the end of the run proves nothing. */
function countsOf(total: WorkTotal): WorkOutcomes {
	const { servedCount, lateCount, failedCount, overdueCount, voidCount, abandonedCount } = total;
	const unanswered = overdueCount + abandonedCount;
	return {
		served: servedCount,
		late: lateCount,
		unserved: failedCount + unanswered,
		unanswered,
		void: voidCount - abandonedCount,
	};
}

/** The kinds of work that the askers of one kind ask for, such as reads and writes. */
function mixOf(noun: string, { timelyWork }: ObservedRun): readonly string[] {
	const askers = new Set(timelyWork.filter((stream) => stream.noun === noun).map(({ asker }) => asker));
	askers.delete(theService);
	return [...new Set(timelyWork.filter(({ asker }) => askers.has(asker)).map((stream) => stream.noun))];
}

function compareWork(run: ObservedRun, original: ObservedRun): readonly ComparedWork[] {
	const kinds = new Map([...original.work, ...run.work].map((total) => [total.noun.many, total]));
	const countsIn = ({ work }: ObservedRun, many: string): WorkOutcomes =>
		work.filter(({ noun }) => noun.many === many).map(countsOf)[0] ?? noWork;
	const doneIn = (one: ObservedRun, nouns: readonly string[]): number =>
		nouns.reduce((sum, many) => sum + countsIn(one, many).served + countsIn(one, many).void, 0);
	const isMixSteady = (many: string): boolean => {
		const mix = mixOf(many, original).filter((other) => kinds.get(other)?.isLasting !== true);
		return mix.length > 1 && doneIn(run, mix) > doneIn(original, mix) * (1 - shortfallRatioMin);
	};
	return [...kinds].map(([many, { noun, isLasting = false }]) => ({
		noun,
		canVary: isLasting || isMixSteady(many),
		...countsIn(run, many),
		original: countsIn(original, many),
	}));
}

type Loss = "late" | "unserved" | "unanswered";

const askedOf = ({ served, unserved }: WorkOutcomes): number => served + unserved;

/** By how much the share of such work has grown; 0 unless its count has grown clearly. */
function growthRatio(work: ComparedWork, count: Loss): number {
	if (work[count] <= work.original[count] * (1 + differenceRatioMin)) return 0;
	return Math.max(0, work[count] / askedOf(work) - work.original[count] / Math.max(1, askedOf(work.original)));
}

function shortfallRatio(work: ComparedWork): number {
	const { original, canVary } = work;
	if (canVary || work.served >= original.served) return 0;
	const ratio = 1 - (work.served + work.void) / (original.served + original.void);
	return ratio >= shortfallRatioMin ? ratio : 0;
}

/** Clients that wait for an error also ask less often, which is no second loss. */
const lossRatio = (work: ComparedWork): number =>
	growthRatio(work, "unserved") || growthRatio(work, "unanswered") || shortfallRatio(work);

const verbFor = (count: number): string => (count === 1 ? "is" : "are");

/** Only the most serious loss of this kind of work. */
function lossClause(work: ComparedWork): string | null {
	const { noun, served, original } = work;
	const shareText = (count: Loss, outcome: string): string => {
		const asked = pluralise(askedOf(work), noun.one, noun.many);
		const before = `${formatThousands(original[count])} of ${formatThousands(askedOf(original))}`;
		return `${formatThousands(work[count])} of ${asked} ${verbFor(work[count])} ${outcome} (instead of ${before})`;
	};
	if (growthRatio(work, "unserved") > 0) return shareText("unserved", "not served");
	// A check that counts errors also passes if the same requests wait for ever.
	if (growthRatio(work, "unanswered") > 0) return shareText("unanswered", "left waiting");
	if (shortfallRatio(work) === 0) return growthRatio(work, "late") > 0 ? shareText("late", "served late") : null;
	const count = pluralise(served, noun.one, noun.many);
	return `only ${count} ${verbFor(served)} served (instead of ${formatThousands(original.served)})`;
}

const failedChecksOf = ({ checks }: ObservedRun): ObservedRun["checks"] =>
	checks.filter(({ result }) => result === "failed");

/** @param runs both are measured */
export function priceOf({ run, original }: { readonly run: ObservedRun; readonly original: ObservedRun }): Price {
	const failedBefore = new Set(failedChecksOf(original).map(({ check }) => check));
	const broken = failedChecksOf(run).filter(({ check }) => !failedBefore.has(check));
	const work = compareWork(run, original);
	const clauses = [
		...broken.map(({ title }) => `the ${checkLabel({ shows: title, expression: title })} fails`),
		...work.flatMap((kind) => lossClause(kind) ?? []),
	];
	return {
		text: clauses.length === 0 ? "" : joinWithAnd(clauses),
		failedChecks: broken.flatMap(({ check }) => check ?? []),
		work,
	};
}

/** Whether the run serves nothing at all, or nothing of a kind that the original served. */
export function servesNothing({ work }: Price): boolean {
	const isStarved = work.some(({ served, original }) => served === 0 && original.served > 0);
	return isStarved || (work.some(({ unserved }) => unserved > 0) && work.every(({ served }) => served === 0));
}

/** The cheaper first. A failed check costs more than any lost work, and that more than any late work. */
export function comparePrices(a: Price, b: Price): number {
	const difference = (cost: (work: ComparedWork) => number): number =>
		Math.max(0, ...a.work.map(cost)) - Math.max(0, ...b.work.map(cost));
	return (
		a.failedChecks.length - b.failedChecks.length ||
		difference(lossRatio) ||
		difference((work) => growthRatio(work, "late"))
	);
}
