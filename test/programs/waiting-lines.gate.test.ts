/** A failed test names the lines at which a program waits. Each program marks these lines with comments. */
import { describe, expect, test } from "vitest";
import { compile } from "../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../src/engine/search/search-setup.ts";
import { probeFailure, type TestOutcome, testInTurn } from "../../src/main/maelstrom/test-run.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { registry } from "../../src/os/registry.ts";
import { testSpec } from "../../src/shared/batch/test-spec.ts";
import { messageWithCallers } from "../../src/shared/check/wait-note.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import type { ProgramLanguage } from "../../src/shared/program/language.ts";
import { type ExerciseName, exerciseLab, mistakeOf } from "./exercises/exercise-cases.ts";
import { readKnownFailures } from "./exercises/known-failures.ts";
import { withNode } from "./program-run.ts";
import { python } from "./python-run.ts";

const waitsOf = async (outcome: TestOutcome) => (await probeFailure(outcome)).waits;

async function failedTest(
	name: ExerciseName,
	source: string,
	{
		language = "javascript",
		seed = 1,
		commands = [],
	}: { language?: ProgramLanguage; seed?: number; commands?: readonly string[] } = {},
): Promise<TestOutcome> {
	const lab = exerciseLab(name, source, language);
	const overrides = { firstSeed: seed, seeds: 1, withoutAddedFaults: true, story: [...commands] };
	const spec = testSpec(compile(lab, registry, {}).description.search, overrides);
	const outcome = await testInTurn(prepareSearch(engineContext, lab, spec));
	expect(outcome.result.failure).not.toBeNull();
	return outcome;
}

