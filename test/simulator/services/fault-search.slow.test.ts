import { afterEach, expect, test, vi } from "vitest";
import { prepareSearch, type SearchSetup } from "../../../src/engine/search/search-setup.ts";
import { batchTasks } from "../../../src/main/batch/batch-tasks.ts";
import { findFailure, type SearchOptions } from "../../../src/main/batch/search.ts";
import { failureOverrides } from "../../../src/main/batch/search-session.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import type * as Rules from "../../../src/os/elections/restart-rules.ts";
import { faultKinds } from "../../../src/shared/search/fault-kinds.ts";
import {
	type SearchFailure,
	type SearchResult,
	type SearchSpec,
	type SeedResult,
	searchResult,
	searchSpecDefault,
} from "../../../src/shared/search/search-spec.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const mutation = vi.hoisted(() => ({ joinsAtOnce: false }));

vi.mock("../../../src/os/elections/restart-rules.ts", async (load) => {
	const real = await load<typeof Rules>();
	return {
		...real,
		joinsRoundsWhileAsking: (incarnation: number) => mutation.joinsAtOnce || real.joinsRoundsWhileAsking(incarnation),
	};
});

afterEach(() => {
	mutation.joinsAtOnce = false;
});

/** Runs the tasks on this thread. */
const poolOf = (threads: number) =>
	({ threads, run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input) }) as SearchOptions["pool"];
const prepare = (lab: string, spec: Partial<SearchSpec>): SearchSetup =>
	prepareSearch(engineContext, readLab(lab), { ...searchSpecDefault, ...spec });
const search = async (
	lab: string,
	spec: Partial<SearchSpec>,
	options: Partial<SearchOptions> = {},
): Promise<SearchResult> => searchResult.parse(await findFailure(prepare(lab, spec), { pool: poolOf(1), ...options }));

/** Repeats the failure from its text, with all its commands and without each one. */
function expectMinimal(lab: string, spec: Partial<SearchSpec>, found: SearchFailure | null): void {
	const failure = found ?? expect.unreachable("no failure found");
	const fails = (commands: readonly string[]): boolean =>
		runPlan(
			labPlan(lab, failureOverrides({ ...searchSpecDefault, ...spec }, { ...failure, commands })),
			failure.seed,
		).failures.includes(failure.check);
	expect(fails(failure.commands)).toBe(true);
	for (const command of failure.commands)
		expect(fails(failure.commands.filter((other) => other !== command)), command).toBe(false);
}

const unguardedPair: Partial<SearchSpec> = {
	settings: [{ name: "tokens", value: "ignored" }],
	withoutScenario: true,
	checks: ["one-writer"],
	untilUs: 9_000_000,
};

test("the bully fault is found and shrunk to one restart if its fix is removed", async () => {
	const spec = { checks: ["one-leader-a-round"], seeds: 2_000, untilUs: 7_000_000 };
	mutation.joinsAtOnce = true;
	const { failure, kinds } = await search("elections", spec);
	expect(kinds).toEqual(["crash"]);
	expect(failure?.drawnFaults).toBeGreaterThan(1);
	expect(failure).toMatchObject({
		check: "one-leader-a-round",
		commands: [expect.stringMatching(/s restart node-4$/)],
		outsideModel: [],
	});
	expectMinimal("elections", spec, failure);
	mutation.joinsAtOnce = false;
	expect(await search("elections", { ...spec, firstSeed: failure?.seed ?? 0, seeds: 1 })).toMatchObject({
		status: "notFound",
	});
});

test("split brain is found in an unguarded pair with an empty scenario, whatever the number of threads", async () => {
	const result = await search("split-brain", unguardedPair);
	expect(result.failure).toMatchObject({
		check: "one-writer",
		observed: expect.stringContaining("wrote with token 1"),
		commands: [expect.any(String)],
	});
	expect(result.failure?.drawnFaults).toBeGreaterThan(1);
	expectMinimal("split-brain", unguardedPair, result.failure);
	expect(await search("split-brain", unguardedPair, { pool: poolOf(3) })).toEqual(result);
});

