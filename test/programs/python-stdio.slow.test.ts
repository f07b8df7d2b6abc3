import { expect, test } from "vitest";
import { asyncioFiles, asyncioImports, cpythonOutputs } from "./asyncio-programs.ts";
import { runProgram, withNode } from "./program-run.ts";
import { python } from "./python-run.ts";

const library = python(`
	import json
	def answer(line):
	    request = json.loads(line)
	    body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"]}
	    return json.dumps({"src": request["dest"], "dest": request["src"], "body": body})`);

const client = withNode(`await node.sleep(100);
	const results = await Promise.all([1, 2, 3].map(() => node.call("n1", "ping")));
	node.log(results.every(({ ok }) => ok), Math.round(node.uptime()));`);

const run = (source: string) =>
	runProgram({
		files: {
			"main.py": `import asyncio, os, select, selectors, sys, time\nfrom library import answer\n${python(source)}`,
			"library.py": library,
			"client.js": client,
		},
		duration: "300ms",
	});

/** A task beside the reader, to show that the loop goes on while stdin is empty. */
const withTicker = (reader: string): string =>
	`async def tick():\n    await asyncio.sleep(0.05)\n    print("tick", time.monotonic(), file=sys.stderr)
async def main():\n    task, loop = asyncio.create_task(tick()), asyncio.get_running_loop()
${python(reader).replace(/^/gm, "    ")}\nasyncio.run(main())`;

test.each([
	["a loop on stdin", "for line in sys.stdin: print(answer(line))"],
	["a main that nothing calls", "def main():\n    for line in sys.stdin: print(answer(line))"],
	[
		"a loop of its own",
		"loop = asyncio.new_event_loop()\nloop.call_soon(loop.add_reader, 0, lambda: print(answer(input())))\nasyncio.set_event_loop(loop)\nloop.run_forever()",
	],
	["input", "while True: print(answer(input()))"],
	["file descriptors", "for line in open(0, 'rb'): os.write(1, answer(line).encode() + b'\\n')"],
	["select that polls", "while True:\n    if select.select([sys.stdin], [], [], 0)[0]: print(answer(input()))"],
	[
		"selectors",
		"selector = selectors.DefaultSelector()\nselector.register(0, selectors.EVENT_READ)\nwhile selector.select(): print(answer(os.read(0, 999)))",
	],
	[
		"the event loop of older versions of Python",
		"loop = asyncio.get_event_loop()\nloop.add_reader(0, lambda: print(answer(input())))\nloop.run_forever()",
	],
])("a Maelstrom program with %s answers at once", (_, source) => {
	const { crashes, log } = run(source);
	expect([crashes, log()]).toEqual([[], ["true 120"]]);
});

test.each([
	["an executor", "while line := await loop.run_in_executor(None, sys.stdin.readline): print(answer(line))"],
	[
		"pipes",
		`reader = asyncio.StreamReader()
		await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
		writer = asyncio.StreamWriter(*await loop.connect_write_pipe(asyncio.streams.FlowControlMixin, sys.stdout), reader, loop)
		async for line in reader:
		    writer.write(answer(line).encode() + b"\\n")
		    await writer.drain()`,
	],
	[
		"a task that spins on sleep(0)",
		`loop.add_reader(0, lambda: print(answer(input())))
		while True: await asyncio.sleep(0)`,
	],
])("asyncio with %s runs other tasks while it waits for stdin", (_, reader) => {
	const { crashes, log } = run(withTicker(reader));
	expect([crashes, log()]).toEqual([[], ["tick 1.05", "true 120"]]);
});

test("the error of a task that nothing awaits is logged at once", () => {
	const { crashes, log } = run(
		withTicker(`async def fail(): await asyncio.sleep(0.01); raise KeyError("lost")
		asyncio.create_task(fail())
		while line := await asyncio.to_thread(input): print(answer(line))`),
	);
	expect([crashes, log().slice(-3)]).toEqual([[], ["KeyError: 'lost'", "tick 1.05", "true 120"]]);
});

test("time.sleep holds messages back until it ends", () => {
	expect(run("print(answer(input()))\ntime.sleep(0.2)\nwhile True: print(answer(input()))").log()).toEqual([
		"true 210",
	]);
});

test.each([
	["print(answer(input()))\nprint('debug')\ninput()", 4, "a line on stdout is not JSON"],
	["print(answer(input()))", null, "the program has ended"],
	["import threading\ntry: threading.Thread().start()\nexcept Exception: input()", 4, "cannot start a thread"],
])("%s stops the node", (source, line, message) => {
	expect(run(source).error).toMatchObject({ line, message: expect.stringContaining(message) });
});

test("asyncio.run in a Maelstrom program prints what CPython prints", () => {
	const main = python(`
		${asyncioImports}
		import builtins, logging, sys, warnings
		logging.disable(); warnings.simplefilter("ignore")
		builtins.print = lambda *values: sys.stderr.write(" ".join(map(str, values)) + "\\n")
		sys.stdout.write(answer(input()) + "\\n")
		for program in ${JSON.stringify(Object.keys(cpythonOutputs))}:
		    asyncio.run(eval(program)())
		input()`);
	const files = { "main.py": `from library import answer\n${main}`, "library.py": library, ...asyncioFiles };
	const { crashes, log } = runProgram({ files, duration: "20s" });
	expect([crashes, log()]).toEqual([[], Object.values(cpythonOutputs).flat()]);
});
