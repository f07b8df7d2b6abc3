/**
 * A test gives the same verdict on a pool and inline, and passes only a program that finished and satisfied every
 * check.
 */

import { expect, onTestFinished, test, vi } from "vitest";
import { sandboxEngine } from "../../../src/core/sandbox/sandbox-engine.ts";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { batchTasks } from "../../../src/main/batch/batch-tasks.ts";
import { findFailure, type SearchOptions } from "../../../src/main/batch/search.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { labSearchSpec, testSpec } from "../../../src/shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../../src/shared/batch/test-verdict.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import type { SearchSpec } from "../../../src/shared/search/search-spec.ts";
import { exerciseLab, mistakeOf, solutionOf } from "./exercise-cases.ts";

const pool = {
	threads: 2,
	run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input),
} as SearchOptions["pool"];

async function verdictOf(lab: LabText, overrides: Partial<SearchSpec> = {}): Promise<TestVerdict> {
	const spec = testSpec(describeLab(lab.text).search, overrides);
	const result = await findFailure(prepareSearch(engineContext, lab, spec), { pool });
	const verdict = testVerdict(result, spec);
	// The pool describes a run with only the needed faults, so its values and times can differ.
	const { explanation: _, ...found } = verdict;
	const isReduced = result.failure?.reducedScenario !== undefined;
	const cause = { ...found.cause, notes: [...(found.cause?.notes ?? []), expect.stringContaining("does not need")] };
	expect(testInline(engineContext, lab, overrides)).toEqual(
		isReduced ? { ...found, explanation: expect.any(String), cause } : verdict,
	);
	return verdict;
}

const correct = exerciseLab("broadcast", solutionOf("broadcast"));

function ticketLab({ storage = "disk", checks = "[]" }): LabText {
	const text = `
id: t
title: T
shows: Tickets.
duration: 3s
nodes:
  - { name: client, role: client, services: [{ service: ticket-client, config: { server: server, period: 200ms } }] }
  - { name: server, services: [{ service: ticket-server, config: { storage: ${storage} } }] }
links: [{ between: [client, server], latency: 5ms }]
checks: ${checks}
search: { seeds: 3, faults: [crash] }
`;
	return { text, fileName: "lab.yaml", guide: "" };
}

test("a correct program passes, and the summary counts what was tried", async () => {
	expect(await verdictOf(correct, { seeds: 3 })).toMatchObject({
		status: "passed",
		summary: expect.stringMatching(/^Passed 3 seeds: 3 runs with \d+ faults\.$/),
	});
});

test("a broadcast without retries fails with one added partition, which leaves out the spared client", async () => {
	const lab = exerciseLab("broadcast", mistakeOf("broadcast", "never retries"));
	expect(await verdictOf(lab, { withoutScenario: true })).toMatchObject({
		status: "failed",
		summary: expect.stringMatching(
			/^Seed \d+ fails with 1 fault\. A node missed .*\(check “Nodes that are connected for 3 s/,
		),
		commands: [expect.stringMatching(/^\S+ partition \{(n\d ?)+\} \{(n\d ?)+\} for \S+$/)],
	});
});

test("a program's error is reported with its line, instead of the checks that fail because of it", async () => {
	const verdict = await verdictOf(
		exerciseLab(
			"broadcast",
			`export default (node) => {\n node.on("read", () => ({}));\n node.on("broadcast", () => missing);\n};`,
		),
	);
	expect(verdict).toMatchObject({
		status: "failed",
		summary: "Seed 1 fails without any added fault: the program has an error.",
	});
	expect(verdict.explanation).toMatch(/broadcast\.js:3: ReferenceError.*while handling broadcast/s);
});

test.each([
	["it reads like a failed disk", "n1: the drive has failed, sorry", []],
	["the lab selects other checks", "late", ["nothing-lost"]],
])("a program's error fails a test even if %s", async (_, message, checks) => {
	const lab = exerciseLab(
		"broadcast",
		`${solutionOf("broadcast")}\nsetTimeout(() => { throw new Error("${message}"); }, 7900);`,
	);
	expect(await verdictOf(lab, { seeds: 1, checks })).toMatchObject({
		status: "failed",
		summary: expect.stringMatching(/has an error/),
	});
});

test("a computer without memory for a sandbox gives no verdict", async () => {
	const fail = (): never => {
		throw new RangeError("could not allocate memory");
	};
	const open = vi.spyOn(sandboxEngine(), "open").mockReturnValue({ call: fail, peek: fail, close() {} });
	onTestFinished(() => open.mockRestore());
	// Marking leaves a program to the teacher after this code.
	expect(() => testInline(engineContext, correct)).toThrow(
		expect.objectContaining({ code: "too-busy", message: expect.stringContaining("could not allocate memory") }),
	);
	const spec = testSpec({ seeds: 2 });
	expect(testVerdict(await findFailure(prepareSearch(engineContext, correct, spec), { pool }), spec).status).toBe(
		"incomplete",
	);
});

test("the first run over the event limit ends the test", async () => {
	expect(await verdictOf(correct, { firstSeed: 7, testEventsMax: 50 })).toMatchObject({
		status: "overLimit",
		seed: 7,
		summary: "Seed 7 was stopped after 50 events.",
	});
});

test("a check that is not decided does not pass", async () => {
	const checks = `[{ id: late, expression: "errors of ticket == 0 after pause server", shows: Tickets come. }]`;
	expect(await verdictOf(ticketLab({ checks }))).toMatchObject({
		status: "undecided",
		explanation: "Never decided: Tickets come. Reason in seed 1: no pause of server happened.",
	});
});

test("an invariant that the lab does not check fails a test, even if no added fault is needed", async () => {
	expect(await verdictOf(ticketLab({ storage: "memory" }), { story: ["1s restart server"] })).toMatchObject({
		status: "failed",
		commands: [],
		explanation: "client received ticket 1-1 twice.",
	});
});

test("another kind of check is explained by its value and evidence", async () => {
	const checks = `[{ id: up, expression: "crashes of server == 0", shows: The server stays up. }]`;
	expect((await verdictOf(ticketLab({ checks }))).explanation).toBe(
		"Observed 1, expected crashes of server == 0. server crashed by a command.",
	);
});

test("a cancelled test does not pass", async () => {
	const spec = testSpec({ seeds: 5 });
	const result = await findFailure(prepareSearch(engineContext, ticketLab({}), spec), {
		pool,
		signal: AbortSignal.abort(),
	});
	expect(testVerdict(result, spec)).toMatchObject({
		status: "incomplete",
		summary: "The test stopped after 0 of 5 seeds.",
	});
});

test("a plain search takes the lab's faults and their end, but not the event limit of its test", () => {
	const { space, limits, spec } = prepareSearch(
		engineContext,
		correct,
		labSearchSpec(describeLab(correct.text).search),
	);
	expect(space).toMatchObject({
		kinds: ["partition", "isolate"],
		nodes: ["n1", "n2", "n3"],
		linkOnlyTargets: [],
		healUs: 8_000_000,
	});
	expect([spec.seeds, limits.eventsMax]).toEqual([200, 50_000_000]);
});

test("a lab whose nodes may hang is not tested inline", () => {
	expect(() => testInline(engineContext, readLab("misbehaving"))).toThrow(/misbehaving cannot be marked/);
});
