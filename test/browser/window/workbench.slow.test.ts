/** The workbench's controller, connected to a real lab service. */
import { readdirSync, readFileSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import type { CodeSource } from "../../../src/renderer/features/workbench/state/code-source.ts";
import { type FinishedTest, reportOf, shownLevelOf } from "../../../src/renderer/features/workbench/state/code-test.ts";
import { WorkbenchController } from "../../../src/renderer/features/workbench/state/workbench-controller.ts";
import { unattendedEventsMax } from "../../../src/renderer/features/workbench/state/workbench-run.ts";
import { searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import type { Level } from "../../../src/teaching/lesson/level.ts";
import { MemoryCodeSource } from "../../support/browser/memory-code-source.ts";
import { startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { greetingLab, greetingPrograms } from "../../support/programs/greeting-lab.ts";
import { programApi } from "../../support/programs/program-warnings.ts";

const { judge, once, retrying, throwing } = greetingPrograms;
let lab: TestLab;
let errors: unknown[];
beforeEach(() => {
	lab = testLab();
	errors = [];
	// The controller cancels frames, but these tests never replay.
	Object.assign(globalThis, { cancelAnimationFrame: () => {} });
});
afterEach(async () => {
	await lab.close();
	Reflect.deleteProperty(globalThis, "cancelAnimationFrame");
	vi.unstubAllGlobals();
	expect(errors).toEqual([]);
});

async function open(code: string, { labText = greetingLab, levels = undefined as CodeSource["levels"] } = {}) {
	const client = lab.connectClient();
	const fail = (error: unknown): undefined => void errors.push(error);
	const rejections: string[] = [];
	const host: RunHost = {
		client,
		fail,
		show: fail,
		notify: () => {},
		showRejection: (text) => void rejections.push(text),
		attempt: (reply) => reply.catch(fail),
	};
	const source = new MemoryCodeSource({ "greeter.js": code, "judge.js": judge }, labText, levels);
	const workbench = new WorkbenchController(host, source, programApi);
	/** Waits for the end of the latest run. */
	const shown = async () => {
		await expect.poll(() => !workbench.runs.state.isStarting && workbench.runs.state.outcome !== null).toBe(true);
		const { run, outcome } = workbench.runs.state;
		if (run === null || outcome === null) throw new Error("no run is shown");
		return {
			run: run.controller,
			faults: run.inputs.scenario.faults,
			seed: run.controller.state.run.seed,
			violation: outcome.violation,
		};
	};
	const type = (text: string): void => workbench.files.document("greeter.js")?.type(text);
	const close = async (): Promise<void> => {
		source.lifetime.abort();
		await expect.poll(() => lab.service.resourceUsage.retained.runs).toBe(0);
	};
	await shown();
	return { client, source, workbench, shown, type, rejections, close };
}

test("a failed test opens its shrunk faults at the violation, Save keeps them, and the corrected code passes", async () => {
	const { source, workbench, shown, type, close } = await open(once);
	expect(await shown()).toMatchObject({ seed: 7, faults: [], violation: null });

	await workbench.runTest();
	const failed = workbench.test.state;
	if (failed.kind !== "finished" || failed.result.failure === null)
		throw new Error(`no failure: ${JSON.stringify(failed)}`);
	const { seed, commands, atUs } = failed.result.failure;
	expect(commands).toEqual([expect.stringContaining("cut ")]);
	const opened = await shown();
	expect(opened).toMatchObject({ seed, faults: commands, violation: { atUs } });
	expect(opened.run.state.cursorUs).toBe(atUs);

	type(retrying);
	expect(workbench.isCurrent(failed.inputs)).toBe(false);
	await workbench.save();
	expect(await shown()).toMatchObject({ seed, faults: commands, violation: null });
	await workbench.runTest();
	expect(source.results).toMatchObject([
		{ isPassed: false, explanation: expect.stringContaining("No greeting arrived") },
		{ isPassed: true, seeds: 12, files: source.store.get().files },
	]);
	expect(lab.service.resourceUsage.retained.runs).toBe(1);
	await close();
	expect(readdirSync(lab.folder).filter((name) => name.endsWith(".quorate") || name === ".batches")).toEqual([]);
});

describe("levels", () => {
	const level = (id: string, scenario: readonly string[] | null): Level => ({
		id,
		title: id,
		weight: 1,
		text: "",
		test: scenario === null ? null : { kinds: [], scenario },
	});
	const exercise = {
		labText: `${greetingLab}scenario:\n  - 3s pause greeter for 100ms\n`,
		levels: [level("calm", []), level("cut", ["1s cut greeter judge for 1s"]), level("all", null)],
	};
	const statuses = ({ test }: WorkbenchController): readonly string[] =>
		(test.state as FinishedTest).levels.map(({ status }) => status);

	test("a failed test opens the run of the full test, and a level opens its own", async () => {
		const { workbench, shown, type, close } = await open(once, exercise);
		await workbench.runTest();
		expect(statuses(workbench)).toEqual(["passed", "failed", "failed"]);
		const fullRun = await shown();
		expect(fullRun.violation).not.toBeNull();
		expect(shownLevelOf(workbench.test.state as FinishedTest)?.id).toBe("all");
		// The failure does not need the scenario's pause.
		expect(fullRun.run.plan.story.map(({ line }) => line)).toEqual([expect.stringMatching(/^cut /)]);
		await workbench.showLevel("cut");
		const levelRun = await shown();
		expect(levelRun.violation).not.toBeNull();
		expect(levelRun.run.plan.story.map(({ line }) => line)).toEqual([expect.stringMatching(/^cut /)]);
		type(retrying);
		await workbench.runTest();
		// The full test has passed, so no level ran.
		expect((workbench.test.state as FinishedTest).levels).toMatchObject(
			exercise.levels.map(() => ({ status: "passed", outcome: null })),
		);
		await close();
	});

	test("the levels are those of the tested code, even if other code was saved meanwhile", async () => {
		const { client, workbench, type, close } = await open(once, exercise);
		const call = client.call.bind(client);
		vi.spyOn(client, "call").mockImplementation(async (name, request) => {
			if (name === "tests.startAnother") {
				type(throwing);
				await workbench.save();
			}
			return call(name, request);
		});
		await workbench.runTest();
		expect(statuses(workbench)).toEqual(["passed", "failed", "failed"]);
		await close();
	});

	test("the failure is open before any level is tested, and their results replace nothing", async () => {
		const { client, source, workbench, shown, close } = await open(once, exercise);
		const call = client.call.bind(client);
		const seen: unknown[] = [];
		const note = async (): Promise<void> => {
			const { run, violation } = await shown();
			const report = reportOf(workbench.test.state);
			expect(violation?.atUs).toBe(report?.result.failure?.atUs);
			seen.push({
				runId: run.id,
				level: report?.shownLevel,
				panel: workbench.state.panel,
				recorded: source.results.length,
			});
		};
		vi.spyOn(client, "call").mockImplementation(async (name, request) => {
			if (name === "tests.startAnother") {
				workbench.store.set({ panel: "steps" });
				await note();
			}
			return call(name, request);
		});
		await workbench.runTest();
		await note();
		expect(seen).toEqual(Array(3).fill({ runId: (await shown()).run.id, level: "all", panel: "steps", recorded: 1 }));
		await close();
	});

	test("cancelling during the levels keeps the result of the full test", async () => {
		const { workbench, close } = await open(once, exercise);
		workbench.test.store.subscribe(() => {
			const { state } = workbench.test;
			if (state.kind === "running" && state.level !== undefined) workbench.test.cancel();
		});
		await workbench.runTest();
		expect(statuses(workbench).slice(1)).toEqual(["incomplete", "failed"]);
		expect(workbench.test.state).toMatchObject({ shownLevel: "all" });
		await close();
	});
});

test("a reload keeps the seed, the faults and the test result, and leaving the workbench forgets them", async () => {
	const items = new Map<string, string>();
	vi.stubGlobal("sessionStorage", {
		getItem: (key: string) => items.get(key) ?? null,
		setItem: items.set.bind(items),
		removeItem: items.delete.bind(items),
	});
	const scenario = { seed: 3, faults: ["500ms cut greeter judge"] };
	const first = await open(once);
	await first.workbench.runTest();
	await first.workbench.changeScenario(scenario);
	const reloaded = await open(retrying);
	expect(await reloaded.shown()).toMatchObject(scenario);
	expect(reloaded.workbench.test.state).toEqual(first.workbench.test.state);
	expect(reloaded.workbench.state).toMatchObject({ side: "run", panel: "test" });
	const { inputs, verdict } = reloaded.workbench.test.state as FinishedTest;
	expect([verdict.status, reloaded.workbench.isCurrent(inputs)]).toEqual(["failed", false]);
	reloaded.type(once);
	expect(reloaded.workbench.isCurrent(inputs)).toBe(true);
	reloaded.source.lifetime.abort();
	const reopened = await open(once);
	expect([await reopened.shown(), reopened.workbench.test.state]).toMatchObject([
		{ seed: 7, faults: [] },
		{ kind: "none" },
	]);
});

test.each([
	["an endless loop", "while (true);"],
	["too much memory", "for (const all = []; ; ) all.push(new ArrayBuffer(1e6));"],
])("a test that %s stops opens its run at that line", async (_, statement) => {
	const { workbench, shown, close } = await open(throwing.replace("node.missing();", statement));
	await workbench.runTest();
	expect(await shown()).toMatchObject({ seed: 1, violation: expect.anything() });
	expect(workbench.state.problems).toMatchObject([{ kind: "run" }]);
	await close();
});

test("a test that stops at the event limit opens a run that floods too, although only a fault causes that", async () => {
	const floodsAfterSilence = `export default function (node) {
  let lastMs = node.now();
  node.on("start", () => {
    if (node.now() - lastMs > 600) for (let count = 0; count < 20; count++) node.every(20, () => node.log("again"));
    lastMs = node.now();
    node.send("judge", "hello");
  });
}`;
	const { source, workbench, shown, close } = await open(floodsAfterSilence);
	const eventsMax = 1_000;
	expect((await shown()).run.state.run.events).toBeLessThan(eventsMax);
	source.store.set({
		labText: source.store.get().labText.replace("seeds: 12", `seeds: 12\n  eventsMax: ${eventsMax}`),
	});
	await workbench.runTest();
	const { verdict } = workbench.test.state as FinishedTest;
	const { seed, run } = await shown();
	expect(verdict).toMatchObject({ status: "overLimit", seed });
	expect(run.state.run.events).toBeGreaterThan(eventsMax);
	await close();
});

test("errors appear at their lines, and a file saved by another editor runs at once", async () => {
	const { source, workbench, shown, type, close } = await open(throwing);
	expect(workbench.state.problems).toMatchObject([
		{ kind: "run", line: 3, message: expect.stringContaining("while handling start from judge") },
	]);
	expect(workbench.state.review?.warnings).toMatchObject([{ line: 3, message: expect.stringContaining("“missing”") }]);
	const before = await shown();
	type("export default function (node) {\n  let = = 1;\n}\n");
	await workbench.runTest();
	expect(workbench.state.problems).toMatchObject([{ kind: "compile", line: 2 }]);
	expect(workbench.state.review).toBeNull();
	expect(workbench.test.state).toMatchObject({ kind: "refused", reason: expect.stringContaining("greeter.js:2") });
	expect((await shown()).run).toBe(before.run);

	source.write("greeter.js", once);
	expect((await shown()).violation).toBeNull();
	expect(workbench.state.problems).toEqual([]);
	await close();
});

test("a command repeats the run with that fault at the displayed time, and Explore gets a copy of it", async () => {
	const { client, source, workbench, shown, rejections } = await open(once);
	const first = await shown();
	expect(await first.run.command("crash greeter")).toBe(false);
	first.run.seek(500_000);
	expect(await first.run.command("crash nobody")).toBe(false);
	expect(rejections).toEqual([expect.stringContaining("The run has ended"), expect.stringContaining("nobody")]);
	expect(await first.run.command("cut greeter judge")).toBe(true);
	const second = await shown();
	expect(second).toMatchObject({ faults: ["500ms cut greeter judge"], violation: expect.anything() });
	expect(second.run.state.cursorUs).toBe(500_000);

	const copy = await workbench.copyRun();
	expect(copy).toMatchObject({ seed: 7, virtualUs: 500_001, mode: "paused" });
	expect((await workbench.copyRun())?.id).toBe(copy?.id);
	expect((await client.call("runs.setup", { runId: copy?.id ?? "" })).story).toEqual(second.faults);
	source.lifetime.abort();
});

test("a long run pauses instead of filling the disk", async () => {
	const { source, workbench } = await open(once);
	const longLab = readFileSync(new URL("../../../resources/labs/front-door/lab.yaml", import.meta.url), "utf8").replace(
		"duration: 20s",
		"duration: 1d",
	);
	source.store.set({ labText: longLab });
	const isPausedAtLimit = (): boolean => {
		const run = workbench.runs.state.run?.controller.state.run;
		return run?.mode === "paused" && run.events > unattendedEventsMax;
	};
	await expect.poll(isPausedAtLimit).toBe(true);
	source.lifetime.abort();
});

test("a test says when another batch is running, and can be cancelled", async () => {
	const { client, source, workbench } = await open(retrying);
	const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
	await client.call("searches.start", {
		runId: run.id,
		spec: { ...searchSpecDefault, seeds: 20_000, kinds: ["slow"], checks: ["program errors"], withoutScenario: true },
	});
	await workbench.runTest();
	expect(workbench.test.state).toMatchObject({
		kind: "refused",
		isBusy: true,
		reason: expect.stringContaining("A search is already running"),
	});
	const { search } = await client.call("searches.read", { runId: run.id });
	await client.call("jobs.cancel", { jobId: search?.job.jobId ?? "" });

	source.store.set({ labText: source.store.get().labText.replace("seeds: 12", "seeds: 20000") });
	workbench.test.store.subscribe(
		() => workbench.test.state.kind === "running" && workbench.test.state.progress !== null && workbench.test.cancel(),
	);
	await workbench.runTest();
	expect([workbench.test.state, source.results]).toEqual([{ kind: "cancelled" }, []]);
	source.lifetime.abort();
});
