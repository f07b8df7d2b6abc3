/** How a story takes over the clock of a run, and gives it back. */
import { beforeAll, expect, onTestFinished, test, vi } from "vitest";
import type { Story, StorySubject } from "../../../../shared/story/story.ts";

interface Controller {
	readonly state: { readonly cursorUs: number | null; readonly side: string; readonly mode: string };
	readonly story: {
		readonly store: {
			get(): { readonly open: { readonly untilNumber: number | null } | null; failures: unknown };
			subscribe(listener: () => void): void;
		};
		offer(failures: readonly object[]): Promise<void>;
		show(subject: StorySubject): Promise<void>;
		step(): Promise<void>;
		close(options?: { resumes: boolean }): void;
	};
	readonly store: { set(changes: object): void };
	readonly selection: { inspect(selection: object | null): void };
	readonly panels: { setSide(side: string): void };
	enter(mode: string): void;
	play(): Promise<void>;
	seek(atUs: number): void;
	command(line: string): Promise<boolean>;
}

/** Imported dynamically, because the module needs DOM types that the tests are compiled without. */
let RunController: new (host: object, run: object, plan: object) => Controller;
beforeAll(async () => {
	({ RunController } = await import(/* @vite-ignore */ new URL("./run-controller.ts", import.meta.url).href));
});

const outage = { kind: "outage", fromUs: 10 } as const;
const arrows = [
	{ number: 1, from: 0, to: 1, sentUs: 10, endUs: 20 },
	{ number: null, from: 1, to: 0, sentUs: 20, endUs: 30 },
	{ number: 2, from: 0, to: 2, sentUs: 30, endUs: 40 },
];
const story = { atUs: 50, outcome: "failed", arrows } as unknown as Story;

/** A live run at 100 µs, unless `changes` say otherwise. */
function setUp(changes: object = {}, { lock = null as string | null, plan = {} } = {}) {
	vi.stubGlobal("cancelAnimationFrame", () => {});
	onTestFinished(() => void vi.unstubAllGlobals());
	const actions: string[] = [];
	const call = async (name: string, { atUs }: { readonly atUs?: number }): Promise<unknown> => {
		if (name.startsWith("runs.")) actions.push(name);
		if (name === "log.story") return { story };
		if (name === "log.view") return { view: { virtualUs: atUs, nodes: [] } };
		return { refusal: "", line: "restart a" };
	};
	const fail = (error: unknown): never => expect.unreachable(String(error));
	const host = { client: { call }, attempt: (reply: unknown) => reply, notify: () => {}, fail };
	const view = { id: "r", kind: "live", mode: "running", virtualUs: 100, untilUs: 200, ...changes };
	const wholePlan = { nodes: [], links: [], switches: [], names: [], ...plan };
	return { actions, run: new RunController({ ...host, findSolverLock: async () => lock }, view, wholePlan) };
}

test.each([
	["running", ["runs.pause", "runs.play"]],
	["paused", ["runs.pause"]],
])(
	"a story pauses a run that is %s, and closing it restores the present, the panel and the mode",
	async (mode, sent) => {
		const { actions, run } = setUp({ mode });
		run.panels.setSide("guide");
		await run.story.show(outage);
		expect(run.state).toMatchObject({ cursorUs: 50, side: "why" });
		run.story.close();
		expect(run.state).toMatchObject({ cursorUs: null, side: "guide" });
		expect(actions).toEqual(sent);
	},
);

test("the failure is named in its panel before its story has been read", async () => {
	const { run } = setUp();
	const shown = run.story.show(outage);
	expect([run.state.side, run.story.store.get()]).toMatchObject(["why", { asked: outage, open: null }]);
	await shown;
});

test("a saved session returns to the time that the user had chosen", async () => {
	const { run } = setUp({ kind: "recording", mode: "ended" });
	run.seek(80);
	await run.story.show(outage);
	run.story.close();
	expect(run.state.cursorUs).toBe(80);
});

test("a story opens although a replay, as it stops, rounds the time", async () => {
	const { run } = setUp({ kind: "recording", mode: "ended" });
	run.store.set({ cursorUs: 80.5, isReplaying: true });
	await run.story.show(outage);
	expect(run.story.store.get().open).not.toBeNull();
	run.story.close({ resumes: false });
	expect(run.state.cursorUs).toBe(80);
});

test("Play and commands act on the present, not on the story's time", async () => {
	const { actions, run } = setUp({ mode: "paused" });
	await run.story.show(outage);
	await run.command("restart a");
	await run.story.show(outage);
	await run.play();
	expect(actions).toEqual(["runs.pause", "runs.command", "runs.pause", "runs.play"]);
	expect([run.state.cursorUs, run.story.store.get().open]).toEqual([null, null]);
});

test.each(["working", "comparing"])("entering the mode %s closes a story, and leaves the run paused", async (mode) => {
	const { actions, run } = setUp();
	await run.story.show(outage);
	run.enter(mode);
	expect([run.state.mode, run.state.cursorUs, run.story.store.get().open]).toEqual([mode, null, null]);
	expect(actions).toEqual(["runs.pause"]);
});

test.each([
	["watching", "working"],
	["comparing", "comparing"],
])("a command while %s leads to %s", async (before, after) => {
	const { run } = setUp({ mode: "paused" });
	run.store.set({ pinnedNotes: [{ number: 1, atUs: 0, note: { text: "" } }] });
	run.enter(before);
	await run.command("restart a");
	expect(run.state.mode).toBe(after);
});

test("each step ends with its reply, and the whole story comes last", async () => {
	const { run } = setUp();
	await run.story.show(outage);
	const seen = [];
	for (let turn = 0; turn < 4; turn++) {
		await run.story.step();
		seen.push(`${run.story.store.get().open?.untilNumber} at ${run.state.cursorUs}`);
	}
	expect(seen).toEqual(["1 at 30", "2 at 40", "null at 50", "1 at 30"]);
});

test("moving the clock ends the story where the user went, and a story that is closed early never opens", async () => {
	const { run } = setUp();
	await run.story.show(outage);
	run.seek(70);
	expect([run.state.cursorUs, run.story.store.get().open]).toEqual([70, null]);
	const shown = run.story.show(outage);
	run.story.close();
	await shown;
	expect([run.state.cursorUs, run.story.store.get().open]).toEqual([70, null]);
});

test("a selected message is drawn without a pause or another panel, until it is deselected", async () => {
	const { actions, run } = setUp();
	const changed = new Promise<void>((resolve) => run.story.store.subscribe(resolve));
	run.selection.inspect({ kind: "message", flight: { from: 0, sequence: 1 } });
	await changed;
	expect(run.story.store.get().open).not.toBeNull();
	expect([run.state.cursorUs, run.state.side, actions]).toEqual([null, "selection", []]);
	run.selection.inspect(null);
	expect(run.story.store.get().open).toBeNull();
});

test.each([
	["an ordinary run", setUp, 1],
	["a lesson", () => setUp({ isScratch: true }), 0],
	["a lab with hidden faults", () => setUp({}, { plan: { hiddenFaults: [] } }), 0],
	["an assignment without solvers", () => setUp({}, { lock: "Homework" }), 0],
])("only an ordinary run offers and shows a story: %s", async (_, create, count) => {
	const { run } = create();
	await run.story.offer([{ subject: outage, label: "" }]);
	expect(run.story.store.get().failures).toHaveLength(count);
	await run.story.show(outage);
	expect(run.story.store.get().open !== null).toBe(count > 0);
});
