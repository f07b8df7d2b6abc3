/** What programs rely on because Maelstrom's source does it, although its documents are silent. */
import { Command } from "commander";
import { describe, expect, test } from "vitest";
import { addTestOptions, parseWorkloadOptions, type TestFlags } from "../../src/main/cli/test/test-flags.ts";
import { workloadLab } from "../../src/main/maelstrom/workload-lab.ts";
import { EventList } from "../support/kernel/event-list.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";
import { runProgram } from "./program-run.ts";

/** `handler` sees `line`, `src`, `dest` and `body`, and can `send` a body or its JSON. */
const program = (handler: string): string => `const state = { count: 0, waiting: new Map() };
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	const text = (value) => (typeof value === "string" ? value : JSON.stringify(value));
	const send = (to, value) => console.log('{"src":"' + dest + '","dest":"' + to + '","body":' + text(value) + "}");
	const initOk = () => send("c0", { type: "init_ok", in_reply_to: 1 });
	${handler}
});`;
const afterInit = (handler: string): string => program(`if (body.type === "init") return initOk();\n${handler}`);

function labOf(workload: string, source: string) {
	const args = ["-w", workload, "--node-count", "2", "--time-limit", "2"];
	const options = parseWorkloadOptions(addTestOptions(new Command()).parse(args, { from: "user" }).opts<TestFlags>());
	return workloadLab(options, { service: "./main.js", files: new Map([["main.js", source]]) });
}

const failuresOf = (workload: string, source: string): readonly unknown[] =>
	runPlan(labPlan("test", {}, labOf(workload, source).text), 1).failures;

/** The lines that n0 reads after it has run `action` at its start. */
function linesAfter(action: string): readonly string[] {
	const source = program(`if (body.type !== "init") return console.error(line);
		initOk();
		if (dest === "n0") { ${action} }`);
	const plan = labPlan("test", {}, labOf("echo", source).text);
	const list = new EventList(plan);
	runPlan(plan, 1, { observers: [list], untilUs: 100_000 });
	expect(list.of("nodeCrashed")).toEqual([]);
	return list.of("logLine", "n0").map(({ body }) => String(body));
}
const bodiesAfter = (action: string): readonly unknown[] => linesAfter(action).map((line) => JSON.parse(line).body);

describe("services", () => {
	test("a proxy that writes in_reply_to: 0 in every request passes lin-kv", () => {
		const source = afterInit(`const request = state.waiting.get(body.in_reply_to);
			if (request) return send(request.src, { ...body, in_reply_to: request.id });
			state.waiting.set(++state.count, { src, id: body.msg_id });
			send("lin-kv", { ...body, msg_id: state.count, in_reply_to: 0 });`);
		expect(failuresOf("lin-kv", source)).toEqual([]);
	});

	test.each([
		["lin-kv", "read", "error"],
		["seq-kv", "write", "write_ok"],
		["lww-kv", "cas", "error"],
		["lin-tso", "ts", "ts_ok"],
	])("%s answers %s whatever its in_reply_to, and returns any msg_id", (service, type, replyType) => {
		const ids = [0, 7, -1, null, "a", [1]];
		const action = `for (const id of ${JSON.stringify(ids)}) send("${service}", { type: "${type}", msg_id: id, in_reply_to: id });`;
		expect(bodiesAfter(action)).toMatchObject(ids.map((id) => ({ type: replyType, in_reply_to: id })));
	});

	test("a reply gets no answer", () => {
		expect(bodiesAfter('send("lin-kv", { type: "error", code: 10, in_reply_to: 0, msg_id: 1 });')).toEqual([]);
	});

	test("a request without msg_id gets in_reply_to: null", () => {
		expect(bodiesAfter('send("lin-tso", { type: "ts" });')).toEqual([{ type: "ts_ok", ts: 0, in_reply_to: null }]);
	});

	test("create_if_not_exists is false only if it is false, null or missing", () => {
		const action = `[false, null, undefined, true, 1, 0, "yes"].forEach((flag, key) =>
			send("lin-kv", { type: "cas", key, from: 0, to: 1, create_if_not_exists: flag }));`;
		expect(bodiesAfter(action)).toMatchObject([
			...Array(3).fill({ code: 20, text: "key does not exist" }),
			...Array(4).fill({ type: "cas_ok" }),
		]);
	});
});

describe("lines on stdin and stdout", () => {
	test("the id of the envelope is an integer that no other message has", () => {
		const source = afterInit(`const { id } = JSON.parse(line);
			if (!Number.isInteger(id)) throw new Error(line);
			send(src, { type: "generate_ok", id, in_reply_to: body.msg_id });`);
		expect(failuresOf("unique-ids", source)).toEqual([]);
	});

	test("IDs that differ only beyond 2^53 are distinct", () => {
		const source = afterInit(`const id = 2n ** 62n + BigInt(2 * state.count++ + Number(dest[1]));
			send(src, '{"type":"generate_ok","id":' + id + ',"in_reply_to":' + body.msg_id + "}");`);
		expect(failuresOf("unique-ids", source)).toEqual([]);
	});

	test("a long integer keeps its digits on its way to a node and through a store", () => {
		const lines = linesAfter(`send("n0", '{"value":-9007199254740993}');
			send("lin-kv", '{"type":"write","key":1,"value":[18446744073709551615]}');
			send("lin-kv", { type: "read", key: 1 });`);
		expect(lines[0]).toContain('"body":{"value":-9007199254740993}');
		expect(lines[2]).toContain('"value":[18446744073709551615]');
	});

	test("a null or missing body arrives as an empty object, and blank lines and an id are ignored", () => {
		const action = `send("n0", null); console.log(" "); console.log('{"id":5,"src":"n0","dest":"n0"}\\r');`;
		expect(bodiesAfter(action)).toEqual([{}, {}]);
	});

	test("nodes may call each other before they answer init", () => {
		const source = program(`if (body.type === "init") send(dest === "n0" ? "n1" : "n0", { type: "hello", msg_id: 1 });
			else if (body.type === "hello_ok") initOk();
			else send(src, { type: body.type + "_ok", echo: body.echo, in_reply_to: body.msg_id });`);
		expect(failuresOf("echo", source)).toEqual([]);
	});

	test("a JavaScript program in a lab reads the same lines as ever, unless its config asks for version 2", () => {
		const firstLine = (config: object): string | undefined =>
			runProgram({ files: { "main.js": program("console.error(line); initOk();") }, config }).log()[0];
		const rest = '"src":"c0","dest":"n1","body":{"type":"init","msg_id":1,"node_id":"n1","node_ids":["n1"]}}';
		expect(firstLine({})).toBe(`{${rest}`);
		expect(firstLine({ protocolVersion: 2 })).toBe(`{"id":0,${rest}`);
	});
});
