import { execFileSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { runProgram, withNode } from "./program-run.ts";

const client = withNode(`node.log((await node.call("n1", "echo", { echo: "héllo 😀" })).body?.echo);`);
const answer = `function answer(line) {
	const { src, dest, body } = JSON.parse(line);
	return JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo } });
}`;
const onLine = (action: string): string =>
	`require("readline").createInterface({ input: process.stdin }).on("line", (line) => {\n${action}\n});\n${answer}`;

test.each([
	[
		"line events, a shebang and sloppy mode",
		`#!/usr/bin/env node\nundeclared = 1; ${onLine("console.log(answer(line));")}`,
	],
	[
		"imports and top-level for await",
		`import * as readline from "node:readline"; import { stdin, stdout } from "node:process";
		for await (const line of readline.createInterface({ input: stdin })) stdout.write(answer(line) + "\\n");`,
	],
	[
		"buffers from stdin and fs.writeSync",
		`process.stdin.on("data", (data) => require("fs").writeSync(1, Buffer.from(answer(data.toString()) + "\\n")));`,
	],
	[
		"readable events and partial writes",
		`process.stdin.setEncoding("utf8").on("readable", () => { for (const part of [answer(process.stdin.read().trim()), "\\n"]) process.stdout.write(part); });`,
	],
	[
		"a main guard and an exported class",
		`module.exports = class {}; if (require.main === module) (async () => { for await (const chunk of process.stdin) console.log(answer("" + chunk)); })();`,
	],
	[
		"the main guard of an ES module",
		`import path from "path"; import { fileURLToPath, pathToFileURL } from "url"; const __filename = fileURLToPath(import.meta.url);
		if (__filename === path.resolve(process.argv[1]) && import.meta.url === pathToFileURL(__filename).href) ${onLine("console.log(answer(line));")}`,
	],
	[
		"a reader that starts late",
		`import { setTimeout } from "timers/promises"; import readline from "readline/promises"; await setTimeout(200);
		const lines = readline.createInterface(process.stdin); for (;;) console.log(answer(await lines.question("")));`,
	],
])("an echo server with %s runs", (_, source) => {
	const run = runProgram({
		files: { "main.js": source.includes(answer) ? source : `${source}\n${answer}`, "client.js": client },
	});
	expect([run.crashes, run.log("c1")]).toEqual([[], ["héllo 😀"]]);
});

test("every start begins with init, and other messages wait for init_ok", () => {
	const source = onLine("console.error(line); setTimeout(() => console.log(answer(line)), 300);");
	const run = runProgram({
		files: { "main.js": source, "client.js": client },
		count: 2,
		story: ["1s crash n1", "2s restart n1"],
	});
	const init = { src: "c0", dest: "n1", body: { type: "init", msg_id: 1, node_id: "n1", node_ids: ["n1", "n2"] } };
	const lines = run.list.of("logLine", "n1");
	expect(lines.map(({ body }) => JSON.parse(String(body)))).toEqual([
		init,
		{ src: "c1", dest: "n1", body: { type: "echo", echo: "héllo 😀", msg_id: 1 } },
		init,
	]);
	expect(lines[1]!.atUs - lines[0]!.atUs).toBe(300_000);
});

test("a program may call another node before it answers init", () => {
	const source = onLine(`const { body } = JSON.parse(line);
		if (body.type === "init") { init = line; console.log(JSON.stringify({ src: "n1", dest: "c1", body: { type: "read", msg_id: 1 } })); }
		else { console.log(answer(init)); console.error(body.type); }`);
	const run = runProgram({
		files: { "main.js": source, "client.js": withNode(`node.on("read", () => {});`) },
		duration: "11s",
	});
	expect([run.crashes, run.log()]).toEqual([[], ["read_ok"]]);
});

test("a forwarded request keeps its src, so the second server answers the client", () => {
	const source = onLine(`const message = JSON.parse(line);
		console.log(message.body.type === "echo" && message.dest === "n1" ? JSON.stringify({ ...message, dest: "n2" }) : answer(line));`);
	const run = runProgram({ files: { "main.js": source, "client.js": client }, count: 2 });
	expect(run.list.of("messageSent").map(({ node, fields }) => `${node} ${fields.to}`)).toEqual([
		"c1 n1",
		"n1 n2",
		"n2 c1",
	]);
});

test.each([
	[
		'console.log("got", line);',
		2,
		"a line on stdout is not JSON. Write one message on each line, and everything else to stderr. The line was: got {",
	],
	["console.log(JSON.parse(answer(line)));", 2, "a line on stdout is not JSON"],
	[
		'console.log(JSON.stringify({ type: "init_ok" }));',
		null,
		'must be an object with "src", "dest" and an object "body"',
	],
	[
		'console.log(JSON.stringify({ dest: "c0", body: {} }));',
		null,
		`the "src" of a message must be this node's name, "n1"`,
	],
	['console.log(JSON.stringify({ src: "n1", body: {} }));', null, 'the "dest" of a message must be the name of a node'],
	['console.log(JSON.stringify({ src: "n1", dest: "n7", body: {} }));', null, 'there is no node called "n7"'],
	['console.log(JSON.stringify({ src: "n1", dest: "c0", body: { type: "init_ok" } }));', null, '"in_reply_to": 1'],
	[
		'console.log(`{"src":"n1","dest":"n1","body":{"a":` + "[".repeat(1e5) + "]".repeat(1e5) + "}}");',
		null,
		"nested more than 64 levels",
	],
	["process.stdout.write(answer(line));", null, "did not answer init with init_ok within 10 seconds"],
	['Promise.reject(new Error("lost"));', 2, "Error: lost"],
])("%s gets a clear error", (action, line, message) => {
	expect(runProgram({ files: { "main.js": onLine(action) }, duration: "11s" }).error).toMatchObject({
		line,
		message: expect.stringContaining(message),
	});
});

test("ids from crypto and the process differ between nodes and starts, and repeat with the seed", () => {
	const source = `${onLine("console.log(answer(line));")} console.error(require("crypto").randomUUID()); console.error(process.pid);`;
	const draw = (): string[] =>
		runProgram({ files: { "main.js": source }, count: 2, story: ["1s crash n1", "2s restart n1"] }).log();
	expect(draw()).toEqual(draw());
	expect(new Set(draw()).size).toBe(6);
	expect(draw()[0]).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
});

describe("compared with Node", () => {
	const source = `
		const { EventEmitter, once } = require("node:events"), util = require("util"), assert = require("assert");
		const say = (...values) => process.stderr.write(util.format(...values) + "\\n");
		const passes = (action) => { try { action(); return true; } catch (error) { return error.name; } };
		process.stdin.on("data", () => {});

		say("%s has %d of %j, 100%%", "n1", 2, { a: 1 }, [1, "b"], { "a-b": null, c: new Map([[1, new Set([2n])]]) }, new (class Point { x = 1 })(), {}, []);
		const bytes = Buffer.concat([Buffer.from("é😀"), Buffer.from("00ff", "hex"), Buffer.from("aGk=", "base64")]);
		say(bytes.toString("hex"), bytes.toString("base64"), bytes.toString("base64url"), bytes.subarray(0, 6).toString(), bytes.indexOf("hi"));
		say(new TextDecoder().decode(new TextEncoder().encode("größe")), JSON.stringify(Buffer.from("a")));

		const path = require("path").posix;
		new console.Console(process.stderr).log(path.join("a", "../../b", "./c"), path.resolve("/a/b", "../c"), path.dirname("/a/b.js"), path.basename("a/b.js", ".js"));

		const original = { map: new Map([[1, { list: [1] }]]), date: new Date(5), set: new Set([1, 2]) };
		const copy = structuredClone(original);
		say(util.isDeepStrictEqual(original, copy), copy.map.get(1).list.push(2), util.isDeepStrictEqual(original, copy));
		say([() => assert(0), () => assert.equal(1, "1"), () => assert.strict.equal(1, "1"), () => assert.deepEqual([1], ["1"])].map(passes).join());
		say([() => assert.deepStrictEqual([1], ["1"]), () => assert.notDeepStrictEqual({}, []), () => assert.strictEqual(NaN, NaN)].map(passes).join());

		const emitter = new (class extends EventEmitter {})(), listener = (value) => say("on", value);
		emitter.on("x", listener).once("x", (value) => say("once", value)).prependListener("x", () => emitter.off("x", listener));
		say(emitter.emit("x", 1), emitter.emit("x", 2), emitter.emit("y"), emitter.listenerCount("x"), passes(() => emitter.emit("error", new RangeError())));

		process.on("unhandledRejection", (reason) => say("unhandled", reason)).on("uncaughtException", (error) => say("uncaught", error.message));
		setTimeout(() => {
			setTimeout(() => { emitter.emit("late", 1, 2); Promise.reject("reason"); }, 20);
			setImmediate(() => { throw new Error("immediate"); });
			clearTimeout(setTimeout(() => say("cleared")));
			Promise.resolve().then(() => { say("promise"); process.nextTick(say, "tick after promises"); });
			queueMicrotask(() => say("microtask"));
			process.nextTick(say, "tick");
			once(emitter, "late").then(say);
		});`;

	test("modules, globals and the order of callbacks give the same output", () => {
		const expected = execFileSync(process.execPath, ["-"], {
			input: `process.stderr.write = (text) => process.stdout.write(text); ${source}`,
			encoding: "utf8",
		});
		const run = runProgram({ files: { "main.js": source } });
		expect([run.crashes, run.log()]).toEqual([[], expected.trimEnd().split("\n")]);
	});
});