/** A comment such as `// handler: for a lock` gives the kind of its line's note, and a part of the message. */
async function expectMarkedLines(name: ExerciseName, source: string, language: ProgramLanguage): Promise<void> {
	const marked = source.split("\n").flatMap((text, index) => {
		const [, kind, part = ""] = /(?:\/\/|#) (handler|other|unread): (.*)/.exec(text) ?? [];
		return kind === undefined ? [] : [{ kind, line: index + 1, message: expect.stringContaining(part) }];
	});
	const notes = await waitsOf(await failedTest(name, source, { language }));
	const worded = notes.map((note) => ({ ...note, message: messageWithCallers(note) }));
	expect(worded.toSorted((a, b) => Number(a.line) - Number(b.line))).toMatchObject(marked);
}

describe("a JavaScript handler", () => {
	test.each<[string, ExerciseName, string]>([
		[
			"sleeps in a helper, beside background work that it started",
			"load-balancer",
			`async function rest() {
				await node.sleep("20s"); // handler: Called from line 9.
			}
			const poll = async () => { for (;;) await node.sleep("300ms"); };
			node.on("request", async () => {
				void poll();
				await node.disk.sync();
				await rest();
			});`,
		],
		[
			"retries a call for ever",
			"at-most-once",
			`node.on("pay", async () => {
				for (;;) {
					try {
						const { ok } = await node.call("alice", "unknown", {}, "300ms"); // handler: for a reply from alice
						if (!ok) await Promise.reject(new Error("again"));
					} catch {}
				}
			});`,
		],
		[
			"returns a promise that an idle worker never resolves",
			"at-most-once",
			`void (async () => {
				for (;;) await node.sleep("1s"); // other: on shop, a task waits for a timer
			})();
			node.on("pay", () => {
				return new Promise(() => {}); // handler: waits for a promise
			});`,
		],
		[
			"waits for a lock that an earlier request holds",
			"at-most-once",
			`let tail = Promise.resolve();
			node.on("pay", async () => {
				const previous = tail;
				tail = new Promise(() => {});
				await previous; // other: tasks wait for a promise
				await new Promise(() => {}); // handler: shop got it at
			});`,
		],
		[
			"calls a peer whose handler hangs",
			"register",
			`const ask = () => Promise.all(node.peers.map((peer) => node.call(peer, "get", {}, "9s"))); // handler: a reply from n
			node.on("read", ask);
			node.on("write", ask);
			node.on("get", async () => {
				await new Promise((resolve) => setTimeout(resolve, 60_000)); // other: for a timer
			});`,
		],
		[
			"answers too late",
			"at-most-once",
			`node.on("pay", async () => {
				await node.disk.sync();
				await node.sleep("2s"); // handler: for a timer
				return { receipt: null };
			});`,
		],
		[
			"spends its time at one line, and is at another when the client gives up",
			"load-balancer",
			`node.on("request", async () => {
				await node.sleep("900ms"); // handler: mostly waits for a timer
				await node.sleep("5s");
			});`,
		],
		[
			"of a peer hangs, while the client gets its replies",
			"leader-election",
			`node.on("status", () => ({ leader: false }));
			node.on("vote", () => new Promise(() => {})); // other: the request “vote” from n
			node.after("10ms", () => node.call(node.peers[0], "vote", {}, "100ms"));`,
		],
		[
			"has ended, although a task that it started still waits",
			"load-balancer",
			`node.on("request", () => {
				node.sleep("20s").then(() => {});
				return { result: 1 };
			});`,
		],
	])("%s", (_title, name, body) => expectMarkedLines(name, withNode(body), "javascript"));

	test("is not blamed for a wrong answer of another request", async () => {
		for (const [name, title] of [
			["at-most-once", "retries the bank"],
			["at-most-once", "does not save the answer"],
			["register", "does not write back what it reads"],
		] as const) {
			const outcome = await failedTest(name, mistakeOf(name, title), readKnownFailures(name)[title]);
			expect(await waitsOf(outcome), title).toEqual([]);
		}
	});

	test("is not said to wait after its node has crashed", async () => {
		const source = withNode(`node.on("request", () => node.sleep("20s"));`);
		const outcome = await failedTest("load-balancer", source);
		expect(await waitsOf(outcome)).toHaveLength(1);
		const commands = [`${outcome.result.failure!.atUs - 1_000}us crash balancer`];
		expect(await waitsOf(await failedTest("load-balancer", source, { commands }))).toEqual([]);
	});

	test("gets no line if the tracing changes the run", async () => {
		const source = withNode(`node.log(typeof quorateTracer);\nnode.on("request", () => node.sleep("20s"));`);
		expect(await waitsOf(await failedTest("load-balancer", source))).toEqual([]);
	});
});

describe("a judge program that cites no requests", () => {
	const stuck = `node.on("write", () => new Promise(() => {}));`;

	test("blames the handler of the writes that it kept trying", async () => {
		const source = withNode(`if (node.id === "n1") node.send("judge", "leader", { term: 1 });\n${stuck}`);
		const outcome = await failedTest("raft", source);
		expect(outcome.result.failure?.observed).toContain("did not answer a write in time");
		expect(await waitsOf(outcome)).toMatchObject([{ kind: "handler", line: 3 }]);
	});

	test.each([
		["a missing election", `await node.sleep("5s");`],
		["a wrong report", `await node.sleep("1500ms"); await node.call("a", "report", {});`],
	])("does not blame an earlier unanswered write for %s", async (_title, afterwards) => {
		const judge = withNode(`await node.call("a", "write", {}, "100ms"); ${afterwards} node.judge.fail("wrong");`);
		const files = new Map([
			["judge.js", judge],
			["a.js", withNode(`${stuck} node.on("report", () => ({}));`)],
		]);
		const text = `
id: waits
title: Waits
shows: A write stays unanswered.
duration: 8s
nodes:
  - { name: a, services: [{ service: ./a.js }] }
  - { name: judge, services: [{ service: ./judge.js, judge: true }] }
links: [{ between: [a, judge], latency: 2ms }]
checks: [{ id: judged, expression: holds program.judge, shows: The judge passes the run. }]
`;
		const lab = { text: attachFiles(text, files), fileName: "lab.yaml", guide: "" };
		const spec = testSpec({}, { seeds: 1, withoutAddedFaults: true });
		const outcome = await testInTurn(prepareSearch(engineContext, lab, spec));
		expect(outcome.result.failure?.observed).toBe("wrong");
		expect(await waitsOf(outcome)).toEqual([]);
	});
});

describe("a Python handler", () => {
	const program = (body: string): string =>
		`import asyncio\nasync def main(node):\n${python(body).replace(/^/gm, "    ")}\n`;

	test.each<[string, ExerciseName, string]>([
		[
			"waits for a future that the workers forget",
			"at-most-once",
			`queue, answers = asyncio.Queue(), {}
			async def worker():
			    while True:
			        await queue.get()  # other: on shop, 4 tasks wait for a queue
			@node.on("pay")
			async def pay(body):
			    answer = answers.setdefault(str(body), asyncio.Future())
			    await queue.put(body)
			    return {"receipt": await answer}  # handler: waits for a future
			for _ in range(4):
			    asyncio.create_task(worker())`,
		],
		[
			"takes its own lock again",
			"load-balancer",
			`lock = asyncio.Lock()
			async def inner():
			    async with lock:  # handler: Called from line 11.
			        pass
			@node.on("request")
			async def request(body):
			    await asyncio.sleep(0.01)
			    async with lock:  # other: wait for a lock
			        await inner()`,
		],
		[
			"waits for an event whose task has failed unread",
			"load-balancer",
			`done, tasks = asyncio.Event(), []
			async def work(body):
			    body["missing"]  # unread: KeyError
			    done.set()
			@node.on("request")
			async def request(body):
			    tasks.append(asyncio.create_task(work(body)))
			    await done.wait()  # handler: for an event`,
		],
		[
			"stores a coroutine and never awaits it",
			"load-balancer",
			`async def work(body):  # unread: work(...) was called but never awaited. So it did not run on balancer
			    pass
			@node.on("request")
			def request(body):
			    result = work(body)
			    return {"result": 1}`,
		],
		[
			"gives a wrong answer after a task has failed unread",
			"load-balancer",
			`tasks = []
			async def work(body):
			    return 1 / 0  # unread: ZeroDivisionError
			@node.on("request")
			async def request(body):
			    tasks.append(asyncio.create_task(work(body)))
			    await asyncio.sleep(0.01)
			    return {"result": 1}`,
		],
	])("%s", (_title, name, body) => expectMarkedLines(name, program(body), "python"));
});
