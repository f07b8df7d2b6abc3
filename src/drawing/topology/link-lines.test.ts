import { expect, test } from "vitest";
import { edgeLines, linkLines, linkPaths, worstState } from "./link-lines.ts";
import { layOutTopology, type TopologyLayout } from "./topology-layout.ts";
import type { DirectionState, TopologyScene } from "./topology-scene.ts";

const servers = Array.from({ length: 40 }, (_, index) => ({ name: `web-${index + 1}`, role: "web", region: -1 }));
/** The door is at end `a` of the even links, and at end `b` of the odd ones. */
const plan = {
	nodes: [{ name: "door", role: "balancer", region: -1 }, ...servers],
	links: servers.map((_, link) => (link % 2 === 0 ? { a: 0, b: link + 1 } : { a: link + 1, b: 0 })),
	switches: [],
	regions: [],
};
const size = { width: 700, height: 400 };
const collapsed = layOutTopology({ plan, size });

type States = (link: number) => readonly [forward: DirectionState, backward: DirectionState];

function sceneWith(states: States): TopologyScene {
	const links = plan.links.map((_, link) => {
		const [forward, backward] = states(link);
		return { state: forward, forward, backward, text: "" };
	});
	return { nodes: [], links, detours: [], partition: null };
}

/** The door is on the left. */
function bundle(states: States): readonly string[] {
	return (edgeLines(collapsed, sceneWith(states))[0]?.strands ?? []).map(({ linkCount, state, isOneWay, points }) => {
		const heading = (points[0]?.x ?? 0) < (points.at(-1)?.x ?? 0) ? " from door" : " to door";
		return `${linkCount} ${state}${isOneWay ? heading : ""}`;
	});
}

test("a bundle has a solid strand only while one of its links is usable", () => {
	expect(bundle((link) => (link < 2 ? ["cut", "cut"] : ["up", "up"]))).toEqual(["38 up", "2 cut"]);
	expect(bundle((link) => (link < 2 ? ["cut", "cut"] : ["clogged", "clogged"]))).toEqual(["38 clogged", "2 cut"]);
});

test("the messages of a cut link in a bundle are on its own strand", () => {
	const scene = sceneWith((link) => (link === 0 ? ["cut", "cut"] : ["up", "up"]));
	const [usable, cut] = edgeLines(collapsed, scene)[0]?.strands ?? [];
	expect([2, 0].map(linkPaths(collapsed, scene))).toEqual([usable?.points, cut?.points]);
});

test("a one-way fault shows its direction, whichever end of the link is in the group", () => {
	const cutFromDoor: States = (link) => (link % 2 === 0 ? ["cut", "up"] : ["up", "cut"]);
	expect(bundle(cutFromDoor)).toEqual(["40 up to door", "40 cut from door"]);
});

test("no line in an expanded group is solid when all its links are blocked", () => {
	const expanded = layOutTopology({ plan, size, expanded: new Set([1]) });
	const lines = linkLines(
		expanded,
		sceneWith(() => ["blocked", "blocked"]),
	);
	expect(new Set(lines.map(({ kind }) => kind))).toEqual(new Set(["edge", "bus", "stub"]));
	expect(new Set(lines.flatMap(({ strands }) => strands.map(({ state }) => state)))).toEqual(new Set(["blocked"]));
});

test("a client's links into a mesh share one line until the user points at it or one of them is cut", () => {
	const mesh = {
		nodes: [...servers.slice(0, 5), { name: "ann", role: "client", region: -1 }],
		links: [1, 2, 3, 4, 5].flatMap((b) => Array.from({ length: b }, (_, a) => ({ a, b }))),
		switches: [],
		regions: [],
	};
	const layout = layOutTopology({
		plan: {
			...mesh,
			nodes: mesh.nodes.map((node, index) => ({ ...node, position: index < 5 ? [0.8, index / 4] : [0.1, 0.5] })),
		},
		size,
		sharesLines: true,
	});
	const clientLines = (drawn: TopologyLayout, faultyLink = -1, fault: DirectionState = "cut"): readonly string[] =>
		linkLines(
			drawn,
			sceneWith((link) => (link === faultyLink ? [fault, fault] : ["up", "up"])),
		).flatMap((line) => (line.isInMesh ? [] : `${worstState(line)} ${line.text}`.trim()));
	expect(clientLines(layout)).toEqual(["up 5 links"]);
	expect(clientLines(layout, 12)).toEqual(["cut", "up 4 links"]);
	expect(clientLines(layout, 12, "blocked")).toEqual(["up 4 of 5 links"]);
	expect(clientLines({ ...layout, spreadClient: 5 })).toEqual(["up", "up", "up", "up", "up"]);
});
