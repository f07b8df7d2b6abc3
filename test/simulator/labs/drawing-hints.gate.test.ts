/** A lab's `drawing` section: its compilation, its survival in the editor and in sessions, and all that it leaves alone. */

import { expect, test } from "vitest";
import { parse } from "yaml";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { applyEdit } from "../../../src/lab-editor/edits/apply-edit.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { identifyBatch } from "../../../src/main/batch/identity.ts";
import { completePlan } from "../../../src/main/run/complete-plan.ts";
import { embedLabs } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { compileLab, type LabOverrides } from "../../../src/shared/lab/compile.ts";
import { withoutPresentation } from "../../../src/shared/lab/presentation-text.ts";
import { toStoredPlan } from "../../../src/shared/plan/plan.ts";
import { labIds, labText } from "../../support/runs/lab-run.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

const plainLab = `id: hints
title: Hints
shows: Hints.
duration: 1s
parameters:
  - { name: servers, title: Servers, type: integer, default: 3, min: 1, max: 5 }
regions:
  - { name: new-york, latency: 1ms }

nodes:
  - { name: door, region: new-york, services: [{ service: echo }] }
  - { name: "web-{n}", count: "\${servers}", services: [{ service: echo }] }
  - { name: web-spare, services: [{ service: echo }] }
links:
  - { between: [door, web-*], latency: 1ms }
`;
const section = `
# From the top.
drawing:
  rows: ["@new-york", [web-spare, web-3], web-*]

  fold: { Nodes: web-spare }
  groups: { Front: [door] }
  wiring: false
`;
const hintedLab = plainLab + section;

const compile = (text: string, overrides: LabOverrides = {}) =>
	compileLab({ text, fileName: "lab.yaml", services: registry.values(), overrides });

test("a node stays in the first row that names it, and a title keeps its case", () => {
	const { tiers, groups } = outlineLab(compile(hintedLab).plan, captionsByName);
	expect(tiers).toEqual({ kind: "rows", nodes: [[0], [4, 3], [1, 2]] });
	expect(groups).toMatchObject([
		{ title: "Nodes", nodes: [4], isFolded: true },
		{ title: "Front", nodes: [0], isFolded: false },
		{ title: "New York", nodes: [0], region: 0 },
	]);
});

test("a member that a smaller group lacks is left out without a warning", () => {
	const { plan, warnings } = compile(hintedLab, { parameters: { servers: "1" } });
	expect(plan.drawing?.tiers?.nodes).toEqual([[0], [2], [1]]);
	expect(warnings).toEqual([]);
});

test("a lab's group unfolds the nodes that a service would fold", () => {
	const text = withoutPresentation(labText("shopping-cart"));
	const groupsOf = (lab: string) => outlineLab(compile(lab).plan, captionsByName).groups;
	expect(groupsOf(text)).toMatchObject([{ title: "Database", isFolded: true }]);
	expect(groupsOf(`${text}drawing: { groups: { Raft: db-* } }`)).toMatchObject([{ title: "Raft", isFolded: false }]);
});

test.each([
	["dor", /ignores dor: there is no such node.*door/],
	["new-york", /write "@new-york"/],
	['"@newyork"', /no such region.*new-york/],
])("the unknown target %s gets a warning", (target, message) => {
	expect(compile(`${plainLab}drawing: { rows: [${target}] }`).warnings).toEqual([expect.stringMatching(message)]);
});

test.each([
	["{ rows: [door], columns: [door] }", 'either "rows" or "columns"'],
	["{ fold: [door] }", "expected titles with their nodes"],
	['{ fold: { "": door } }', "expected a title"],
	["{ wiring: always }", "expected true or false"],
	["{ row: [door] }", 'unknown key "row"'],
])("the section %s is refused", (drawing, message) => {
	expect(() => compile(`${plainLab}drawing: ${drawing}`)).toThrow(message);
});

const repeated = (entry: string, count: number): string => `[${Array(count).fill(entry).join(", ")}]`;

