/** Clusters of any shape that behave as one computer, and seeded random content for their racks. */

import type { NodeState } from "../../../src/drawing/node-state.ts";
import { describeStartingScene, type TopologyScene } from "../../../src/drawing/topology/topology-scene.ts";
import type { Choices } from "../../../src/engine/faults/choices.ts";
import { computerStrings } from "../../../src/os/shell/view/computer/strings.ts";
import { required } from "../../../src/shared/errors.ts";
import type { LinkPlan, NodePlan, Plan } from "../../../src/shared/plan/plan.ts";
import type { ComputerState, FileInUse, Handover } from "../../../src/shared/view/computer.ts";
import { computerOf } from "../../../src/shared/view/computer-parts.ts";
import type { Token } from "../../../src/shared/view/shelves.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const template = labPlan("ping");

export interface Shape {
	/** The number of machines in each rack. */
	readonly racks: readonly number[];
	readonly hasRegions: boolean;
	readonly cores: number;
	readonly nameServers: number;
	/** Begins the name of each machine. */
	readonly prefix: string;
}

export function randomShape(choices: Choices): Shape {
	const largest = choices.pick([1, 2, 4, 6, 9, 16, 40]);
	return {
		racks: Array.from(
			{ length: choices.pick([1, 2, 3, 3, 4, 7]) },
			() => largest - choices.below(largest) * choices.below(2),
		),
		hasRegions: !choices.oneIn(4),
		cores: choices.pick([1, 2, 2, 4, 8, 64]),
		nameServers: choices.pick([1, 3, 3, 5]),
		prefix: choices.pick(["", "", "worker-", "a-very-long-name-for-a-machine-"]),
	};
}

export function planOfShape({ racks, hasRegions, cores, nameServers, prefix }: Shape): Plan {
	const letters = racks.map((_, rack) => String.fromCharCode("a".charCodeAt(0) + rack));
	const regions = hasRegions ? letters.map((letter) => `rack-${letter}`) : [];
	const { position: _position, ...bare } = template.nodes[0] as NodePlan;
	const node = (name: string, role: string, rack: number, services: NodePlan["services"]): NodePlan => ({
		...bare,
		name,
		role,
		cores,
		services,
		region: hasRegions ? rack : -1,
	});
	const jobs = { service: "jobs", config: { placement: "assigned" } };
	const nodes = [
		node("laptop", "laptop", -1, [{ service: "shell", config: { unix: "on" } }]),
		...Array.from({ length: nameServers }, (_, index) =>
			node(`names-${index + 1}`, "names", index % racks.length, [{ service: "files-steward", config: {} }, jobs]),
		),
		...racks.flatMap((length, rack) =>
			Array.from({ length }, (_, index) =>
				node(`${prefix}${letters[rack]}${index + 1}`, "worker", rack, [{ service: "files-blocks", config: {} }, jobs]),
			),
		),
	];
	const switches = [{ name: "hall", region: -1 }, ...regions.map((name, region) => ({ name, region }))];
	const ends = [
		...nodes.map(({ region }, index) => [index, nodes.length + region + 1]),
		...regions.map((_, region) => [nodes.length + region + 1, nodes.length]),
	];
	const links = ends.map(([a = 0, b = 0]) => ({ ...(template.links[0] as LinkPlan), name: `${a}-${b}`, a, b }));
	const { drawing: _drawing, ...rest } = template;
	return { ...rest, regions, nodes, switches, links, story: [], checks: [] };
}

const fileNames = [
	"notes.txt",
	"lectures/week-one/docs/notes.txt",
	"a-very-long-name-for-a-file-with-lecture-notes.txt",
	"分布式操作系统的课堂笔记.txt",
	"日记",
];
const tokenStates: readonly Token["state"][] = ["held", "held", "new", "pending", "active", "done", "unreachable"];
const nodeStates: readonly NodeState[] = ["down", "slow", "paused", "booting", "off"];

function randomToken(slot: number, text: string, choices: Choices): Token {
	const state = choices.pick(tokenStates);
	return { slot, text, state, legend: state, description: `block ${slot}`, event: slot };
}

function randomFile(names: readonly string[], blocks: number, choices: Choices): FileInUse {
	const labels = computerStrings.file;
	const texts = blocks === 1 ? names.slice(0, 3) : Array.from({ length: blocks }, (_, index) => String(index + 1));
	const notes = [labels.inReach({ count: 2, wantedCount: blocks * 3 }, false), labels.processed(blocks, "searched")];
	return {
		name: choices.pick(fileNames),
		extent: labels.extent(blocks),
		isOneBlock: blocks === 1,
		tokens: texts.map((text, slot) => randomToken(slot, text, choices)),
		note: { texts: choices.pick(notes), tone: choices.pick(["plain", "warning"] as const) },
	};
}

function randomContent(plan: Plan, choices: Choices): ComputerState {
	const { machines } = required(computerOf(plan), "the computer");
	const nodes = machines.map(({ node }) => node);
	const namesOf = (some: readonly number[]): readonly string[] => some.map((node) => plan.nodes[node]?.name ?? "");
	const blocks = choices.pick([0, 1, 1, 24, 100]);
	const file = randomFile(namesOf(nodes), blocks, choices);
	const handovers = Array.from({ length: choices.pick([0, 2, 12]) }, (): Handover => {
		const [from = 0, to = from] = choices.shuffle(nodes);
		const kind = choices.pick(["takeover", "move", "backup", "copy"] as const);
		return { kind, from, to, notes: computerStrings.tasks.resumed(99), description: kind };
	});
	const targets = choices.shuffle(nodes).slice(0, choices.pick([1, 3, 50]));
	const { command } = computerStrings;
	const second = choices.pick([
		{ subject: "copies", texts: command.write(namesOf(targets)) },
		{ subject: "tasks", texts: command.crossed({ fetchedBytes: choices.pick([0, 1e6]), bytes: 1_638_400 }) },
	] as const);
	return {
		file,
		handovers: handovers.filter(({ from, to }) => from !== to),
		voteless: [],
		command: { first: command.place([file.name]), second: { ...second, machines: targets } },
		machines: machines.map(({ node, cores }) => ({
			node,
			tasks: Array.from({ length: choices.below(cores + 1) }, (_, core) => ({
				core,
				texts: choices.pick([["collatz"], ["words 100", "100"]]),
				percent: choices.below(101),
				state: choices.pick(["running", "running", "takeover"] as const),
				description: `task on core ${core}`,
				event: core,
			})),
			copies: Array.from({ length: Math.min(blocks, choices.pick([0, 1, 6, 25])) }, (_, slot) =>
				randomToken(slot, blocks === 1 ? file.name : String(blocks - 1 - (slot % 20)), choices),
			),
		})),
	};
}

/** Some machines have faults, and the racks are full of tasks, copies and arrows. */
export function randomRackScene(plan: Plan, choices: Choices): TopologyScene {
	const scene = describeStartingScene(plan, "up");
	const cut = { state: "cut", forward: "cut", backward: "cut", text: "cut" } as const;
	return {
		...scene,
		nodes: scene.nodes.map((look) => (choices.oneIn(5) ? { ...look, state: choices.pick(nodeStates) } : look)),
		links: scene.links.map((look) => (choices.oneIn(15) ? cut : look)),
		computer: randomContent(plan, choices),
	};
}
