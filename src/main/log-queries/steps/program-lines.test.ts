import { afterEach, describe, expect, test } from "vitest";
import { placeOf, TracedRun } from "../../../../test/support/programs/traced-run.ts";
import { lineValuesReply, type StepPlace, stepLinesReply } from "../../../contract/line-views.ts";
import { compileLabText } from "../../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { attachFiles } from "../../../shared/program/attached-files.ts";
import { RequestScheduler } from "../request-scheduler.ts";
import type { ScanContext } from "../sliced-scan.ts";
import type { TraceLimits } from "./traced-branch.ts";

let run: TracedRun;
afterEach(() => run.close());

interface RunOptions {
	readonly limits?: TraceLimits;
	readonly nodeCount?: number;
}

function start(path: string, source: string, { limits, nodeCount = 2 }: RunOptions = {}): void {
	const lab = `id: lines
title: Lines
shows: Lines.
duration: 300ms
nodes:
  - { name: "n{n}", count: ${nodeCount}, role: server, services: [{ service: ./${path} }] }
links:
  - { between: [n*, n*], latency: 10ms }
`;
	const plan = compileLabText(serviceTables, attachFiles(lab, new Map([[path, source]])), {});
	run = new TracedRun(plan, limits === undefined ? {} : { limits });
}

const stepsOf = (node: number): readonly StepPlace[] => run.index.stepsOf(node).map(placeOf);
const linesOf = async (step: StepPlace | undefined) => stepLinesReply.parse(await run.lines.ofStep(run.context, step!));
const wayOf = async (step: StepPlace | undefined): Promise<string> =>
	(await linesOf(step)).stops.map(({ kind, line }) => (kind === "line" ? line : `${kind} ${line}`)).join(", ");

async function valuesAt(step: StepPlace | undefined, position: number) {
	const reply = lineValuesReply.parse(await run.lines.valuesAt(run.context, { step: step!, position }));
	const { values, previous, problem } = reply;
	return { problem, now: JSON.parse(values ?? "null"), before: JSON.parse(previous?.values ?? "null") };
}

/** Both have the same statements in the same lines. n1 calls n2 twice, and the second call overtakes the first. */
const counters = {
	"count.js": `export default function (node) {
	let total = 0;

	async function add(body) {

		const seen = total;
		await node.sleep(body.wait);
		total = seen + body.amount;
		if (total > 100)
			total = 0;
		return { total };
	}
	async function ask() {
		const first = node.call("n2", "add", { amount: 1, wait: "50ms" });
		const second = node.call("n2", "add", { amount: 5, wait: "20ms" });
		await Promise.all([first, second]);
	}
	node.on("add", add);
	if (node.id === "n1")
		node.after("100ms", ask);
}`,
	"count.py": `def main(node):
    total = 0

    async def add(body):
        nonlocal total
        seen = total
        await node.sleep(body["wait"])
        total = seen + body["amount"]
        if total > 100:
            total = 0
        return {"total": total}

    async def ask():
        first = node.call("n2", "add", {"amount": 1, "wait": "50ms"})
        second = node.call("n2", "add", {"amount": 5, "wait": "20ms"})
        await __import__("asyncio").gather(first, second)

    node.on("add", add)
    if node.id == "n1":
        node.after("100ms", ask)`,
};

