/** The window's controllers on a real lab service: actions in quick succession, Undo and Redo, and "What if?". */
import * as fc from "fast-check";
import { beforeAll, expect, test, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { AppController } from "../../../src/renderer/app/app-controller.ts";
import { nameBranch } from "../../../src/renderer/features/run/state/comparison/comparison-text.ts";
import type { RunComparison } from "../../../src/renderer/features/run/state/comparison/run-comparison.ts";
import type { CheckComparison } from "../../../src/renderer/features/run/state/comparison/run-differences.ts";
import type { RunController } from "../../../src/renderer/features/run/state/run-controller.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { firstSeeds } from "../../support/depth.ts";
import { nextPush, startRequest } from "../../support/hosts/lab-window.ts";
import { shareLab } from "../../support/hosts/shared-lab.ts";

vi.mock("../../../src/renderer/state/theme.ts", () => ({ savedTheme: () => "light", applyTheme() {} }));

let client: LabClient;
shareLab((shared) => {
	client = shared;
});
beforeAll(() => {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	vi.stubGlobal("document", {});
	vi.stubGlobal("window", { addEventListener() {} });
	vi.stubGlobal("history", { state: null, pushState() {}, replaceState() {} });
});

const current = (app: AppController): RunController => app.state.current as RunController;
const beside = (app: AppController): RunComparison => app.state.beside as RunComparison;
const errorsOf = (app: AppController) => app.state.notices.filter(({ tone }) => tone === "fault");
/** As in free play. The scenario's busy clients make a long run. */
const slowClients = { think: "1s" };
const servers = (count: number) => ({ variant: "", parameters: { servers: `${count}` }, names: ["a", "b"] as const });

async function startRaft(untilUs: number, freePlay = true): Promise<AppController> {
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	await app.start(startRequest("leader-election", { freePlay, parameters: slowClients, speed: 1, startPaused: true }));
	await runTo(app, untilUs);
	return app;
}

async function runTo(app: AppController, atUs: number): Promise<void> {
	await current(app).goTo(atUs);
	await untilState(current(app).store, ({ runAhead }) => runAhead === null);
}

async function commandsOf({ id }: RunController) {
	return (await client.call("log.commands", { runId: id })).commands;
}

async function linesOf(run: RunController): Promise<readonly string[]> {
	return (await commandsOf(run)).map(({ line }) => line);
}

async function verify(session: string): Promise<string | undefined> {
	const ended = nextPush(client, "job", ({ job }) => job.state !== "running");
	await client.call("jobs.verify", { session, branch: null });
	return (await ended).job.verdict?.result;
}

async function remarksOf(app: AppController, count: number): Promise<readonly string[]> {
	const { store } = beside(app).whatIf ?? expect.unreachable();
	return (await untilState(store, ({ remarks }) => remarks.length >= count)).remarks.map(({ text }) => text);
}

test("Continue goes on with the shown branch, although another one is being recorded", async () => {
	const first = await startRaft(1_000_000);
	await current(first).command("crash server-1");
	await runTo(first, 2_000_000);
	await current(first).commands.undo();
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	await app.openSession(current(first).state.run.session, 0);
	await current(app).commands.resume();
	expect(errorsOf(app)).toEqual([]);
	expect(current(app).state.run).toMatchObject({ mode: "paused", virtualUs: 2_000_000 });
	expect(await linesOf(current(app))).toEqual(["crash server-1"]);
});

test("a second Undo during the first undoes the command before, and Redo returns step by step", async () => {
	const app = await startRaft(1_000_000);
	await current(app).command("crash server-1");
	await runTo(app, 2_000_000);
	await current(app).command("cut server-2 server-3");
	await runTo(app, 3_000_000);
	const { commands } = current(app);
	await Promise.all([commands.undo(), commands.undo()]);
	expect(current(app).state.run).toMatchObject({ branch: 2, mode: "paused", virtualUs: 1_000_000 });
	expect(await linesOf(current(app))).toEqual([]);

	// A branch is said to work only once it has served a request.
	await runTo(app, 2_900_000);
	await current(app).panels.nameBranches({ hasOutcomes: true });
	expect([1, 2].map((branch) => nameBranch(branch, current(app).state.branchSummaries))).toEqual([
		"without the cut link",
		"without the crash of server-1: works at its end",
	]);

	await Promise.all([commands.redo(), commands.redo()]);
	expect(current(app).state.run).toMatchObject({ branch: 0, mode: "paused", virtualUs: 3_000_000 });
	await current(app).command("crash server-4 server-5");
	await runTo(app, 9_000_000);
	await current(app).panels.nameBranches({ hasOutcomes: true });
	expect(nameBranch(0, current(app).state.branchSummaries)).toMatch(/^main branch: has an outage/);
	expect(current(app).state.run.session).toMatch(/^[A-Z].*, free play \d{4}-/);
	expect(errorsOf(app)).toEqual([]);
	app.leaveRun();
});

interface Model {
	readonly lines: readonly string[];
	readonly isLive: boolean;
	readonly beforeUndo: Model | null;
}

type Step = (app: AppController, model: Model, next: { readonly line: string; readonly pastUs: number }) => Model;

/** No step waits for its actions. */
const steps: { readonly [name: string]: Step } = {
	command(app, { lines }, { line }) {
		void current(app).command(line);
		return { lines: [...lines, line], isLive: true, beforeUndo: null };
	},
	commandInThePast(app, _, { line, pastUs }) {
		current(app).seek(pastUs);
		void current(app).command(line);
		return { lines: [line], isLive: true, beforeUndo: null };
	},
	undo(app, model) {
		void current(app).commands.undo();
		return model.lines.length === 0 ? model : { lines: model.lines.slice(0, -1), isLive: true, beforeUndo: model };
	},
	redo(app, model) {
		void current(app).commands.redo();
		return model.beforeUndo ?? model;
	},
	branch(app, { lines }) {
		void current(app).fork();
		// Two in a row would be a double click.
		void current(app).setSpeed(1);
		return { lines, isLive: true, beforeUndo: null };
	},
	end(app, model) {
		void current(app).commands.end();
		return { ...model, isLive: false };
	},
	playOrContinue(app, model) {
		void (model.isLive ? current(app).togglePlay() : current(app).commands.resume());
		return { ...model, isLive: true };
	},
	step(app, model) {
		void current(app).stepEvent();
		void current(app).stepMessage();
		return model;
	},
	lookBack(app, model) {
		void current(app).stepBack();
		current(app).toStart();
		void current(app).toEnd();
		return model;
	},
	whatIf(app, model) {
		void app.beside.openWhatIf(servers(6));
		void current(app).setSpeed(2);
		void app.beside.keep(0);
		return model;
	},
};

test.each(firstSeeds(1, 12))("all actions in quick random succession act in their order, seed %i", async (seed) => {
	const app = await startRaft(100_000);
	const names = [...Object.keys(steps), "command", "command", "command", "undo", "undo", "redo"];
	const [order = []] = await fc.sample(fc.shuffledSubarray(names, { minLength: names.length }), { seed, numRuns: 1 });
	const waits = await fc.sample(fc.nat(3), { seed, numRuns: order.length });
	const { links, nodes } = current(app).plan;
	let model: Model = { lines: [], isLive: true, beforeUndo: null };
	const checks: Promise<unknown>[] = [];
	for (const [index, name] of ["command", ...order].entries()) {
		const { a, b } = links[index] ?? expect.unreachable();
		const line = `cut ${nodes[a]?.name} ${nodes[b]?.name}`;
		model = (steps[name] as Step)(app, model, { line, pastUs: 50_000 - index });
		const { lines, isLive } = model;
		const check = async (run: RunController): Promise<void> =>
			expect([await linesOf(run), run.canAdvance], `${order} at ${index}`).toEqual([lines, isLive]);
		checks.push(app.actions.addForRun(check));
		// The next action arrives at once, or at some point of the work on the earlier ones.
		for (let wait = waits[index] ?? 0; wait > 0; wait--) await client.call("runs.list", {});
	}
	await Promise.all(checks);
	expect(errorsOf(app)).toEqual([]);
	await current(app).commands.end();
	expect(await verify(current(app).state.run.session)).toBe("same");
	app.leaveRun();
});

test("seven servers get the same faults, play along, and can be kept", async () => {
	const app = await startRaft(2_000_000);
	const original = current(app);
	const others = original.plan.nodes.map(({ name }) => name).filter((name) => name !== "server-1");
	await original.command(`partition {server-1} {${others.join(" ")}}`);
	await runTo(app, 3_000_000);
	expect(await app.beside.openWhatIf(servers(700))).toContain("servers");
	expect(app.state.beside).toBeNull();

	expect(await app.beside.openWhatIf(servers(7))).toBe("");
	const { other } = beside(app);
	expect(other.state.run).toMatchObject({ seed: 7, virtualUs: 3_000_000, mode: "paused" });
	expect((await remarksOf(app, 1))[0]).toContain("It does not name server-6 and server-7, so they join the side of");
	await runTo(app, 4_000_000);
	await original.command("crash server-2");
	const partition = `partition {server-1} {${other.plan.nodes
		.slice(1)
		.map(({ name }) => name)
		.join(" ")}}`;
	expect(await commandsOf(other)).toEqual([
		{ atUs: 2_000_000, line: partition },
		{ atUs: 4_000_000, line: "crash server-2" },
	]);

	await original.commands.undo();
	expect(await linesOf(beside(app).other)).toEqual([partition]);
	await app.beside.keep(1);
	expect(current(app).plan.parameters.servers).toBe(7);
	expect(await current(app).command("crash server-7")).toBe(true);
	expect(errorsOf(app)).toEqual([]);
	expect(await verify(current(app).state.run.session)).toBe("same");
	app.leaveRun();
});

test("a saved run with fewer servers names each fault that is left out, refused or misses the leader", async () => {
	const app = await startRaft(2_000_000);
	await current(app).command("crash server-5");
	await current(app).command("pause server-1 server-4");
	await runTo(app, 2_500_000);
	await current(app).command("resume server-1");
	await current(app).commands.end();
	await app.openSession(current(app).state.run.session);
	await app.beside.openWhatIf(servers(3));
	expect(await remarksOf(app, 3)).toEqual([
		"Left out: server-5 does not exist in the new run.",
		"Left out: server-4 does not exist in the new run.",
		expect.stringMatching(/^No effect in the new run: .*server-1/),
	]);
	app.leaveRun();
});

test("a crash of the leader is reported if another node leads in the new run", async () => {
	const app = await startRaft(2_000_000);
	const { nodeRoles, plan } = await untilState(current(app).store, (state) => state.nodeRoles.leaders.size === 1);
	const leader = plan.nodes[[...nodeRoles.leaders][0] as number]?.name;
	await current(app).command(`crash ${leader}`);
	await app.beside.openWhatIf(servers(9));
	const { other } = beside(app);
	const { leaders } = (await untilState(other.store, (state) => state.nodeRoles.leaders.size === 1)).nodeRoles;
	const otherLeader = other.plan.nodes[[...leaders][0] as number]?.name;
	expect(otherLeader).not.toBe(leader);
	expect(await remarksOf(app, 1)).toEqual([`${leader} was the leader then, but in the new run ${otherLeader} was.`]);
	app.leaveRun();
});

test("the variant of a finished scenario runs to its end", async () => {
	const app = await startRaft(30_000_000, false);
	await untilState(current(app).store, ({ run }) => run.finished);
	const { lab } = await client.call("labs.describe", { lab: "leader-election" });
	const { id: variant, breaks } = lab.variants[0] ?? expect.unreachable();
	await app.beside.openWhatIf({ variant, parameters: slowClients, names: ["a", "b"] });
	const { differences } = await untilState(
		beside(app).store,
		(state) => state.differences?.runs[1].run.finished === true,
	);
	expect(differences?.settings[0]?.kind).toBe("variant");
	expect(differences?.runs[1].checks.map(({ id }) => id)).toContain(breaks);
	app.leaveRun();
});

test("a comparison counts the checks at the displayed time, and running both to the end shows that end", async () => {
	const app = new AppController({ client });
	await untilState(app.store, ({ connection }) => connection === "open");
	await app.start(startRequest("split-brain", { speed: 1, startPaused: true }));
	await runTo(app, 12_000_000);
	await app.beside.openWhatIf({ variant: "naive-pair", parameters: {}, names: ["a", "b"] });
	const { store } = beside(app);
	const failsOnRight = (checks: readonly CheckComparison[] = []): boolean =>
		checks.some(({ failsOnlyIn }) => failsOnlyIn === 1);
	await untilState(
		store,
		(state) => failsOnRight(state.shownChecks.checks) && failsOnRight(state.differences?.latestChecks),
	);

	current(app).seek(1_000_000);
	await untilState(beside(app).other.store, ({ listed }) => listed?.view.virtualUs === 1_000_000);
	expect(failsOnRight(store.get().shownChecks.checks)).toBe(false);
	expect(failsOnRight(store.get().differences?.latestChecks)).toBe(true);

	await app.beside.finishBoth();
	await untilState(beside(app).store, ({ shownChecks }) => shownChecks.isFinal && failsOnRight(shownChecks.checks));
	app.leaveRun();
});
