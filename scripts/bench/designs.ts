/** How long students wait for the test of a right design, beside that of a right program. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { solutionOf } from "../../test/programs/exercises/exercise-cases.ts";
import { designCases, designTasks, designText } from "../../test/teaching/designs/built-in-designs.ts";
import { timeCommand } from "./command-line.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const checkout = join(import.meta.dirname, "..", "..");

function timeTest({
	exercise,
	file,
	text,
}: { readonly [field in "exercise" | "file" | "text"]: string }): Promise<number> {
	return withTempFolder(async (folder) => {
		const path = join(folder, file);
		writeFileSync(path, text);
		return (await timeCommand(checkout, ["test", path, "--exercise", exercise])).totalMs;
	});
}

export async function benchDesigns(): Promise<BenchResult> {
	const slowestMs = new Map<string, number>();
	for (const exercise of designTasks) {
		const timesMs: number[] = [];
		for (const design of designCases.filter(({ task, fails }) => task === exercise && fails === undefined))
			timesMs.push(await timeTest({ exercise, file: "design.yaml", text: designText(design) }));
		slowestMs.set(exercise, Math.max(...timesMs));
	}
	const exercise = "load-balancer";
	const programMs = await timeTest({ exercise, file: `${exercise}.js`, text: solutionOf(exercise) });
	return {
		name: "designs",
		metrics: Object.fromEntries([...slowestMs].map(([task, ms]) => [task, rounded(ms / programMs)])),
		target: `the slowest right design of each task takes at most as long as the test of ${exercise}`,
		isTargetMet: Math.max(...slowestMs.values()) <= programMs,
		note: [...slowestMs, [exercise, programMs] as const].map(([name, ms]) => `${name} ${Math.round(ms)} ms`).join(", "),
	};
}
