/** How long `quorate why` takes for each built-in variant that breaks a check, and which kind of answer it gives. */
import { join } from "node:path";
import { labIds, variantsOf } from "../../test/support/lab-run.ts";
import { type BenchOptions, thisCheckout } from "./baseline.ts";
import { timeCommand } from "./command-line.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, median, rounded } from "./result.ts";

const secondsMax = { half: 2, nineInTen: 10 } as const;
/** Of the time that the baseline takes for its whole answer. */
const ratioMax = { firstCause: 0.7, whole: 1.2 } as const;
const slowestNamedCount = 5;

interface Variant {
	readonly lab: string;
	readonly id: string;
	readonly breaks: string;
}

/** In seconds. */
interface Times {
	/** Until the answer, if it names neither a fault nor a setting. */
	readonly firstCause: number;
	/** Without the runs with other values. */
	readonly whole: number;
	readonly withOtherValues: number;
	/** NaN without a baseline. */
	readonly baseline: number;
}

interface Measurement extends Times {
	readonly name: string;
	readonly answer: string;
}

/** Each checkout explains a session of its own, which it is sure to repeat. */
async function record(checkout: string, { lab, id }: Variant, path: string): Promise<void> {
	await timeCommand(checkout, ["run", lab, "--variant", id, "--detail", "summary", "--save", path], { exitCode: 1 });
}

async function baselineSeconds(baseline: string | null, variant: Variant, path: string): Promise<number> {
	if (baseline === null) return Number.NaN;
	await record(baseline, variant, path);
	return (await timeCommand(baseline, ["why", path, "--json"])).totalMs / 1_000;
}

function measure(variant: Variant, baseline: string | null): Promise<Measurement> {
	return withTempFolder(async (folder) => {
		const path = join(folder, "run.quorate");
		await record(thisCheckout, variant, path);
		const failurePattern = /^Found a |"failures"/m;
		const short = await timeCommand(thisCheckout, ["why", path, "--json", "--no-other-values"], { failurePattern });
		const full = await timeCommand(thisCheckout, ["why", path, "--json"]);
		const { failures } = JSON.parse(full.output) as { failures: { check: string | null; answer: string }[] };
		return {
			name: `${variant.lab} ${variant.id}`,
			answer: failures.find(({ check }) => check === variant.breaks)?.answer ?? "missing",
			firstCause: short.failureMs / 1_000,
			whole: short.totalMs / 1_000,
			withOtherValues: full.totalMs / 1_000,
			baseline: await baselineSeconds(baseline, variant, join(folder, "baseline.quorate")),
		};
	});
}

function describeTimes({ firstCause, whole, withOtherValues, baseline }: Times): string {
	const own = `first cause ${rounded(firstCause)} s, whole ${rounded(whole)} s, with other values ${rounded(withOtherValues)} s`;
	return Number.isNaN(baseline) ? own : `${own}, baseline ${rounded(baseline)} s`;
}

function totalOf(measurements: readonly Times[]): Times {
	const sum = (key: keyof Times): number => measurements.reduce((seconds, times) => seconds + times[key], 0);
	return {
		firstCause: sum("firstCause"),
		whole: sum("whole"),
		withOtherValues: sum("withOtherValues"),
		baseline: sum("baseline"),
	};
}

/** The sums are mostly those of the long labs, and the medians mostly the start of the process. */
function baselineMetrics(measurements: readonly Times[]): BenchResult["metrics"] {
	const total = totalOf(measurements);
	return Object.fromEntries(
		(["firstCause", "whole", "withOtherValues"] as const).flatMap((key) => [
			[`${key}, sum over the baseline's`, rounded(total[key] / total.baseline)],
			[`${key}, median over the baseline`, rounded(median(measurements.map((times) => times[key] / times.baseline)))],
		]),
	);
}

export async function benchWhy({ labs = labIds, baseline, isSmall }: BenchOptions): Promise<BenchResult> {
	const variants = labs.flatMap((lab) => {
		const breaking = variantsOf(lab).filter(({ breaks }) => breaks !== "");
		return (isSmall ? breaking.slice(0, 1) : breaking).map(({ id, breaks }) => ({ lab, id, breaks }));
	});
	const measurements: Measurement[] = [];
	for (const variant of variants) {
		const measured = await measure(variant, baseline);
		measurements.push(measured);
		process.stderr.write(
			`${measurements.length} of ${variants.length}: ${measured.name}: ${describeTimes(measured)}\n`,
		);
	}
	measurements.sort((a, b) => a.whole - b.whole);
	const times = measurements.map(({ whole }) => rounded(whole));
	const medianSeconds = median(times);
	const p90Seconds = times[Math.ceil(times.length * 0.9) - 1] as number;
	const counts = [...Map.groupBy(measurements, ({ answer }) => answer)].map(
		([answer, group]) => `${answer} ${group.length}`,
	);
	const slowest = measurements.slice(-slowestNamedCount).map(({ name, whole }) => `${name} ${rounded(whole)} s`);
	const total = totalOf(measurements);
	const keepsUp =
		baseline === null ||
		(total.firstCause <= ratioMax.firstCause * total.baseline && total.whole <= ratioMax.whole * total.baseline);
	return {
		name: "why",
		metrics: { medianSeconds, p90Seconds, ...(baseline !== null && baselineMetrics(measurements)) },
		target: `without other values, under ${secondsMax.half} s for half of the variants and ${secondsMax.nineInTen} s for nine in ten; in sum, the first cause in ${ratioMax.firstCause} of the baseline's time and the whole answer in ${ratioMax.whole}`,
		isTargetMet: medianSeconds < secondsMax.half && p90Seconds < secondsMax.nineInTen && keepsUp,
		note: `${times.length} variants; in sum: ${describeTimes(total)}; answers: ${counts.join(", ")}; slowest: ${slowest.join(", ")}`,
	};
}
