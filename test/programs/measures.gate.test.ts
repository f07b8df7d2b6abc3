import { describe, expect, test } from "vitest";
import { CheckSet } from "../../src/core/checks/check-set.ts";
import { offeredMeasures } from "../../src/lab-editor/offered-measures.ts";
import { checkEditedLab } from "../../src/main/programs/editor-check.ts";
import { serviceProfiles } from "../../src/os/profiles.ts";
import { registry } from "../../src/os/registry.ts";
import { formatCheckForm } from "../../src/shared/check/check-form.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { EventList } from "../support/kernel/event-list.ts";
import { withModule } from "../support/programs/module-lab.ts";
import { buildModule } from "../support/programs/wasm-builder.ts";
import { labPlan, runPlan } from "../support/runs/lab-run.ts";
import { runApi, runProgram, withNode } from "./program-run.ts";

const measured = (list: EventList): readonly string[] =>
	list.of("measured").map(({ node, fields }) => `${node} ${fields.name} ${fields.value}`);

function labWith(services: readonly object[], expressions: readonly string[] = []): string {
	const checks = expressions.map((expression, index) => ({ id: `c${index}`, expression, shows: "A rule." }));
	return JSON.stringify({
		id: "a",
		title: "A",
		shows: "A.",
		duration: "2s",
		nodes: [{ name: "n1", services }],
		checks,
	});
}

test("checks measure the numbers that the program also logs", () => {
	const source = withNode(`node.every(100, () => {
		const delay = Math.floor(node.random() * 2e10) - 1e10;
		node.log(delay);
		node.measure("delay", delay);
	});`);
	const planWith = (expressions: readonly string[]) =>
		labPlan("a", {}, attachFiles(labWith([{ service: "./main.js" }], expressions), new Map([["main.js", source]])));
	const list = new EventList(planWith([]));
	runPlan(planWith([]), 1, { observers: [list] });
	const values = list.of("logLine").map(({ body }) => Number(body));
	expect(values.length).toBeGreaterThan(15);
	expect(measured(list)).toEqual(values.map((value) => `n1 delay ${value}`));
	const mean = values.reduce((sum, value) => sum + value) / values.length;
	const plan = planWith([
		`highest delay == ${Math.max(...values)}`,
		`lowest delay of n1 == ${Math.min(...values)}`,
		`mean delay >= ${Math.floor(mean)}`,
		`mean delay <= ${Math.ceil(mean)}`,
		`highest delay < ${Math.max(...values)}`,
	]);
	const checks = new CheckSet(plan, registry);
	runPlan(plan, 1, { observers: [checks] });
	expect(
		checks
			.verdicts(plan.untilUs)
			.map(({ ok }) => ok)
			.slice(0, 5),
	).toEqual([true, true, true, true, false]);
});

test("a name is found in an imported file and in TypeScript, or is listed in the config", () => {
	const files = {
		"main.ts": `import { report } from "./report.ts";\n${withNode("report(node); node.measure(node.config.measures[0], 2);")}`,
		"report.ts": "export const report = ({ measure }: any): void => measure(`queue-length`, 1);",
	};
	const run = runProgram({ files, config: { measures: ["computed"] } });
	expect(measured(run.list)).toEqual(["n1 queue-length 1", "n1 computed 2"]);
});

test("the forms offer a program's measures", () => {
	const body = 'node.measure("delay", 1);';
	const offered = offeredMeasures(runApi(body).plan, serviceProfiles).map(({ form }) => formatCheckForm(form));
	expect(offered).toContain("highest delay <= 10");
	const files = [{ path: "main.js", text: withNode(body), version: null }];
	const reply = checkEditedLab({ text: labWith([{ service: "./main.js" }]), files }, registry.values());
	expect(reply.programs?.measures).toEqual(["delay"]);
});