describe.each(Object.entries(counters))("%s", (path, source) => {
	test("a step has its lines, its function, and the line of each message", async () => {
		start(path, source);
		const [, timer] = stepsOf(0);
		expect(await wayOf(timer)).toBe("14, 15, 16, await 16");
		const { stops, sends, problem } = await linesOf(timer);
		expect([stops[0]?.name, problem]).toEqual(["ask", null]);
		expect(sends.map(({ to, position }) => [to, stops[position!]?.line])).toEqual([
			[1, 14],
			[1, 15],
		]);
		const last = stepsOf(1).at(-1);
		expect(await wayOf(last)).toBe("resume 7, 8, 9, 11, return 11");
		expect((await linesOf(last)).sends).toEqual([{ to: 0, position: 4 }]);
	});

	test("a handler is followed across its await, with what another one changed meanwhile", async () => {
		start(path, source);
		const steps = stepsOf(1);
		let slow: StepPlace | undefined;
		for (const step of steps.slice(1, 3)) if ((await valuesAt(step, 0)).now.body.amount === 1) slow = step;
		expect(await wayOf(slow)).toBe("6, 7, await 7");
		const { resumed } = await run.lines.findResume(run.context, { step: slow!, position: 2 });
		expect(resumed).toEqual({ step: steps.at(-1), position: 0 });
		const body = { amount: 1, wait: "50ms" };
		expect(await valuesAt(resumed?.step, 0)).toEqual({
			before: { body, seen: 0, total: 0 },
			now: { body, seen: 0, total: 5 },
			problem: null,
		});
		expect(await valuesAt(resumed?.step, 2)).toMatchObject({ before: { total: 5 }, now: { total: 1 } });
		expect((await valuesAt(resumed?.step, 4)).now.return).toEqual({ total: 1 });
	});

	test("a line lists its steps, and the line that never ran is known", async () => {
		start(path, source);
		const stepsAt = (line: number) => run.lines.stepsAt(run.context, { path, line, atUs: 0 });
		const stops = stepsOf(1)
			.slice(-2)
			.map((step) => ({ step, position: 1 }));
		expect(await stepsAt(8)).toEqual({ stops, count: 2, isCode: true, problem: null });
		expect([await stepsAt(10), await stepsAt(3)]).toMatchObject([
			{ count: 0, isCode: true },
			{ count: 0, isCode: false },
		]);
		expect(await run.lines.unusedIn(run.context, path)).toEqual({ lines: [10], hasRun: true, problem: null });
	});

	test("a program whose copy was closed for others has the same lines", async () => {
		start(path, source, { nodeCount: 9 });
		const [, request] = stepsOf(1);
		expect(await wayOf(request)).toBe("6, 7, await 7");
		for (let node = 2; node < 9; node++) await linesOf(stepsOf(node)[0]);
		const { resumed } = await run.lines.findResume(run.context, { step: request!, position: 2 });
		expect(await wayOf(resumed?.step)).toBe("resume 7, 8, 9, 11, return 11");
		expect((await valuesAt(resumed?.step, 0)).before).toMatchObject({ seen: 0, total: 0 });
	});

	test.each([{ tapeCharsMax: 2_000 }, { stopsMax: 5 }])(
		"past the limit %j, no line counts as unused",
		async (limit) => {
			start(path, source, { limits: { tapeCharsMax: 1e6, stopsMax: 1e6, ...limit } });
			expect(await run.lines.unusedIn(run.context, path)).toEqual({ lines: [], hasRun: false, problem: "tooLong" });
		},
	);
});