test("long delays alone elect two leaders, and the result says that they are outside the fault model", async () => {
	const spec: Partial<SearchSpec> = { checks: ["election.oneLeaderARound"], kinds: ["delay"] };
	const { failure } = await search("elections", spec);
	expect(failure).toMatchObject({ check: "one-leader-a-round", outsideModel: ["delay"] });
	expect(failure?.commands.join("\n")).toMatch(/^(\S+ delay node-\d#\d+ \d+ms\n?)+$/);
	expectMinimal("elections", spec, failure);
});

test("a check that fails without any fault is the result at once", async () => {
	const result = await search("elections", { variant: "impatient" });
	expect(result).toMatchObject({
		status: "found",
		failure: { seed: 1, check: "one-leader-a-round", commands: [] },
		tried: { seeds: 0 },
	});
});

test("an invariant that the lab does not check is watched, unless it is violated without any fault", async () => {
	const lab = readLab("elections");
	const withoutChecks = { ...lab, text: lab.text.split("\nchecks:")[0] ?? "" };
	const spec = { ...searchSpecDefault, settings: [{ name: "mistake", value: "impatient" }], seeds: 1 };
	const { checks, alreadyViolated } = await findFailure(prepareSearch(engineContext, withoutChecks, spec), {
		pool: poolOf(1),
	});
	expect(alreadyViolated).toContain("election.oneLeaderARound");
	expect(checks).not.toContain("election.oneLeaderARound");
	expect(prepare("split-brain", {}).checks.map(({ id }) => id)).toEqual([
		"no-order-lost",
		"one-writer",
		"served",
		"program errors",
		"pair.oneLeader",
	]);
});

test("a cancelled search continues to the same result", async () => {
	const spec: Partial<SearchSpec> = { checks: ["one-leader-a-round"], seeds: 6, untilUs: 6_000_000 };
	const saved: SeedResult[] = [];
	const controller = new AbortController();
	const openStore = () => ({ saved: [...saved], append: (result: SeedResult) => void saved.push(result) });
	const onProgress = ({ done }: { done: number }): void => (done > 0 ? controller.abort() : undefined);
	expect(await search("elections", spec, { openStore, signal: controller.signal, onProgress })).toMatchObject({
		status: "cancelled",
		tried: { seeds: 1 },
	});
	const whole = await search("elections", spec);
	expect(whole).toMatchObject({ status: "notFound", tried: { seeds: 6, faults: [{ kind: "crash" }] } });
	expect(await search("elections", spec, { openStore })).toEqual(whole);
	expect(saved).toHaveLength(6);
});

test("runs that decide nothing and seeds over a limit are counted", async () => {
	const spec: Partial<SearchSpec> = {
		checks: ["taken-over"],
		withoutScenario: true,
		kinds: ["pause"],
		seeds: 2,
		untilUs: 1_000_000,
	};
	expect((await search("elections", spec)).tried).toMatchObject({
		runs: 2,
		undecidedRuns: 2,
		neverDecided: ["taken-over"],
	});
	const setup = { ...prepare("elections", spec), limits: { eventsMax: 10 } };
	expect((await findFailure(setup, { pool: poolOf(1) })).tried).toMatchObject({
		runs: 0,
		overLimit: 2,
		firstProblem: "seed 1: It has more than 10 events",
	});
});

test.each(faultKinds)("%s is drawn alone, within the limits, as commands that the lab accepts", async (kind) => {
	const spec: Partial<SearchSpec> = {
		checks: ["program errors"],
		kinds: [kind],
		nodes: ["node-2"],
		faultsMax: 2,
		seeds: 3,
		untilUs: 3_000_000,
	};
	const { tried } = await search("elections", spec);
	expect(tried).toMatchObject({ errors: 0 });
	expect(tried.faults.map((entry) => entry.kind)).toEqual(kind === "wipe" ? ["crash", "wipe"] : [kind]);
	expect(tried.faults.reduce((sum, { count }) => sum + count, 0)).toBeLessThanOrEqual(2 * tried.runs);
});

test("by default, faults spare the clients and stay inside the fault models of the watched invariants", () => {
	expect(prepare("tickets", {}).space.nodes).toEqual(["server"]);
	expect(prepare("split-brain", { nodes: ["role:server", "witness"] }).space.nodes).toEqual([
		"server-1",
		"server-2",
		"witness",
	]);
	expect(prepare("mutual-exclusion", {}).space.kinds).toEqual(["pause", "clog"]);
	expect(prepare("mutual-exclusion", { checks: ["mutex.oneAtATime"] }).space.kinds).toContain("crash");
});

test.each<[Partial<SearchSpec>, RegExp]>([
	[{ checks: ["one-writter"] }, /unknown check.*one-writer/],
	[{ nodes: ["sever-1"] }, /server-1/],
	[{ nodes: ["leader of server-*"] }, /needs fixed nodes/],
	[{ firstSeed: Number.MAX_SAFE_INTEGER }, /last seed/],
])("%j is refused", (spec, message) => {
	expect(() => prepare("split-brain", spec)).toThrow(message);
});
