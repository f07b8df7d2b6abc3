/**
 * Generates random faults during a run. Some occur at arbitrary times, some directly after a write, sync or message.
 */
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import { amnesiaFault, canDrawAmnesia, scheduleAdminCommands } from "./amnesia.ts";
import {
	drawDurationUs,
	type FaultSequence,
	isSpared,
	linkedPeers,
	type RunningCluster,
	vertexName,
} from "./fault-space.ts";
import { triggerKinds } from "./triggers.ts";

/** The kinds that hit a node or a link. `MessageFaults` draws the others. */
type LastingKind = Exclude<FaultKind, "delay" | "drop">;

export const isLastingKind = (kind: FaultKind): kind is LastingKind => kind !== "delay" && kind !== "drop";

const triggeredKinds: readonly LastingKind[] = [
	"crash",
	"crash",
	"crash",
	"powerCut",
	"pause",
	"isolate",
	"wipe",
	"cut",
];

/** Generates faults until `healUs`. They may overlap. */
export function* drawFaults(run: RunningCluster): FaultSequence {
	const { space, choices } = run;
	const { fromUs, healUs, nodes } = space;
	const kinds = space.kinds.filter(isLastingKind);
	if (kinds.length === 0) return;
	const gapUsMean = (healUs - fromUs) / Math.min(run.faultsMax, 3 + choices.below(10));
	// Half of the runs (`choiceCount` 0) use only the amnesia pattern, because other faults could mask its effect.
	const choiceCount = choices.pick(canDrawAmnesia(run) ? [10, 8, 0, 0] : [8]);
	yield { untilUs: fromUs + choices.below(gapUsMean) };
	while (run.nowUs() < healUs - 2_000) {
		const choice = choiceCount === 0 ? 9 : choices.below(choiceCount);
		if (choice < 4) injectFault(run, { kind: choices.pick(kinds), node: choices.pick(nodes), peer: "" });
		else if (choice < 8) yield* faultAfterTrigger(run, kinds);
		else yield* amnesiaFault(run);
		if (choices.oneIn(4)) yield* scheduleAdminCommands(run, choices.pick(nodes));
		yield { untilUs: run.nowUs() + 1 + choices.below(2 * gapUsMean) };
	}
}

function* faultAfterTrigger(run: RunningCluster, allowedKinds: readonly LastingKind[]): FaultSequence {
	const { space, choices } = run;
	const preferredKinds = triggeredKinds.filter((kind) => allowedKinds.includes(kind));
	const triggerKind = choices.pick(triggerKinds);
	const nodes = choices.oneIn(2) ? space.nodes : [choices.pick(space.nodes)];
	const trigger = yield {
		untilUs: run.nowUs() + drawDurationUs(run),
		matches: ({ kind, node }) => kind === triggerKind && nodes.includes(vertexName(space, node)),
	};
	if (trigger === null) return;
	const kind = choices.pick(preferredKinds.length > 0 ? preferredKinds : allowedKinds);
	injectFault(run, { kind, node: vertexName(space, trigger.node), peer: vertexName(space, trigger.receiver) });
}

interface Aim {
	readonly kind: LastingKind;
	readonly node: string;
	/** The other end for link faults; chosen at random if there is no link to it. */
	readonly peer: string;
}

/** Starts a fault now. */
function injectFault(run: RunningCluster, aim: Aim): void {
	const { kind, node } = aim;
	const atUs = run.nowUs();
	const drawnUs = drawDurationUs(run);
	const line = drawLine(run, aim);
	if (line === null) return;
	const durationUs = kind === "clock" ? 0 : kind === "powerCut" ? Math.min(drawnUs, 20_000) : drawnUs;
	run.inject({ kind: kind === "wipe" ? "crash" : kind, atUs, line, durationUs });
	if (kind === "wipe" && run.tryReserveWipe(node)) run.inject({ kind, atUs, line: `wipe ${node}`, durationUs: 0 });
}

/** @returns null if the fault is not possible at this node */
function drawLine({ space, choices }: RunningCluster, { kind, node, peer }: Aim): string | null {
	const { nodes, linkOnlyTargets = [], plan } = space;
	const nodePlan = plan.nodes.find(({ name }) => name === node);
	const groupable = plan.nodes
		.map(({ name }) => name)
		.filter((name) => (nodes.includes(name) || linkOnlyTargets.includes(name)) && !isSpared(space, name));
	const partition = (splitOff: readonly string[]): string | null => {
		const group = splitOff.filter((name) => !isSpared(space, name));
		const rest = groupable.filter((other) => !group.includes(other));
		return group.length === 0 || rest.length === 0 ? null : `partition {${group.join(" ")}} {${rest.join(" ")}}`;
	};
	const onLink = (line: (other: string) => string): string | null => {
		const others = linkedPeers(space, node);
		return others.length === 0 ? null : line(others.includes(peer) ? peer : choices.pick(others));
	};
	const oneWay = (other: string): string => (choices.oneIn(2) ? `${node} -> ${other}` : `${other} -> ${node}`);
	const onDisk = (line: string): string | null => (nodePlan?.disk.drives === 0 ? null : line);
	switch (kind) {
		case "crash":
		case "wipe":
			return `crash ${node}`;
		case "powerCut":
			return `crash ${nodes.join(" ")}`;
		case "pause":
			return `pause ${node}`;
		case "partition":
			// Only targets are split off, so that the other nodes always reach each other.
			return partition(nodes.filter(() => choices.oneIn(2)));
		case "isolate":
			return partition([node]);
		case "cut":
			return onLink((other) => `cut ${node} ${other}`);
		case "oneWay":
			return onLink((other) => `cut ${oneWay(other)}`);
		case "clog":
			return onLink((other) => `hold ${oneWay(other)}`);
		case "loss":
			return onLink((other) => `set link ${node} ${other} lossRatio 0.${1 + choices.below(8)}`);
		case "duplicate":
			return onLink((other) => `set link ${node} ${other} duplicateRatio 0.${1 + choices.below(5)}`);
		case "clock":
			return `clock ${node} ${choices.oneIn(2) ? "+" : "-"}${1 + choices.below(5)}s`;
		case "drift":
			// A drift that varies by itself has no earlier value to return to.
			return nodePlan?.clock.kind === "periodic" || nodePlan?.clock.kind === "randomWalk"
				? null
				: `drift ${node} ${choices.below(200_000) - 99_999}ppm`;
		case "slow":
			return `slow ${node} ${2 + choices.below(20)}x`;
		case "slowDisk":
			return onDisk(`slow disk ${node} ${choices.pick([10, 100, 1_000])}x`);
		case "fullDisk":
			return onDisk(`fill disk ${node}`);
		case "failRequests":
			return `fail requests ${node} ${choices.pick([10, 50, 100])}%`;
	}
}
