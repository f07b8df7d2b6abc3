/** The evidence of a failed test: a run with only the needed faults, and what programs read after a restart. */
import { expect, test } from "vitest";
import { AppliedFaults } from "../../../src/engine/faults/applied-faults.ts";
import { compile, type LabText } from "../../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { batchTasks } from "../../../src/main/batch/batch-tasks.ts";
import { runSearch, type SearchOptions } from "../../../src/main/batch/search.ts";
import { failureOverrides } from "../../../src/main/batch/search-session.ts";
import { probeFailure, toTestOutcome } from "../../../src/main/maelstrom/test-run.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { findRestarts } from "../../../src/main/run/waits/find-restarts.ts";
import { registry } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { sample } from "../../support/depth.ts";
import { runPlan } from "../../support/runs/lab-run.ts";
import { type ExerciseName, exerciseLab, mistakeOf } from "./exercise-cases.ts";
import { readKnownFailures } from "./known-failures.ts";

const pool = {
	threads: 1,
	run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input),
} as SearchOptions["pool"];

async function failingTest(name: ExerciseName, title: string) {
	const lab = exerciseLab(name, mistakeOf(name, title));
	const spec = testSpec(describeLab(lab.text).search, { firstSeed: readKnownFailures(name)[title]!.seed, seeds: 1 });
	const outcome = await runSearch(prepareSearch(engineContext, lab, spec), { pool });
	return { lab, spec, outcome, failure: outcome.result.failure! };
}

const cases: readonly (readonly [ExerciseName, string])[] = [
	["register", "reads only its own copy"],
	["broadcast", "never retries"],
	["register", "does not sync"],
	["leader-election", "does not sync"],
	["load-balancer", "has no health checks"],
];

test.each(sample(cases, cases.slice(0, 2)))(
	"%s: the reported run of a solution that %s has only the listed faults",
	async (name, title) => {
		const { lab, spec, failure } = await failingTest(name, title);
		expect(failure.reducedScenario).toBeDefined();
		const { plan } = compile(lab, registry, failureOverrides(spec, failure));
		const applied = new AppliedFaults(plan);
		const { fingerprint, failed } = runPlan(plan, failure.seed, { observers: [applied] });
		expect(fingerprint).toContain(failure.digest);
		expect(failed).toContain(failure.check);
		const listed = failure.cause.faults.map(({ line }) => line).join("\n");
		const countOf = (kind: string): number => applied.counts.find((fault) => fault.kind === kind)?.count ?? 0;
		expect(countOf("partition")).toBe(listed.match(/ partition /g)?.length ?? 0);
		expect(countOf("crash") > 0).toBe(/ (crash|restart) /.test(listed));
	},
);

test("the report of a program that does not sync shows the lost write", async () => {
	const { outcome } = await failingTest("at-most-once", "does not sync");
	const { restarts } = await probeFailure(toTestOutcome(outcome));
	expect(restarts.at(-1)).toMatch(/^at .+s, shop restarted \(the crash had lost \d+ unsynced writes?\) and read /);
});

function counterLab(file: string, source: string): LabText {
	const text = `
id: counter
title: Counter
shows: A node counts its starts.
duration: 4s
nodes: [{ name: a, bootDelay: 10ms, disk: { cacheLoss: 100% }, services: [{ service: ./${file} }] }]
scenario: [1s restart a, 2s restart a, 3s restart a]
`;
	return { text: attachFiles(text, new Map([[file, source]])), fileName: "lab.yaml", guide: "" };
}

test.each([
	[
		"count.js",
		"null",
		`export default async function (node) {
			const starts = (await node.disk.get("state"))?.starts ?? [];
			await node.disk.get("lost");
			await node.disk.put("state", { starts: [...starts, 1, 2], vote: null });
			await node.disk.sync();
			await node.disk.put("lost", 1);
			await node.disk.get("state");
		}`,
	],
	[
		"count.py",
		"None",
		`async def main(node):
    starts = (await node.disk.get("state") or {"starts": []})["starts"]
    await node.disk.get("lost")
    await node.disk.put("state", {"starts": starts + [1, 2], "vote": None})
    await node.disk.sync()
    await node.disk.put("lost", 1)
    await node.disk.get("state")
`,
	],
])("%s: a restart shows what was on the disk, up to the violation", async (file, none, source) => {
	const { plan } = compile(counterLab(file, source), registry, {});
	const restarts = await findRestarts({ plan, seed: 1, endUs: plan.untilUs }, 2_500_000);
	const restarted = "a restarted (the crash had lost 1 unsynced write) and read “state”:";
	expect(restarts.map(({ text }) => text)).toEqual([
		`at 1.01 s, ${restarted} { starts: [1, 2], vote: ${none} }; “lost”: (missing)`,
		`at 2.01 s, ${restarted} { starts: [… 2 more, 1, 2], vote: ${none} }; “lost”: (missing)`,
	]);
});
