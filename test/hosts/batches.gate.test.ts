/** Sweeps and searches as jobs of the lab service. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { CallRequest } from "../../src/contract/calls.ts";
import type { LabClient } from "../../src/contract/client.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import type { SweepSpec } from "../../src/shared/batch/sweep-spec.ts";
import { searchSpecDefault } from "../../src/shared/search/search-spec.ts";
import { quorate } from "../support/hosts/cli-process.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";

const baseSpec: SweepSpec = {
	variant: "",
	firstSeed: 1,
	seeds: 2,
	settings: [],
	story: [],
	untilUs: 500_000,
	exploreRaces: false,
	measures: [],
};
const endlessSpec: SweepSpec = { ...baseSpec, seeds: 20_000, untilUs: 30_000_000 };

let lab: TestLab;
let client: LabClient;

beforeEach(() => {
	lab = testLab();
	client = lab.connectClient();
});
afterEach(() => lab.close());

async function openRun(id = "ping", overrides: Partial<CallRequest<"runs.start">> = {}): Promise<string> {
	return (await client.call("runs.start", startRequest(id, { startPaused: true, ...overrides }))).run.id;
}

async function restart(): Promise<void> {
	await lab.service.close();
	lab = testLab(lab.folder);
	client = lab.connectClient();
}

/** Starts a batch and waits for the end of its job. */
async function finish(start: () => Promise<{ readonly batch: string }>): Promise<string> {
	const [{ batch }] = await Promise.all([start(), nextPush(client, "job", ({ job }) => job.state !== "running")]);
	return batch;
}

const readSweep = (runId: string) => client.call("sweeps.read", { runId, known: null });

function savedDigest(session: string): string {
	const saved = openSession(join(lab.folder, `${session}.quorate`));
	const { digest } = saved.head();
	saved.close();
	return Buffer.from(digest).toString("hex");
}

test("a sweep has the command line's CSV, and the run behind a point has the digest of its row", async () => {
	const runId = await openRun();
	const spec = {
		...baseSpec,
		variant: "lossy",
		firstSeed: 5,
		exploreRaces: true,
		story: ["200ms crash server-1"],
		measures: ["p99 of ping"],
	};
	const batch = await finish(() =>
		client.call("sweeps.start", { runId, spec: { ...spec, settings: [{ name: "latency", values: "1ms..2ms" }] } }),
	);
	const out = join(lab.folder, "runs.csv");
	const options =
		"--variant lossy --seed 5 --seeds 2 --until 500ms --explore-races --set latency=1ms..2ms --threads 1".split(" ");
	await quorate([
		"sweep",
		"ping",
		...options,
		"--at",
		"200ms crash server-1",
		"--measure",
		"p99 of ping",
		"--out",
		out,
	]);
	const { ticket } = await client.call("sweeps.export", { batch });
	expect(readFileSync(lab.service.files.get(ticket).path, "utf8")).toBe(readFileSync(out, "utf8"));

	const { rows } = await client.call("sweeps.read", { runId, known: { batch, rowCount: 3 } });
	const [{ run: opened }] = await Promise.all([
		client.call("sweeps.open", { batch, index: 3, speed: 1 }),
		nextPush(client, "run", (push) => push.run.finished),
	]);
	expect(opened.seed).toBe(6);
	expect(rows).toMatchObject([{ digest: savedDigest(opened.session) }]);
});

