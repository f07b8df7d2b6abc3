/** Turns the results of a question's runs into a curve, whose headline says only what they support. Pure. */
import { oneLine } from "../events/preview.ts";
import { visitorRateText } from "../plan/visitor-rate.ts";
import { pluralise } from "../plural.ts";
import { formatMeasuredDuration } from "../time-text.ts";
import { formatThousands, usPerMs, usPerSecond } from "../units.ts";
import type { Curve, CurvePoint } from "../view/curve.ts";
import {
	type MeasureName,
	type Question,
	type QuestionKind,
	type QuestionOf,
	questionArguments,
	questionMeasures,
	questionTexts,
} from "./question.ts";
import type { SweepSummary } from "./sweep-summary.ts";

interface Spread {
	readonly mean: number;
	readonly min: number;
	readonly max: number;
}

/** The runs with one count. */
interface Column<Kind extends QuestionKind> {
	readonly count: number;
	readonly runs: number;
	/** False if a run has no value for the first measure. */
	readonly isComplete: boolean;
	of(measure: MeasureName<Kind>): Spread;
}

type Findings = Omit<Curve, "question" | "xs" | "arguments">;
type Verdict = Pick<Curve, "headline" | "detail">;

/** A smaller ratio between two times is no difference, even if their ranges do not overlap. */
const noticeableRatio = 1.05;
const highAvailability = 0.99;
const lineCharsMax = 120;
const reasonCharsMax = 300;

function columnsOf<Kind extends QuestionKind>(
	{ kind, counts }: { readonly kind: Kind; readonly counts: readonly number[] },
	summary: SweepSummary,
): readonly Column<Kind>[] {
	const names = Object.keys(questionMeasures[kind]);
	const columns = summary.combinations.map(({ runs, measures }, position) => ({
		count: counts[position] as number,
		runs,
		isComplete: measures[0]?.count === runs,
		of(measure: string): Spread {
			const { sum, count, min, max } = measures[names.indexOf(measure)] as (typeof measures)[number];
			return { mean: sum / count, min, max };
		},
	}));
	return columns.filter(({ runs }) => runs > 0);
}

const isClearlyBelow = (low: Spread, high: Spread): boolean =>
	low.max < high.min && low.mean * noticeableRatio < high.mean;

const counted = (count: number, one: string, many = `${one}s`): string =>
	count === 1 ? `one ${one}` : `${count} ${many}`;
const bare = (count: number): string => (count === 1 ? "one" : String(count));

/** Whole milliseconds and tenths of seconds, because the seeds differ by more. */
function durationText(us: number): string {
	const stepUs = us >= usPerSecond ? usPerSecond / 10 : us >= 10 * usPerMs ? usPerMs : 1;
	return formatMeasuredDuration(Math.round(us / stepUs) * stepUs);
}

/** Never rounds to 0% or 100%. */
function percentText(ratio: number): string {
	const percent = 100 * ratio;
	if (ratio === 0 || ratio === 1 || (percent >= 1 && percent < 98.5)) return `${Math.round(percent)}%`;
	return percent > 99.9 ? "over 99.9%" : percent < 0.1 ? "under 0.1%" : `${percent.toFixed(1)}%`;
}

function spreadText(columns: readonly { readonly runs: number }[]): string {
	const runs = Math.min(...columns.map((column) => column.runs));
	if (columns.some((column) => column.runs !== runs)) return "Each point shows the mean and range of its runs.";
	return runs === 1 ? "Each point is one run." : `Each point shows the mean and range of ${runs} runs.`;
}

function pointOf(x: number, { mean, min, max }: Spread, scale: number): Omit<CurvePoint, "label" | "hasFailures"> {
	return { x, y: mean * scale, low: min * scale, high: max * scale };
}

const failedPoint = (x: number, label: string): CurvePoint => ({ x, y: 0, low: 0, high: 0, label, hasFailures: true });

