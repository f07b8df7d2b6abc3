// Also runs under Wine.
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { buildDesignLab } from "../../../src/engine/design-test/design-lab.ts";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { checkExercises } from "../../../src/engine/program-test/program-tests.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { findFailureInline } from "../../../src/engine/search/inline-search.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { serviceTables } from "../../../src/os/registry.ts";
import { testSpec } from "../../../src/shared/batch/test-spec.ts";
import { composeDesign } from "../../../src/shared/design/task.ts";
import { scheduledFaultLine } from "../../../src/shared/search/fault-kinds.ts";
import { parseLastJson, runCli } from "../../support/hosts/command-line.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { designs, designWith, taskFiles, taskLab, taskLesson } from "../../support/teaching/design-task.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const labOf = (design: string, text = taskLab): LabText =>
	buildDesignLab(serviceTables, { task: { text, fileName: "lab.yaml", guide: "" }, design });

function runsOf(lab: LabText, firstSeed = 1): readonly string[] {
	const { design } = prepareSearch(engineContext, lab, testSpec({}, { firstSeed }));
	return design?.runs.map((faults) => faults.map(scheduledFaultLine).join("; ")) ?? [];
}

const withFault = (...commands: readonly string[]): string =>
	taskLab.replace(
		/ {2}faults:.*/s,
		`  faults: [{ shows: Fault., commands: ${JSON.stringify(commands)} }]\n  randomRuns: 0`,
	);

describe("the runs of a design's test", () => {
	test("are one without a fault, each fault in each place, and then random ones by the seed", () => {
		const lab = labOf(designs.oneRegion);
		const random = expect.stringMatching(/^1\.[0-3]\d*s crash web-/);
		expect(runsOf(lab)).toEqual(["", "1s crash web-1", "1s crash web-2", "1s crash web-1 web-2", random, random]);
		expect(runsOf(lab, 500).slice(-2)).not.toEqual(runsOf(lab).slice(-2));
	});

	test("hit a region and each machine outside it, if there is one", () => {
		const task = withFault("1s crash <region>", "1.1s pause <other machine> for 1s");
		expect(runsOf(labOf(designs.overBudget, task)).slice(1)).toEqual([
			"1s crash web-1; 1.1s pause web-2 for 1s",
			"1s crash web-1; 1.1s pause web-3 for 1s",
			"1s crash web-2 web-3; 1.1s pause web-1 for 1s",
		]);
		expect(runsOf(labOf(designs.oneRegion, task)).slice(1)).toEqual(["1s crash web-1 web-2"]);
	});

	test("cut the links of machines only", () => {
		const runs = runsOf(labOf(designs.right, withFault("1s cut <link>")));
		expect(runs.slice(1)).toEqual(["1s cut web-1 east", "1s cut web-2 west"]);
	});

	test("are refused if there are too many", () => {
		const task = withFault("1s crash <machine>", "1s crash <other machine>", "1s crash <web>");
		expect(() => labOf(designWith(...Array(12).fill("east")), task)).toThrow("more than 600 ways");
	});

	test.each(["leader", "followers", "for", "all", "one", "crowded"])("also crash a machine named %s", (name) => {
		const task = taskLab.replace("given: [crowd, door]", "given: [crowd*, door]");
		const verdict = testInline(engineContext, labOf(designWith("east").replace("web-1", name), task));
		expect(verdict).toMatchObject({ status: "failed", commands: [`1s crash ${name}`] });
	});
});

