/**
 * The coupling benchmark ("One box or many": shared memory against messages) as a background job: progress, result and
 * cancellation.
 */
import { afterEach, beforeEach, expect, test } from "vitest";
import { nextPush, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
beforeEach(() => {
	lab = testLab();
});
afterEach(() => lab.close());

test("the benchmark runs in the background, and every window receives its result", async () => {
	const client = lab.connectClient();
	const other = lab.connectClient();
	await Promise.all([client.welcome, other.welcome]);
	const firstProgress = nextPush(
		other,
		"job",
		({ job }) => job.kind === "coupling" && job.state === "running" && job.done > 0,
	);
	const finished = nextPush(other, "job", ({ job }) => job.kind === "coupling" && job.state !== "running");
	const { job: started } = await client.call("jobs.coupling", {});
	expect(started).toMatchObject({ kind: "coupling", state: "running", coupling: null });

	const { job: joined } = await other.call("jobs.coupling", {});
	expect(joined.id).toBe(started.id);

	// The job blocks its own thread, not the service's.
	const { job: running } = await firstProgress;
	expect(running.done).toBeLessThan(running.total);
	expect((await client.call("labs.list", {})).labs.length).toBeGreaterThan(20);

	const { job } = await finished;
	expect(job).toMatchObject({ id: started.id, state: "done", error: null, verdict: null, file: null });
	const { coupling } = job;
	if (coupling === null) throw new Error("the job has no result");
	expect(coupling.threads).toBeGreaterThanOrEqual(2);
	expect(coupling.counter.atomic.counted).toBe(coupling.counter.times);
	expect(coupling.counter.plain.counted).toBeLessThanOrEqual(coupling.counter.times);
	expect([
		coupling.sum.isRight,
		coupling.matrix.isRight,
		coupling.death.shared.isLockFree,
		coupling.death.messages.isAnswered,
	]).toEqual([true, true, false, true]);
});

test("a cancelled benchmark reports its state, and another can start", async () => {
	const client = lab.connectClient();
	await client.welcome;
	const { job: started } = await client.call("jobs.coupling", {});
	const { job: ended } = await client.call("jobs.cancel", { jobId: started.id });
	expect(ended).toMatchObject({ id: started.id, state: "cancelled", coupling: null });
	const { job: secondJob } = await client.call("jobs.coupling", {});
	expect(secondJob.id).not.toBe(started.id);
	expect(await client.call("jobs.cancel", { jobId: secondJob.id })).toMatchObject({ job: { state: "cancelled" } });
});
