/** How long `quorate why` takes for each built-in variant that breaks a check, and which kind of answer it gives. */
import { join } from "node:path";
import { labIds, variantsOf } from "../../test/support/lab-run.ts";
import type { BenchOptions } from "./baseline.ts";
import { timeCommand } from "./command-line.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, median, rounded } from "./result.ts";

const checkout = join(import.meta.dirname, "..", "..");
const secondsMax = { half: 2, nineInTen: 10 } as const;
const slowestNamedCount = 5;

interface Measurement {
	readonly name: string;
	readonly seconds: number;
	readonly answer: string;
}

function measure(lab: string, { id, breaks }: { readonly id: string; readonly breaks: string }): Promise<Measurement> {
	return withTempFolder(async (folder) => {
		const path = join(folder, "run.quorate");
		await timeCommand(checkout, ["run", lab, "--variant", id, "--detail", "summary", "--save", path], { exitCode: 1 });
		const { totalMs, output } = await timeCommand(checkout, ["why", path, "--json"]);
		const { failures } = JSON.parse(output) as { failures: { check: string | null; answer: string }[] };
		const answer = failures.find(({ check }) => check === breaks)?.answer ?? "missing";
		return { name: `${lab} ${id}`, seconds: rounded(totalMs / 1_000), answer };
	});
}

export async function benchWhy({ labs = labIds }: BenchOptions): Promise<BenchResult> {
	const measurements: Measurement[] = [];
	for (const lab of labs)
		for (const variant of variantsOf(lab).filter(({ breaks }) => breaks !== ""))
			measurements.push(await measure(lab, variant));
	measurements.sort((a, b) => a.seconds - b.seconds);
	const times = measurements.map(({ seconds }) => seconds);
	const medianSeconds = median(times);
	const p90Seconds = times[Math.ceil(times.length * 0.9) - 1] as number;
	const counts = [...Map.groupBy(measurements, ({ answer }) => answer)].map(
		([answer, group]) => `${answer} ${group.length}`,
	);
	const slowest = measurements.slice(-slowestNamedCount).map(({ name, seconds }) => `${name} ${seconds} s`);
	return {
		name: "why",
		metrics: { medianSeconds, p90Seconds },
		target: `under ${secondsMax.half} s for half of the variants, and under ${secondsMax.nineInTen} s for nine in ten`,
		isTargetMet: medianSeconds < secondsMax.half && p90Seconds < secondsMax.nineInTen,
		note: `${times.length} variants; answers: ${counts.join(", ")}; slowest: ${slowest.join(", ")}`,
	};
}
