/** The small cluster shows every node of every lab legibly, and the states that the kernel has. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { contains, isWithin, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { distance, endOf, startOf } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { nodeIcons } from "../../../src/drawing/node-icons.ts";
import { pagePalette } from "../../../src/drawing/palette.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { crossIcon } from "../../../src/drawing/topology/node-symbol.ts";
import { layOutSmallCluster, type SmallLayout } from "../../../src/drawing/topology/small/small-layout.ts";
import { prepareLines } from "../../../src/drawing/topology/small/small-lines.ts";
import { paintSmallCluster, type SmallPicture } from "../../../src/drawing/topology/small/small-painter.ts";
import { boxesOfSpot } from "../../../src/drawing/topology/small/small-pieces.ts";
import { describeStartingScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { describeSmallScene, hiddenNodes } from "../../../src/renderer/features/run/small-cluster/small-scene.ts";
import { initialRunState, type RunState } from "../../../src/renderer/features/run/state/run-state.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { lineOf, networkPlan, numbered, ringOf, starOf } from "../../support/drawing/network-labs.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { type Moment, runCase } from "./kernel-truth.ts";
import { descendants, labelsOf, parseMarkup } from "./markup.ts";
import { pictureCase } from "./random-cases.ts";

/** Of the side column's content at 1024 by 768 and at 1280 by 720. */
const widthsPx = { plain: [192, 244], withTerminal: [348, 440] };
const heightPx = 215;
/** The column scrolls from here on. */
const heightPxMax = 280;

function pictureOf(plan: Plan, scene: TopologyScene, width: number): SmallPicture {
	const source = { plan, outline: outlineLab(plan, captionsByName), hidden: new Set(hiddenNodes(plan, scene)) };
	const layout = layOutSmallCluster(source, { width, height: heightPx });
	return { layout, scene, lines: prepareLines(plan, layout)(scene) };
}

function paint(picture: SmallPicture): ReturnType<typeof parseMarkup> {
	const surface = new SvgSurface("test");
	paintSmallCluster({ surface, palette: pagePalette }, picture);
	return parseMarkup(`<svg xmlns="http://www.w3.org/2000/svg">${surface.take()}</svg>`, "image/svg+xml");
}

function countOverlaps({ spots, frames }: SmallLayout): number {
	const boxes = [...spots.flatMap(boxesOfSpot), ...frames.map(({ title }) => title.box)];
	return boxes.filter((box, index) => boxes.slice(0, index).some((other) => overlapArea(box, other) > 1)).length;
}

function checkLegible(plan: Plan): void {
	const scene = describeStartingScene(plan, "up");
	const hidden = hiddenNodes(plan, scene);
	const isComputer = outlineLab(plan, captionsByName).computer !== undefined;
	for (const width of [...(isComputer ? [] : widthsPx.plain), ...widthsPx.withTerminal]) {
		const picture = pictureOf(plan, scene, width);
		const { layout } = picture;
		const drawn = layout.spots.map(({ vertex }) => vertex).filter((vertex) => vertex < plan.nodes.length);
		expect([...drawn, ...hidden].sort((a, b) => a - b)).toEqual([...plan.nodes.keys()]);
		expect(layout.width).toBe(width);
		expect(layout.height, `height at ${width}`).toBeLessThanOrEqual(heightPxMax);
		const size = { width: width + 0.01, height: layout.height + 0.01 };
		expect(
			layout.spots.flatMap(boxesOfSpot).filter((box) => !isWithin({ ...box, left: box.left + 0.01 }, size)),
		).toEqual([]);
		expect(countOverlaps(layout), `overlaps at ${width}`).toBe(0);
		for (const text of descendants(paint(picture), "text"))
			expect(Number(text.getAttribute("font-size"))).toBeGreaterThanOrEqual(11);
	}
}

test.each(labIds)("%s has every node once, without overlaps or small text", (lab) => checkLegible(labPlan(lab)));

test.each([
	["two nodes", lineOf(["a", "b"])],
	["a line of routers", lineOf(["user", ...numbered("sw", 5), "server"])],
	["a chain", lineOf(["user", "door", "web", "cache", "data", "backup"])],
	["a ring of 9", ringOf(numbered("n", 9))],
	["a ring of 30", ringOf(numbered("n", 30))],
	["long names", starOf("a-balancer-with-a-long-name", numbered("a-server-with-a-long-name", 4))],
	["500 nodes on a switch", starOf("sw1", numbered("n", 500))],
])("a user's lab with %s is legible too", (_, links) => checkLegible(networkPlan({ links })));

function stateAt(plan: Plan, { live }: Moment, more: Partial<RunState> = {}): RunState {
	const run = { kind: "live", virtualUs: live.view.virtualUs } as RunState["run"];
	return { ...initialRunState(run, plan), shown: live, listed: live, ...more } as RunState;
}

