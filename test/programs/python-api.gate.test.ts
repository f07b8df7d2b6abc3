// Also runs under Wine.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";
import { runApi, runProgram } from "./program-run.ts";
import { PythonBodies, python, runPython } from "./python-run.ts";

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

test("a Python node exchanges the same messages at the same times as its JavaScript twin", () => {
	const client = `
		for (const type of ["add", "refuse", "store", "slow"]) {
			node.log(JSON.stringify(await node.call("n1", type, { a: 1, text: "é😀" }, "300ms")), node.uptime());
		}
		node.send("n1", "refuse");`;
	const twin = runApi(
		`node.on("add", (body, message) => ({ sum: body.a + 1, text: body.text, sender: message.from, id: message.id }));
		node.on("refuse", () => { throw node.error(20, "no such key"); });
		node.on("store", async (body) => {
			await node.disk.put("k", body); await node.disk.put("old", 0); await node.disk.remove("old"); await node.disk.sync();
			return { keys: await node.disk.keys(), value: await node.disk.get("k"), now: node.now() };
		});
		node.on("slow", () => node.sleep("1s"));`,
		{ client },
	);
	const run = runPython(
		`
		@node.on("add")
		def add(body, message):
		    return {"sum": body["a"] + 1, "text": body["text"], "sender": message.sender, "id": message.id}
		@node.on("refuse")
		def refuse():
		    raise node.error(20, "no such key")
		@node.on("store")
		async def store(body):
		    await node.disk.put("k", body); await node.disk.put("old", 0); await node.disk.remove("old"); await node.disk.sync()
		    return {"keys": await node.disk.keys(), "value": await node.disk.get("k"), "now": node.now_ms()}
		node.on("slow", lambda body, delay="1s": node.sleep(delay))`,
		{ client },
	);
	expect(run.crashes).toEqual([]);
	expect(run.sent("n1")).toHaveLength(4);
	expect([run.sent(), run.log()]).toEqual([twin.sent(), twin.log()]);
});

test("a call has a body, a refusal or a timeout, and asyncio takes it like a coroutine", () => {
	const run = runPython(
		`
		async with asyncio.TaskGroup() as group:
		    tasks = [group.create_task(node.call("c1", type, timeout=quorate.ms(50))) for type in ("ok", "no", "slow")]
		for task in tasks: print(*dataclasses.astuple(task.result()))`,
		{
			client: `node.on("ok", () => ({ a: 1 })); node.on("no", () => { throw node.error(7, "no"); });
				node.on("slow", () => node.sleep(99));`,
		},
	);
	expect(run.log()).toEqual([
		"True {'a': 1} None None None",
		"False None refused 7 no",
		"False None timeout None None",
	]);
});

test("an operation may be awaited later, or handed to asyncio, node.spawn or a timer", () => {
	const run = runPython(
		`
		call = lambda: node.call("c1", "a")
		async def first():
		    for each in [call(), call()]: return await each
		early = [node.disk.put("k", 1), node.disk.get("k"), node.disk.keys()]
		node.spawn(node.disk.sync()); asyncio.ensure_future(call()); asyncio.create_task(call()).cancel()
		node.after("1ms", call); node.sleep("1s").cancel()
		await asyncio.wait([call(), call()], return_when=asyncio.FIRST_COMPLETED)
		print((await first()).ok, (await asyncio.wait_for(call(), 1)).ok)
		print(await early.pop(), await asyncio.gather(*early))`,
		{ client: `node.on("a", () => {});` },
	);
	expect([run.log(), run.crashes]).toEqual([["True True", "['k'] [None, 1]"], []]);
});

test("asyncio's sleeps, timeouts, locks and queues run on the node's clock", () => {
	const run = runPython(`
		queue, lock = asyncio.Queue(), asyncio.Lock()
		async def produce(value):
		    async with lock:
		        await asyncio.sleep(0.1)
		        queue.put_nowait(value)
		await asyncio.gather(produce("a"), node.spawn(produce("b")))
		print(await queue.get(), await queue.get(), node.uptime_ms(), time.monotonic())
		try:
		    await asyncio.wait_for(queue.get(), 0.5)
		except TimeoutError:
		    node.log("timeout", node.uptime_ms())
		async def tick(): print("tick", node.uptime_ms())
		node.after("250ms", node.every("100ms", tick).cancel)`);
	expect([run.log(), run.crashes]).toEqual([["b a 200.0 1.2", "timeout 700.0", "tick 800.0", "tick 900.0"], []]);
});

