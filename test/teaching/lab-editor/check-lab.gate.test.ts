import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { registry } from "../../../src/os/registry.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { edit, templateText } from "./editing.ts";

const site = templateText("web-service");

/** Each problem with the text that it marks. */
function problemsOf(text: string) {
	return checkLab({ text, services: registry.values() }).problems.map(({ from, to, ...problem }) => ({
		...problem,
		marked: text.slice(from, to),
	}));
}

test("the templates with nodes have no problems", () => {
	expect(
		labTemplates.filter(({ id }) => id !== "empty").flatMap(({ text, files }) => problemsOf(attachFiles(text, files))),
	).toEqual([]);
});

test("an error is reported once, and an error of a variant with the variant", () => {
	expect(problemsOf(site.replace("latency: 20ms", "latency: soon"))).toMatchObject([
		{ severity: "error", marked: "soon", variant: "" },
	]);
	expect(problemsOf(site.replace("retries: 0", "retries: many"))).toMatchObject([
		{ severity: "error", marked: "many", variant: "no-retries" },
	]);
	expect(problemsOf("nodes: [")).toMatchObject([{ severity: "error", line: 1 }]);
});

test("each command after the end is marked", () => {
	const text = `${site.replace("7s restart", "10s restart")}    addScenario:\n      - 9s to 11s crash one of web-*\n`;
	expect(problemsOf(text)).toMatchObject([
		{
			severity: "warning",
			marked: "10s restart web-2",
			variant: "",
			column: 5,
			message: expect.stringContaining("the run ends at 10s"),
		},
		{ severity: "warning", marked: "9s to 11s crash one of web-*", variant: "no-retries" },
	]);
});

test("more load than capacity is marked at the rate", () => {
	// Three servers with 4 ms per request answer 750 per second, of which the balancer uses 80%.
	const withRate = (rate: number, visitors: number) =>
		site.replace("ratePerSecond: 100", `ratePerSecond: ${rate}\n          visitors: ${visitors}`);
	expect(problemsOf(withRate(700, 7_000))).toMatchObject([
		{ marked: "700", message: expect.stringMatching(/700 visitors .* about 600 at its maxUtilisation of 80%/) },
	]);
	expect(problemsOf(withRate(590, 5_900))).toEqual([]);
	expect(problemsOf(withRate(700, 100).replace("4s crash", "0.1s crash"))).toEqual([]);
	expect(problemsOf(withRate(700, 7_000).replace("role: web\n", "role: web\n    cores: 2\n"))).toEqual([]);
});

test("large jitter on a FIFO link is marked, and the advice gives the expected quarter of timeouts", () => {
	const text = `id: jitter
title: Timeouts
shows: A quarter of the answers take longer than the timeout.
duration: 10s
nodes:
  - { name: crowd, services: [{ service: crowd, config: { target: web, visitors: 300, ratePerSecond: 50, timeout: 2s } }] }
  - { name: web, services: [{ service: web-server }] }
links:
  - { between: [crowd, web], latency: 1ms, backward: { latency: 500ms, jitter: uniform 2s } }
checks:
  - { id: quarter, expression: errors of visit <= 100, shows: About 75 of 300 time out. }
`;
	expect(problemsOf(text)).toMatchObject([
		{ marked: "uniform 2s", line: 9, message: expect.stringMatching(/from web to crowd.*head-of-line.*fifo: false/) },
	]);
	expect(runPlan(labPlan("jitter", {}, text), 1).failed).toEqual(["quarter"]);
	const advised = text.replace("latency: 1ms", "latency: 1ms, fifo: false");
	expect(problemsOf(advised)).toEqual([]);
	expect(runPlan(labPlan("jitter", {}, advised), 1).failures).toEqual([]);
	expect(problemsOf(text.replace("uniform 2s", "constant 2s"))).toEqual([]);
});

/** A short lab with a group for each entry of `services`, and an idle node. */
function labOf(services: readonly string[], count = 1): string {
	const nodes = services.map(
		(service, index) => `  - { name: "n${index}-{n}", count: ${count}, services: [{ service: ${service} }] }\n`,
	);
	return `id: a\ntitle: a\nshows: a\nduration: 200ms\nnodes:\n${nodes.join("")}  - name: idle\nlinks:\n  - { between: [n*, [n*, idle]], latency: 1ms }\n`;
}

test.each([...registry.keys()])("the check warns about %s alone exactly if it would fail at boot", (service) => {
	const { plan, problems } = checkLab({ text: labOf([service]), services: registry.values() });
	const hasFailed = plan !== undefined && runPlan(plan, 1).failed.length > 0;
	expect(
		problems.some(({ severity, message }) => severity === "warning" && message.startsWith(`${service} needs`)),
	).toBe(hasFailed);
});

test("a missing service is named once for a group, until the lab has it", () => {
	expect(problemsOf(labOf(["jobs"], 3))).toMatchObject([
		{ marked: "jobs", message: expect.stringContaining("jobs needs a node with the service store") },
	]);
	expect(problemsOf(labOf(["jobs", "store"]))).toEqual([]);
	expect(problemsOf(labOf(["pair"], 2))).toMatchObject([{ message: expect.stringContaining("pair-database") }]);
	expect(problemsOf(labOf(["cart-server, config: { carts: memory }"]))).toEqual([]);
});

test.each([
	{ visitors: 1_700, line: "7s crash balancer", isWarned: false },
	{ visitors: 1_000, line: "4s crash balancer", isWarned: false },
	{ visitors: 1_000, line: "7s crash balancer", isWarned: true },
])("with $visitors visitors, $line has a warning exactly if no check notices it", ({ visitors, line, isWarned }) => {
	const text = edit(
		templateText("empty"),
		{ kind: "addReadyPart", part: "web-tier" },
		{ kind: "set", path: ["nodes", 0, "services", 0, "config", "visitors"], value: visitors },
		{ kind: "addScenario", lines: [line] },
	);
	const warning = { marked: line, message: expect.stringContaining("the last visitor arrives at about 5.9 s") };
	expect(problemsOf(text)).toMatchObject(isWarned ? [warning] : []);
	expect(runPlan(labPlan("built", {}, text), 1).failed).toEqual(isWarned ? [] : ["served"]);
});
