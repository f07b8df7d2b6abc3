// Also runs under Wine.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";
import { runProgram, withNode } from "./program-run.ts";

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const readExample = (path: string): string => read(`resources/programs/examples/${path}`);

function ticketFailures(server: string): Set<string> {
	const files = new Map([
		["server.ts", server],
		["judge.ts", readExample("tickets/judge.ts")],
	]);
	const plan = labPlan("tickets", {}, attachFiles(readExample("tickets/lab.yaml"), files));
	return new Set([1, 2, 3, 4, 5, 6, 7, 8].flatMap((seed) => runPlan(plan, seed).failures));
}

test("the ticket server passes its judge, and fails without its sync", () => {
	const server = readExample("tickets/server.ts");
	expect(ticketFailures(server)).toEqual(new Set());
	expect(ticketFailures(server.replace("await node.disk.sync();", ""))).toEqual(new Set(["no-ticket-twice"]));
});

test("the counter's nodes agree after a cut link heals", () => {
	const client = withNode(`await node.call("n1", "add", { delta: 2 }); await node.call("n2", "add", { delta: 3 });
		for (const _ of [1, 2]) { await node.sleep("1s"); node.log((await node.call("n1", "read")).body, (await node.call("n2", "read")).body); }`);
	const files = { "g-counter.js": readExample("g-counter.js"), "client.js": client };
	const run = runProgram({ files, count: 2, story: ["0s cut n1 n2", "1.3s heal n1 n2"] });
	expect(run.log()).toEqual(["{ value: 2 } { value: 3 }", "{ value: 5 } { value: 5 }"]);
});

test("the manual's first program runs in the manual's lab", () => {
	const [program, lab] = ["js", "yaml"].map(
		(language) => new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(read("docs/reference/programs.md"))![1]!,
	);
	const outcome = runPlan(labPlan("hello", {}, attachFiles(lab!, new Map([["hello.js", program!]]))), 1);
	expect(outcome.failures).toEqual([]);
	expect(outcome.events).toBeGreaterThan(50);
});
