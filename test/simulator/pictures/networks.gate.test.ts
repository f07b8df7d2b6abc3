/** Which drawing a lab starts with, and the shapes of lines, trees and rings, on generated networks. */

import { describe, expect, test } from "vitest";
import { distance, type Point } from "../../../src/drawing/geometry/points.ts";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { layOutCluster, startsWithWiring } from "../../../src/drawing/topology/cluster-layout.ts";
import type { TopologyLayout } from "../../../src/drawing/topology/topology-layout.ts";
import { centroid } from "../../../src/drawing/topology/topology-model.ts";
import { describeStartingScene } from "../../../src/drawing/topology/topology-scene.ts";
import { layOutForExport } from "../../../src/drawing/topology/topology-svg.ts";
import { buildClusterThumbnail } from "../../../src/main/log-queries/cluster-thumbnail.ts";
import { completePlan } from "../../../src/main/run/complete-plan.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { layOutLesson } from "../../../src/renderer/views/drawing/lesson-layout.ts";
import { required } from "../../../src/shared/errors.ts";
import { withoutPresentation } from "../../../src/shared/lab/presentation-text.ts";
import { type Plan, toStoredPlan } from "../../../src/shared/plan/plan.ts";
import { flowCanvases, paintScene } from "../../support/drawing/flow-picture.ts";
import {
	type Link,
	lineOf,
	type Network,
	networkLab,
	networkPlan,
	numbered,
	ringOf,
	starOf,
} from "../../support/drawing/network-labs.ts";
import { layoutProblems } from "../../support/drawing/topology-geometry.ts";
import { labIds, labPlan, labText } from "../../support/runs/lab-run.ts";
import { outlinesOf, parseMarkup } from "./markup.ts";

const size = flowCanvases["1024x768"];

const layOut = (plan: Plan, showsWiring?: boolean): TopologyLayout =>
	layOutCluster({ plan, outline: outlineLab(plan, captionsByName), size, showsWiring });

const placeOf = ({ items }: TopologyLayout, name: string): Point =>
	required(
		items.find((item) => item.name === name),
		name,
	);

const routers = lineOf(["user", ...numbered("sw", 5), "server"]);
const oneSwitch = starOf("sw1", ["user", ...numbered("n", 4)]);
const twoLans = [...starOf("sw1", ["user", "door"]), ...starOf("sw2", ["door", "server"])];
const tiers = [...starOf("door", numbered("web", 2)), ...starOf("data", numbered("web", 2))];
const mesh = numbered("n", 5).flatMap((name, index) => starOf(name, numbered("n", index)));
const regionBetween = "regions: [{ name: sw0 }]";

describe("the first drawing", () => {
	test.each<[string, "wiring" | "flows", Network]>([
		["a line of routers", "wiring", { links: routers }],
		["two placed switches", "wiring", { links: twoLans, positions: { sw1: [0.3, 0.5], sw2: [0.7, 0.5] } }],
		["a ring of nodes", "wiring", { links: ringOf(numbered("n", 4)) }],
		["one switch with the hint", "wiring", { links: oneSwitch, more: "drawing: { wiring: true }" }],
		["routers with rows and the hint", "wiring", { links: routers, more: "drawing: { rows: [user], wiring: true }" }],
		["routers with the opposite hint", "flows", { links: routers, more: "drawing: { wiring: false }" }],
		["routers with rows", "flows", { links: routers, more: "drawing: { rows: [user] }" }],
		["one switch", "flows", { links: oneSwitch }],
		["one placed switch", "flows", { links: oneSwitch, positions: { sw1: [0.5, 0.5] } }],
		["two separate switches", "flows", { links: twoLans }],
		["two servers between two others", "flows", { links: tiers }],
		["a triangle", "flows", { links: ringOf(numbered("n", 3)) }],
		["a mesh", "flows", { links: mesh }],
		["a line of nodes", "flows", { links: lineOf(numbered("n", 6)) }],
	])("of %s is the %s, in the window, a lesson, a thumbnail and the export of a session", (_, expected, network) => {
		const plan = networkPlan(network);
		const reopened = completePlan(toStoredPlan(plan), networkLab(network));
		const layouts = [
			layOut(plan),
			layOutLesson(plan, size),
			layOutForExport(reopened, outlineLab(reopened, captionsByName)),
		];
		expect(layouts.map(({ kind }) => kind)).toEqual([expected, expected, expected]);
		const symbolCount = plan.nodes.length + (expected === "wiring" ? plan.switches.length : 0);
		expect(buildClusterThumbnail(plan).nodes).toHaveLength(symbolCount);
	});

	test("is the wiring if two switches are linked through a region, but not for sixty switches", () => {
		const startsWired = (plan: Plan): boolean => startsWithWiring(plan, outlineLab(plan, captionsByName));
		const text = networkLab({ links: lineOf(["user", "sw1", "sw0", "sw2", "server"]), more: regionBetween });
		expect(startsWired(labPlan("network", {}, text.replace('{"name":"sw0"},', "")))).toBe(true);
		expect(startsWired(networkPlan({ links: lineOf(["user", ...numbered("sw", 60), "server"]) }))).toBe(false);
	});

	test("gives way to the user's choice", () => {
		expect(layOut(networkPlan({ links: routers, more: "drawing: { wiring: true }" }), false).kind).toBe("flows");
		expect(layOut(networkPlan({ links: routers, more: "drawing: { wiring: false }" }), true).kind).toBe("wiring");
	});

	test("of every built-in lab is the flow view, also without its hints, as an assignment holds it", () => {
		const plans = labIds.map((lab) => labPlan(lab, {}, withoutPresentation(labText(lab))));
		const wired = plans.filter((plan) => startsWithWiring(plan, outlineLab(plan, captionsByName)));
		expect(wired.map(({ labId }) => labId)).toEqual([]);
	});
});