test("a sweep outlives its window, is joined by a second start, and continues after a cancel and after a restart", async () => {
	let runId = await openRun();
	const progressPast = (done: number) => nextPush(client, "job", ({ job }) => job.done > done);
	const [first, second] = await Promise.all(
		[1, 2].map(() => client.call("sweeps.start", { runId, spec: endlessSpec })),
	);
	expect(second).toEqual(first);
	expect(lab.service.resourceUsage.transient.runningJobs).toBe(1);
	await expect(client.call("searches.start", { runId, spec: searchSpecDefault })).rejects.toThrow(
		"A sweep is already running",
	);

	client.close();
	client = lab.connectClient();
	await client.welcome;
	const { job } = await progressPast(0);
	expect((await readSweep(runId)).sweep).toMatchObject({ ...first, job: { jobId: job.id, state: "running" } });
	await expect(client.call("sweeps.export", { batch: first?.batch ?? "" })).rejects.toThrow("has not finished");
	const cancelled = (await client.call("jobs.cancel", { jobId: job.id })).job;
	expect(cancelled.state).toBe("cancelled");

	const [resumed] = await Promise.all([progressPast(-1), client.call("sweeps.start", { runId, spec: endlessSpec })]);
	expect(resumed.job.done).toBeGreaterThanOrEqual(cancelled.done);
	const { done } = (await progressPast(cancelled.done)).job;
	await restart();
	runId = await openRun();
	const { sweep, rows } = await readSweep(runId);
	expect(sweep).toMatchObject({ spec: endlessSpec, job: { state: "cancelled" } });
	expect(sweep?.rowCount).toBeGreaterThanOrEqual(done);
	expect(new Set(rows.map((row) => row.status === "finished" && row.digest)).size).toBe(rows.length);

	await restart();
	for (const name of readdirSync(join(lab.folder, ".batches")))
		writeFileSync(join(lab.folder, ".batches", name), '{"kind":"sweep"');
	expect((await readSweep(await openRun())).sweep).toBeNull();
});

test("a running sweep is on disk, so that it continues after a kill", async () => {
	await client.call("sweeps.start", { runId: await openRun(), spec: endlessSpec });
	const folder = join(lab.folder, ".batches");
	const savedNames = () => (existsSync(folder) ? readdirSync(folder) : []).filter((name) => name.startsWith("sweep"));
	while (savedNames().length === 0) await nextPush(client, "job");
	const path = join(folder, savedNames()[0] ?? "");
	const leftByKill = readFileSync(path);
	await restart();
	writeFileSync(path, leftByKill);
	const { sweep } = await readSweep(await openRun());
	expect(sweep).toMatchObject({ spec: endlessSpec, job: { state: "cancelled" } });
	expect(sweep?.rowCount).toBeGreaterThan(0);
});

test("more seeds keep the rows of a saved sweep, also of one that an earlier release saved", async () => {
	const spec = { ...baseSpec, settings: [{ name: "latency", values: "1ms,2ms" }] };
	let runId = await openRun();
	await finish(() => client.call("sweeps.start", { runId, spec }));
	await restart();
	// Only a row that is reused can have the forged digest.
	const path = join(lab.folder, ".batches", readdirSync(join(lab.folder, ".batches"))[0] ?? "");
	writeFileSync(path, readFileSync(path, "utf8").replace(',"earlier":[]', "").replaceAll('"digest":"', "$&saved-"));
	runId = await openRun();
	const { rows: saved } = await readSweep(runId);
	await finish(() => client.call("sweeps.start", { runId, spec: { ...spec, seeds: 3 } }));
	const added = expect.objectContaining({ digest: expect.stringMatching(/^\w+$/) });
	expect((await readSweep(runId)).rows).toEqual([saved[0], saved[1], added, saved[2], saved[3], added]);
});

test("an oversized or invalid batch is refused without a job, and a combination that is invalid fails the job", async () => {
	const runId = await openRun("front-door");
	await expect(client.call("sweeps.start", { runId, spec: { ...baseSpec, seeds: 20_001 } })).rejects.toThrow(
		"20,001 runs",
	);
	await expect(client.call("searches.start", { runId, spec: { ...searchSpecDefault, seeds: 20_001 } })).rejects.toThrow(
		"20,001 seeds",
	);
	await expect(
		client.call("sweeps.start", { runId, spec: { ...baseSpec, measures: ["p99 of nothing"] } }),
	).rejects.toThrow('measure "p99 of nothing"');
	expect(lab.service.resourceUsage.retained.jobs).toBe(0);
	await finish(() =>
		client.call("sweeps.start", {
			runId,
			spec: { ...baseSpec, settings: [{ name: "servers", values: "5,4" }], story: ["1ms crash web-5"] },
		}),
	);
	expect((await readSweep(runId)).sweep?.job.error?.message).toMatch(/^With servers=4/);
});

