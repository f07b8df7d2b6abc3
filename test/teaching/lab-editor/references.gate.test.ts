import { expect, test } from "vitest";
import { fieldGroups } from "../../../src/lab-editor/forms/fields.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { catalogue, edit, linksOf, outlineOf, templateText } from "./editing.ts";

const lab = `id: lab
title: Lab
shows: The visit of web-1.
duration: 10s
parameters:
  - { name: victim, title: Victim, type: choice, choices: [web-1, web-2], default: web-1 }
regions:
  - { name: east, latency: 1ms }
nodes:
  - { name: visit, role: client, services: [{ service: crowd, config: { target: door } }] }
  - { name: door, services: [{ service: balancer, config: { servers: [web-*, spare], weights: { web-1: 2, spare: 1 } } }] }
  - { name: "web-{n}", count: 3, region: east, services: [{ service: web-server }] }
  - { name: spare, services: [{ service: web-server }] }
links:
  - { between: [visit, door], latency: 1ms }
  - { between: [door, ["@east", spare]], latency: 2ms } # inside
story:
  - 1s crash \${victim} # first
  - 2s cut door->web-2
  - 3s partition {visit door} {@east}
  - 3s to 4s pause one of web-*
  - 5s ask visit "visit"
  - 6s when requests to door >= 1 after crash web-2 wait 1ms then cut door web-* for 1s
  - 7s every 1s 2 times slow disk web-3 10x for 500ms
checks:
  - { id: served, expression: errors of visit at visit == 0 after crash web-1 + 1s, shows: Served. }
variants:
  - id: other
    title: Other
    breaks: served
    parameters: { victim: web-2 }
    services: [{ nodes: web-*, service: web-server, config: { meanWork: 1ms } }]
    links: [{ between: [door, spare], loss: 1% }]
`;

const rename = (section: string, index: number, name: string): LabEdit => ({
	kind: "rename",
	path: [section, index],
	name,
});
const remove = (section: string, index: number): LabEdit => ({ kind: "remove", path: [section, index] });
const disconnect = (a: string, b: string): LabEdit => ({ kind: "disconnect", between: [a, b] });

