/**
 * Generates random faults during a run. Some occur at arbitrary times, some directly after a write, sync or message. Others follow
 * the amnesia pattern, which has broken many protocols: a node sends a vote or an acknowledgement to one group, forgets it in a
 * crash, and then talks to the other group.
 */
import type { Choices } from "./choices.ts";
import type { ClusterUnderTest, FaultKind } from "./cluster.ts";
import { type Trigger, type TriggerKind, triggerKinds } from "./triggers.ts";

export type TimedCommand = readonly [atUs: number, line: string];

/** Advances the run until `untilUs` or the first matching trigger. */
export interface Wait {
	readonly untilUs: number;
	readonly matches?: (trigger: Trigger) => boolean;
}

/** Each `yield` advances the run and returns the matching trigger, if any. */
export type FaultSequence = Generator<Wait, void, Trigger | null>;

/** The running simulation, as seen by the fault generator. */
export interface RunningCluster {
	readonly cluster: ClusterUnderTest;
	readonly choices: Choices;
	/** The time at which a command issued now takes effect. */
	nowUs(): number;
	/** Schedules the commands of one fault, from start to recovery. */
	schedule(...commands: readonly TimedCommand[]): void;
	/** Reserves a disk wipe for this node. Returns false if the node is not wipeable or the budget is spent. */
	tryReserveWipe(node: string): boolean;
}

const triggeredFaultKinds: readonly FaultKind[] = ["crash", "crash", "crash", "powerCut", "pause", "isolate", "wipe", "cut"];
const faultDurationUsMaxDefault = 400_000;

/** Generates faults until `healUs`. They may overlap. */
export function* drawFaults(run: RunningCluster): FaultSequence {
	const { cluster, choices } = run;
	const { fromUs, healUs, nodes, kinds } = cluster;
	const gapUsMean = (healUs - fromUs) / (3 + choices.below(10));
	// Half of the runs (`choiceCount` 0) use only the amnesia pattern, because other faults could mask its effect.
	const choiceCount = choices.pick([10, 8, 0, 0]);
	yield { untilUs: fromUs + choices.below(gapUsMean) };
	while (run.nowUs() < healUs - 2_000) {
		const choice = choiceCount === 0 ? 9 : choices.below(choiceCount);
		if (choice < 4) injectFault(run, choices.pick(kinds), choices.pick(nodes));
		else if (choice < 8) yield* faultAfterTrigger(run);
		else yield* amnesiaFault(run);
		if (choices.oneIn(4)) yield* scheduleAdminCommands(run, choices.pick(nodes));
		yield { untilUs: run.nowUs() + 1 + choices.below(2 * gapUsMean) };
	}
}

function* scheduleAdminCommands({ cluster, choices, schedule, nowUs }: RunningCluster, node: string): FaultSequence {
	const { adminCommands: candidates = [] } = cluster;
	if (candidates.length === 0) return;
	const startUs = nowUs();
	let endUs = startUs;
	for (const [afterUs, line] of choices.pick(candidates)(node)) {
		endUs = startUs + afterUs;
		schedule([endUs, line]);
	}
	yield { untilUs: endUs + 1_000 + choices.below(50_000) };
}

function durationUsMax({ faultDurationUsMax = faultDurationUsMaxDefault }: ClusterUnderTest): number {
	return faultDurationUsMax;
}

/** Half of the durations are short. */
function drawDurationUs({ cluster, choices }: RunningCluster): number {
	const longUs = durationUsMax(cluster);
	return 1_000 + choices.below(choices.oneIn(2) ? longUs : longUs / 10);
}

function* faultAfterTrigger(run: RunningCluster): FaultSequence {
	const { cluster, choices } = run;
	const kinds = triggeredFaultKinds.filter((kind) => cluster.kinds.includes(kind));
	if (kinds.length === 0) return;
	const triggerKind: TriggerKind = choices.pick(triggerKinds);
	const nodes = choices.oneIn(2) ? cluster.nodes : [choices.pick(cluster.nodes)];
	const trigger = yield {
		untilUs: run.nowUs() + drawDurationUs(run),
		matches: ({ kind, node }) => kind === triggerKind && nodes.includes(vertexName(cluster, node)),
	};
	if (trigger !== null) injectFault(run, choices.pick(kinds), vertexName(cluster, trigger.node), vertexName(cluster, trigger.receiver));
}

/** Names by vertex index, as used in links. */
function vertexNames({ plan }: ClusterUnderTest): readonly string[] {
	return [...plan.nodes, ...plan.switches].map(({ name }) => name);
}

function vertexName(cluster: ClusterUnderTest, node: number): string {
	return vertexNames(cluster)[node] ?? "";
}

