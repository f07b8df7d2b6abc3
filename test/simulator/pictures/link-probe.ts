/**
 * Finds out what the links do by sending probes through the kernel's network, after the commands that a run has
 * applied. Shares no code with the projection. A direction index is link * 2, plus 1 if backward.
 */
import { InFlightMessage } from "../../../src/core/network/in-flight-message.ts";
import { Network } from "../../../src/core/network/network.ts";
import { encodeTransient } from "../../../src/shared/codec.ts";
import type { Command } from "../../../src/shared/command/command.ts";
import type { LinkModel, NodePlan, Plan } from "../../../src/shared/plan/plan.ts";

export type DirectionTruth = "usable" | "cut" | "held" | "losesAll" | "blocked";

export interface LinksTruth {
	/** By direction: the true descriptions. A cut link across a partition has two. */
	readonly directions: readonly ReadonlySet<DirectionTruth>[];
	/** By cut direction: the routes, as vertices, of the messages that go round it. */
	readonly detours: ReadonlyMap<number, readonly (readonly number[])[]>;
}

interface Probe {
	/** "delivered", "held", or the reason for its loss. */
	readonly outcome: string;
	readonly directions: readonly number[];
}

const ratios = ["lossRatio", "corruptRatio", "duplicateRatio", "reorderRatio"];
const withoutChance = (model: LinkModel): LinkModel => ({
	...model,
	...Object.fromEntries(ratios.map((ratio) => [ratio, 0])),
	jitter: { kind: "constant", us: 0 },
	bitsPerSecond: 0,
});

/** A probe must not be lost by chance, so only a ratio of 1 is kept. */
function withoutChanceCommand(command: Command): Command {
	const isByChance = command.kind === "setLink" && ratios.includes(command.property) && (command.value ?? 1) < 1;
	return isByChance ? { ...command, value: 0 } : command;
}

function sendProbe(plan: Plan, commands: readonly Command[], from: number, to: number): Probe {
	let outcome = "delivered";
	const network = new Network(plan, 1, false, {
		messageDropped: (_atUs, _message, _link, reason) => {
			outcome = reason;
		},
		messageHeld: () => {
			outcome = "held";
		},
		messageDuplicated: () => {},
		messageForwarded: () => {},
	});
	for (const command of commands) network.apply(command, 0);
	// A link's filter decodes the body. This one has no digits, so it passes.
	network.send(Object.assign(new InFlightMessage(), { from, to, sequence: 1, body: encodeTransient(null) }));
	const directions: number[] = [];
	for (const _hop of [0, ...plan.switches]) {
		const [flight] = network.inFlight();
		if (flight === undefined) break;
		directions.push(flight.link * 2 + Number(flight.direction === "backward"));
		if (!Number.isFinite(network.nextHopUs())) break;
		network.advanceHops(network.nextHopUs() + 1);
	}
	return { outcome, directions };
}

function endsOf({ links }: Plan, direction: number): readonly [from: number, to: number] {
	const { a, b } = links[direction >> 1] as Plan["links"][number];
	return direction % 2 === 0 ? [a, b] : [b, a];
}

/** The directions that the message of each pair of nodes takes; empty for one that is not delivered. */
function routesOf(plan: Plan, commands: readonly Command[]): readonly (readonly number[])[] {
	const nodes = [...plan.nodes.keys()];
	const pairs = nodes.flatMap((from) => nodes.flatMap((to) => (from === to ? [] : [{ from, to }])));
	const probes = pairs.map(({ from, to }) => sendProbe(plan, commands, from, to));
	return probes.map(({ outcome, directions }) => (outcome === "delivered" ? directions : []));
}

function splitByDirection(command: Command): readonly Command[] {
	if ((command.kind !== "cut" && command.kind !== "hold") || command.direction !== "both") return [command];
	return (["forward", "backward"] as const).map((direction) => ({ ...command, direction }));
}

