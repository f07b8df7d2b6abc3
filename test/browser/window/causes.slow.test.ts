/** The window's controllers on a real lab service: the causes of a failure, the run without one, and skipped faults. */
import { beforeAll, expect, test, vi } from "vitest";
import type { FailureCauses } from "../../../src/contract/cause-calls.ts";
import type { LabClient } from "../../../src/contract/client.ts";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import type { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import { isActiveAt, type Outage } from "../../../src/shared/health/health.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { nextPush, startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

let client: LabClient;
shareLab((...shared) => {
	[client] = shared;
});
beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});

const partition = "partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}";
const raft = (session: string | null) =>
	startRequest("leader-election", { session, seed: 42, parameters: { think: "500ms" }, startPaused: true });
const current = (app: AppController): RunController => app.state.current as RunController;

async function start(session: string): Promise<AppController> {
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	await app.start(raft(session));
	return app;
}

async function runTo(app: AppController, atUs: number): Promise<void> {
	await current(app).goTo(atUs);
	await untilState(current(app).store, ({ runAhead }) => runAhead === null);
}

/** The partition leaves three servers together, and one of them crashes. The cut link does not matter. */
async function stopRaft(session: string, atUs: number): Promise<AppController> {
	const app = await start(session);
	await runTo(app, 15_000_000);
	await current(app).command("cut server-1 server-2");
	await runTo(app, 16_800_000);
	await current(app).command("crash server-3");
	await runTo(app, atUs);
	return app;
}

async function readAccount({ id: runId, state }: RunController) {
	return (await client.call("log.turningPoints", { runId, fromUs: 0, toUs: state.run.virtualUs })).health;
}

async function outageAt(run: RunController, atUs: number): Promise<Outage | undefined> {
	return (await readAccount(run)).outages.find((outage) => isActiveAt(outage, atUs));
}

async function explain(run: RunController, checks: readonly string[] = []): Promise<readonly FailureCauses[]> {
	run.causes.explain({ checks, outageSinceUs: (await outageAt(run, run.state.run.virtualUs))?.fromUs ?? null });
	await untilState(run.causes.store, ({ status }) => status !== "running");
	return run.causes.store.get().failures;
}

const causesOf = ({ causes }: FailureCauses) => causes.map((cause) => cause.map(({ line, owner }) => [owner, line]));
const bothFaults = [
	["scenario", partition],
	["user", "crash server-3"],
];

async function verify(session: string): Promise<string | undefined> {
	const ended = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session, branch: null });
	return (await ended).job.verdict?.result;
}

test("an outage is explained before any check fails, and each run without a needed fault has a leader", async () => {
	const app = await stopRaft("outage", 18_000_000);
	const run = current(app);
	const [outage] = await explain(run);
	if (outage === undefined) expect.unreachable();
	expect(causesOf(outage)).toEqual([bothFaults]);
	expect(outage.notNeeded.map(({ line }) => line)).toContain("cut server-1 server-2");

	for (const fault of outage.causes.flat()) {
		await app.beside.openWithout(fault, "it");
		const other = app.state.beside?.other as RunController;
		await untilState(other.store, (state) => state.run.mode === "ended");
		expect(app.state.beside?.names).toEqual(["With it", "Without it"]);
		expect(await outageAt(other, 18_000_000)).toBeUndefined();
		const faultLines = async (one: RunController) => (await readAccount(one)).faults.map(({ line }) => line);
		expect(await faultLines(other)).toEqual((await faultLines(run)).toSpliced(fault.owner === "user" ? -1 : -2, 1));
	}
	expect(await verify("outage")).toBe("same");

	// The original goes on.
	await run.command("restart server-3");
	expect(current(app).state.run).toMatchObject({ branch: 0, kind: "live" });
	app.leaveRun();
});

