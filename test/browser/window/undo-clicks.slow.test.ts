/** Undo and Redo of clicks with several commands, with run controllers and a real lab service. */
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { ActionQueue } from "../../../src/renderer/features/run/state/commands/action-queue.ts";
import { ClickGroups } from "../../../src/renderer/features/run/state/commands/click-groups.ts";
import { WhatIf } from "../../../src/renderer/features/run/state/comparison/what-if.ts";
import { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import type { RunHost } from "../../../src/renderer/features/run/state/run-host.ts";
import { until } from "../../../src/renderer/state/store.ts";
import { startRequest } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

let client: LabClient;
shareLab((given) => {
	client = given;
});
const opened: RunController[] = [];
const problems: unknown[] = [];
beforeAll(() => {
	const stored = new Map<string, string>();
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("sessionStorage", {
		getItem: (key: string) => stored.get(key) ?? null,
		setItem: (key: string, text: string) => stored.set(key, text),
		removeItem: (key: string) => stored.delete(key),
	});
});
afterEach(() => {
	for (const run of opened.splice(0)) run.close();
	expect(problems.splice(0)).toEqual([]);
});
afterAll(() => vi.unstubAllGlobals());

const click = ["crash web-1", "pause web-2", "pause web-4"];

/** Paused at 300 ms. */
async function openWindow(overrides: Partial<RunHost> = {}) {
	let shown: RunController | null = null;
	const actions = new ActionQueue<RunController>(() => shown);
	const notices: string[] = [];
	const host: RunHost = {
		client,
		async show(view) {
			shown?.close();
			const run = await RunController.open(host, view, actions);
			client.on("status", (status) => status.run.id === run.id && run.onStatus(status));
			client.on("run", (push) => push.run.id === run.id && run.onRun(push.run));
			opened.push(run);
			shown = run;
		},
		notify: (_tone, text) => notices.push(text),
		showRejection: (text) => problems.push(text),
		fail: (error) => problems.push(error),
		attempt: (reply) => reply,
		...overrides,
	};
	const run = (): RunController => shown!;
	await host.show(
		(await client.call("runs.start", startRequest("front-door", { startPaused: true, speed: 0.1 }))).run,
		"",
	);
	await client.call("runs.runUntil", { runId: run().id, untilUs: 300_000, waitFor: null, isFullSpeed: true });
	await until([run().store], () => run().state.run.virtualUs >= 300_000 && run().state.run.mode === "paused");
	const logged = async () => (await client.call("log.commands", { runId: run().id })).commands;
	const linesAfter = async (action: "undo" | "redo"): Promise<readonly string[]> => {
		await run().commands[action]();
		return (await logged()).map(({ line }) => line);
	};
	return { run, logged, linesAfter, notices };
}

test("each click at one paused time is one Undo and one Redo, and is announced without a notice", async () => {
	const { run, logged, linesAfter, notices } = await openWindow();
	await run().command("crash web-5");
	await run().command(click);
	expect(notices).toEqual([]);
	expect(run().commands.announcement.get().text).toBe(click.join("; "));
	// As after a reload.
	expect(new ClickGroups().lastClickStart(run().state.run, await logged())).toBe(1);
	await run().command("crash web-3");
	expect(await linesAfter("undo")).toEqual(["crash web-5", ...click]);
	expect(await linesAfter("undo")).toEqual(["crash web-5"]);
	expect(await linesAfter("redo")).toEqual(["crash web-5", ...click]);
	expect(await linesAfter("undo")).toEqual(["crash web-5"]);
	for (const line of click) await run().command(line);
	expect(await linesAfter("undo")).toEqual(["crash web-5", ...click.slice(0, -1)]);
});

test("a click in the past starts one branch, and is one Undo", async () => {
	const { run, logged, linesAfter } = await openWindow();
	run().seek(100_000);
	await run().command(click);
	expect(run().state.run.branch).toBe(1);
	expect(await logged()).toEqual(click.map((line) => ({ atUs: 100_000, line })));
	expect(await linesAfter("undo")).toEqual([]);
});

test("a click in a playing run reaches its What if?, and is one Undo", async () => {
	const [first, second] = [await openWindow(), await openWindow()];
	const whatIf = new WhatIf([first.run(), second.run()], { variant: "", parameters: {}, names: ["one", "other"] });
	await first.run().togglePlay();
	await first.run().command(click);
	expect(await first.logged()).toHaveLength(click.length);
	expect(await second.logged()).toEqual(await first.logged());
	whatIf.close();
	expect(await first.linesAfter("undo")).toEqual([]);
});

test("the workbench repeats its run once for a click", async () => {
	const repeatWith = vi.fn(async () => "");
	await (await openWindow({ repeatWith })).run().command(click);
	expect(repeatWith.mock.calls).toEqual([[click.map((line) => ({ atUs: 300_000, line }))]]);
});

test("Undo shows the earlier frame before its branch is ready, and the present again if that fails", async () => {
	const fork = Promise.withResolvers<never>();
	const failures: unknown[] = [];
	const call: LabClient["call"] = (name, request) => (name === "runs.fork" ? fork.promise : client.call(name, request));
	const { run } = await openWindow({
		client: { call, on: (name, listener) => client.on(name, listener) } as LabClient,
		fail: (error) => failures.push(error),
	});
	await run().command("crash web-1");
	await client.call("runs.runUntil", { runId: run().id, untilUs: 400_000, waitFor: null, isFullSpeed: true });
	const downCount = (): number | undefined =>
		run().state.shown?.view.nodes.filter(({ status }) => status === "down").length;
	await until([run().store], () => run().state.run.mode === "paused" && run().state.shown?.view.virtualUs === 400_000);
	expect(downCount()).toBe(1);

	const undone = run().commands.undo();
	await until([run().store], () => downCount() === 0);
	expect(run().state.shown?.view.virtualUs).toBe(299_999);

	const error = new Error("The disk is full");
	fork.reject(error);
	await undone;
	await until([run().store], () => downCount() === 1);
	expect(failures).toEqual([error]);
});