/** The nodes that have the icon, read from the markup. */
function nodesWithIcon(picture: SmallPicture, icon: string): readonly number[] {
	const paths = descendants(paint(picture), "path").filter((path) => path.getAttribute("d") === icon);
	return paths.map((path) => {
		const [x = 0, y = 0, scale = 0] = (path.getAttribute("transform") ?? "").match(/[-\d.]+/g)?.map(Number) ?? [];
		const centre = { x: x + scale * 12, y: y + scale * 12 };
		return required(
			picture.layout.spots.find(({ box }) => contains(box, centre)),
			"the node of an icon",
		).vertex;
	});
}

function checkAgainstKernel(plan: Plan, moment: Moment): void {
	const picture = pictureOf(plan, describeSmallScene(stateAt(plan, moment)), 244);
	const { layout, lines } = picture;
	const nodesThatAre = (wanted: string): readonly number[] =>
		moment.nodes.flatMap(({ status }, node) => (status === wanted ? [node] : []));
	const spotOf = (node: number) => layout.spots.find(({ vertex }) => vertex === node);
	expect(nodesWithIcon(picture, crossIcon), "crosses").toEqual(nodesThatAre("down"));
	expect(nodesWithIcon(picture, nodeIcons.paused), "pause signs").toEqual(nodesThatAre("paused"));
	expect([...plan.nodes.keys()].filter((node) => spotOf(node) === undefined)).toEqual(nodesThatAre("off"));

	const letters = labelsOf(paint(picture)).filter(({ text }) => /^[A-Z]$/.test(text));
	for (const [side, nodes] of moment.groups.entries())
		for (const spot of nodes.flatMap((node) => spotOf(node) ?? [])) {
			const frame = layout.frames.find((each) => each.nodes.includes(spot.vertex));
			const corners = [spot, ...(frame === undefined ? [] : [{ x: frame.box.right, y: frame.box.top }])];
			const near = letters.filter((letter) => corners.some((corner) => distance(corner, letter) < 14));
			expect(near.map(({ text }) => text)).toContain("ABC"[side]);
		}

	for (const [link, { a, b }] of plan.links.entries()) {
		const truths = [0, 1].map((side) => required(moment.directions[link * 2 + side], "a direction"));
		const line = lines.findLast(({ links }) => links.length === 1 && links[0] === link);
		const [from, to] = [spotOf(a), spotOf(b)];
		const isBlocked = truths.some((truth) => truth.has("blocked"));
		if (from !== undefined && to !== undefined && !isBlocked && truths.some((truth) => !truth.has("usable")))
			expect(line, `the faulty link ${link}`).toBeDefined();
		if (line === undefined) continue;
		const claims = {
			up: "usable",
			changed: "usable",
			clogged: "held",
			lossy: "losesAll",
			blocked: "blocked",
			cut: "cut",
		};
		expect([...(truths[0] ?? [])]).toContain(claims[line.look.forward]);
		expect([...(truths[1] ?? [])]).toContain(claims[line.look.backward]);
		if (from === undefined || to === undefined || layout.frames.length > 0) continue;
		expect([contains(from.box, startOf(line.points)), contains(to.box, endOf(line.points))]).toEqual([true, true]);
	}
}

test("crashes, pauses, spares, partitions and links are those of the kernel, under random faults", async () => {
	await fc.assert(
		fc.property(pictureCase, (random) => {
			const { plan, moments } = runCase(random);
			for (const moment of moments) checkAgainstKernel(plan, moment);
		}),
		{ seed: 7, numRuns: 25, endOnFailure: true },
	);
});

test("rings mark the selected node, both ends of a message's event, and a turning point's nodes at its time only", () => {
	const plan = { ...labPlan("front-door"), untilUs: 300_000 };
	const { moments, events } = runCase({ plan, seed: 1, timesUs: [200_000] });
	const moment = required(moments[0], "a moment");
	const ringed = (more: Partial<RunState>): readonly string[] =>
		describeSmallScene(stateAt(plan, moment, more)).nodes.flatMap(({ name, isSelected }) => (isSelected ? [name] : []));
	const indexOf = (name: string): number => plan.nodes.findIndex((node) => node.name === name);
	expect(ringed({})).toEqual([]);
	expect(ringed({ selection: { kind: "node", node: indexOf("web-2") } })).toEqual(["web-2"]);
	const step = { kind: "step", text: "", nodes: [indexOf("web-1"), indexOf("web-3")] } as const;
	expect(ringed({ selection: { ...step, atUs: 200_000 } })).toEqual(["web-1", "web-3"]);
	expect(ringed({ selection: { ...step, atUs: 100_000 } })).toEqual([]);
	const delivery = events.find(({ kind, node }) => kind === "messageDelivered" && node === indexOf("web-2"));
	const detail = { event: { ...required(delivery, "a delivery"), index: 0 }, neighbours: [] } as RunState["detail"];
	expect(ringed({ selection: { kind: "event", index: 0 }, detail })).toEqual(["balancer", "web-2"]);
});