test("too many rows, or too many names in a row, are refused with the limit", () => {
	expect(() => compile(`${plainLab}drawing: { rows: ${repeated("door", 33)} }`)).toThrow("at most 32 entries");
	expect(() => compile(`${plainLab}drawing: { rows: [${repeated("door", 1_025)}] }`)).toThrow("at most 1024");
});

test("patterns past the limit are ignored with one warning, and the lab still opens", () => {
	const rows = `[${repeated("web-*", 1_024)}, ${repeated("web-*", 1_024)}, door]`;
	const { plan, warnings } = compile(`${plainLab}drawing: { rows: ${rows}, fold: { Door: door } }`);
	expect(warnings).toEqual([expect.stringMatching(/ignores web-\* and all that follows: .* at most 4,096 nodes/)]);
	expect(plan.drawing).toEqual(compile(`${plainLab}drawing: { rows: [web-*], fold: { Door: door } }`).plan.drawing);
});

test("a session stores the plan without hints, and gets them back from its lab", () => {
	const overrides = { parameters: { servers: "5" }, freePlay: true };
	const { plan } = compile(hintedLab, overrides);
	expect(toStoredPlan(plan)).toEqual(compile(plainLab, overrides).plan);
	expect(completePlan(toStoredPlan(plan), hintedLab)).toEqual(plan);
	const forged = { ...toStoredPlan(plan), nodes: plan.nodes.slice(0, 2) };
	expect(completePlan(forged, hintedLab).drawing).toBeUndefined();
});

test("batches continue wherever the section is inserted, but not after another change", () => {
	const identityOf = (text: string) => identifyBatch("sweep", { labText: text, options: null });
	const inMiddle = plainLab.replace("\nnodes:", `${section}\nnodes:`);
	for (const text of [hintedLab, inMiddle, `${plainLab}drawing: { rows: [door] }\n`])
		expect(identityOf(text)).toEqual(identityOf(plainLab));
	expect(identityOf(`${hintedLab}exploreRaces: true\n`)).not.toEqual(identityOf(plainLab));
});

test.each(labIds)("the text of %s loses exactly its hints and its card", (lab) => {
	const { drawing: _drawing, card: _card, ...rest } = parse(labText(lab));
	expect(parse(withoutPresentation(labText(lab)))).toEqual(rest);
});

test("an assignment holds a built-in lab without its hints and card, and a teacher's lab as written", () => {
	const { lesson } = readCachedLesson("load-balancer");
	const { drawing, card, ...released } = parse(labText("front-door"));
	expect([drawing, card]).not.toContain(undefined);
	expect(parse(embedLabs(lesson).labs?.["front-door"] ?? "")).toEqual(released);
	expect(embedLabs({ ...lesson, labs: { "front-door": hintedLab } }).labs?.["front-door"]).toBe(hintedLab);
});

const rows = ["@new-york", ["web-spare", "web-3"], "web-*"];

test.each<[LabEdit, object]>([
	[{ kind: "rename", path: ["regions", 0], name: "ohio" }, { rows: rows.with(0, "@ohio") }],
	[
		{ kind: "rename", path: ["nodes", 1], name: "app" },
		{ rows: ["@new-york", ["web-spare", "app-3"], ["app-*", "web-spare"]] },
	],
	[{ kind: "setCount", path: ["nodes", 0], count: 2 }, { groups: { Front: ["door-*"] } }],
	[
		{ kind: "removeVertex", name: "web-spare" },
		{ rows: rows.with(1, ["web-3"]), fold: undefined },
	],
	[{ kind: "removeVertex", name: "new-york" }, { rows: rows.slice(1) }],
	[{ kind: "move", name: "door", position: [0.5, 0.5] }, { rows: undefined }],
])("the hints follow the edit %j", (edit, changes) => {
	const result = applyEdit(hintedLab, edit);
	if (!result.isApplied) throw new Error(result.message);
	expect(parse(result.text).drawing).toEqual({ ...parse(hintedLab).drawing, ...changes });
	expect(compile(result.text).warnings).toEqual([]);
});