/** Whether `a` and `b` share a link that is not exempt from faults. */
function isLinked(cluster: ClusterUnderTest, a: string, b: string): boolean {
	const names = vertexNames(cluster);
	const isBetween = ([from, to]: readonly [string | undefined, string | undefined]): boolean => (from === a && to === b) || (from === b && to === a);
	return cluster.plan.links.some((link) => isBetween([names[link.a], names[link.b]])) && cluster.safeLinks?.some(isBetween) !== true;
}

function linkedPeers(cluster: ClusterUnderTest, name: string): readonly string[] {
	const { nodes, linkOnlyTargets = [] } = cluster;
	return [...nodes, ...linkOnlyTargets].filter((other) => other !== name && isLinked(cluster, name, other));
}

/**
 * Splits a node's neighbours into two groups that cannot reach each other. The node sends a message to the first group, crashes, and
 * then reaches only the second group, which does not know of that message. Held messages are released at that point.
 */
function* amnesiaFault(run: RunningCluster): FaultSequence {
	const { cluster, choices, schedule, nowUs } = run;
	const { kinds, nodes, wipeable = nodes } = cluster;
	const node = choices.pick(choices.oneIn(2) ? nodes : wipeable);
	const peers = linkedPeers(cluster, node);
	if (peers.length < 2 || !kinds.includes("crash") || !kinds.includes("cut")) return;
	const canClog = kinds.includes("clog");
	const waitForMessage = (from: readonly string[], to: readonly string[], triggerKind: TriggerKind = "sent", waitUsMax = durationUsMax(cluster)): Wait => ({
		untilUs: nowUs() + waitUsMax,
		matches: ({ kind, node: sender, receiver }) =>
			kind === triggerKind && from.includes(vertexName(cluster, sender)) && to.includes(vertexName(cluster, receiver)),
	});

	if (choices.oneIn(2)) yield* scheduleAdminCommands(run, node);
	const [firstGroup, secondGroup] = choices.split(peers);
	for (const other of secondGroup)
		schedule([nowUs(), canClog && choices.oneIn(2) ? `clog ${other} ${choices.pick(["", "-> "])}${node}` : `cut ${other} ${node}`]);
	// Lets the last messages between the groups arrive before they are separated.
	if (choices.oneIn(2)) {
		yield waitForMessage(secondGroup, [node]);
		yield { untilUs: nowUs() + 1_000 + choices.below(10_000) };
	}
	const paused = kinds.includes("pause") && choices.oneIn(3) ? secondGroup : [];
	for (const other of paused) schedule([nowUs(), `pause ${other}`]);
	const crossGroupLinks = firstGroup.flatMap((a) => secondGroup.filter((b) => isLinked(cluster, a, b)).map((b) => `${a} ${b}`));
	for (const link of crossGroupLinks) schedule([nowUs(), `cut ${link}`]);
	if (canClog && choices.oneIn(2)) yield* deliverInBurst(run, { from: firstGroup, to: node, next: () => waitForMessage(firstGroup, [node]) });
	else if (choices.oneIn(2)) yield { untilUs: nowUs() + drawDurationUs(run) };

	// Prefer a crash before the disk has synced, although few services send at that point.
	const unsyncedMessage = choices.oneIn(2) ? yield waitForMessage([node], firstGroup, "sentBeforeSync", durationUsMax(cluster) / 10) : null;
	const forgottenMessage = unsyncedMessage ?? (yield waitForMessage([node], firstGroup, choices.pick<TriggerKind>(["sentAfterSync", "sent"])));
	if (forgottenMessage !== null) {
		const crashUs = nowUs();
		const isWiped = kinds.includes("wipe") && choices.oneIn(2) && run.tryReserveWipe(node);
		schedule([crashUs, `crash ${node}`], ...(isWiped ? [[crashUs, `wipe ${node}`] as const] : []));
		yield { untilUs: crashUs + 1 };
		const restartUs = crashUs + 1_000 + choices.below(20_000);
		schedule([restartUs, `restart ${node}`]);
		yield { untilUs: restartUs + 1 };
		if (isWiped || choices.oneIn(2)) {
			// Before the cut, the first group may restore a part of the node's lost state.
			const bootDelayUs = cluster.plan.nodes.find(({ name }) => name === node)?.bootDelayUs ?? 0;
			let reply: Trigger | null = forgottenMessage;
			for (let repliesLeft = choices.below(20); repliesLeft > 0 && reply !== null; repliesLeft--) {
				reply = yield waitForMessage([node], firstGroup, "sent", bootDelayUs + durationUsMax(cluster) / 10);
			}
			for (const other of firstGroup) schedule([nowUs(), `cut ${node} ${other}`]);
		}
		for (const other of secondGroup) schedule([nowUs() + choices.below(50_000), `heal ${node} ${other}`]);
		// The second group needs time to make progress without the first.
		yield { untilUs: nowUs() + durationUsMax(cluster) / 4 + choices.below(durationUsMax(cluster)) };
	}

	const drawRecoveryUs = (): number => nowUs() + choices.below(100_000);
	for (const other of paused) schedule([drawRecoveryUs(), `resume ${other}`]);
	for (const other of peers) schedule([drawRecoveryUs(), `heal ${node} ${other}`]);
	for (const link of crossGroupLinks) schedule([drawRecoveryUs(), `heal ${link}`]);
}

