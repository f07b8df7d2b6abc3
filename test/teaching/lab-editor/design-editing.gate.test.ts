// Also runs under Wine.
/** The lab editor within the rules of a design task. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { checkLab } from "../../../src/lab-editor/advice/check-lab.ts";
import { linkableTo, proposeLinks } from "../../../src/lab-editor/edits/design-edits.ts";
import type { LabEdit } from "../../../src/lab-editor/model.ts";
import { mapsAt, rawAt } from "../../../src/lab-editor/raw-data.ts";
import { registry } from "../../../src/os/registry.ts";
import { placeFinderOf } from "../../../src/renderer/features/lab-editor/plan-moves.ts";
import { buildScene } from "../../../src/renderer/features/lab-editor/plan-scene.ts";
import { DesignEditing } from "../../../src/renderer/features/lab-editor/state/design-editing.ts";
import { strings } from "../../../src/renderer/strings.ts";
import { readTask, startingDesign } from "../../../src/shared/design/task.ts";
import { required } from "../../../src/shared/errors.ts";
import { designs, taskLab } from "../../support/teaching/design-task.ts";
import { catalogue, outlineOf } from "./editing.ts";

const task = taskLab
	.replace("[balancer.retries]", "[balancer.retries, web-server.work]")
	.replace(
		"  parts:\n",
		"  parts:\n    - { id: pair, title: Pair, max: 1, node: { services: [{ service: pair }] } }\n",
	);
const addWeb: LabEdit = { kind: "addReadyPart", part: "web" };

const open = (text = startingDesign(task)): DesignEditing => new DesignEditing(text, readTask(task), catalogue);
const entries = ({ state }: DesignEditing, section: string) =>
	mapsAt(outlineOf(state.text).data, [section]).map(({ value }) => value);
const setting = (node: number, key: string, input: string): LabEdit => ({
	kind: "setField",
	path: ["nodes", node, "services", 0, "config", key],
	type: { kind: "yaml" },
	input,
});

function check(editing: DesignEditing): void {
	editing.setProblems(checkLab({ text: editing.state.text, services: registry.values() }).problems);
}

test("a part lands in the region of the last machine, and nothing else changes", () => {
	const editing = open();
	editing.add(addWeb);
	const added = { name: "web-2", role: "web", region: "east", services: [{ service: "web-server" }] };
	expect(entries(editing, "nodes")).toEqual([...entries(open(), "nodes"), added]);
	expect(entries(editing, "links")).toEqual(entries(open(), "links"));
});

test("a part lands in the selected region, and may exceed the budget", () => {
	const editing = open(designs.oneRegion);
	editing.selectNodes(["west"]);
	editing.add(addWeb);
	expect(entries(editing, "nodes").at(-1)).toMatchObject({ name: "web-3", region: "west" });
	expect(editing.design.get().cost).toBe(3);
	editing.document.undo();
	expect(editing.design.get().cost).toBe(2);
});

test("a move to another region adds no link between the regions", () => {
	const editing = open(designs.oneRegion);
	editing.move([{ kind: "setRegion", names: ["web-2"], region: "west" }], ["web-2"]);
	expect(editing.state.text).toBe(designs.right);
});

test("a new link has the task's values, and follows a rename and a removal", () => {
	const editing = open(designs.oneRegion);
	expect(linkableTo(required(editing.reviewed, "the design"), "web-1")).toEqual(["web-2"]);
	editing.connect(["web-1", "web-2"]);
	editing.apply({ kind: "rename", path: ["nodes", 3], name: "spare" });
	expect(entries(editing, "links").at(-1)).toEqual({ between: ["web-1", "spare"], latency: "3ms" });
	editing.selectNodes(["spare"]);
	editing.removeSelection();
	expect(entries(editing, "links")).toEqual(entries(open(), "links"));
});

test("a setting changes on all machines of a kind unless that is switched off, and a new machine inherits it", () => {
	const editing = open(designs.right);
	editing.apply(setting(2, "work", "7ms"));
	editing.design.set({ changesAll: false });
	editing.apply(setting(2, "work", "9ms"));
	editing.add(addWeb);
	const work = entries(editing, "nodes").map((node) => rawAt(node, ["services", 0, "config", "work"]));
	expect(work).toEqual([undefined, undefined, "9ms", "7ms", "7ms"]);
});

test.each<[string, LabEdit | LabEdit[], RegExp]>([
	["removing a given node", { kind: "removeVertex", name: "crowd" }, /crowd/],
	["removing a region", { kind: "removeVertex", name: "west" }, /region west/],
	["removing a given link", { kind: "disconnect", between: ["crowd", "door"] }, /crowd and door/],
	["a link between regions", { kind: "connect", between: ["web-1", "web-2"] }, /no link between web-1 and web-2/],
	["leaving the regions", { kind: "setRegion", names: ["web-1"], region: undefined }, /east and west/],
	["moving a given node", { kind: "setRegion", names: ["door"], region: "east" }, /door is given/],
	["a fixed setting", setting(0, "ratePerSecond", "1"), /crowd/],
	["a machine too many", Array(2).fill({ kind: "addReadyPart", part: "pair" }), /at most 1/],
	["a part of the lab editor", { kind: "addReadyPart", part: "raft-cluster" }, /does not offer/],
])("%s is refused with the reason", (_, edit, reason) => {
	const editing = open(designs.right);
	editing.apply(edit);
	expect(editing.state.refusal).toMatch(reason);
	expect(editing.state.text).toBe(designs.right);
});

test("a typed change of something fixed is an error at its line, and blocks no other edit", () => {
	const editing = open(designs.right);
	editing.document.type(designs.tampered);
	expect(editing.apply(addWeb)).toBe(true);
	check(editing);
	const lines = editing.state.problems.map(({ line }) => editing.state.text.split("\n")[line - 1]);
	expect(lines).toEqual([expect.stringContaining("ratePerSecond: 1 ")]);
});

test("a missing required service is reported in the task's terms", () => {
	const editing = open();
	editing.add({ kind: "addReadyPart", part: "pair" });
	check(editing);
	expect(editing.state.problems.map(({ message }) => message)).toEqual([
		expect.stringMatching(/^This machine cannot start without/),
	]);
});

test("the plan marks the given nodes, and those of them that have an open setting", () => {
	expect(["crowd", "door", "web-1"].map((name) => open().noteOn(name))).toEqual(["given", "given, adjustable", ""]);
});

function openBuiltIn(name: string, parts: readonly string[] = []): DesignEditing {
	const text = readFileSync(new URL(`../../../resources/lessons/design-${name}/lab.yaml`, import.meta.url), "utf8");
	const editing = new DesignEditing(startingDesign(text), readTask(text), catalogue);
	const draw = (): void => {
		editing.places = placeFinderOf(buildScene(outlineOf(editing.state.text), { width: 760, height: 560 }));
	};
	draw();
	editing.document.subscribe(draw);
	for (const part of parts) editing.add({ kind: "addReadyPart", part });
	return editing;
}

test("a replaced server keeps its BMC and the settings, and a BMC is offered only the links that it needs", () => {
	const editing = openBuiltIn("failover", ["power", "bmc", "bmc"]);
	editing.apply(setting(2, "guard", "stonith"));
	editing.apply({ kind: "removeVertex", name: "server-1" });
	editing.add({ kind: "addReadyPart", part: "server" });
	expect(entries(editing, "nodes")[2]).toMatchObject({
		name: "server-1",
		services: [{ config: { guard: "stonith" } }, {}],
	});
	expect(proposeLinks(required(editing.reviewed, "the design"), "bmc-1", catalogue)).toEqual(["server-1", "power-1"]);
});

test("a part that is dropped outside the frames joins the nearest region", () => {
	const editing = openBuiltIn("storage");
	editing.add({ kind: "addReadyPart", part: "names", position: [1, 1] }, { region: undefined, covered: [], edits: [] });
	expect(entries(editing, "nodes").at(-1)).toMatchObject({ region: "virginia" });
});

test("a clicked part gets a position in the column of its kind", () => {
	const nodes = entries(openBuiltIn("shop", ["web", "balancer"]), "nodes");
	const xOf = (node: string): number =>
		Number(
			rawAt(
				nodes.find(({ name }) => name === node),
				["position", 0],
			),
		);
	expect(xOf("web-2")).toBeCloseTo(xOf("web-1"), 1);
	expect(xOf("balancer-2")).toBeCloseTo(xOf("balancer-1"), 1);
});

test("a guard without its helper names the task's part", () => {
	const editing = openBuiltIn("failover");
	editing.apply(setting(2, "guard", "lease"));
	check(editing);
	const shown = editing.state.unfinished.map((problem) => strings.editor.fieldProblem(problem, "guard"));
	expect(new Set(shown)).toEqual(new Set(["This choice of “guard” needs the part “Witness”."]));
});

test("the summary of a version has its parts, links and open settings", () => {
	const editing = openBuiltIn("failover");
	expect(editing.summarise(editing.state.text)).toMatch(/^2 × Server, \d links, guard “none”, tokens “ignored”$/);
});