function speedUpVerdict(first: Column<"machines">, last: Column<"machines">): Verdict {
	const [before, after] = [first.of("time"), last.of("time")];
	const takes = `takes ${durationText(after.mean)}`;
	if (first === last) return { headline: `On ${counted(last.count, "machine")}, the line ${takes}.`, detail: "" };
	const alone = `For ${durationText(last.of("time on at most one core").mean)} of that, at most one core works.`;
	const [many, few] = [`${last.count} machines are`, bare(first.count)];
	const change = `The line ${takes} instead of ${durationText(before.mean)}.`;
	if (isClearlyBelow(after, before)) {
		const factor = Number((before.mean / after.mean).toFixed(1));
		return { headline: `${many} ${factor} times as fast as ${few}.`, detail: `${change} ${alone}` };
	}
	if (isClearlyBelow(before, after)) return { headline: `${many} slower than ${few}.`, detail: change };
	return { headline: `${many} about as fast as ${few}.`, detail: `The line ${takes}. ${alone}` };
}

function speedUpFindings(columns: readonly Column<"machines">[]): Findings {
	const answered = columns.filter(({ isComplete }) => isComplete);
	const [first, last] = [answered[0], answered.at(-1)];
	const failed = columns.find(({ isComplete }) => !isComplete);
	const pointAt = ({ count, isComplete, of }: Column<"machines">): CurvePoint => {
		if (!isComplete || first === undefined) return failedPoint(count, "fails");
		const { mean, min, max } = of("time");
		return {
			...pointOf(count, { mean: 1 / mean, min: 1 / max, max: 1 / min }, first.of("time").mean),
			label: durationText(mean),
			hasFailures: false,
			ideal: of("cores for tasks").max / first.of("cores for tasks").min,
		};
	};
	const checksums = new Set(
		answered.flatMap(({ of }) => [of("checksum of the answer").min, of("checksum of the answer").max]),
	);
	const isSame = checksums.size === 1 && failed === undefined;
	const answers = isSame ? "All runs gave the same answer." : "The runs did not all give the same answer.";
	const [coresEach, ...otherCores] = new Set(answered.map(({ count, of }) => of("cores").max / count));
	const hasEqualCores = coresEach !== undefined && otherCores.length === 0 && Number.isInteger(coresEach);
	const isReserved = answered.some(({ of }) => of("cores for tasks").min < of("cores").max);
	const reserve = isReserved ? ["The ideal leaves out the core of the main process."] : [];
	const failure = {
		headline: `The line fails${first === undefined ? "" : ` with ${counted(failed?.count ?? 0, "machine")}`}.`,
		detail: "It ended with an error, or did not end. A cross marks such runs.",
	};
	return {
		...(failed === undefined && first !== undefined && last !== undefined ? speedUpVerdict(first, last) : failure),
		method: ["No faults.", ...(first === undefined ? [] : [answers]), ...reserve, spreadText(columns)].join(" "),
		xTitle: hasEqualCores ? `Machines, with ${pluralise(coresEach, "core")} each` : "Machines",
		yTitle: `Speed-up over ${counted(first?.count ?? 1, "machine")}`,
		unit: "times",
		points: columns.map(pointAt),
	};
}

function availabilityHeadline(columns: readonly Column<"copies">[]): string {
	const [first] = columns;
	const best = columns.slice(1).find(({ of }) => of("availability").mean >= highAvailability) ?? columns.at(-1);
	if (first === undefined || best === undefined) return "The files could not be saved, so nothing was read.";
	const { mean } = best.of("availability");
	const outcome = mean === 1 ? "no read failed" : `${percentText(mean)} of the reads succeed`;
	const main = `With ${counted(best.count, "copy", "copies")}, ${outcome}.`;
	const others = `${percentText(first.of("availability").mean)}${mean === 1 ? " succeeded" : ""}`;
	return best === first ? main : `${main} With ${bare(first.count)}, ${others}.`;
}

function availabilityFindings({ downPercent }: QuestionOf<"copies">, columns: readonly Column<"copies">[]): Findings {
	const measured = columns.filter(({ isComplete }) => isComplete);
	const doNamesCrash = measured.some(({ of }) => of("name servers that crash").max > 0);
	const names = doNamesCrash ? "The name servers crash too" : "The name servers never crash";
	return {
		headline: availabilityHeadline(measured),
		detail: `Each machine is down ${downPercent}% of the time. A read of a small file fails if no copy answers.`,
		method: `${names}, and no copy is replaced. ${spreadText(columns)}`,
		xTitle: "Copies of each block",
		yTitle: "Availability (reads that succeed)",
		unit: "percent",
		points: columns.map(({ count, isComplete, of }) => {
			if (!isComplete) return failedPoint(count, "not saved");
			const availability = of("availability");
			const label = availability.mean === 1 ? "none failed" : percentText(availability.mean);
			return { ...pointOf(count, availability, 100), label, hasFailures: false };
		}),
	};
}

