/** The window's controllers on a real lab service: running ahead, where commands go, and reopening a session. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import type { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { startRequest, type TestLab } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

let client: LabClient;
let lab: TestLab;
shareLab((...shared) => {
	[client, lab] = shared;
});
beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});

async function start(session: string): Promise<AppController> {
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	// At this speed, only a run at full speed gets anywhere.
	await app.start(startRequest("leader-election", { session, variant: "few-writes", speed: 0.01, startPaused: true }));
	return app;
}

const current = (app: AppController): RunController => app.state.current as RunController;

async function runTo(app: AppController, atUs: number): Promise<void> {
	await current(app).goTo(atUs);
	await untilState(current(app).store, ({ runAhead }) => runAhead === null);
}

async function listDownNodes(app: AppController): Promise<readonly string[]> {
	const run = current(app);
	const snapshot = await run.queryLog("log.view", { atUs: run.state.run.virtualUs });
	return snapshot?.view.nodes.filter(({ status }) => status === "down").map(({ name }) => name) ?? [];
}

test("a time ahead is run to, the latest time is the present, and no command is dropped or branches needlessly", async () => {
	const app = await start("commands");
	await runTo(app, 1_000_000);
	expect(current(app).state).toMatchObject({
		cursorUs: null,
		speed: 0.01,
		run: { virtualUs: 1_000_000, mode: "paused" },
	});
	await current(app).command("crash server-3");
	current(app).seek(5);
	current(app).seek(1_000_000);
	await current(app).command("crash server-4");
	expect(current(app).state).toMatchObject({ cursorUs: null, run: { branch: 0 } });

	// A branch keeps the commands of its time, and gets one that is given while it starts.
	await runTo(app, 1_100_000);
	const main = current(app);
	main.seek(1_000_000);
	await Promise.all([main.command("crash server-5"), main.command("crash server-2")]);
	expect(current(app).state.run.branch).toBe(1);
	expect(await listDownNodes(app)).toEqual(["server-2", "server-3", "server-4", "server-5"]);

	await current(app).commands.end();
	await untilState(current(app).store, ({ run }) => run.mode === "ended");
	await current(app).command("restart server-2");
	expect(current(app).state.run).toMatchObject({ branch: 1, kind: "live" });
	expect(await listDownNodes(app)).toEqual(["server-3", "server-4", "server-5"]);
	app.leaveRun();
});

test("a command on the way to a selected time applies at that time, even after a stop on the way", async () => {
	const app = await start("deferred");
	const run = current(app);
	await Promise.all([runTo(app, 500_000), run.command("crash server-3")]);
	await Promise.all([run.goTo(900_000), run.command("crash server-4"), run.pause()]);
	await runTo(app, 1_000_000);
	expect((await run.queryLog("log.commands", {}))?.commands).toMatchObject([
		{ atUs: 500_000, line: "crash server-3" },
		{ atUs: 900_000, line: "crash server-4" },
	]);
	app.leaveRun();
});

test("a session reopens where it was viewed, without a change to its file; an invalid position is ignored", async () => {
	const app = await start("viewed");
	await runTo(app, 500_000);
	await current(app).fork(200_000);
	await runTo(app, 400_000);
	await current(app).commands.end();
	const readSession = (): Buffer => readFileSync(join(lab.folder, "viewed.quorate"));
	const bytes = readSession();
	const reopen = async (): Promise<readonly unknown[]> => {
		await app.openSession("viewed");
		const { run, cursorUs } = current(app).state;
		return [run.branch, cursorUs];
	};
	app.leaveRun();
	expect(await reopen()).toEqual([1, 400_000]);
	current(app).seek(300_000);
	app.leaveRun();
	expect(await reopen()).toEqual([1, 300_000]);

	const path = join(lab.folder, ".positions", "viewed.json");
	const saved: object = JSON.parse(readFileSync(path, "utf8"));
	const changes = [{ branch: 7 }, { atUs: 9_000_000 }, { fingerprint: "another file" }, { atUs: "soon" }];
	for (const text of ["{", ...changes.map((change) => JSON.stringify({ ...saved, ...change }))]) {
		app.leaveRun();
		// Calls are handled in order, so the window's last write is done after this one.
		await client.call("runs.list", {});
		writeFileSync(path, text);
		expect(await reopen(), text).toEqual([0, 500_000]);
	}
	expect(app.state.notices.filter(({ tone }) => tone !== "note")).toEqual([]);
	expect(readSession().equals(bytes)).toBe(true);
	app.leaveRun();
});