test("messages wait for their handler while main runs, even if it never returns", () => {
	const run = runPython(
		`await node.sleep("500ms"); node.on("note", lambda body: print(body)); await asyncio.Future()`,
		{
			client: `for (const n of [1, 2]) { node.send("n1", "note", { n }); await node.sleep(50); }`,
		},
	);
	expect([run.log(), run.crashes]).toEqual([["{'n': 1}", "{'n': 2}"], []]);
});

test("a restart clears the variables, keeps the disk, and draws other random numbers", () => {
	const body = `
		import random
		starts = (await node.disk.get("starts") or 0) + 1
		await node.disk.put("starts", starts); await node.disk.sync()
		print(starts, hasattr(random, "mark")); print(random.random())
		random.mark = True`;
	const [first, firstDraw, second, secondDraw] = runPython(body, { story: ["1s crash n1", "2s restart n1"] }).log();
	expect([first, second]).toEqual(["1 False", "2 False"]);
	expect(secondDraw).not.toBe(firstDraw);
	expect([1, 2].map((seed) => runPython(body, { seed }).log()[1] === firstDraw)).toEqual([true, false]);
});

test("show gives the result of a task, or says that it has none", () => {
	const body = `
		async def work(duration):
		    await node.sleep(duration)
		    return {"receipt": 7}
		tasks = {"early": node.spawn(work("1ms")), "late": node.spawn(work("1h"))}
		node.show(lambda: tasks)`;
	const { states } = runPython(body, { inspectEveryUs: 1_400_000 });
	expect(states[0]).toEqual({ early: { receipt: 7 }, late: "still running" });
});

test("show converts Python's values, and does not change the run", () => {
	const body = `
		Role = enum.Enum("Role", "LEADER")
		Entry = dataclasses.make_dataclass("Entry", ["term"])
		class Peer:
		    def __init__(self): self.next = 1
		looks = []
		def state():
		    looks.append(1)
		    return {"role": Role.LEADER, "log": [Entry(2)], "seen": {"b", "a"}, 7: Peer(), "big": 2**60, "many": range(203)}
		node.show(state)
		node.every("1s", lambda: print(len(looks)))`;
	const run = runPython(body, { inspectEveryUs: 1_400_000 });
	expect(run.states[0]).toEqual({
		role: "LEADER",
		log: [{ term: 2 }],
		seen: ["a", "b"],
		7: { next: 1 },
		big: "1152921504606846976",
		many: [...Array(200).keys(), "… 3 more"],
	});
	expect(run.digest).toBe(runPython(body).digest);
});

test("a Python judge decides the run and measures", () => {
	const node = { services: [{ service: "./main.py", judge: true }] };
	const passed = runPython(`node.measure("delay", 7.0); node.judge.pass_()`, { node });
	const failed = runPython(`node.judge.pass_(); node.judge.fail("too late")`, { node });
	expect([passed.crashes, passed.plan.programs?.[0]?.measures]).toEqual([[], ["delay"]]);
	expect(passed.verdict).toMatchObject({ violation: null, undecided: "" });
	expect(failed.verdict.violation?.description).toBe("too late");
});

test("packages, relative imports and an own module with a library's name work as in Python", () => {
	const run = runProgram({
		files: {
			"nodes/main.py":
				"\ufeff# coding: latin-1\r\nimport queue, lib.clock\r\nfrom .queue import own\r\ndef main(node):\r\n\tprint(lib.clock.text, queue.own, own)",
			"nodes/queue.py": "own = 'é'",
			"nodes/lib/__init__.py": "name = __name__",
			"nodes/lib/clock.py": "from . import name\nfrom .deep.unit import unit\ntext = name + unit",
			"nodes/lib/deep/unit.py": "from .. import name\nunit = '/' + name",
		},
	});
	expect([run.log(), run.crashes]).toEqual([["lib/lib é é"], []]);
});

test("print, logging, warnings of the compiler and printed tracebacks go to the log", () => {
	const run = runPython(`
		import logging, traceback
		print("a", end=""); print("b", 1 is 1)
		logging.warning("c")
		print("d", file=open("debug.log", "w"))
		try: 1 / 0
		except Exception: traceback.print_exc()`);
	expect(run.log()).toEqual([
		expect.stringContaining('main.py:4: SyntaxWarning: "is" with'),
		"ab True",
		"WARNING:root:c",
		"d",
		"Traceback (most recent call last):",
		'  File "main.py", line 7, in main',
		"    try: 1 / 0",
		expect.stringContaining("~^~"),
		"ZeroDivisionError: division by zero",
	]);
});