test("a failed check keeps its answer after a repair, and the list of sessions shows the branch that failed", async () => {
	const app = await start("check");
	await current(app).commands.skipPlanned();
	await runTo(app, 30_000_000);
	await untilState(current(app).store, ({ run }) => run.finished);
	current(app).seek(2_000_000);
	await current(app).command("crash server-1 server-2 server-3");
	await runTo(app, 6_000_000);
	const run = current(app);
	const [check, outage] = await explain(run, ["soon"]);
	// Skipped faults are no suspects.
	expect(check).toMatchObject({ check: "soon", causes: [[{ atUs: 2_000_000 }]], notNeeded: [] });
	expect(outage?.check).toBeNull();

	const markCount = run.state.marks.length;
	await run.command("restart server-1");
	await untilState(run.store, ({ marks }) => marks.length > markCount);
	// The outage keeps its causes until the new search has some.
	const failures = [check, { check: null, causes: outage?.causes }];
	expect(run.causes.store.get()).toMatchObject({ status: "running", failures });
	run.causes.cancel();
	expect(run.causes.store.get()).toMatchObject({ status: "stopped", failures });

	await run.commands.end();
	const { content } = (await client.call("sessions.describe", { session: "check" })).session;
	expect(content).toMatchObject({ checksFailed: 1, checksBranch: 1 });
	app.leaveRun();
});

test("skipped faults leave the forecast, come back with Undo, and stay skipped when the session continues", async () => {
	const app = await start("skip");
	await runTo(app, 5_000_000);
	await current(app).commands.skipPlanned();
	await untilState(current(app).store, ({ plannedFaults }) => plannedFaults.length === 1);
	expect(current(app).state.plannedFaults).toMatchObject([{ atUs: 8_000_000, subject: "server-1" }]);
	expect(await current(app).commands.skipPlanned()).toBe(false);

	await current(app).commands.undo();
	await untilState(current(app).store, ({ plannedFaults }) => plannedFaults.length > 1);
	await current(app).commands.end();

	await app.continueSession("skip");
	await runTo(app, 17_000_000);
	expect((await readAccount(current(app))).faults).toMatchObject([{ line: "crash server-1", endUs: 8_000_000 }]);
	await current(app).commands.end();
	expect(await verify("skip")).toBe("same");
	app.leaveRun();
});

test("a lesson's run and a lab with a hidden fault get no causes, and a lesson's faults cannot be left out", async () => {
	const symptoms = { checks: ["soon"], outageSinceUs: null };
	for (const options of [{ story: ["1s to 2s crash one of server-*"] }, { scratch: true }]) {
		const runId = (await client.call("runs.start", { ...raft(null), ...options })).run.id;
		expect(await client.call("causes.find", { runId, atUs: 0, symptoms })).toMatchObject({ obstacle: "withheld" });
		if ("scratch" in options) {
			const fault = { atUs: 4_000_000, line: "crash server-1" };
			await expect(client.call("causes.branchWithout", { runId, fault })).rejects.toThrow("cannot be left out");
			const skipping = client.call("runs.command", { runId, line: "Skip  faults", atUs: null });
			await expect(skipping).rejects.toThrow("cannot be skipped");
		}
		await client.call("runs.stop", { runId });
	}
	const setup = { lab: "leader-election", variant: null, parameters: {}, commands: [] };
	const point = { setup, seed: 1, atUs: 1, commands: [{ atUs: 0, line: 'skip 4s "crash server-1"' }] };
	const query = { kind: "values", point, expressions: [] } as const;
	await expect(client.call("lessons.simulate", { query, watch: [] })).rejects.toThrow("cannot be skipped");
});

test("a search ends with its call and with the service, and a reopened session has the same answer", async () => {
	const own = testLab();
	const first = own.connectClient();
	const story = ["1s crash server-1 server-2 server-3"];
	const ended = nextPush(first, "run", ({ run }) => run.finished);
	const runId = (await first.call("runs.start", { ...raft("a"), story, untilUs: 4_900_000, startPaused: false })).run
		.id;
	await ended;
	const question = { atUs: 4_900_000, symptoms: { checks: ["soon"], outageSinceUs: null } };
	const controller = new AbortController();
	const cancelled = first.call("causes.find", { runId, ...question }, { signal: controller.signal });
	await nextPush(first, "causes");
	controller.abort();
	await expect(cancelled).rejects.toMatchObject({ code: "cancelled" });
	first.call("causes.find", { runId, ...question }).catch(() => {});
	await nextPush(first, "causes");
	await own.service.close();

	const restarted = testLab(own.folder);
	const second = restarted.connectClient();
	const { run } = await second.call("runs.open", { session: "a", branch: 0, salvage: false });
	const found = await second.call("causes.find", { runId: run.id, ...question });
	expect(found.failures.map(causesOf)).toEqual([[[["user", "crash server-1 server-2 server-3"]]]]);
	second.on("causes", () => expect.unreachable("the answer is cached"));
	expect(await second.call("causes.find", { runId: run.id, ...question })).toEqual(found);
	await restarted.close();
});
