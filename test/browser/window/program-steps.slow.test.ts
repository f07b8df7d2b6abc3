/**
 * Steps through sandboxed programs with a run controller and a real lab service: live, on a branch, and in an opened
 * session.
 */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { StepReply } from "../../../src/contract/step-views.ts";
import { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { shownUs } from "../../../src/renderer/features/run/state/run-state.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { type RunView, runToEnd } from "../../support/hosts/run-to-end.ts";
import { writeSteppedLab } from "../../support/programs/stepped-lab.ts";

const lab = testLab();
const client = lab.connectClient();
const failures: unknown[] = [];
const closers: (() => void)[] = [];
beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	writeSteppedLab(lab.folder);
});
afterAll(async () => {
	for (const close of closers) close();
	await lab.close();
	expect(failures).toEqual([]);
});

async function show(view: RunView): Promise<RunController> {
	const host = { client, notify: () => {}, fail: (error: unknown) => failures.push(error) } as unknown as RunHost;
	const run = await RunController.open(host, view);
	client.on("status", (status) => status.run.id === run.id && run.onStatus(status));
	client.on("run", (push) => push.run.id === run.id && run.onRun(push.run));
	closers.push(run.programSteps.watch(), () => run.close());
	return run;
}

async function settled({ programSteps }: RunController): Promise<StepReply> {
	await programSteps.whenIdle();
	const { reply, failure } = programSteps.store.get();
	expect(failure).toBe("");
	return reply as StepReply;
}

const seenBy = ({ states }: StepReply): unknown[] =>
	states.map(({ state }) => (state === null ? null : JSON.parse(state).seen));

test("Next step advances a paused live run, and no quick press is lost", async () => {
	const { run: view } = await client.call("runs.start", startRequest("sharing", { startPaused: true }));
	const run = await show(view);
	const { position } = await settled(run);
	// Three starts, three reads of the disk, the timer of n1 and the two deliveries.
	await Promise.all(Array.from({ length: 9 - position }, () => run.stepper.move("next")));
	const reply = await settled(run);
	expect(reply).toMatchObject({
		position: 9,
		step: { node: 2, cause: { type: "share", body: expect.stringContaining('"value":1') }, lines: ["got 1"] },
	});
	expect(seenBy(reply)).toEqual([[1], [1], [1]]);
	expect([shownUs(run.state), run.state.selection]).toEqual([110_100, { kind: "event", index: reply.step?.index }]);
	await run.stepper.move("previous");
	expect(seenBy(await settled(run))).toEqual([[1], [1], []]);
	expect(
		(await client.call("log.view", { runId: run.id, atUs: 110_100 })).view.nodes.map(({ lastError }) => lastError),
	).toEqual(["", "", ""]);
});

test("steps follow a seek in a finished run, in its opened session and on a branch", async () => {
	const ended = await runToEnd(client, "sharing");
	const { run: opened } = await client.call("runs.open", { session: ended.session, branch: 0, salvage: false });
	for (const view of [ended, opened]) {
		const run = await show(view);
		run.programSteps.filter({ node: 2 });
		run.seek(390_000);
		const reply = await settled(run);
		expect(seenBy(reply)).toEqual([[1, 2, 3], [1, 2, 3], null]);
		expect(reply.step).toMatchObject({ before: '{"seen":[1,2]}', lines: ["got 3"] });
		expect(reply.step?.error).toMatch(/^share\.js:6: Error: three is too many\nwhile handling share from n1/);
	}

	const branchEnded = nextPush(client, "run", ({ run }) => run.branch === 1 && run.mode === "ended");
	const fork = {
		atUs: 150_000,
		commands: ["crash n2"],
		untilUs: null,
		separate: false,
		speed: "max",
		startPaused: false,
	} as const;
	await client.call("runs.fork", { runId: ended.id, ...fork, commands: [...fork.commands] });
	const branch = await show((await branchEnded).run);
	branch.programSteps.filter({ node: 0 });
	branch.seek(205_000);
	const reply = await settled(branch);
	expect(seenBy(reply)).toEqual([[1, 2], null, [1]]);
	expect(reply.step?.sent).toMatchObject([
		{ to: 1, fate: "lost", reason: "nodeDown" },
		{ to: 2, fate: "delivered" },
	]);
});

test("a type selects its steps, moves skip those without a change, and a field leads to its last change", async () => {
	const run = await show(await runToEnd(client, "sharing"));
	const { stepper, programSteps } = run;
	run.seek(0);
	await stepper.showType("share_ok");
	expect(await settled(run)).toMatchObject({ position: 1, step: { node: 1, sent: [{ type: "share_ok" }] } });
	programSteps.store.set({ skipsUnchanged: true });
	// The replies that n1 receives change nothing.
	await Promise.all([stepper.move("next"), stepper.move("next")]);
	expect(await settled(run)).toMatchObject({ position: 5, step: { node: 1, after: '{"seen":[1,2]}' } });

	await stepper.goToChange("seen");
	expect((await settled(run)).step).toMatchObject({ node: 1, after: '{"seen":[1]}' });
	await stepper.goToChange("other");
	expect(programSteps.store.get()).toMatchObject({ messageType: null, searchResult: "No earlier step changed other." });
});

test("with both filters, Next step advances a paused live run to the next such change", async () => {
	const run = await show((await client.call("runs.start", startRequest("sharing", { startPaused: true }))).run);
	run.programSteps.store.set({ skipsUnchanged: true });
	run.programSteps.filter({ node: 1 });
	await run.stepper.showType("share");
	await Promise.all([run.stepper.move("next"), run.stepper.move("next")]);
	expect((await settled(run)).step).toMatchObject({ node: 1, after: '{"seen":[1,2]}' });
});

test("watching and filtering the steps does not pause a replay, but a move does", async () => {
	vi.stubGlobal("requestAnimationFrame", () => 0);
	const run = await show(await runToEnd(client, "sharing"));
	await run.play();
	run.programSteps.filter({ node: 1 });
	await run.stepper.showType("share");
	await settled(run);
	expect(run.state.isReplaying).toBe(true);
	await run.stepper.move("next");
	expect(run.state.isReplaying).toBe(false);
});
