// Also runs under Wine.
/** A shop that is sketched by mouse: what its cables do, what the editor says about them, and its free play. */
import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { findIdleParts } from "../../../src/lab-editor/advice/idle-parts.ts";
import { findNextSteps } from "../../../src/lab-editor/advice/next-steps.ts";
import { findReferences } from "../../../src/lab-editor/edits/references.ts";
import { canAnswerSetting, targetOptions } from "../../../src/lab-editor/forms/target-options.ts";
import type { LabEdit, PartKind } from "../../../src/lab-editor/model.ts";
import { latencyLabel } from "../../../src/lab-editor/outline.ts";
import { rawAt } from "../../../src/lab-editor/raw-data.ts";
import { registry } from "../../../src/os/registry.ts";
import { selectsNode } from "../../../src/shared/plan/plan-index.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { catalogue, edit, outlineOf, templateText } from "./editing.ts";
import { observeRequests } from "./request-traffic.ts";

const add = (...parts: PartKind[]): LabEdit[] => parts.map((part) => ({ kind: "addPart", part }));
const link = (...pairs: string[]): LabEdit[] =>
	pairs.map((pair) => ({ kind: "connect", between: pair.split(" ") as [string, string] }));
const empty = templateText("empty");
const front = edit(
	empty,
	...add("client", "balancer", "server", "server"),
	...link("crowd balancer", "balancer web-1", "balancer web-2"),
);
const shop = edit(front, ...add("database"), ...link("web-1 db-1", "db-1 web-2"));

const warningsOf = (text: string): readonly string[] =>
	checkLab({ text, services: registry.values() }).problems.map(({ message }) => message);
const idleIn = (text: string) => findIdleParts(outlineOf(text), catalogue);
const configOf = (text: string, node: number) => rawAt(outlineOf(text).data, ["nodes", node, "services", 0, "config"]);

function failsVisits(text: string, ...story: string[]): boolean {
	const checked = edit(text, { kind: "addCheck", expression: "errors of visit == 0" });
	return runPlan(labPlan("sketch", { freePlay: true, untilUs: 3_500_000, story }, checked), 1).failed.length > 0;
}

const takeNextStep = (text: string): string => edit(text, findNextSteps(outlineOf(text), catalogue)[0]!.edit);

test.each<[string, () => string]>([
	["cables", () => shop],
	["the next step", () => takeNextStep(edit(front, ...add("database")))],
	["a switch", () => edit(front, ...add("switch", "database"), ...link("web-1 switch", "switch db-1", "web-2 switch"))],
	[
		"a region",
		() =>
			["web-1", "web-2", "db-1"].reduce(
				(text, name) => edit(text, { kind: "setRegion", names: [name], region: "region-1" }),
				edit(front, ...add("region", "database")),
			),
	],
	[
		"cables from servers that a monitor pings",
		() => edit(front, ...add("monitor", "database"), ...link("monitor web-1", "web-1 db-1", "web-2 db-1")),
	],
])("both servers need the database that they reach by %s", (_, build) => {
	const text = build();
	expect([configOf(text, 2), configOf(text, 3)]).toEqual([{ database: "primary" }, { database: "primary" }]);
	expect(warningsOf(text)).toEqual([]);
	expect([failsVisits(text), failsVisits(text, "500ms crash db-1")]).toEqual([false, true]);
});

test("backends on the servers' switch are called by the servers, and not by each other", () => {
	const cables = link("web-1 switch", "backend switch", "backend-2 switch");
	const text = edit(front, ...add("switch", "backend", "backend"), ...cables);
	expect([2, 4, 5].map((node) => configOf(text, node))).toEqual([
		{ calls: ["backend", "backend-2"] },
		undefined,
		undefined,
	]);
});

test("servers stop using a database that is deleted", () => {
	expect(failsVisits(edit(shop, { kind: "removeVertex", name: "db-1" }))).toBe(false);
});

test("a Raft database behind a web server gets a warning, and its node and link say why", () => {
	const text = edit(front, ...add("raft"), ...link("web-1 db-1"));
	expect(warningsOf(text)).toEqual([expect.stringContaining("web servers cannot use a Raft database")]);
	const reason = {
		cause: "mismatch",
		text: expect.stringMatching(/^web-1 and db-1 cannot work together\. .*“Database”/),
	};
	expect([idleIn(text).ofNode("db-1"), idleIn(text).ofLink("db-1", "web-1")]).toEqual([reason, reason]);
});

test.each([
	["crowd db-1", "crowd and db-1 cannot work together. Neither can use the other."],
	["crowd web-1", "The settings of crowd do not tell it to use web-1."],
])("the cable %s says why it carries nothing", (pair, text) => {
	expect(idleIn(edit(shop, ...link(pair))).ofLink(...(pair.split(" ") as [string, string]))?.text).toBe(text);
});