test("the wiring keeps the switches where the lab places them, also in a reopened session", () => {
	const network: Network = { links: routers, positions: { sw1: [0.2, 0.2], sw2: [0.4, 0.8], sw3: [0.6, 0.2] } };
	const layout = layOut(completePlan(toStoredPlan(networkPlan(network)), networkLab(network)));
	const [first, second, third] = numbered("sw", 3).map((name) => placeOf(layout, name)) as [Point, Point, Point];
	expect(first.y).toBeCloseTo(third.y);
	expect(second.y).toBeGreaterThan(first.y + 100);
	expect(second.x).toBeCloseTo((first.x + third.x) / 2);
});

test("the links of the wiring stay under a story", () => {
	const plan = networkPlan({ links: routers });
	const { markup } = paintScene(layOut(plan), { ...describeStartingScene(plan, "up"), isQuiet: true });
	expect(outlinesOf(parseMarkup(`<svg>${markup}</svg>`, "image/svg+xml"))).toHaveLength(routers.length);
});

/** The angle from one point to the next, seen from the centre, in turns. */
function turnsAround(points: readonly Point[]): readonly number[] {
	const centre = centroid(points);
	const angles = points.map(({ x, y }) => Math.atan2(y - centre.y, x - centre.x) / (2 * Math.PI));
	return angles.map((angle, index) => angle - (angles.at(index - 1) as number)).map((turn) => turn - Math.round(turn));
}

function expectRing(layout: TopologyLayout, members: readonly string[], ovalRatioMax: number): void {
	const points = members.map((name) => placeOf(layout, name));
	const turns = turnsAround(points);
	expect(new Set(turns.map(Math.sign)).size, "the links go round in one direction").toBe(1);
	expect(Math.abs(turns.reduce((sum, turn) => sum + turn))).toBeCloseTo(1);
	const radii = points.map((point) => distance(point, centroid(points)));
	expect(Math.max(...radii) / Math.min(...radii)).toBeLessThan(ovalRatioMax);
}

/** Every second name, and then the others, so that neighbours do not follow each other in the lab. */
const interleaved = (names: readonly string[]): readonly string[] =>
	[0, 1].flatMap((parity) => names.filter((_, index) => index % 2 === parity));

describe.each([4, 5, 8, 12])("a ring of %i", (count) => {
	const nodes = interleaved(numbered("n", count));
	const switches = interleaved(numbered("sw", count));

	test.each([true, false])("nodes is round, with wiring %s", (showsWiring) => {
		const layout = layOut(networkPlan({ links: ringOf(nodes) }), showsWiring);
		expectRing(layout, nodes, 1.05);
		expect(layoutProblems(layout)).toEqual([]);
	});

	test.each<[string, readonly string[], readonly Link[]]>([
		["nodes with a client", nodes, [["user", "n3"]]],
		["nodes that a client reaches each", nodes, starOf("user", nodes)],
		["switches with a node each", switches, switches.map((name, index) => [name, `n${index + 1}`])],
	])("%s is a ring", (_, members, others) => {
		const layout = layOut(networkPlan({ links: [...ringOf(members), ...others] }));
		expectRing(layout, members, 1.6);
		expect(layoutProblems(layout)).toEqual([]);
	});
});

test("a ring needs no numbered names, and follows the lab if that places each node", () => {
	const names = ["oslo", "bern", "rome", "kyiv", "lima"];
	expectRing(layOut(networkPlan({ links: ringOf(names) })), names, 1.05);
	const positions = { oslo: [0, 0], bern: [0.5, 0], rome: [1, 0], kyiv: [1, 1], lima: [0, 1] } as const;
	const placed = layOut(networkPlan({ links: ringOf(names), positions }));
	expect(placeOf(placed, "bern").y).toBeCloseTo(placeOf(placed, "oslo").y);
});

function crosses([a, b]: readonly [Point, Point], [c, d]: readonly [Point, Point]): boolean {
	const determinant = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
	const along = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / determinant;
	const across = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / determinant;
	return [along, across].every((ratio) => ratio > 0.01 && ratio < 0.99);
}

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])("no links cross in the random tree of switches %i", (seed) => {
	let state = seed;
	const below = (count: number): number => {
		state = (state * 48_271) % 2_147_483_647;
		return state % count;
	};
	const switches = numbered("sw", 2 + below(6));
	const trunks = switches.slice(1).map((name, index): Link => [name, `sw${1 + below(index + 1)}`]);
	const nodes = [...(seed % 2 === 0 ? ["user"] : []), ...numbered("n", 3 + below(6))];
	const links = [...trunks, ...nodes.map((name): Link => [name, `sw${1 + below(switches.length)}`])];
	const layout = layOut(networkPlan({ links }));
	const lines = links.map(([a, b]) => [placeOf(layout, a), placeOf(layout, b)] as const);
	const crossed = links.filter((_, link) => lines.some((other) => crosses(required(lines[link], "a line"), other)));
	expect(crossed).toEqual([]);
	expect(layoutProblems(layout)).toEqual([]);
});
