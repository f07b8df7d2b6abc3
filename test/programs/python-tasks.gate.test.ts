/** Where the sandbox is stricter than CPython about tasks. python-asyncio.gate.test.ts has what they agree on. */
import { describe, expect, test } from "vitest";
import { PythonBodies, runPython } from "./python-run.ts";

const fail = "async def fail():\n    await asyncio.sleep(0.1)\n    raise KeyError('lost') #here\n";
const failAtOnce = "async def fail(): raise KeyError('lost') #here\n";
const keep = (name: string): string => `node.show(lambda: ${name})`;

const markedLine = (body: string): number => body.split("\n").findIndex((line) => line.endsWith("#here")) + 1;

describe("an exception stops the node once nothing can read it, and has its line", () => {
	const cases: readonly (readonly [title: string, body: string, atMs: number])[] = [
		["a task that is not kept", `${fail}asyncio.create_task(fail())`, 100],
		["a spawned task", `${fail}node.spawn(fail())\nawait asyncio.Future()`, 100],
		["a spawned task that fails at once", `${failAtOnce}node.spawn(fail())\nawait asyncio.Future()`, 0],
		["a task that its own traceback keeps", `${failAtOnce}task = node.spawn(fail())`, 0],
		["a task in a reference cycle", `${fail}box = [asyncio.create_task(fail())]\nbox.append(box)`, 100],
		["a task whose variable ends later", `${fail}task = node.spawn(fail())\nawait asyncio.sleep(1)`, 1_000],
		["a task in a list that is cleared", `${fail}node.after('2s', [node.spawn(fail())].clear)`, 2_000],
		["a task that wait returns", `${fail}await asyncio.wait([asyncio.create_task(fail())])`, 100],
		["a gather that is not awaited", `${fail}asyncio.gather(fail())`, 100],
		["a timeout, at its task", "pass\nnode.spawn(asyncio.wait_for(asyncio.sleep(1), 0.1)) #here", 100],
		["a timeout, at its gather", "pass\nasyncio.gather(asyncio.wait_for(asyncio.sleep(1), 0.1)) #here", 100],
		[
			"a task that removes itself from a set",
			`${fail}tasks = {asyncio.create_task(fail())}\n${keep("tasks")}\nnext(iter(tasks)).add_done_callback(tasks.discard)`,
			100,
		],
	];
	const bodies = new PythonBodies(cases.map(([, body]) => body));

	test.each(cases)("%s", (_, body, atMs) => {
		const { error, list } = bodies.run(body, "");
		expect(error).toMatchObject({
			line: bodies.linesBefore(body) + markedLine(body),
			message: expect.stringContaining("in a task that nothing awaits"),
		});
		expect(list.of("nodeCrashed")[0]?.atUs).toBe(atMs * 1_000);
	});
});

describe("a program that can still read an exception, or drops work that it has stored, keeps running", () => {
	const cases: readonly (readonly [title: string, body: string, log: readonly string[]])[] = [
		["a kept task", `${fail}task = node.spawn(fail())\n${keep("task")}`, []],
		["a cancelled call", "asyncio.create_task(asyncio.wait_for(node.call('c1', 'a'), 1)).cancel()", []],
		["a stored coroutine, which is logged once", `${fail}for _ in range(2): work = fail()`, ["fail(...) was called"]],
		["a future, which is logged", "asyncio.Future().set_exception(KeyError())", ["Future exception was never"]],
	];
	const bodies = new PythonBodies(cases.map(([, body]) => body));

	test.each(cases)("%s", (_, body, log) => {
		const run = bodies.run(body, `node.on("a", () => {});`);
		expect([run.crashes, run.log()]).toEqual([[], log.map((text) => expect.stringContaining(text))]);
	});
});

test("a handler that nothing can wake keeps its lock, also after a garbage collection", () => {
	const body = `
		import gc
		lock = asyncio.Lock()
		@node.on("hang")
		async def hang(body):
		    async with lock:
		        await asyncio.Future()
		node.after("1s", gc.collect)
		node.after("2s", lambda: print(lock.locked()))`;
	expect(runPython(body, { client: `node.send("n1", "hang");` }).log()).toEqual(["True"]);
});

test("a node answers at once while a task polls with sleep(0)", () => {
	const body = `
		node.on("ping", lambda: None)
		while True: await asyncio.sleep(0)`;
	const client = `await node.sleep(200); node.log((await node.call("n1", "ping")).ok, node.uptime());`;
	const run = runPython(body, { client, duration: "250ms" });
	expect([run.crashes, run.log()]).toEqual([[], ["true 220"]]);
});

test("callbacks that multiply inside asyncio are stopped at a line of the program", () => {
	const body = "async def split():\n    await asyncio.gather(split(), split())\nawait split()";
	const { error } = runPython(body);
	expect(error?.message).toContain("endless loop");
	expect(error?.line).toBeOneOf([3, 4]);
});
