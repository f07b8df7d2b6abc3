import { describe, expect, test } from "vitest";
import { runApi, runProgram, withNode } from "./program-run.ts";

const client = `await node.call("n1", "put", { key: 7 });`;
const handling = 'while handling put from c1: {"type":"put","key":7,"msg_id":1}';
const resumed = "after an await in the default function";

describe("an error names the program's line and the message", () => {
	test.each([
		["in a handler", `node.on("put", () => {\nnull.x;\n});`, handling],
		["after a sleep", `node.on("put", async () => { await node.sleep(5);\nnull.x;\n});`, handling],
		[
			"after a call",
			`node.on("own", () => {}); node.on("put", async () => { await node.call("n1", "own");\nnull.x;\n});`,
			handling,
		],
		[
			"in a promise that nobody awaits",
			`async function later() { await node.disk.sync();\nnull.x;\n} node.on("put", () => { later(); });`,
			handling,
		],
		["in a timer", `node.on("put", () => { node.after(5, () => {\nnull.x;\n}); });`, `in a timer set ${handling}`],
		["in an async timer", "setInterval(async () => {\nnull.x;\n}, 1);", "in a timer set while starting"],
		["at the start", "\nnull.x;", "while starting"],
		["after a sleep in the default function", `node.on("put", () => {}); await node.sleep("2s");\nnull.x;`, resumed],
		[
			"after a call in the default function",
			`node.on("put", () => {}); await node.call("n1", "put");\nnull.x;`,
			resumed,
		],
		["after a read in the default function", `await node.disk.get("key");\nnull.x;`, resumed],
		[
			"in a timer that the default function sets later",
			"await node.sleep(1); node.after(1, () => {\nnull.x;\n});",
			`in a timer set ${resumed}`,
		],
		[
			"in a handler that another message resumes",
			`let resume; node.on("go", () => resume()); node.on("put", async () => { node.send("n1", "go"); await new Promise((resolve) => { resume = resolve; });\nnull.x;\n});`,
			"while handling put from c1",
		],
	])("%s", (_, body, context) => {
		expect(runApi(body, { client }).error).toMatchObject({
			path: "main.js",
			line: 3,
			message: expect.stringMatching(/^TypeError: .*null/),
			context,
		});
	});

	test("in an imported TypeScript file, with its callers and without the runtime's frames", () => {
		const files = {
			"main.js": `import { check } from "./lib/check.ts";\n${withNode(`node.on("put", ({ key }) => {\ncheck(key);\n});`)}`,
			"lib/check.ts":
				"interface Unused {\n}\nexport function check(key: number): void {\nthrow new RangeError(`bad\\nkey ` + key);\n}",
			"client.js": withNode(client),
		};
		expect(runProgram({ files }).crashes).toEqual([
			`lib/check.ts:4: RangeError: bad key 7\n${handling}\ncalled from main.js:4`,
		]);
	});

	test("a thrown value without a stack points at its handler", () => {
		expect(runApi(`\nnode.on("put", () => { throw { code: 1 }; });`, { client }).error).toMatchObject({
			line: 3,
			message: "the program threw { code: 1 }",
		});
	});
});

test("a rejection that is handled later in the same step is no error", () => {
	const run = runApi(
		`const failed = (async () => null.x)(); await null; await null; await failed.catch(() => node.log("handled"));`,
	);
	expect([run.log(), run.crashes]).toEqual([["handled"], []]);
});

test.each([
	["node.sleep(5); node.sleep(6);", ["Nothing waited for node.sleep(5). Did you forget await?"]],
	[
		"node.sleep(5).then(() => {}); await Promise.race([node.sleep(5), node.sleep(6)]); await (async () => node.sleep(5))();",
		[],
	],
])("%s gives the warnings %j", (body, warnings) => {
	expect(runApi(body).log()).toEqual(warnings);
});

test("a syntax error that only the engine finds has its line", () => {
	expect(runApi("let twice;\nlet twice;").error).toMatchObject({
		line: 3,
		message: expect.stringMatching(/^SyntaxError/),
		context: "while starting",
	});
});

test.each([
	["node.peers.forEach((peer) => { await node.sleep(1); });", "marked async?"],
	["node.peers.map((peer) => await node.sleep(1));", "marked async?"],
	["function save() { const old = await node.disk.get('a'); }", "marked async?"],
	["node.disk.set('a', 1);", "Check the spelling"],
])("the engine's error for %s has a hint", (body, hint) => {
	expect(runApi(body).error).toMatchObject({ line: 2, message: expect.stringContaining(hint) });
});

test("a failed step keeps its log lines and sends nothing", () => {
	const run = runApi(`node.log("before"); node.send("n1", "x"); null.x;`);
	expect([run.log(), run.sent()]).toEqual([["before"], []]);
});

