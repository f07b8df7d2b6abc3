/** What the flow view paints for a run's traffic and faults. The counts themselves are compared with the log elsewhere. */

import { describe, expect, test } from "vitest";
import { type FlightInfo, InFlightPositions } from "../../../src/drawing/flights.ts";
import { contains } from "../../../src/drawing/geometry/boxes.ts";
import { distance, nearestOnPolyline, type Point, pointAlong } from "../../../src/drawing/geometry/points.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { busyLanes, drawnFlows, sceneForLayout } from "../../../src/drawing/topology/flow-painter/flow-scene.ts";
import { linkPaths } from "../../../src/drawing/topology/link-lines.ts";
import { placeMessages } from "../../../src/drawing/topology/message-marks.ts";
import { describeScene, describeStartingScene } from "../../../src/drawing/topology/topology-scene.ts";
import { layOutForExport } from "../../../src/drawing/topology/topology-svg.ts";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { required } from "../../../src/shared/errors.ts";
import { listActiveFaults } from "../../../src/shared/health/active-faults.ts";
import { Routes } from "../../../src/shared/projection/routes.ts";
import { sample } from "../../support/depth.ts";
import { flowCanvases, layOutRun, paintScene, snapshotsOf } from "../../support/drawing/flow-picture.ts";
import { drawStory } from "../../support/drawing/story-picture.ts";
import { labIds, labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { linkFaults, nodeFaults } from "./random-drawings.ts";

const size = flowCanvases["1280x720"];

function draw(lab: string, seconds: number, ...commands: readonly string[]) {
	const plan = labPlan(lab, { freePlay: true });
	const { scene } = required(snapshotsOf(plan, commands, [seconds * 1_000_000])[0], "a snapshot");
	const picture = paintScene(layOutRun(plan, size), scene);
	return {
		...picture,
		scene,
		words: picture.texts.map(({ text }) => text),
		flows: new Map(drawnFlows(picture.layout, scene).map((flow) => [flow.lane.to.name, flow])),
		failing: sceneForLayout(picture.layout, scene).nodes.flatMap(({ name, isFailing }) => (isFailing ? [name] : [])),
	};
}

test("an overload does not look calm: its flows fail, its nodes are marked, and each waiting query is a dot", () => {
	const { layout, scene, flows, failing, circles, words } = draw("slack-2022", 10, "3s crash cache for 200ms");
	expect(["app", "cache", "db"].map((name) => flows.get(name)?.failure)).toEqual(["error", undefined, "timeout"]);
	expect(failing).toEqual(["users", "app", "db"]);
	const { queue, card } = required(
		layout.items.find(({ name }) => name === "db"),
		"db",
	);
	const gauge = required(
		scene.gauges?.find(({ place }) => place === card?.queue?.place.id),
		"its queue",
	);
	const dots = circles.filter((circle) => contains(required(queue, "its box"), circle));
	expect(gauge.value).toBeGreaterThan(100);
	expect([dots.length, dots.filter(({ fill }) => fill === undefined).length]).toEqual([gauge.value, gauge.abandoned]);
	expect(words).toContain(`${gauge.value} queries in the queue`);
});

test("each flow shows its count, its width grows with the count's square root, and a dead server gets none", () => {
	const { flows, words, failing } = draw("front-door", 9, "4s crash web-3");
	const all = required(flows.get("balancer"), "the crowd's flow");
	expect(words).toContain(`${all.count} a second`);
	expect(words.join(" ")).toContain("gets none");
	expect([flows.has("web-3"), failing]).toEqual([false, []]);
	for (const name of ["web-1", "web-2", "web-4", "web-5"]) {
		const { count, widthPx } = required(flows.get(name), name);
		expect(words).toContain(String(count));
		expect(widthPx / all.widthPx).toBeCloseTo(Math.sqrt(count / all.count));
	}
});

test("an overloaded server without a box for its queue gives the queue's length", () => {
	const { scene, words } = draw("stack-overflow-2016", 3, "1s slow home-page 100x");
	const backlog = required(
		scene.backlogs?.find(({ node }) => scene.nodes[node]?.name === "home-page"),
		"its backlog",
	);
	expect(words.filter((word) => word.startsWith("queue"))).toEqual([`queue ${backlog.length}`]);
});

test("a group has one flow, which adds up those of its nodes", () => {
	const { flows, scene } = draw("shards", 5, "2s crash b-*");
	const toShardB = scene.flows?.filter(({ from, to }) => from === 0 && scene.nodes[to]?.name.startsWith("b-")) ?? [];
	expect(toShardB).toHaveLength(2);
	expect(flows.get("shard B")).toMatchObject({
		count: toShardB.reduce((sum, { count }) => sum + count, 0),
		failure: "lost",
	});
	expect(flows.get("shard A")).toMatchObject({ failure: undefined });
});

test("a cut link does not make the server behind it look broken", () => {
	const { flows, failing } = draw("ping", 3, "1s cut client-1 server-1");
	expect([flows.get("server-1")?.failure, failing]).toEqual(["lost", ["client-1"]]);
});

test("cut links between regions in a row have separate lines, and a node says that its own link is cut", () => {
	const cuts = ["texas tokyo", "texas ireland", "ireland-1 ireland"].map((ends) => `100ms cut ${ends}`);
	const { layout, scene, words } = draw("three-copies", 0.2, ...cuts);
	const lines = scene.links.flatMap(({ state }, link) => (state === "cut" ? [layout.routeOf(link)] : []));
	expect(lines).toHaveLength(3);
	for (const line of lines) {
		const point = pointAlong(line, 0.7);
		for (const other of lines.filter((each) => each !== line))
			expect(distance(point, nearestOnPolyline(point, other))).toBeGreaterThan(12);
	}
	expect(words[words.indexOf("ireland-1") + 1]).toBe("link cut");
});

test("a story's arrows end at a folded group, which a file unfolds to show the votes inside", () => {
	const plan = labPlan("three-copies", { freePlay: true });
	const run = new ToldRun(plan, {
		seed: 42,
		commands: ["6s crash names-texas names-ireland names-tokyo"],
		untilUs: 30_000_000,
	});
	const story = required(
		run.tell({ subject: { kind: "outage", fromUs: required(run.outagesUs[0], "an outage") } }),
		"a story",
	);
	const { layout, placed } = drawStory(run, { story }, size);
	const { body } = required(
		layout.items.find(({ kind }) => kind === "folded"),
		"the name servers",
	);
	expect(placed.arrows).toHaveLength(story.arrows.filter(({ from, to }) => from === 0 || to === 0).length);
	expect(placed.arrows.flatMap(({ points }) => points).filter((point) => contains(body, point))).toEqual([]);
	const exported = layOutForExport(plan, required(layout.outline, "the outline"), { story });
	expect(exported.items.filter(({ kind }) => kind === "folded")).toEqual([]);
});

/** With regions, a switch, folded groups, beads, tiles and racks. */
const sampledLabs = sample(labIds, [
	"three-copies",
	"shards",
	"shopping-cart",
	"gossip",
	"fifty-servers",
	"one-computer",
]);

test.each(sampledLabs)("in %s, a fault of any node or link adds a mark in a warning's colour", (lab) => {
	const given = labPlan(lab, { freePlay: true });
	const layout = layOutRun(given, flowCanvases["1024x768"], { offSpares: [] });
	// Without services, nothing but the fault can change the picture. Spares are drawn only when they are on.
	const nodes = given.nodes.map(({ startsOff: _startsOff, ...node }) => ({ ...node, services: [] }));
	const plan = { ...given, story: [], checks: [], nodes };
	const alarmCount = (markup: string): number =>
		markup.split(new RegExp(`${palettes.light.bad}|${palettes.light.warning}|${palettes.light.quiet}`)).length;
	const calmCount = alarmCount(paintScene(layout, describeStartingScene(plan, "up")).markup);
	const choices = new Choices(1);
	const lines = [
		...plan.nodes.flatMap(({ name }, node) => (layout.vertices[node] ? choices.pick(nodeFaults(name)) : [])),
		...plan.links.flatMap((link) =>
			layout.vertices[link.a] && layout.vertices[link.b] ? choices.pick(linkFaults(plan, link)) : [],
		),
	];
	const faulty = lines
		.map((line) => ({ line, ...required(snapshotsOf(plan, [`1s ${line}`], [1_000_000])[0], line) }))
		.filter(({ view }) => listActiveFaults(view, plan).length > 0);
	expect(faulty.length).toBeGreaterThan(lines.length / 2);
	// A skew that the lab itself sets must not count as a mark.
	const labSkewsUs = required(snapshotsOf(plan, [], [1_000_000])[0], "the run without faults").skewsUs;
	const unseen = faulty.filter((snapshot) => {
		const skewsUs = snapshot.skewsUs.map((skewUs, node) => skewUs - (labSkewsUs[node] ?? 0));
		return alarmCount(paintScene(layout, describeScene({ ...snapshot, plan, skewsUs })).markup) <= calmCount;
	});
	expect(unseen.map(({ line }) => line)).toEqual([]);
});

describe("a message in the flow view", () => {
	const plan = labPlan("shards", { freePlay: true });
	const layout = layOutRun(plan, size);
	const [shop, server, monitor] = ["shop", "a-1", "monitor"].map((name) =>
		plan.nodes.findIndex((node) => node.name === name),
	) as [number, number, number];
	const routineName = plan.names.findIndex((name) => layout.outline?.routineNames.includes(name));
	/** Halfway along each link of its route. */
	const hopsOf = (from: number, to: number, name = -1): readonly FlightInfo[] =>
		new Routes(plan).directionsBetween(from, to).map((direction) => ({
			from,
			to,
			name,
			link: direction >> 1,
			backward: direction % 2 === 1,
			enteredUs: 0,
			arrivesUs: 100,
			fate: "delivered",
		}));
	const place = (flights: readonly FlightInfo[], count: number, isWanted = false) => {
		const flows = [{ from: shop, to: server, count, servedCount: count, failedCount: 0, isFailing: false }];
		const scene = { ...describeStartingScene(plan, "up"), flows };
		return placeMessages(flights, {
			layout,
			nodes: [],
			positions: new InFlightPositions(plan),
			pathOf: linkPaths(layout, scene),
			timeOf: () => 50,
			busyLanes: busyLanes(layout, scene),
			isWanted: () => isWanted,
		});
	};

	test("goes on along its lane as it passes a hidden switch", () => {
		const [first, second] = place(hopsOf(shop, server), 5).map(({ at }) =>
			distance(at, layout.vertices[shop] as Point),
		);
		expect(second).toBeGreaterThan(required(first, "the first hop") * 1.5);
	});

	test("is left to its flow above five requests a second, unless it is selected", () => {
		const flights = [...hopsOf(shop, server), ...hopsOf(server, shop)];
		expect([place(flights, 5), place(flights, 6), place(flights, 6, true)].map(({ length }) => length)).toEqual([
			4, 0, 4,
		]);
	});

	test("is a dot if it is routine, and hidden if it also belongs to a folded group", () => {
		expect(place(hopsOf(server, server + 1, routineName), 0).map(({ style }) => style.isRoutine)).toEqual([true, true]);
		expect(place(hopsOf(monitor, server, routineName), 0)).toEqual([]);
	});
});