describe("errors", () => {
	test("an error in a handler has its line, its callers and the message", () => {
		const run = runPython(
			`
			def find(body):
			    return body["key"]
			@node.on("get")
			async def get(body):
			    await node.sleep("5ms")
			    return find(body)`,
			{ client: `node.send("n1", "get", { a: 1 });` },
		);
		expect(run.error).toEqual({
			path: "main.py",
			line: 4,
			message: "KeyError: 'key'",
			context: 'while handling get from c1: {"type":"get","a":1}',
			callers: [{ path: "main.py", line: 8 }],
		});
	});

	test("a syntax error in an imported file has its line, and that of the import", () => {
		const { error } = runProgram({ files: { "main.py": "\nimport lib", "lib.py": "x = 1\n\nif x\n    pass" } });
		expect(error).toMatchObject({ path: "lib.py", line: 3, message: "SyntaxError: expected ':'" });
		expect(error?.callers).toEqual([{ path: "main.py", line: 2 }]);
	});

	test.each(["x = 1", "def main(): pass"])("a program without main(node) is told how to begin: %s", (source) => {
		expect(runProgram({ files: { "main.py": source } }).error?.message).toContain("def main(node):");
	});

	// The mistake is in the last line, unless a comment gives the number of another.
	const mistakes: readonly (readonly [body: string, message: string])[] = [
		["node.peer", "Did you mean: 'peers'?"],
		["count = 0\ndef add(): count += 1\nnode.after('1ms', add) #2", "begin this function with: nonlocal count"],
		["{'key': 1}.key", 'Write ["key"]'],
		["node.call('c1', 'a').ok", "Did you forget await?"],
		["if node.disk.get('a'): pass", "node.disk.get(...) has not been awaited. Did you forget await?"],
		["value = node.disk.get('a')\nvalue['b']", "node.disk.get(...) has not been awaited"],
		["keys = node.disk.keys()\nfor key in keys: pass", "node.disk.keys(...) has not been awaited"],
		["value = node.disk.get('a')\nnode.send('c1', 'a', {'b': f'{value}'})", "has not been awaited"],
		["value = node.disk.get('a')\nawait node.sleep('9ms')\nprint(value is None) #1", "has not been awaited"],
		["node.disk.sync()", "node.disk.sync(...) has not been awaited"],
		["node.disk.put('a', 1)", "node.disk.put(...) has not been awaited"],
		["node.disk.remove('a')", "node.disk.remove(...) has not been awaited"],
		["node.sleep('1h')", "node.sleep(...) has not been awaited"],
		["node.call('c1', 'a')", "node.call(...) has not been awaited"],
		["seen = {}\nnode.on('go', lambda: sene)", "name 'sene' is not defined. Did you mean: 'seen'?"],
		["answers = {}\nnode.on('go', lambda: answer)", "Did you mean: 'answers'?"],
		["node.sned", "Did you mean: 'send'?"],
		["seen = {}\nsene", "Did you mean: 'seen'?"],
		["node.disk.get('a') + 1", "Did you forget await?"],
		["node.send('c1', 'a', {'b': node.disk.get('a')})", "body['b'] has not been awaited"],
		["async def work(): pass\nwork()", "work(...) never ran. Write await before it"],
		["async def work(): pass\nnode.every('1s', work())", "Write work without the parentheses"],
		["async def work(): pass\nnode.spawn(work)", "node.spawn takes a call of an async function"],
		["async def work(): raise ValueError('late')\nasyncio.create_task(work()) #1", "ValueError: late"],
		["async def work(): raise ValueError('early')\nnode.spawn(work()) #1", "ValueError: early"],
		["async def work(): await node.sleep('1ms'); 1 / 0\nnode.after('1ms', work) #1", "ZeroDivisionError"],
		["async def work(): pass\nif work(): pass", "work(...) never ran"],
		["asyncio.current_task().cancel()\nawait asyncio.sleep(0)", "CancelledError"],
		["await node.send('c1', 'a')", "Use await only for"],
		["if await node.call('c1', 'a'): pass", "Test result.ok"],
		["(await node.call('c1', 'a', {}, '1ms')).body['x']", "test result.ok first"],
		["await node.sleep(5)", "5 is not a duration. Give it a unit"],
		["await node.sleep('soon')", "'soon' is not a duration"],
		["node.send('n9', 'a')", "there is no node called 'n9'. The nodes are n1, c1"],
		["node.send(node.nodes, 'a')", "Send to one node at a time"],
		["node.send('c1', 'a', [1])", "a body must be a dict"],
		["node.send('c1', 'a', {'type': 1})", 'cannot have a field called "type"'],
		["node.send('c1', 'a', {'b': [{1}]})", "body['b'][0] has the type set, which JSON cannot hold. Use list(...)"],
		["node.send('c1', 'a', {'b': {1: 2}})", "body['b'] has the key 1"],
		["node.send('c1', 'a', {'b': 2**53})", "would lose digits"],
		["node.send('c1', 'a', {'a': None, 'b': -2**53})", "would lose digits"],
		["node.send('c1', 'a', {'a': True, 1: 2})", "body has the key 1"],
		["node.disk.put('a', float('inf'))", "value is inf"],
		["a = []; a.append(a); node.disk.put('a', a)", "value contains itself"],
		["node.on('b', print); node.on('b', print)", 'there is already a handler for "b"'],
		["node.on('b', lambda self, body, message: 0)", "must take (body) or (body, message)"],
		["@node.on('go')\nasync def go():\n    pass\n    return {'a': {1}}", "reply['a'] has the type set"],
		["node.on('go', lambda: {1})", "a reply must be a dict"],
		["node.on('go', lambda: node.error(1, 'no'))", "Write raise instead of return"],
		["node.measure('delay', 1.5)", "Round it"],
		["node.judge.pass_()", "judge: true"],
		["import numpy", "no packages from pip"],
		["import sqlite3", "lacks this part of the standard library"],
		["time.sleep(1)", "await node.sleep("],
		["input()", "cannot read stdin"],
		["import sys; sys.exit(1)", "exit(1)"],
		["import threading; threading.Timer(1, print).start()", "node.spawn(...) or node.every(...)"],
		["await asyncio.to_thread(print)", "cannot start a thread"],
		["import subprocess; subprocess.run(['ls'])", "cannot start another process"],
		["import socket; socket.socket()", "Use node.send or node.call"],
		["import pathlib; pathlib.Path('state.json').read_text()", "cannot use 'state.json'. Keep data with node.disk"],
	];
	const bodies = new PythonBodies(mistakes.map(([body]) => body));

	test.each(mistakes)("%s", (body, message) => {
		const client = `node.on("a", () => {}); if (${body.includes("'go'")}) node.call("n1", "go");`;
		const line = bodies.linesBefore(body) + Number(/#(\d)$/.exec(body)?.[1] ?? body.split("\n").length);
		expect(bodies.run(body, client).error).toMatchObject({ line, message: expect.stringContaining(message) });
	});
});

test("quorate.pyi has the names and parameters of the module", () => {
	const source = python(`
		import dataclasses, inspect, quorate
		def main(node):
		    stub = {"__name__": "stub"}
		    exec(${JSON.stringify(read("resources/programs/quorate.pyi"))}, stub)
		    def describe(value, fields):
		        if inspect.isfunction(value):
		            return [(each.name, each.default) for each in inspect.signature(value).parameters.values()]
		        functions = {name: describe(each, ()) for name, each in vars(value).items() if inspect.isfunction(each)}
		        return {name: functions.get(name) for name in {*fields, *functions} if name[0] != "_"}
		    aliases = {"Body", "Duration"}
		    declared = {name for name, each in stub.items() if getattr(each, "__module__", "") == "stub"}
		    print(sorted(declared | aliases) == quorate.__all__)
		    for name in set(quorate.__all__) - aliases:
		        real = getattr(quorate, name)
		        fields = vars(node) if name == "Node" else inspect.get_annotations(real)
		        actual, expected = describe(real, fields), describe(stub[name], inspect.get_annotations(stub[name]))
		        print(actual == expected or (name, actual, expected))`);
	const run = runProgram({ files: { "main.py": source } });
	expect([run.crashes, run.log()]).toEqual([[], Array(8).fill("True")]);
});

test("the manual's first Python program runs in the manual's lab", () => {
	const program = /```python\n(.*?)```/s.exec(read("docs/reference/python.md"))![1]!;
	const lab = /```yaml\n(.*?)```/s.exec(read("docs/reference/programs.md"))![1]!.replaceAll("hello.js", "hello.py");
	const outcome = runPlan(labPlan("hello", {}, attachFiles(lab, new Map([["hello.py", program]]))), 1);
	expect(outcome.failures).toEqual([]);
	expect(outcome.events).toBeGreaterThan(50);
});