describe("the verdict on a design", () => {
	test.each([
		[designWith("east"), 1, 1, "Every visit needs the same web server. So web-1 is a single point of failure."],
		[designs.oneRegion, 2, 2, "No machine is left that works as “Web server”."],
		[designs.overBudget, 3, 3, ""],
		[designs.right, 2, 4, ""],
	])("has its cost, its levels and a diagnosis (%#)", (design, cost, levelsPassed, diagnosis) => {
		expect(testInline(engineContext, labOf(design))).toMatchObject({
			status: levelsPassed === 4 ? "passed" : "failed",
			design: { cost, budget: 2, levelsPassed, diagnosis },
		});
	});

	test("is about the check that fails first, in a run that the window repeats", () => {
		const task = taskLab.replace("design:", "  - { id: up, expression: crashes == 0, shows: No crash. }\ndesign:");
		const design = designWith("east");
		const { check, commands, seed, digest } = findFailureInline(
			engineContext,
			prepareSearch(engineContext, labOf(design, task), testSpec()),
		).failure!;
		expect(check).toBe("up");
		const opened = labPlan("canteen", {}, composeDesign({ task, design, faults: commands }));
		expect(runPlan(opened, seed).fingerprint).toContain(digest);
	});

	test("names a lost region", () => {
		expect(testInline(engineContext, labOf(designs.oneRegion)).summary).toContain(
			"stay down. That is the whole region east.",
		);
	});

	test("names only the commands that the failure needs", () => {
		const task = withFault("0.5s slow <machine> 2x", "1.05s crash <machine>");
		expect(testInline(engineContext, labOf(designWith("east"), task)).commands).toEqual(["1.05s crash web-1"]);
	});

	test.each([
		["fails", "within 800ms", "within 1ms", "failed"],
		["is not decided", "after 1.5s", "after partition", "undecided"],
	])("gives no level if a check %s without a fault", (_, from, to, status) => {
		const verdict = testInline(engineContext, labOf(designs.right, taskLab.replace(from, to)));
		expect(verdict).toMatchObject({ status, commands: [], design: { levelsPassed: 0 } });
	});
});

describe("the check of a lesson", () => {
	function findingsOf(changes: { readonly [name: string]: string }): readonly string[] {
		const { "lesson.md": text, ...labFiles } = { ...taskFiles, ...changes };
		const parsed = parseWithLabs({ id: "task", language: "en", fileName: "lesson.md", text, labFiles });
		return checkExercises(engineContext, parsed).map(({ message }) => message);
	}

	test("accepts the manual's example", () => {
		const page = readFileSync(new URL("../../../docs/reference/design-tasks.md", import.meta.url), "utf8");
		const [lab = "", lesson = ""] = [...page.matchAll(/^```\w+\r?\n(.*?)^```/gms)].map(([, block]) => block);
		const second = "  - { name: web-2, role: web, region: west, services: [{ service: web-server }] }";
		const model = lab.replace("links:", `${second}\nlinks:`);
		expect(findingsOf({ "lesson.md": lesson, "lab.yaml": lab, "model.yaml": model })).toEqual([]);
	});

	test.each([
		[{ "model.yaml": designs.oneRegion }, "the solution model.yaml does not pass"],
		[{ "lab.yaml": taskLab.replace(designWith("east"), designs.right) }, "the starting design passes"],
		[{ "lesson.md": taskLesson.replace("0 1 1 2", "1 1 1 2") }, "the starting design earns the level works"],
	])("reports a wrong model or starting design (%#)", (changes, finding) => {
		expect(findingsOf(changes)).toEqual([expect.stringContaining(finding)]);
	});

	test("refuses a lab that is no task", () => {
		expect(() => findingsOf({ "lab.yaml": designs.right })).toThrow("needs a design section");
	});
});

describe("the command line", () => {
	const folder = new TempFolder();
	afterAll(() => folder.remove());
	for (const [name, text] of Object.entries(taskFiles)) writeFileSync(folder.file(name), text);
	const task = folder.file("lesson.md");
	const testDesign = (file: string): ReturnType<typeof runCli> =>
		runCli(["test", file, "--exercise", task, "--threads", "1", "--json"]);

	test("writes the starting lab, whose failure quorate run repeats", async () => {
		await runCli(["exercise", task, folder.file("start")]);
		const file = folder.file("start/design.yaml");
		const report = parseLastJson<{ seed: number; faults: [string]; digest: string }>(await testDesign(file));
		const run = await runCli(["run", file, "--seed", String(report.seed), "--at", ...report.faults, "--json"]);
		expect(run.code).toBe(1);
		expect(parseLastJson(run)).toMatchObject({ digest: report.digest });
	});

	test.each([
		["right", 0],
		["overBudget", 1],
		["tampered", 2],
	] as const)("exits for the design %s with %i", async (name, code) => {
		writeFileSync(folder.file(`${name}.yaml`), designs[name]);
		expect((await testDesign(folder.file(`${name}.yaml`))).code).toBe(code);
	});
});
