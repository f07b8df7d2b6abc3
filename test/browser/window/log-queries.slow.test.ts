/** A run controller on a real lab service: a new run or branch can be queried at once, and a failure is shown. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import type { RunView } from "../../support/hosts/run-to-end.ts";

const lab = testLab();
const client = lab.connectClient();
const fail = vi.fn();
const controllers: RunController[] = [];
beforeAll(() => void vi.stubGlobal("cancelAnimationFrame", () => {}));
afterEach(() => {
	for (const controller of controllers.splice(0)) controller.close();
	fail.mockClear();
});
afterAll(async () => {
	await lab.close();
	vi.unstubAllGlobals();
});

async function show(view: RunView): Promise<RunController> {
	const controller = await RunController.open({ client, fail } as unknown as RunHost, view);
	controllers.push(controller);
	return controller;
}

async function recordRun(): Promise<RunView> {
	const ended = nextPush(client, "run", ({ run }) => run.finished);
	await client.call("runs.start", startRequest("ping", { untilUs: 1_000_000 }));
	return (await ended).run;
}

test("a run that starts paused can be queried before its first event", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
	const snapshot = await (await show(run)).queryLog("log.view", { atUs: 0 });
	expect([fail.mock.calls, snapshot?.view.virtualUs]).toEqual([[], 0]);
});

test("a controller that opens after the only status of a paused run gets that status", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true, speed: 5 }));
	await Promise.all([
		nextPush(client, "status", (status) => status.run.id === run.id),
		client.call("runs.watch", { runId: run.id }),
	]);
	expect((await show(run)).state).toMatchObject({ speed: 5, present: { view: { events: 0 } } });
});

test("a status that was already on its way does not undo a change of speed", async () => {
	const { run } = await client.call("runs.start", startRequest("ping", { startPaused: true }));
	const controller = await show(run);
	const pushed = nextPush(client, "status", (status) => status.run.id === run.id);
	await client.call("runs.stepEvent", { runId: run.id });
	const staleStatus = await pushed;
	const change = controller.setSpeed(0.2);
	controller.onStatus(staleStatus);
	expect(controller.state.speed).toBe(0.2);
	await change;
	// Another window's change still arrives.
	controller.onStatus({ ...staleStatus, speed: 5 });
	expect(controller.state.speed).toBe(5);
});

test.each([
	[0, false],
	[0, true],
	[500_000, false],
	[500_000, true],
])("a branch at %d us (own file: %s) can be queried at once", async (atUs, separate) => {
	const request = { atUs, separate, commands: [], untilUs: null, speed: "max", startPaused: true } as const;
	const { run } = await client.call("runs.fork", { runId: (await recordRun()).id, ...request });
	const snapshot = await (await show(run)).queryLog("log.view", { atUs });
	expect([fail.mock.calls, snapshot?.view.virtualUs]).toEqual([[], atUs]);
});

test("a file that cannot be read is reported by log queries and by the program steps", async () => {
	const run = await recordRun();
	rmSync(join(lab.folder, `${run.session}.quorate`));
	const controller = await show(run);
	fail.mockClear();
	expect(await controller.queryLog("log.event", { index: 0 })).toBeUndefined();
	expect(fail).toHaveBeenCalledWith(expect.objectContaining({ code: "session-not-found" }));

	const call = vi.spyOn(client, "call");
	const unwatch = controller.programSteps.watch();
	await controller.programSteps.whenIdle();
	unwatch();
	expect(call.mock.calls.filter(([name]) => name === "log.step")).toHaveLength(1);
	const [error] = fail.mock.calls[0] as [Error];
	expect(controller.programSteps.store.get()).toMatchObject({ isLoading: false, failure: error.message });
});
