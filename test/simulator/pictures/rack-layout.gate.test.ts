/** The geometry of the racks, for clusters of many shapes, judged by what is painted. */

import { expect, test } from "vitest";
import { type Box, centreOf, inflate, isWithin } from "../../../src/drawing/geometry/boxes.ts";
import { drawnTokens } from "../../../src/drawing/topology/flow-painter/shelf-scene.ts";
import { linkLines } from "../../../src/drawing/topology/link-lines.ts";
import { rackArrows } from "../../../src/drawing/topology/racks/rack-arrows.ts";
import { rackTasks } from "../../../src/drawing/topology/racks/rack-tokens.ts";
import { fillRows } from "../../../src/drawing/topology/racks/row-scene.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import { describeStartingScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { computerStrings } from "../../../src/os/shell/view/computer/strings.ts";
import { hitTest } from "../../../src/renderer/features/run/topology/hit-testing.ts";
import { required } from "../../../src/shared/errors.ts";
import type { ComputerState, Handover } from "../../../src/shared/view/computer.ts";
import type { Token } from "../../../src/shared/view/shelves.ts";
import { firstSeeds } from "../../support/depth.ts";
import { layOutRun, paintScene, rackCanvases } from "../../support/drawing/flow-picture.ts";
import { runsThrough } from "../../support/drawing/topology-geometry.ts";
import { expectClear, linkHitPx, overlap } from "./clear-drawing.ts";
import { planOfShape, randomRackScene, randomShape, type Shape } from "./random-racks.ts";

const canvases = Object.values(rackCanvases);
const usual: Shape = { racks: [6, 6, 6], hasRegions: true, cores: 2, nameServers: 3, prefix: "" };

const racksOf = ({ racks }: TopologyLayout) => required(racks, "the racks");

/** No task, copy or symbol covers another, and each arrow stays on the canvas and off all symbols. */
function contentProblems(layout: TopologyLayout, scene: TopologyScene): readonly string[] {
	const symbols = layout.items.flatMap(({ kind, name, body }) => (kind === "node" ? [{ name, box: body }] : []));
	const marks = [...drawnTokens(layout, scene), ...rackTasks(layout, scene)].map(({ description, box }) => ({
		name: description,
		box,
	}));
	const solids: readonly { readonly name: string; readonly box: Box }[] = [...symbols, ...marks];
	const problems = solids.flatMap(({ name, box }, index) => [
		...(isWithin(box, layout.size) && box.right > box.left ? [] : [`${name} has no room`]),
		...solids.slice(0, index).flatMap((other) => (overlap(box, other.box) ? `${name} overlaps ${other.name}` : [])),
	]);
	for (const { kind, points } of rackArrows(racksOf(layout), fillRows(layout, scene), scene)) {
		if (!points.every(({ x, y }) => isWithin({ left: x, right: x, top: y, bottom: y }, layout.size)))
			problems.push(`a ${kind} arrow leaves the canvas`);
		for (const { name, box } of solids)
			if (runsThrough(points, inflate(box, -1))) problems.push(`a ${kind} arrow runs through ${name}`);
	}
	return problems;
}

test.each(firstSeeds(30, 500))("the racks of the random cluster of seed %i are clear at both sizes", (seed) => {
	const choices = new Choices(seed);
	const plan = planOfShape(randomShape(choices));
	const scene = randomRackScene(plan, choices);
	const scenes = [scene, { ...scene, partition: choices.split([...plan.nodes.keys()]) }];
	const expanded = new Set(choices.oneIn(3) ? plan.nodes.keys() : []);
	const layouts = canvases.map((size) => layOutRun(plan, size, { expanded }));
	for (const layout of layouts) {
		expectClear(layout, scenes);
		expect(contentProblems(layout, scene)).toEqual([]);
	}
	const [first, second] = layouts.map((layout) => {
		const places = [...racksOf(layout).machines.values()].map(({ box }) => box);
		const rankOn = (side: "left" | "top", box: Box): number => places.filter((other) => other[side] < box[side]).length;
		return places.map((box) => [rankOn("left", box), rankOn("top", box)]);
	});
	expect(first, "the arrangement").toEqual(second);
});

test.each([
	{ racks: [6, 6, 6], hasCells: false },
	{ racks: [10, 10, 10, 10, 10], hasCells: true },
	{ racks: Array.from({ length: 10 }, () => 50), hasCells: true },
])("racks of $racks machines fit both windows at full size, and a click on a name hits its rack", (shape) => {
	const plan = planOfShape({ ...usual, ...shape });
	for (const size of canvases) {
		const layout = layOutRun(plan, size);
		const { form, racks } = racksOf(layout);
		expect({ size: layout.size, hasCells: form === "cells" }).toEqual({ size, hasCells: shape.hasCells });
		const hits = racks.map(({ title }) => hitTest(layout, { x: title.left + 10, y: centreOf(title).y }, linkHitPx));
		// The group also has the rack's name server, which is drawn elsewhere.
		const groups = racks.map((_, rack) => [...plan.nodes.keys()].filter((node) => plan.nodes[node]?.region === rack));
		expect(hits).toMatchObject(groups.map((nodes) => ({ kind: "group", group: { nodes } })));
		expect(hits.filter((hit) => hit !== undefined && "first" in hit)).toEqual([]);
	}
});