interface HeldMessages {
	readonly from: readonly string[];
	readonly to: string;
	/** Waits until the next message is sent. */
	next(): Wait;
}

/** Holds several messages to a node and releases them together, so that it answers the last while still writing the first. */
function* deliverInBurst({ choices, schedule, nowUs }: RunningCluster, { from, to, next }: HeldMessages): FaultSequence {
	for (const sender of from) schedule([nowUs(), `clog ${sender} -> ${to}`]);
	for (let messagesLeft = choices.below(5); messagesLeft > 0; messagesLeft--) yield next();
	const deliverUs = nowUs() + choices.below(5_000);
	for (const sender of from) schedule([deliverUs, `heal ${sender} ${to}`]);
}

/** Starts a fault now. @param peer the other end for link faults; chosen at random if there is no link to it */
function injectFault(run: RunningCluster, kind: FaultKind, node: string, peer = ""): void {
	const atUs = run.nowUs();
	run.schedule(...buildFaultCommands(run, { kind, node, peer, atUs, endUs: atUs + drawDurationUs(run) }));
}

interface Fault {
	readonly kind: FaultKind;
	readonly node: string;
	readonly peer: string;
	readonly atUs: number;
	readonly endUs: number;
}

function buildFaultCommands(run: RunningCluster, { kind, node, peer, atUs, endUs }: Fault): readonly TimedCommand[] {
	const { cluster, choices } = run;
	const { nodes, linkOnlyTargets = [], plan } = cluster;
	const allNodes = nodes.join(" ");
	const groupable = plan.nodes.map(({ name }) => name).filter((name) => nodes.includes(name) || linkOnlyTargets.includes(name));
	const during = (begin: string, end: string): readonly TimedCommand[] => [
		[atUs, begin],
		[endUs, end],
	];
	const partition = (group: readonly string[]): readonly TimedCommand[] => {
		const rest = groupable.filter((other) => !group.includes(other));
		return group.length === 0 || rest.length === 0 ? [] : during(`partition {${group.join(" ")}} {${rest.join(" ")}}`, "heal all");
	};
	const onLink = (begin: (other: string) => string): readonly TimedCommand[] => {
		const others = linkedPeers(cluster, node);
		if (others.length === 0) return [];
		const other = others.includes(peer) ? peer : choices.pick(others);
		return during(begin(other), `heal ${node} ${other}`);
	};
	const oneWay = (other: string): string => (choices.oneIn(2) ? `${node} -> ${other}` : `${other} -> ${node}`);
	switch (kind) {
		case "crash":
			return during(`crash ${node}`, `restart ${node}`);
		case "wipe":
			return [[atUs, `crash ${node}`], ...(run.tryReserveWipe(node) ? [[atUs, `wipe ${node}`] as const] : []), [endUs, `restart ${node}`]];
		case "powerCut":
			return [
				[atUs, `crash ${allNodes}`],
				[Math.min(endUs, atUs + 20_000), `restart ${allNodes}`],
			];
		case "pause":
			return during(`pause ${node}`, `resume ${node}`);
		case "partition":
			return partition(groupable.filter(() => choices.oneIn(2)));
		case "isolate":
			return partition([node]);
		case "cut":
			return onLink((other) => `cut ${node} ${other}`);
		case "oneWay":
			return onLink((other) => `cut ${oneWay(other)}`);
		case "clog":
			return onLink((other) => `clog ${oneWay(other)}`);
		case "loss":
			return onLink((other) => `set link ${node} ${other} lossRatio 0.${1 + choices.below(8)}`);
		case "clock":
			return [[atUs, `clock ${node} ${choices.oneIn(2) ? "+" : "-"}${1 + choices.below(5)}s`]];
		case "drift":
			return during(`drift ${node} ${choices.below(200_000) - 99_999}ppm`, `drift ${node} 0ppm`);
		case "slow":
			return during(`slow ${node} ${2 + choices.below(20)}x`, `slow ${node} 1x`);
	}
}
