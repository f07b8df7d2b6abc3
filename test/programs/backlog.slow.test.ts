/** What a program makes its host retain is limited by count. test/programs/sandbox compares the executors. */
import { expect, test } from "vitest";
import { runApi, runProgram } from "./program-run.ts";

/** With 32 program nodes, each has 8 MiB, or 8,192 items. Only n1 runs the body. */
const runShared = (body: string, story: readonly string[] = []) =>
	runApi(`if (node.id !== "n1") return;\n${body}`, { count: 32, story, duration: "20s" });
const repeat = (count: number, statement: string): string =>
	`for (let n = 0; n < ${count}; n++) { ${statement}; if (n % 500 === 499) await node.sleep(50); } node.log("done");`;

test.each([
	["too many timers", `node.after("1h", Object)`],
	[
		"too many timers",
		"const { set } = Map.prototype; Map.prototype.set = () => {}; setTimeout(Object, 1e6); Map.prototype.set = set",
	],
	["too many calls", `node.call("n1", "ignored", {}, "1h")`],
	["too many disk operations", "node.disk.sync()"],
	["without a sync", `await node.disk.put("key", n)`],
	["too many keys", `await node.disk.put("key" + n, n); if (n % 100 === 0) await node.disk.sync()`],
])("a node stops with the error %j for %s", (error, statement) => {
	expect(runShared(repeat(9_000, statement)).crashes).toEqual([expect.stringContaining(error)]);
});

test("a node in a small lab has a larger backlog", () => {
	const logOf = (count: number) => runApi(repeat(count, `node.after("1h", Object)`), { duration: "20s" }).log();
	expect([logOf(32_000), logOf(33_000)]).toEqual([["done"], []]);
});

test.each([
	`node.after(1, Object); node.after("1h", Object).cancel()`,
	`await node.call("n1", "answered"); await node.call("n1", "unanswered", {}, 1)`,
	`await node.disk.put("key" + n, n); await node.disk.remove("key" + n); if (n % 100 === 0) await node.disk.sync()`,
	`await node.disk.put("key", n); if (n % 100 === 0) await node.disk.sync()`,
])("finished work leaves the backlog: %s", (statement) => {
	const run = runShared(
		`node.on("answered", () => {}); node.on("unanswered", () => new Promise(Object)); ${repeat(9_000, statement)}`,
	);
	expect([run.crashes, run.log()]).toEqual([[], ["done"]]);
});

test("stored keys count after a restart, but not after a wipe", () => {
	const body = `const prefix = String(node.now()); for (const round of [1, 2]) {
		${repeat(1_000, `await node.disk.put(prefix.padEnd(900) + round + "." + n, n); if (n % 50 === 49) await node.disk.sync()`)} await node.sleep("10s"); }`;
	const crashCount = (story: readonly string[]) => runShared(body, story).list.of("nodeCrashed").length;
	const restarted = runShared(body, ["5s restart n1"]);
	expect([restarted.log(), restarted.error?.message]).toEqual([["done"], expect.stringContaining("too many keys")]);
	expect([crashCount([]), crashCount(["5s wipe n1"])]).toEqual([1, 0]);
});

test("messages that wait for a program to answer init are limited", () => {
	const client = `export default (node) => node.every(50, () => node.send("n1", "big", { text: "x".repeat(200_000) }));`;
	const run = runProgram({ files: { "main.js": `process.stdin.on("data", () => {});`, "client.js": client } });
	expect(run.error).toMatchObject({
		message: expect.stringContaining("too many messages before it was ready"),
		context: "while starting",
	});
});

const flood = { client: `await node.sleep(100); ${repeat(10_100, `node.send("n1", "add")`)}`, duration: "6s" };
const counter = `let count = 0; node.on("add", () => void count++); node.show(() => ({ count }));`;

test("a paused node keeps 10,000 messages, and the others are dropped", () => {
	const run = runApi(counter, { ...flood, story: ["50ms pause n1 for 4s"] });
	expect(run.states[0]).toEqual({ count: 10_000 });
	expect(run.list.of("messageDropped").map(({ fields }) => fields.reason)).toEqual(Array(100).fill("queueFull"));
});

test("a slow node queues 10,000 messages, and ignores the others", () => {
	const run = runApi(counter, { ...flood, story: ["50ms slow n1 1000x for 4s"] });
	const ignoredCount = run.log("n1").filter((line) => line.includes("too many are waiting")).length;
	expect(ignoredCount).toBeGreaterThan(0);
	expect(run.states[0]).toEqual({ count: 10_100 - ignoredCount });
});