test("a lesson's own run cannot be swept, and a sweep with a hidden fault is not found from a run without one", async () => {
	const story = ["100ms to 200ms crash one of web-*"];
	const scratch = await openRun("front-door", { story, scratch: true });
	await expect(client.call("sweeps.start", { runId: scratch, spec: baseSpec })).rejects.toThrow("run of a lesson");
	await expect(client.call("searches.start", { runId: scratch, spec: searchSpecDefault })).rejects.toThrow(
		"run of a lesson",
	);
	await expect(readSweep(scratch)).rejects.toThrow("run of a lesson");
	const explored = await openRun("front-door", { story });
	await finish(() => client.call("sweeps.start", { runId: explored, spec: { ...baseSpec, story } }));
	expect((await readSweep(explored)).rows).toHaveLength(2);
	expect((await readSweep(await openRun("front-door"))).sweep).toBeNull();
});

test("a found failure survives a restart, and opens just after its violation with the digest that the search saw", async () => {
	const spec = {
		...searchSpecDefault,
		settings: [{ name: "tokens", value: "ignored" }],
		withoutScenario: true,
		checks: ["one-writer"],
	};
	const runId = await openRun("split-brain");
	const batch = await finish(() => client.call("searches.start", { runId, spec }));
	await restart();
	const { search } = await client.call("searches.read", { runId: await openRun("split-brain") });
	const failure = search?.result?.failure ?? expect.unreachable("no failure");
	expect(search?.job.state).toBe("done");

	const opened = (await client.call("searches.open", { batch, speed: 1 })).run;
	await Promise.all([
		nextPush(client, "status", (push) => push.run.virtualUs === failure.atUs + 1),
		client.call("runs.watch", { runId: opened.id }),
	]);
	await Promise.all([
		nextPush(client, "run", (push) => push.run.finished),
		client.call("runs.toEnd", { runId: opened.id }),
	]);
	expect(savedDigest(opened.session)).toBe(failure.digest);
	expect(await client.call("runs.setup", { runId: opened.id })).toMatchObject({ withoutScenario: true });
});

test("a sweep varies a setting that is no parameter, is found after a restart, and refuses one without effect", async () => {
	const runId = await openRun();
	const spec = { ...baseSpec, settings: [{ name: "duration", values: "200ms,400ms" }], untilUs: null };
	await finish(() => client.call("sweeps.start", { runId, spec }));
	await expect(client.call("sweeps.start", { runId, spec: { ...spec, untilUs: 100_000 } })).rejects.toThrow(
		"“Duration” has no effect",
	);
	await restart();
	const { rows } = await readSweep(await openRun());
	const expected = [200_000, 400_000].flatMap((untilUs) =>
		[1, 2].map((seed) => runPlan(labPlan("ping", { untilUs }), seed).events),
	);
	expect(rows.map((row) => row.status === "finished" && row.events)).toEqual(expected);
});

test("the run behind a measured point has the digest of its row, and a measurement displaces no sweep", async () => {
	const runId = await openRun("one-computer", { freePlay: true });
	await finish(() => client.call("sweeps.start", { runId, spec: { ...baseSpec, seeds: 1 } }));
	const [offer] = (await client.call("measurements.offer", { runId })).questions;
	if (offer?.question.kind !== "machines") throw new Error("the first question is about machines");
	const question = { ...offer.question, counts: [1, 2], line: "primes 200000 -j 4" };
	const batch = await finish(() => client.call("measurements.start", { runId, question, seeds: 2 }));
	expect(await client.call("measurements.read", { batch })).toMatchObject({ done: 4, total: 4 });
	const [saved = ""] = readdirSync(join(lab.folder, ".batches")).filter((name) => name.startsWith("measurement"));
	const { rows } = JSON.parse(readFileSync(join(lab.folder, ".batches", saved), "utf8")).state;
	const ended = nextPush(client, "run", ({ run }) => run.id !== runId && run.kind !== "live");
	const { run } = await client.call("measurements.open", { batch, count: 2, speed: "max" });
	await ended;
	await restart();
	expect(savedDigest(run.session)).toBe(rows[2].digest);
	expect((await readSweep(await openRun("one-computer"))).rows).toHaveLength(1);
});
