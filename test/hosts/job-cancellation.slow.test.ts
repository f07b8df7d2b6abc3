/** A cancelled job stops at once, reports its state, and leaves no result or file. */
import { existsSync, readdirSync } from "node:fs";
import { dirname } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;
let runId = "";

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
	const ended = nextPush(client, "run", (push) => push.run.mode === "ended");
	await client.call("runs.start", startRequest("front-door", { session: "long" }));
	runId = (await ended).run.id;
});
afterEach(() => lab.close());

/** Collects the states that are pushed for a job from now on. */
function recordStates({ id: jobId }: { readonly id: string }): { readonly states: string[] } {
	const states: string[] = [];
	client.on("job", (push) => void (push.job.id === jobId ? states.push(push.job.state) : undefined));
	return { states };
}

const fullExport = {
	format: "jsonl",
	fromUs: null,
	toUs: null,
	kinds: null,
	nodes: null,
	search: null,
	drawing: null,
} as const;

test("a cancelled verification has no result, and the next one succeeds", async () => {
	const { job } = await client.call("jobs.verify", { session: "long", branch: null });
	const { states } = recordStates(job);
	expect(job.state).toBe("running");
	const { job: ended } = await client.call("jobs.cancel", { jobId: job.id });
	expect(ended).toMatchObject({ state: "cancelled", verdict: null, error: null });
	const secondJobEnded = nextPush(client, "job", (push) => push.job.id !== job.id && push.job.state !== "running");
	await client.call("jobs.verify", { session: "long", branch: null });
	expect((await secondJobEnded).job).toMatchObject({ state: "done", verdict: { same: true } });
	// Progress updates may precede the cancellation, but no result may.
	expect(states.filter((state) => state !== "running")).toEqual(["cancelled"]);
	expect(states.at(-1)).toBe("cancelled");
});

test("verification progress never decreases", async () => {
	const ratios: number[] = [];
	const done = nextPush(client, "job", ({ job }) => {
		ratios.push(job.total === 0 ? 0 : job.done / job.total);
		return job.state !== "running";
	});
	await client.call("jobs.verify", { session: "long", branch: null });
	const { job } = await done;
	expect(ratios.length).toBeGreaterThan(3);
	expect(ratios).toEqual([...ratios].sort((a, b) => a - b));
	expect([job.done, job.total > 1_000]).toEqual([job.total, true]);
});

test("a cancelled export leaves neither the file nor a partial file", async () => {
	// A complete export first, to find the output folder.
	const completed = nextPush(client, "job", ({ job }) => job.state === "done");
	await client.call("jobs.export", { runId, ...fullExport });
	const { path } = lab.service.files.get((await completed).job.file?.ticket ?? "");
	const outputFolder = dirname(path);
	const before = readdirSync(outputFolder);
	expect(existsSync(path)).toBe(true);

	const started = nextPush(client, "job", ({ job }) => job.state === "running" && job.done > 0);
	const { job } = await client.call("jobs.export", { runId, ...fullExport });
	await started;
	expect(readdirSync(outputFolder).length).toBeGreaterThan(before.length);
	const { job: ended } = await client.call("jobs.cancel", { jobId: job.id });
	expect(ended).toMatchObject({ state: "cancelled", file: null });
	expect(readdirSync(outputFolder)).toEqual(before);
});

test("cancelling a finished job changes nothing, and cancelling an unknown job fails", async () => {
	const done = nextPush(client, "job", ({ job }) => job.state === "done");
	const { job } = await client.call("jobs.export", { runId, ...fullExport });
	await done;
	const { job: after } = await client.call("jobs.cancel", { jobId: job.id });
	expect(after).toMatchObject({ state: "done" });
	expect(existsSync(lab.service.files.get(after.file?.ticket ?? "").path)).toBe(true);
	await expect(client.call("jobs.cancel", { jobId: "j999" })).rejects.toMatchObject({ code: "job-not-found" });
});

test("a report shows progress while it looks for causes, and can be cancelled meanwhile", async () => {
	const ended = nextPush(client, "run", ({ run }) => run.id !== runId && run.mode === "ended");
	await client.call("runs.start", startRequest("leader-election", { session: "raft", variant: "older-term" }));
	const failing = (await ended).run.id;
	const started = nextPush(client, "job", ({ job }) => job.done > 0);
	const { job } = await client.call("jobs.export", { runId: failing, ...fullExport, format: "html" });
	await started;
	expect(readdirSync(dirname(lab.service.files.newPath())), "writing has not begun").toEqual([]);
	expect((await client.call("jobs.cancel", { jobId: job.id })).job).toMatchObject({ state: "cancelled", file: null });
});