test("without a client, only parts that cannot work together are marked", () => {
	const idle = idleIn(edit(empty, ...add("balancer", "server", "raft"), ...link("balancer web-1", "web-1 db-1")));
	expect([idle.ofNode("web-1"), idle.ofLink("balancer", "web-1"), idle.ofLink("web-1", "db-1")?.cause]).toEqual([
		undefined,
		undefined,
		"mismatch",
	]);
});

test("a form offers only the nodes that can answer", () => {
	const outline = outlineOf(edit(shop, ...add("backend"), { kind: "addServiceNode", service: "cache" }));
	const offered = (node: number, key: string): readonly string[] =>
		targetOptions(
			outline,
			"servers",
			canAnswerSetting(outline, ["nodes", node, "services", 0, "config", key], catalogue),
		);
	expect(offered(2, "calls")).toEqual(["balancer", "web-1", "web-2", "backend"]);
	expect(offered(0, "target")).toEqual(offered(2, "calls"));
	expect(offered(2, "cache")).toEqual(["cache"]);
	expect(offered(2, "queue")).toEqual([]);
});

test.each<[string, () => string, string]>([
	["single servers", () => shop, "web-3"],
	[
		"a group",
		() => edit(empty, ...add("client", "balancer", "group"), ...link("crowd balancer", "balancer web-1")),
		"web-4",
	],
	["the web tier", () => edit(empty, { kind: "addReadyPart", part: "web-tier" }), "web-5"],
	["the template", () => templateText("web-service"), "web-4"],
	["servers whose first is deleted", () => edit(shop, { kind: "removeVertex", name: "web-1" }), "web-3"],
	["servers whose first is renamed", () => edit(shop, { kind: "rename", path: ["nodes", 2], name: "shop" }), "shop-2"],
	[
		"a server that becomes a group",
		() => edit(shop, { kind: "removeVertex", name: "web-2" }, { kind: "setCount", path: ["nodes", 2], count: 2 }),
		"web-3",
	],
	[
		"a balancer that lists its servers",
		() =>
			edit(shop, { kind: "set", path: ["nodes", 1, "services", 0, "config", "servers"], value: ["web-1", "web-2"] }),
		"web-3",
	],
])("only free play gives %s spares, which serve visitors once they are on", (_, build, spare) => {
	const text = build();
	expect(labPlan("sketch", {}, text).nodes.filter(({ startsOff }) => startsOff)).toEqual([]);
	const story = [`100ms restart ${spare}`];
	const plan = labPlan("sketch", { freePlay: true, story }, text);
	expect(plan.nodes.find(({ startsOff }) => startsOff)?.name).toBe(spare);
	const served = { kind: "addCheck", expression: `requests http.request to ${spare} >= 10` } as const;
	const kept = edit(text, { kind: "keepRun", plan, lines: story, hasScenario: false, reachedUs: 0 }, served);
	expect(runPlan(labPlan("sketch", { untilUs: 3_000_000 }, kept), 1).failures).toEqual([]);
	expect(observeRequests(plan, [plan.nodes[0]!.name], 3_000_000).nodes).toContain(spare);
	expect(failsVisits(text, ...story)).toBe(false);
});

test.each([
	["latency: 10ms", "10 ms"],
	["latency: 10ms, forward: { latency: 100ms }, backward: { latency: 5ms }", "100 ms to b, 5 ms back"],
	["latency: 10ms, backward: { latency: 500us }", "10 ms to b, 500 µs back"],
	["latency: 10ms, forward: { latency: 2ms }, backward: { latency: 2ms }", "2 ms"],
])("a link with %s is labelled %s", (settings, label) => {
	const { edges } = outlineOf(`nodes: [{ name: a }, { name: b }]\nlinks: [{ between: [a, b], ${settings} }]`);
	expect(edges.map(latencyLabel)).toEqual([label]);
});

test("the forms offer every node that a built-in lab names in a setting", () => {
	const refused = globSync("resources/labs/*/lab.yaml").flatMap((file) => {
		const outline = outlineOf(readFileSync(file, "utf8"));
		return findReferences(outline.data, catalogue).flatMap(({ place, path, target }) => {
			const canAnswer = canAnswerSetting(outline, path.slice(0, path.indexOf("config") + 2), catalogue);
			const named = place === "setting" ? outline.vertices.filter((node) => selectsNode(target, node)) : [];
			return named.every(canAnswer) ? [] : `${file}: ${target}`;
		});
	});
	expect(refused).toEqual([]);
});