test("renaming a group updates patterns, members, weights, parameter choices and variants, but not prose", () => {
	expect(edit(lab, rename("nodes", 2, "app"))).toBe(lab.replaceAll(/web-(?=[\d*{])(?!1\.)/g, "app-"));
});

test("renaming a node leaves spans and questions of the same name alone", () => {
	const text = edit(lab, rename("nodes", 0, "guest"));
	expect(text).toContain('5s ask guest "visit"');
	expect(text).toContain("errors of visit at guest == 0");
	expect(labPlan("lab", {}, text).story[2]?.line).toContain("{guest door}");
});

test.each([
	["nodes", 1, "door", "gate"],
	["regions", 0, "east", "west"],
	["parameters", 0, "victim", "unlucky"],
	["checks", 0, "served", "answered"],
])("renaming one of the %s updates every reference", (section, index, from, to) => {
	expect(edit(lab, rename(section, index, to))).toBe(lab.replaceAll(from, to));
});

test("a pattern does not capture a node that is renamed to fit it", () => {
	const withoutSinglePatterns = edit(lab, remove("story", 5));
	const text = edit(withoutSinglePatterns, rename("nodes", 0, "web-client"));
	expect(text).toContain("servers: [web-1, web-2, web-3, spare]");
	expect(text).toContain("pause one of web-1 web-2 web-3");
	expect(text.match(/nodes: web-[\d*], service: web-server/g)).toEqual(
		[1, 2, 3].map((number) => `nodes: web-${number}, service: web-server`),
	);
	expect(() => edit(lab, rename("nodes", 0, "web-client"))).toThrow(/^in-use/);
});

test.each([
	["name-taken", rename("nodes", 0, "web-2")],
	["name-taken", rename("nodes", 0, "east")],
	["invalid-value", rename("nodes", 0, "my node")],
	["in-use", remove("parameters", 0)],
	["exists", { kind: "connect", between: ["web-1", "door"] }],
	["invalid-value", { kind: "setCount", path: ["nodes", 2], count: 0 }],
] as const)("an edit is refused as %s: %j", (code, refused) => {
	expect(() => edit(lab, refused)).toThrow(new RegExp(`^${code}`));
});

test("removing a node removes it from links, lists and variants", () => {
	const text = edit(lab, remove("nodes", 3));
	expect(text).not.toContain("spare");
	expect(labPlan("lab", { variant: "other" }, text).links).toHaveLength(7);
});

test("commands and settings that name a removed node become errors", () => {
	expect(() => labPlan("lab", {}, edit(lab, remove("nodes", 1)))).toThrow(/target must be[\s\S]*"door"/);
});

test("links to the nodes of a region outlive the region", () => {
	expect(linksOf(edit(lab, remove("regions", 0)))).toEqual(linksOf(lab).filter((link) => !link.includes("east")));
});

test("a node that becomes a group keeps its links for all members", () => {
	const text = edit(lab, { kind: "setCount", path: ["nodes", 3], count: 2 });
	expect(linksOf(text).filter((link) => link.includes("spare"))).toEqual(["door spare-1", "door spare-2"]);
	expect(labPlan("lab", { variant: "other" }, text).nodes[1]?.services[0]?.config).toMatchObject({
		servers: ["web-*", "spare-1"],
	});
});

test("disconnecting one pair of a pattern keeps the other pairs and their settings", () => {
	const text = edit(lab, disconnect("web-2", "door"));
	expect(text).toContain('{ between: [door, ["web-1", web-3, spare]], latency: 2ms } # inside');
});

test("disconnecting one pair of a mesh creates no duplicate links", () => {
	const mesh = templateText("election");
	const text = edit(mesh, disconnect("node-3", "node-2"));
	expect(linksOf(text)).toEqual(linksOf(mesh).filter((link) => link !== "node-2 node-3"));
	expect(labPlan("mesh", {}, text).links).toHaveLength(5);
});

test("a link to a group of variable size is not split", () => {
	expect(() => edit(templateText("web-service"), disconnect("balancer", "web-2"))).toThrow(/^parameterised/);
});

test("moving a member moves its group, which stops at the border", () => {
	const text = edit(templateText("web-service"), { kind: "move", name: "web-2", position: [0.6, 0.9] });
	expect(text).toContain("positions: { from: [0.6, 0.4], to: [0.6, 1] }");
});

test("injected commands join the scenario in time order, under the key that the lab uses", () => {
	const text = edit(lab, { kind: "addScenario", lines: ["500ms crash spare", "2s heal all", "9s restart spare"] });
	const expected = lab
		.replace("story:\n", "story:\n  - 500ms crash spare\n")
		.replace("web-2\n  - 3s", "web-2\n  - 2s heal all\n  - 3s")
		.replace("checks:", "  - 9s restart spare\nchecks:");
	expect(text).toBe(expected);
});

test("commands injected in a variant change only that variant", () => {
	const text = edit(lab, { kind: "addScenario", lines: ["9s crash spare"], variant: "other" });
	expect(labPlan("lab", {}, text)).toEqual(labPlan("lab", {}, lab));
	expect(labPlan("lab", { variant: "other" }, text).story).toEqual([
		...labPlan("lab", { variant: "other" }, lab).story,
		{ atUs: 9_000_000, line: "crash spare" },
	]);
});

test.each([
	["door", "node", "gate"],
	["[door, spare]", "servers", "[gate, spare]"],
	["web-*", "servers", "web-*"],
])("the client's target %s is edited as %s, and survives other edits", (target, kind, expected) => {
	const text = edit(lab.replace("target: door", `target: ${target}`), rename("nodes", 1, "gate"), {
		kind: "connect",
		between: ["visit", "spare"],
	});
	expect(text).toContain(`{ target: ${expected} }`);
	const outline = outlineOf(text);
	const client = outline.entries.find(({ label }) => label === "visit");
	const fields = fieldGroups(outline, client, catalogue).flatMap((group) => group.fields);
	expect(fields.find(({ key }) => key === "target")?.type.kind).toBe(kind);
});

test("renaming a check updates the variant that fixes it", () => {
	expect(edit(labText("github-2018"), rename("checks", 0, "kept"))).toContain("fixes: kept");
});