/** Commands that give the same routes, but with which no link holds or loses a message. */
function onlyRouting(commands: readonly Command[]): readonly Command[] {
	return commands.flatMap(splitByDirection).filter((command, index, all) => {
		if (command.kind === "setLink") return command.property === "floorUs";
		if (command.kind !== "cut") return command.kind !== "hold";
		// A hold ends a cut.
		const { link, direction } = command;
		return !all
			.slice(index)
			.some((later) => later.kind === "hold" && later.link === link && later.direction === direction);
	});
}

const ownFaults: { readonly [outcome: string]: DirectionTruth } = {
	noRoute: "cut",
	held: "held",
	loss: "losesAll",
	corruption: "losesAll",
};

function forProbing(labPlan: Plan, applied: readonly Command[]): { plan: Plan; commands: readonly Command[] } {
	const links = labPlan.links.map((link) => ({
		...link,
		forward: withoutChance(link.forward),
		backward: withoutChance(link.backward),
	}));
	const plan = { ...labPlan, links };
	const commands = applied.filter(({ kind }) => kind !== "drop" && kind !== "delay").map(withoutChanceCommand);
	return { plan, commands };
}

/** Whether a message from `a` arrives at `b`, and one from `b` at `a`. */
export function probeRoundTrip(labPlan: Plan, applied: readonly Command[], a: number, b: number): boolean {
	const { plan, commands } = forProbing(labPlan, applied);
	const delivers = (from: number, to: number): boolean => sendProbe(plan, commands, from, to).outcome === "delivered";
	return a === b || (delivers(a, b) && delivers(b, a));
}

export function probeLinks(labPlan: Plan, applied: readonly Command[]): LinksTruth {
	const { plan, commands } = forProbing(labPlan, applied);
	const without = (list: readonly Command[], kind: string): readonly Command[] =>
		list.filter((command) => command.kind !== kind);
	// Where the switches are nodes, nothing forwards, so a probe between a link's ends can take only that link.
	const switchNodes = plan.switches.map(({ name }) => ({ ...(plan.nodes[0] as NodePlan), name }));
	const directPlan = { ...plan, nodes: [...plan.nodes, ...switchNodes], switches: [] };
	const routing = onlyRouting(commands);
	const routes = routesOf(plan, routing);
	const used = new Set(routes.flat());
	const usedWithoutPartition = new Set(routesOf(plan, without(routing, "partition")).flat());
	const isPartitioned = routes.some((route) => route.length === 0) && commands.some(({ kind }) => kind === "partition");

	const directions = Array.from({ length: plan.links.length * 2 }, (_, direction): ReadonlySet<DirectionTruth> => {
		const ends = endsOf(plan, direction);
		const ownFault = ownFaults[sendProbe(directPlan, without(commands, "partition"), ...ends).outcome];
		const isBlocked =
			sendProbe(directPlan, commands, ...ends).outcome === "partition" ||
			(usedWithoutPartition.has(direction) && !used.has(direction));
		if (isBlocked) return new Set(ownFault === undefined ? ["blocked"] : ["blocked", ownFault]);
		// No message tries an idle link of a switch, so a probe cannot tell whether the partition would stop it.
		const isUndecided = isPartitioned && !used.has(direction) && ends.some((end) => end >= plan.nodes.length);
		return new Set(isUndecided ? [ownFault ?? "usable", "blocked"] : [ownFault ?? "usable"]);
	});

	const detours = new Map<number, (readonly number[])[]>();
	for (const [pair, uncutRoute] of routesOf(plan, without(routing, "cut")).entries()) {
		const hops = (routes[pair] ?? []).map((direction) => endsOf(plan, direction));
		if (hops[0] === undefined) continue;
		const vertices = [hops[0][0], ...hops.map(([, to]) => to)];
		for (const direction of uncutRoute.filter((candidate) => directions[candidate]?.has("cut")))
			detours.set(direction, [...(detours.get(direction) ?? []), vertices]);
	}
	return { directions, detours };
}
