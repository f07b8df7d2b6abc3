/** Seeded random clusters with outlines, faults and traffic, for tests of the flow view's geometry. */

import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import type { TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import type { Choices } from "../../../src/engine/faults/choices.ts";
import type { LinkPlan, NodePlan, Plan } from "../../../src/shared/plan/plan.ts";
import type { GaugePlace, LabOutline } from "../../../src/shared/view/outline.ts";
import type { ShelfPlace, Token } from "../../../src/shared/view/shelves.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const template = labPlan("ping");
const prefixes = ["a", "web", "db", "worker", "WWW", "payment-gateway", "a-very-long-name-for-one-machine"];
const roles = ["web", "balancer", "database", "cache", "monitor", "server"];

/** Families of nodes that call each other, linked directly, through one switch, or through regions. */
export function randomCluster(choices: Choices): { readonly plan: Plan; readonly outline: LabOutline } {
	const wiring = choices.pick(["direct", "switch", "regions"]);
	const regions = wiring === "regions" ? ["east", "west", "north-virginia", "tokyo"].slice(choices.below(3)) : [];
	const isPlaced = choices.oneIn(3);
	const nodes: NodePlan[] = [];
	const families = choices
		.shuffle(prefixes)
		.slice(2 + choices.below(5))
		.map((prefix, family) => {
			const role = family === 0 ? "client" : choices.pick(roles);
			const length = choices.pick([1, 1, 1, 2, 2, 3, 3, 5, 9, ...(family === 1 ? [14, 40] : [])]);
			return Array.from({ length }, (_, member) => {
				const { position: _position, ...node } = template.nodes[0] as NodePlan;
				const region = regions.length === 0 ? -1 : choices.below(regions.length);
				const position = [choices.below(11) / 10, choices.below(11) / 10] as const;
				nodes.push({
					...node,
					name: `${prefix}-${member + 1}`,
					role,
					region,
					services: [],
					...(isPlaced && { position }),
				});
				return nodes.length - 1;
			});
		});
	const calls = families.slice(1).map((to, index) => ({ from: choices.pick(families.slice(0, index + 1)), to }));
	const peers = families.filter(({ length }) => length < 20 && choices.oneIn(4));
	const switches =
		wiring === "switch" ? [{ name: "lan", region: -1 }] : regions.map((name, region) => ({ name, region }));
	const mesh = (vertices: readonly number[]): number[][] =>
		vertices.flatMap((a, index) => vertices.slice(index + 1).map((b) => [a, b]));
	const ends =
		wiring === "direct"
			? [...calls.flatMap(({ from, to }) => from.flatMap((a) => to.map((b) => [a, b]))), ...peers.flatMap(mesh)]
			: [
					...nodes.map(({ region }, node) => [node, nodes.length + Math.max(0, region)]),
					...mesh(switches.map((_, index) => nodes.length + index)),
				];
	const links = ends.map(([a = 0, b = 0]) => ({ ...(template.links[0] as LinkPlan), name: `${a}-${b}`, a, b }));
	const groups = families
		.filter(() => choices.oneIn(3))
		.map((members) => ({ title: `Group ${members[0]}`, nodes: members, isFolded: choices.oneIn(2) }));
	const plan = { ...template, regions, nodes, switches, links, story: [], checks: [], drawing: { groups } };
	const places = families
		.filter(() => choices.oneIn(2))
		.flatMap((members): GaugePlace[] => {
			const [kind, slots] = choices.pick([
				["bar", 1],
				["cells", 6],
				["cells", 60],
				["queue", 20],
				["queue", 300],
			] as const);
			return members.map((node) => ({ id: `gauge ${node}`, node, kind, slots, legend: kind }));
		});
	const usualRate = choices.below(100);
	const shelves = families.filter(() => choices.oneIn(2)).flatMap((members) => randomShelves(members, choices));
	return { plan, outline: { ...outlineLab(plan, new Map()), calls, peers, places, shelves, usualRate } };
}

function randomShelves(members: readonly number[], choices: Choices): readonly ShelfPlace[] {
	const owner = choices.pick(["node", "node", "group", "lab"] as const);
	const look = {
		slots: choices.pick([1, 4, 9]),
		sample: choices.pick(["9", "pepper"]),
		showsGaps: choices.oneIn(2),
		hasNote: choices.oneIn(2),
		noun: ["thing", "things"] as const,
		...(choices.oneIn(2) && { title: "Next in the film" }),
	};
	const holders = { node: members.map((node) => [node]), group: [members], lab: [[]] }[owner];
	return holders.map((nodes) => ({ ...look, id: `shelf ${nodes[0] ?? members[0]}`, owner, nodes }));
}

/** Often more than fit, and with longer texts than their place expects. */
function randomTokens({ slots, sample }: ShelfPlace, choices: Choices): readonly Token[] {
	return Array.from({ length: choices.pick([0, slots, slots + 120]) }, (_, slot) => ({
		slot,
		text: choices.pick([sample, "12345", "WWW and more"]),
		state: choices.pick(["held", "new", "missing"] as const),
		legend: "thing",
		description: `thing ${slot}`,
		event: slot,
	}));
}

/** Flows on most of the outline's calls, full gauges and shelves, arrows and long captions. */
export function withRandomWork(
	scene: TopologyScene,
	{ calls, places, shelves: shelfPlaces }: LabOutline,
	choices: Choices,
): TopologyScene {
	const pairs = calls.flatMap((call) => call.from.flatMap((from) => call.to.map((to) => ({ from, to }))));
	const flows = pairs
		.filter(() => !choices.oneIn(4))
		.map((pair) => {
			const count = choices.pick([1, 8, 45, 12_000]);
			return choices.oneIn(3)
				? { ...pair, count, servedCount: 0, failedCount: count, isFailing: true, failure: "timeout" as const }
				: { ...pair, count, servedCount: count, failedCount: 0, isFailing: false };
		});
	const texts = ["12,345 queries in the queue", "12,345 wait"];
	const note = "Those at the front have waited 6 s.";
	const gauges = places.map(({ id, slots }) => ({
		place: id,
		value: 12_345,
		max: slots,
		texts,
		note,
		tone: "bad" as const,
	}));
	const caption = { text: "believes web-3 is down", tone: "warning" } as const;
	const shelves = shelfPlaces.map((place) => ({
		place: place.id,
		tokens: randomTokens(place, choices),
		note: { texts, tone: "bad" as const },
	}));
	const ends = [...scene.nodes.map((_, node) => ({ node })), ...shelves.map(({ place }) => ({ place, slot: 2 }))];
	const arrows = (["transfer", "wait", "stuck"] as const).map((kind) => ({
		kind,
		from: choices.pick(ends),
		to: choices.pick(ends),
		legend: kind,
		description: kind,
	}));
	return { ...scene, flows, gauges, shelves, arrows, nodes: scene.nodes.map((look) => ({ ...look, caption })) };
}

/** One command for each kind of fault that lasts. */
export const nodeFaults = (node: string): readonly string[] => [
	`crash ${node}`,
	`pause ${node}`,
	`slow ${node} 10x`,
	`fill disk ${node}`,
	`slow disk ${node} 10x`,
	`clock ${node} +3s`,
	`drift ${node} 500ppm`,
	`fail requests ${node} 50%`,
	`fail drive ${node} 0`,
];

export function linkFaults({ nodes, switches }: Plan, { a, b }: LinkPlan): readonly string[] {
	const [from, to] = [a, b].map((vertex) => [...nodes, ...switches][vertex]?.name);
	const changes = ["lossRatio 1", "lossRatio 0.2", "floorUs 300ms"].map((change) => `set link ${from} ${to} ${change}`);
	return [`cut ${from} ${to}`, `cut ${from} -> ${to}`, `hold ${from} ${to}`, ...changes];
}

/** Faults of nodes and links, and then a partition. */
export function randomFaults(plan: Plan, choices: Choices): readonly string[] {
	const names = plan.nodes.map(({ name }) => name);
	const sides = names.length < 2 ? [] : choices.split(names).map((side) => `{${side.join(" ")}}`);
	return [
		...choices
			.shuffle(names)
			.slice(0, 3)
			.map((name) => `600ms ${choices.pick(nodeFaults(name))}`),
		...choices
			.shuffle(plan.links)
			.slice(0, 2)
			.map((link) => `600ms ${choices.pick(linkFaults(plan, link))}`),
		...(sides.length === 0 ? [] : [`1600ms partition ${sides.join(" ")}`]),
	];
}