test.each([
	[
		"loop.js",
		"let big = [];\nfor (let i = 0; i < 20000; i++) {\n  const text = 'x'.repeat(300);\n  big.push(text);\n}\nexport default () => {\n  big.pop() };",
	],
	["loop.py", "big = []\nfor i in range(20000):\n    big.append('x' * 300)\ndef main(node):\n    big.pop()"],
])("%s: a long loop is cut, its values are bounded, and later lines still count as run", async (path, source) => {
	start(path, source);
	const [boot] = stepsOf(0);
	const { stops, isCut, problem } = await linesOf(boot);
	expect([isCut, problem]).toEqual([true, null]);
	expect((await valuesAt(boot, stops.length - 1)).now.big).toMatch(/^\["xxx.* characters\)$/);
	expect(await run.lines.unusedIn(run.context, path)).toEqual({ lines: [], hasRun: true, problem: null });
});

test.each([
	[
		"endless.js",
		"export default () => {\n  let turns = 0;\n  while (true) {\n    try { turns++; }\n    catch {}\n    turns += 0;\n  }\n};",
	],
	["endless.py", "def main(node):\n    turns = 0\n    while True:\n        turns += 1"],
])("%s: an endless loop has its first lines and their values", async (path, source) => {
	start(path, source);
	const [boot] = stepsOf(0);
	expect(await linesOf(boot)).toMatchObject({ isCut: true, problem: null });
	expect((await valuesAt(boot, 20)).now.turns).toBeGreaterThan(3);
});

test.each([
	["throws.js", "export default (node) => {\n  const vote = null;\n  vote.term;\n};"],
	["throws.py", "def main(node):\n    vote = None\n    vote.term"],
])("%s: a step that throws ends at that line", async (path, source) => {
	start(path, source);
	const [boot] = stepsOf(0);
	const { stops, problem } = await linesOf(boot);
	expect([stops.at(-1)?.line, problem]).toEqual([3, null]);
	expect((await valuesAt(boot, stops.length - 1)).now).toEqual({ vote: null });
});

/** Its tapes take several slices. */
const ticker = `export default (node) => {
	let ticks = 0;
	node.every("2ms", () => {
		ticks++;
	});
};`;

test("queries that a reader interleaves all get their answers", async () => {
	start("ticker.js", ticker);
	const steps = stepsOf(0);
	const queries = [
		(context: ScanContext) => run.lines.valuesAt(context, { step: steps[140]!, position: 0 }),
		(context: ScanContext) => run.lines.valuesAt(context, { step: steps[70]!, position: 0 }),
		(context: ScanContext) => run.lines.unusedIn(context, "ticker.js"),
	];
	const answers = queries.map(() => Promise.withResolvers<unknown>());
	const scheduler = new RequestScheduler({
		handle: ({ id }, yieldControl) =>
			queries[id]!({ ...run.context, yieldControl }).then(answers[id]!.resolve, answers[id]!.reject),
		drop: () => {},
		pollMessages: () => new Promise(setImmediate),
	});
	for (const id of queries.keys()) scheduler.enqueue({ id, name: "log.lineValues", params: null });
	expect(await Promise.all(answers.map(({ promise }) => promise))).toMatchObject([
		{ values: '{"ticks":139}' },
		{ values: '{"ticks":69}' },
		{ lines: [], problem: null },
	]);
});

test("a cancelled query leaves work that the next one continues", async () => {
	start("ticker.js", ticker);
	const step = stepsOf(0)[140]!;
	let cancelCount = 0;
	const yieldControl = () => Promise.reject(new QuorateError("cancelled", `Cancelled ${++cancelCount} times`));
	let reply: unknown = null;
	while (reply === null && cancelCount < 100)
		reply = await run.lines.valuesAt({ ...run.context, yieldControl }, { step, position: 0 }).catch(() => null);
	expect([reply, cancelCount > 3]).toMatchObject([{ values: '{"ticks":139}' }, true]);
});

test("a script that notices its probes has lines, but no values", async () => {
	start("source.js", "export default function main(node) {\n  node.log(String(main).length);\n}");
	const [boot] = stepsOf(0);
	expect(await linesOf(boot)).toMatchObject({ problem: "differs", sends: [] });
	expect(await valuesAt(boot, 0)).toMatchObject({ problem: "differs", now: null });
	expect(await run.lines.unusedIn(run.context, "source.js")).toEqual({ lines: [], hasRun: false, problem: "differs" });
});

test("a Python step that differs spoils no later step, and showing a value changes nothing", async () => {
	start(
		"objects.py",
		`import os, sys
class Loud:
    count = 0
    def __repr__(self):
        Loud.count += 1
        return f"shown {Loud.count}"
def main(node):
    loud = Loud()
    node.after("10ms", lambda: node.log(sys.monitoring.get_tool(3), os.urandom(4)))
    def later():
        node.log(loud, os.urandom(4))
        node.log(Loud.count)
    node.after("20ms", later)`,
	);
	const [, differing, later] = stepsOf(0);
	expect([(await linesOf(differing)).problem, (await linesOf(later)).problem]).toEqual(["differs", null]);
	const position = (await linesOf(later)).stops.findIndex(({ line }) => line === 12);
	expect(await valuesAt(later, position)).toEqual({
		before: { loud: "‹shown 1›" },
		now: { loud: "‹shown 2›" },
		problem: null,
	});
});

test("a Python program that reads stdin says that it has no lines", async () => {
	start("blocking.py", "import sys\nfor line in sys.stdin:\n    pass");
	expect(await linesOf(stepsOf(0)[0])).toMatchObject({ stops: [], problem: "blocking" });
});

test("probes keep the meaning of every kind of statement", async () => {
	start(
		"syntax.ts",
		`class Base { constructor(public size: number) {} }
class Log extends Base {
	#secret = 7
	static made = 0
	static { Log.made++ }
	constructor() { super(2); if (this.size > 5) return }
	get double() { return this.#secret * 2 }
	*items() { yield 1; yield* [2] }
}
export default async function (node: any) {
	"use strict"
	const out: unknown[] = [], log = new Log()
	outer: for (const a of log.items()) for (let b = 0; ; b++) { if (b > 1) continue outer; else if (a) out.push(b); else; }
	do out.push("do"); while (false)
	switch (out.length) { case 5: out.push("five"); default: break }
	try { await Promise.reject(1) } catch { out.push("caught") } finally { out.push(await await 2 + 1) }
	const pair = (a = () => 1) => (b: number) => ({ sum: a() + b }), none = function () {}, wait = async () => await 4
	function early() { return
		out.push("never") }
	for await (const item of [wait()]) out.push(item, (1, 2), early(), none(), \`\${await wait()}\`)
	node.log(JSON.stringify([out, pair()(2), pair.name, Log.made, log.double]))
}`,
	);
	const [boot] = stepsOf(0);
	const { stops, problem } = await linesOf(boot);
	expect([problem, stops.at(-1)?.line]).toEqual([null, 22]);
	const inGetter = stops.findIndex(({ name }) => name === "double");
	expect((await valuesAt(boot, inGetter)).now).toEqual({ "this.size": 2, "this.#secret": 7 });
	expect(await run.lines.unusedIn(run.context, "syntax.ts")).toEqual({ lines: [19], hasRun: true, problem: null });
});

test("a Python task or future is shown with its outcome, and nothing but a string looks like one", async () => {
	start(
		"tasks.py",
		`import asyncio
async def main(node):
    async def give(value):
        return value
    saving, sleeping, stopped = node.spawn(give(None)), node.spawn(asyncio.sleep(9)), node.spawn(asyncio.sleep(9))
    waiting = {"open": asyncio.Future(), "answered": asyncio.Future()}
    waiting["answered"].set_result(7)
    stopped.cancel()
    text, nothing, raw = "still running", None, b"a"
    await node.sleep("10ms")
    node.log("done")`,
	);
	expect((await valuesAt(stepsOf(0)[1], 0)).now).toEqual({
		saving: "‹<task, finished with result None>›",
		sleeping: "‹<task, still running>›",
		stopped: "‹<task, cancelled>›",
		waiting: { open: "‹<future, no result yet>›", answered: "‹<future, finished with result 7>›" },
		text: "still running",
		nothing: null,
		raw: "‹b'a'›",
	});
});

test.each([
	["broken.py", "def main(node)\n    pass"],
	["broken.js", "let twice;\nlet twice;"],
])("%s: no line has run of a program that does not compile", async (path, source) => {
	start(path, source);
	expect(await run.lines.unusedIn(run.context, path)).toMatchObject({ hasRun: false });
});

test.each([
	["disk.js", 'export default async (node) => {\n  await node.disk.put("vote", 1);\n  await node.disk.sync();\n};'],
	["disk.py", 'async def main(node):\n    await node.disk.put("vote", 1)\n    await node.disk.sync()'],
])("%s: a step has its writes and syncs, each with its line", async (path, source) => {
	start(path, source);
	const callsByStep = [];
	for (const step of stepsOf(0)) {
		const { stops, diskCalls } = await linesOf(step);
		callsByStep.push(diskCalls.map(({ operation, key, position }) => [operation, key, stops[position!]?.line]));
	}
	expect(callsByStep).toEqual([[["put", "vote", 2]], [["sync", null, 3]], []]);
});