const failsVisits = ({ of }: Column<"servers">): boolean => of("share of failed visits").max > 0;

function waitingVerdict(rate: number, columns: readonly Column<"servers">[]): Verdict {
	const [first, last] = [columns[0], columns.at(-1)];
	if (first === undefined || last === undefined) return { headline: "No visit ended in these runs.", detail: "" };
	const visitors = visitorRateText(rate);
	const waitOf = ({ of }: Column<"servers">): string => durationText(of("mean wait").mean);
	const servers = ({ count }: Column<"servers">): string => counted(count, "server");
	const failing = columns.findLast(failsVisits);
	if (failing === last) {
		const share = percentText(last.of("share of failed visits").mean);
		return { headline: `Visits still fail with ${servers(last)}.`, detail: `At ${visitors}, ${share} of them fail.` };
	}
	if (failing !== undefined) {
		const enough = columns[columns.indexOf(failing) + 1] as Column<"servers">;
		const isExact = enough.count === failing.count + 1 && rate !== 1;
		return {
			headline: isExact ? `${visitors} need ${servers(enough)}.` : `${servers(enough)} are enough for ${visitors}.`,
			detail: `With ${bare(failing.count)}, some visits fail. With ${enough.count}, none does, and a visit takes ${waitOf(enough)}.`,
		};
	}
	const detail = `There are ${visitors}, and no visit fails.`;
	const takes = `With ${servers(last)}, a visit takes ${waitOf(last)}.`;
	if (first === last) return { headline: takes, detail };
	if (isClearlyBelow(last.of("mean wait"), first.of("mean wait")))
		return { headline: `${takes} With ${bare(first.count)}, ${waitOf(first)}.`, detail };
	return { headline: `${servers(last)} are not clearly faster than ${bare(first.count)}.`, detail };
}

function waitingFindings({ ratePerSecond }: QuestionOf<"servers">, columns: readonly Column<"servers">[]): Findings {
	const measured = columns.filter(({ isComplete }) => isComplete);
	const seconds = Math.round((measured[0]?.of("measured time").mean ?? 0) / usPerSecond);
	const crosses = measured.some(failsVisits) ? " A cross means that visits failed." : "";
	const length = measured.length === 0 ? "" : `, for ${formatThousands(seconds)} s`;
	return {
		...waitingVerdict(ratePerSecond, measured),
		method: `Equal servers and no faults${length}.${crosses} ${spreadText(columns)}`,
		xTitle: "Web servers",
		yTitle: "Mean time that a visitor waits (ms)",
		unit: "ms",
		points: columns.map((column) => {
			const { count, isComplete, of } = column;
			if (!isComplete) return failedPoint(count, "no visits");
			const hasFailures = failsVisits(column);
			const failed = `${percentText(of("share of failed visits").mean)} fail`;
			const label = hasFailures ? failed : durationText(of("mean wait").mean);
			return { ...pointOf(count, of("mean wait"), 1 / usPerMs), label, hasFailures };
		}),
	};
}

function findingsOf(asked: Question, summary: SweepSummary): Findings {
	switch (asked.kind) {
		case "machines":
			return speedUpFindings(columnsOf(asked, summary));
		case "copies":
			return availabilityFindings(asked, columnsOf(asked, summary));
		case "servers":
			return waitingFindings(asked, columnsOf(asked, summary));
	}
}

/** @returns null until a run has finished */
export function measuredCurve(asked: Question, summary: SweepSummary): Curve | null {
	if (summary.runs === 0) return null;
	const line = asked.kind === "machines" ? `“${oneLine(asked.line, lineCharsMax)}”` : "";
	const [reason] = [...summary.firstRuns.values()].flatMap(({ row }) => (row.status === "finished" ? [] : row.reason));
	return {
		question: questionTexts[asked.kind].replace("this line", () => line),
		...findingsOf(asked, summary),
		...(reason !== undefined && { headline: "Some runs did not finish.", detail: oneLine(reason, reasonCharsMax) }),
		xs: asked.counts,
		arguments: questionArguments(asked),
	};
}
