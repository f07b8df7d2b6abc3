import { describe, expect, test } from "vitest";
import type { LabEdit, PartKind } from "../../../src/lab-editor/model.ts";
import { paletteParts } from "../../../src/lab-editor/palette/palette.ts";
import { starterPath, starterSource } from "../../../src/lab-editor/palette/program-template.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { edit, linksOf, templateText } from "./editing.ts";

const empty = templateText("empty");
const add = (part: PartKind): LabEdit => ({ kind: "addPart", part });
const link = (a: string, b: string): LabEdit => ({ kind: "connect", between: [a, b] });
const addService = (node: number, service: string): LabEdit => ({ kind: "addService", path: ["nodes", node], service });
const visitsSucceed = ["errors of visit == 0", "throughput of visit >= 50"];

/** The expressions that do not pass in a short run, and program errors. */
function failuresOf(text: string, expressions: readonly string[]): readonly string[] {
	const checked = edit(text, ...expressions.map((expression): LabEdit => ({ kind: "addCheck", expression })));
	const plan = labPlan("built", { untilUs: 1_500_000 }, attachFiles(checked, new Map([[starterPath, starterSource]])));
	return runPlan(plan, 1).failures.map((id) => plan.checks.find((check) => check.id === id)?.expression ?? id);
}

test.each<readonly PartKind[]>([
	["client", "balancer", "server", "server", "server"],
	["server", "client", "server", "balancer", "server"],
	["balancer", "server", "server", "server", "client"],
])("a %s, %s, %s, %s and %s serve visitors once they are connected", (...parts) => {
	const servers = ["web-1", "web-2", "web-3"];
	const text = edit(
		empty,
		...parts.map(add),
		...servers.map((server) => link(server, "balancer")),
		link("crowd", "balancer"),
	);
	expect(
		failuresOf(text, [...visitsSucceed, ...servers.map((server) => `requests http.request to ${server} >= 10`)]),
	).toEqual([]);
});

const site = [add("client"), add("server"), link("crowd", "web-1")];
const builds: { readonly [item: string]: readonly [edits: readonly LabEdit[], expressions: readonly string[]] } = {
	client: [[...site, add("client"), link("crowd-2", "web-1")], ["throughput of visit at crowd-2 >= 50"]],
	server: [site, visitsSucceed],
	backend: [
		[...site, add("backend"), link("web-1", "backend")],
		[...visitsSucceed, "requests http.request to backend >= 10"],
	],
	balancer: [
		[add("client"), add("balancer"), add("server"), link("crowd", "balancer"), link("balancer", "web-1")],
		visitsSucceed,
	],
	group: [
		[add("group"), add("client"), add("balancer"), link("crowd", "balancer"), link("balancer", "web-2")],
		[...visitsSucceed, "requests http.request to web-3 >= 10"],
	],
	database: [
		[...site, add("database"), link("web-1", "db-1")],
		[...visitsSucceed, "delivered to db-1 >= 50"],
	],
	raft: [
		[
			add("raft"),
			add("raft"),
			add("raft"),
			add("client"),
			link("crowd", "db-1"),
			link("crowd", "db-2"),
			link("crowd", "db-3"),
		],
		["errors of store-load.request == 0", "dropped == 0"],
	],
	monitor: [
		[...site, add("monitor"), link("monitor", "web-1"), link("crowd", "monitor")],
		["errors of ping == 0", "delivered ping.echo to crowd >= 1"],
	],
	program: [[add("program")], ["delivered to node-3 >= 4", "dropped == 0"]],
	switch: [
		[add("client"), add("server"), add("switch"), link("crowd", "switch"), link("switch", "web-1")],
		visitsSucceed,
	],
	region: [
		[
			add("region"),
			add("region"),
			add("client"),
			add("server"),
			link("crowd", "region-1"),
			link("region-2", "web-1"),
			link("region-1", "region-2"),
		],
		[...visitsSucceed, "p50 of visit at @region-1 >= 80ms"],
	],
	crowd: [[add("server"), add("raft"), link("web-1", "db-1"), addService(1, "crowd")], visitsSucceed],
	"web-server": [[add("client"), add("raft"), addService(1, "web-server"), link("crowd", "db-1")], visitsSucceed],
	store: [
		[add("group"), addService(0, "store")],
		["holds raft.electionSafety", "dropped == 0"],
	],
	elections: [
		[add("server"), add("server"), addService(0, "elections"), addService(1, "elections")],
		["holds election.oneLeaderARound", "dropped == 0"],
	],
	"cart-server": [
		[...site, addService(1, "cart-server")],
		["errors of carts.add == 0", "noClientErrors"],
	],
};

test.each([...new Set([...paletteParts.map(({ kind }) => kind), ...Object.keys(builds)])])(
	"the palette's %s works without typing",
	(item) => {
		const [edits = [], expressions = []] = builds[item] ?? [];
		expect(failuresOf(edit(empty, ...edits), expressions)).toEqual([]);
	},
);

test("carts behind a balancer work when one server after the other gets them", () => {
	const parts = [
		add("client"),
		add("balancer"),
		add("server"),
		add("server"),
		link("crowd", "balancer"),
		link("balancer", "web-1"),
		link("balancer", "web-2"),
	];
	expect(
		failuresOf(edit(empty, ...parts, addService(2, "cart-server"), addService(3, "cart-server")), ["noClientErrors"]),
	).toEqual([]);
});

test("connecting a client elsewhere keeps a target that it can reach", () => {
	expect(edit(empty, ...site, add("balancer"), link("crowd", "balancer"))).toContain("target: web-1");
});

test("a server added beside a group is not captured by the group's links", () => {
	const text = edit(templateText("web-service"), add("server"), add("group"));
	expect(linksOf(text)).toEqual(linksOf(templateText("web-service")));
});

test("a configured web service is not replaced by another", () => {
	expect(() => edit(templateText("web-service"), addService(1, "web-server"))).toThrow(/^in-use/);
});

describe.each(labTemplates.filter(({ id }) => id !== "empty"))("the template $id", ({ text: ownText, files }) => {
	const text = attachFiles(ownText, files);
	test("passes its checks, and each variant breaks its check", () => {
		const { checks, variants } = describeLab(text);
		expect(checks.length).toBeGreaterThan(0);
		expect(runPlan(labPlan("template", {}, text), 1).failures).toEqual([]);
		for (const { id, breaks } of variants)
			expect(runPlan(labPlan("template", { variant: id }, text), 1).failed).toContain(breaks);
	});
});