test.each([
	['node.send("n1", "x", { seen: new Set() })', "body.seen is a Set, which JSON cannot hold. Use an array: [...set]"],
	['node.send("n1", "x", { a: [0, { b: new Map() }] })', "body.a[1].b is a Map"],
	['node.send("n1", "x", { a: new Set().values() })', "body.a is an iterable"],
	['node.send("n1", "x", { clock: Math.max(1, undefined) })', "body.clock is NaN"],
	['node.send("n1", "x", { time: node.now })', "body.time is a function"],
	['node.send("n1", "x", { value: node.disk.get("a") })', "body.value is a promise. Did you forget await?"],
	['const a = {}; a.a = a; node.send("n1", "x", a)', "body contains itself"],
	['node.send("n1", "x", [1])', "a body must be an object with named fields"],
	['node.send("n1", "x", { type: "y" })', 'a body cannot have a field called "type"'],
	['node.call("n1", "x", { msg_id: 1 })', 'a body cannot have a field called "msg_id"'],
	['node.send("n1", { type: "x" })', "the type of a message must be a text"],
	['node.send("n9", "x")', "there is no node called 'n9'. The nodes are n1, c1"],
	['node.send(node.peers, "x")', "Send to one node at a time"],
	['node.sleep("500")', "'500' is not a duration"],
	["node.sleep(-1)", "-1 is not a duration"],
	["node.every(() => {}, 100)", "is not a duration"],
	["node.after(100, node.log())", "the second argument of node.after must be a function"],
	['node.on("x", () => {}); node.on("x", () => {})', 'there is already a handler for "x"'],
	['if (node.call("n1", "x").ok) {}', 'a promise has no field "ok". Did you forget await?'],
	['node.disk.get("n") + 1', "Did you forget await?"],
	['node.disk.put("seen", new Set())', "value is a Set"],
	['node.disk.put(1, "a")', "a key on the disk must be a text"],
	['node.on("put", () => ({ seen: new Set() }))', "reply.seen is a Set"],
	['node.on("put", async () => 5)', "a reply must be an object"],
	['node.error("no such key")', "node.error takes a whole number and a text"],
	['fetch("x")', "cannot use the network"],
	['require("fs").readFileSync("x")', "fs.readFileSync is not available: a program in the sandbox cannot use files"],
	['require("node:net")', 'cannot import "node:net": a program in the sandbox cannot use the network'],
	['require("child_process")', "cannot start processes"],
	['require("uuid")', "packages are not available"],
	["try { process.exit(3); } catch {}", "the program called process.exit(3)"],
])("the mistake %s is explained at its line", (mistake, explanation) => {
	expect(runApi(`\n${mistake};`, { client }).error).toMatchObject({
		line: 3,
		message: expect.stringContaining(explanation),
	});
});

test("a message without a handler names the handlers that exist", () => {
	expect(runApi(`node.on("putt", () => {});`, { client }).crashes).toEqual([
		`main.js: there is no handler for "put". Add one with node.on("put", (body) => { ... }). There are handlers for "putt"\n${handling}`,
	]);
});

test.each(["", "export function main(node) {}", "setInterval(() => {}, 1000);"])(
	"the program %j fails with a missing entry point error",
	(source) => {
		expect(runProgram({ files: { "main.js": source }, duration: "11s" }).error?.message).toContain(
			"neither exports a default function nor reads stdin",
		);
	},
);

test("a program that breaks the runtime's built-ins gets an error of its own", () => {
	expect(runApi(`Array.prototype.toJSON = () => 1; node.log("x");`).error?.message).toContain(
		"changed a built-in object",
	);
});

describe("limits", () => {
	test("a loop is stopped with the message that it was handling", () => {
		expect(runApi(`node.on("put", () => {\nfor (;;) node.random();\n});`, { client }).error).toMatchObject({
			line: 3,
			context: handling,
		});
	});

	test("the log drops lines past the limits of a step and of a start, and says so", () => {
		const run = runApi(
			"for (let step = 0; step < 6; step++) { for (let line = 0; line < 1000; line++) node.log('x'); await node.sleep(1); }",
		);
		expect([run.log().length, run.crashes]).toEqual([5 * 201 + 1, []]);
		expect(run.log().slice(-2)).toEqual([
			"The log keeps only the first 200 lines of a step.",
			"The log keeps only the first 5,000 lines after a node starts.",
		]);
	});

	test("a message that is too long is refused", () => {
		expect(runApi(`node.send("n1", "x", { text: "x".repeat(1_000_000) });`).error?.message).toBe(
			'a message has more than 1,000,000 characters (the latest: "x" to n1)',
		);
	});
});