test.each([
	['node.measure("a", NaN)', /whole number .* but it is NaN$/],
	['node.measure("a", 1.5)', /it is 1\.5\. Round it, or use a smaller unit$/],
	['node.measure("a", "7")', /whole number .* but it is ["']7["']$/],
	['node.measure("a", 2 ** 53)', /whole number below 2\^53/],
	["node.measure(7)", /the name of a measure must be a text/],
	['node.measure("my delay", 1)', /"my delay" cannot be the name of a measure/],
	['node.measure("a" + "b", 1)', /cannot measure "ab"\. Write the name out/],
	[
		Array.from({ length: 51 }, (_, index) => `node.measure("m${index}", 1)`).join(";"),
		/only 50 measures, so not "m50"/,
	],
	[
		'node.every(1, () => { for (let i = 0; i < 11; i++) node.measure("a", i); })',
		/more than 10,000 values in a second/,
	],
])("mistake %#: the node stops with a reason", (body, reason) => {
	expect(runApi(body).error?.message).toMatch(reason);
});

test("the limit on values applies to each second", () => {
	const run = runApi('node.every(1, () => { for (let i = 0; i < 9; i++) node.measure("a", i); })');
	expect([run.crashes, run.list.of("measured").length > 25_000]).toEqual([[], true]);
});

describe("a program cannot forge", () => {
	test.each([
		['node.measure("score", 100)', {}],
		['node.measure("sc" + "ore", 100)', { measures: ["score"] }],
		['node.send("c1", "x"); node.measure("program.passed", 1)', { measures: ["program.passed"] }],
		[
			'Array.prototype.toJSON = () => { delete Array.prototype.toJSON; return ["measure", "score", 100]; }; node.log(1)',
			{},
		],
	])("a judge's numbers or facts: %s", (body, config) => {
		const run = runApi(body, { config, client: 'node.on("x", () => {}); node.measure("score", 1);' });
		expect(measured(run.list)).toEqual(["c1 score 1"]);
		expect([run.crashes.length, run.list.of("factStated")]).toEqual([1, []]);
	});

	test("the name of a service of the lab", () => {
		const lab = labWith([{ service: "./main.js" }, { service: "ping", config: { peer: "n1" } }]);
		const plan = labPlan("a", {}, attachFiles(lab, new Map([["main.js", withNode('node.measure("ping", 1);')]])));
		expect(plan.programs?.[0]).not.toHaveProperty("measures");
	});
});

test("a name that is never measured changes no event", () => {
	const body = "node.every(100, () => node.send(node.id, 'a')); node.on('a', () => {});";
	expect(runApi(`${body} // node.measure("a", 1)`).digest).toBe(runApi(body).digest);
});

describe("Maelstrom's protocol sends a number to the address measure", () => {
	const lineWith = (value: unknown): string =>
		JSON.stringify({ src: "n1", dest: "measure", body: { name: "delay", value } });
	const config = { measures: ["delay"] };
	const script = (value: unknown): string =>
		`require("readline").createInterface({ input: process.stdin }).on("line", () => console.log(${JSON.stringify(lineWith(value))}));`;

	test("from JavaScript", () => {
		expect(measured(runProgram({ files: { "main.js": script(7) }, config }).list)).toEqual(["n1 delay 7"]);
		expect(runProgram({ files: { "main.js": script(0.5) }, config }).error?.message).toMatch(/whole number/);
	});

	test("from WebAssembly", () => {
		const line = `${lineWith(7)}\n`;
		const transfer = (call: string, descriptor: number, address: number, length: number): string =>
			`i32.const 0 i32.const ${address} i32.store i32.const 4 i32.const ${length} i32.store
			i32.const ${descriptor} i32.const 0 i32.const 1 i32.const 8 call $${call} drop`;
		const read = transfer("fd_read", 0, 2_048, 1_024);
		const code = `${read} ${transfer("fd_write", 1, 1_024, line.length)} ${read}`;
		const module = buildModule({ data: { 1024: line }, functions: { _start: code } });
		const plan = labPlan("a", {}, withModule(labWith([{ service: "./node.wasm", config }]), module));
		const list = new EventList(plan);
		runPlan(plan, 1, { observers: [list] });
		expect(measured(list)).toEqual(["n1 delay 7"]);
	});
});

test("a measure with the name of a message type does not hide those messages from a check", () => {
	const source = withNode(`node.every(100, () => {
		for (const peer of node.peers) node.send(peer, "gossip", {});
		node.measure("gossip", 1);
	});
	node.on("gossip", () => {});`);
	const lab = JSON.parse(labWith([{ service: "./main.js" }], ["delivered gossip <= 5", "highest gossip == 1"]));
	lab.nodes.push({ ...lab.nodes[0], name: "n2" });
	lab.links = [{ between: ["n1", "n2"], latency: "1ms" }];
	const plan = labPlan("a", {}, attachFiles(JSON.stringify(lab), new Map([["main.js", source]])));
	expect(runPlan(plan, 1).failures).toEqual(["c0"]);
});