test.each(["active", "done", "new"] as const)("a row shows up to six blocks, and always one that is %s", (state) => {
	const plan = planOfShape(usual);
	const node = plan.nodes.findIndex(({ name }) => name === "a1");
	const copies = Array.from({ length: 8 }, (_, slot): Token => {
		const text = String(slot + 11);
		return { slot, text, state: slot === 7 ? state : "held", legend: "copy", description: text, event: slot };
	});
	const computer = {
		machines: [{ node, tasks: [], copies }],
		file: undefined,
		handovers: [],
		command: undefined,
		voteless: [],
	};
	for (const size of canvases) {
		const { texts } = paintScene(layOutRun(plan, size), { ...describeStartingScene(plan, "up"), computer });
		const numbers = texts.map(({ text }) => text).filter((text) => /^\+?\d+$/.test(text));
		// In the narrow canvas, the gap before the count takes the room of the sixth.
		const last = size === rackCanvases["1024x768"] ? ["18", "+3"] : ["15", "18", "+2"];
		expect(numbers).toEqual(["11", "12", "13", "14", ...last]);
	}
});

test.each([[[6, 6, 6]], [[50, 50]]])("in racks of %j machines, each cut link is drawn, and no other", (racks) => {
	const plan = planOfShape({ ...usual, racks });
	const layout = layOutRun(plan, rackCanvases["1024x768"]);
	const intact = describeStartingScene(plan, "up");
	expect(linkLines(layout, intact)).toEqual([]);
	for (const [link, { a }] of plan.links.entries()) {
		const cut = { state: "cut", forward: "cut", backward: "cut", text: "" } as const;
		const lines = linkLines(layout, { ...intact, links: intact.links.with(link, cut) });
		const { x, y, radius, item } = required(layout.vertices[a], "the link's end");
		const near = item.kind === "folded" ? item.body : inflate({ left: x, right: x, top: y, bottom: y }, radius);
		expect(
			lines.map(({ points }) => runsThrough(points, inflate(near, 1))),
			`link ${link}`,
		).toEqual([true]);
	}
});

/** The texts of a picture in which only a2 has a copy of a file of one block. */
function textsWithFile(name: string, handovers: readonly Omit<Handover, "from" | "to">[] = []): readonly string[] {
	const plan = planOfShape(usual);
	const node = plan.nodes.findIndex((each) => each.name === "a2");
	const copy: Token = { slot: 0, text: name, state: "held", legend: "copy", description: name, event: 0 };
	const computer: ComputerState = {
		machines: [{ node, tasks: [], copies: [copy] }],
		file: { name, extent: "in 1 block", tokens: [], isOneBlock: true, note: { texts: [], tone: "plain" } },
		handovers: handovers.map((handover) => ({ ...handover, from: node - 1, to: node })),
		voteless: [],
		command: undefined,
	};
	const layout = layOutRun(plan, rackCanvases["1280x720"]);
	return paintScene(layout, { ...describeStartingScene(plan, "up"), computer }).texts.map(({ text }) => text);
}

test("the card and a copy show the file's path, and cut a long one at the front", () => {
	const pathsIn = (name: string): readonly string[] => textsWithFile(name).filter((text) => text.includes("notes"));
	expect(pathsIn("docs/notes.txt")).toEqual(["docs/notes.txt", "docs/notes.txt in 1 block"]);
	expect(pathsIn("distributed-operating-systems/the-first-lecture/docs/notes.txt")).toEqual([
		"…/docs/notes.txt",
		"…/the-first-lecture/docs/notes.txt",
	]);
});

test("the note after a copy is about that copy, or names the task", () => {
	const notes = computerStrings.tasks.resumed(14);
	const namedNotes = computerStrings.tasks.named("primes", notes, true);
	const takeover = { kind: "takeover", notes, namedNotes, description: "" } as const;
	const copy = { kind: "copy", notes: ["new copy"], description: "" } as const;
	const notesOf = (...handovers: readonly Omit<Handover, "from" | "to">[]): readonly string[] =>
		textsWithFile("notes.txt", handovers).filter((text) => /step|resumed|copy/.test(text));
	expect(notesOf(takeover)).toEqual(["task resumed"]);
	expect(notesOf(takeover, copy)).toEqual(["new copy"]);
});

test("each name server has its own name under it, and those that are down are counted", () => {
	const plan = planOfShape(usual);
	const intact = describeStartingScene(plan, "up");
	const nameServers = [...plan.nodes.keys()].filter((node) => plan.nodes[node]?.role === "names");
	const nodes = intact.nodes.map((look, node) =>
		node === nameServers[0] ? { ...look, state: "down" as const } : look,
	);
	for (const size of canvases) {
		const layout = layOutRun(plan, size);
		const card = required(racksOf(layout).header.nameServers, "the card");
		const texts = paintScene(layout, { ...intact, nodes }).texts.filter(({ box }) => overlap(box, card));
		const under = nameServers.map((node) => {
			const { x, y } = required(layout.vertices[node], "the bead");
			return texts.find(({ box }) => box.left < x && x < box.right && box.top > y)?.text;
		});
		expect(under).toEqual(["names-1", "names-2", "names-3"]);
		expect(texts.map(({ text }) => text)).toContain("1 down");
	}
});

test("a name server without a vote says so, unless it is down", () => {
	const plan = planOfShape(usual);
	const voteless = [plan.nodes.findIndex(({ name }) => name === "names-1")];
	const computer = { machines: [], file: undefined, handovers: [], command: undefined, voteless };
	const scene = describeStartingScene(plan, "up");
	const countNotes = (state: "up" | "down", size: (typeof canvases)[number]): number => {
		const nodes = scene.nodes.map((look) => ({ ...look, state }));
		const { texts } = paintScene(layOutRun(plan, size), { ...scene, nodes, computer });
		return texts.filter(({ text }) => text.includes("vote")).length;
	};
	for (const size of canvases) expect([countNotes("up", size), countNotes("down", size)]).toEqual([1, 0]);
});
