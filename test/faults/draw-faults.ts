/**
 * Generates random faults during a run. Some occur at arbitrary times, some directly after a write, sync or message. Others follow a
 * pattern that has broken many protocols: a node makes a promise to one group, forgets it in a crash, and then talks to the other
 * group.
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

const afterTriggers: readonly FaultKind[] = ["crash", "crash", "crash", "powerCut", "pause", "isolate", "wipe", "cut"];
const faultDurationUsMaxDefault = 400_000;

/** Generates faults until `healUs`. They may overlap. */
export function* drawFaults(run: RunningCluster): FaultSequence {
	const { cluster, choices } = run;
	const { fromUs, healUs, nodes, kinds } = cluster;
	const pauseUsMean = (healUs - fromUs) / (3 + choices.below(10));
	// Half of the runs use only the forgotten-promise pattern, because other faults could mask its effect.
	const variety = choices.pick([10, 8, 0, 0]);
	yield { untilUs: fromUs + choices.below(pauseUsMean) };
	while (run.nowUs() < healUs - 2_000) {
		const choice = variety === 0 ? 9 : choices.below(variety);
		if (choice < 4) injectFault(run, choices.pick(kinds), choices.pick(nodes));
		else if (choice < 8) yield* faultAfterTrigger(run);
		else yield* forgottenPromise(run);
		if (choices.oneIn(4)) yield* adminCommands(run, choices.pick(nodes));
		yield { untilUs: run.nowUs() + 1 + choices.below(2 * pauseUsMean) };
	}
}

function* adminCommands({ cluster, choices, schedule, nowUs }: RunningCluster, node: string): FaultSequence {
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
	const kinds = afterTriggers.filter((kind) => cluster.kinds.includes(kind));
	if (kinds.length === 0) return;
	const wanted: TriggerKind = choices.pick(triggerKinds);
	const nodes = choices.oneIn(2) ? cluster.nodes : [choices.pick(cluster.nodes)];
	const trigger = yield { untilUs: run.nowUs() + drawDurationUs(run), matches: ({ kind, node }) => kind === wanted && nodes.includes(nameOf(cluster, node)) };
	if (trigger !== null) injectFault(run, choices.pick(kinds), nameOf(cluster, trigger.node), nameOf(cluster, trigger.receiver));
}

/** Names by vertex index, as used in links. */
function nodesAndSwitches({ plan }: ClusterUnderTest): readonly string[] {
	return [...plan.nodes, ...plan.switches].map(({ name }) => name);
}

function nameOf(cluster: ClusterUnderTest, node: number): string {
	return nodesAndSwitches(cluster)[node] ?? "";
}

/** Whether `a` and `b` share a link that is not exempt from faults. */
function isLinked(cluster: ClusterUnderTest, a: string, b: string): boolean {
	const names = nodesAndSwitches(cluster);
	const isBetween = ([from, to]: readonly [string | undefined, string | undefined]): boolean => (from === a && to === b) || (from === b && to === a);
	return cluster.plan.links.some((link) => isBetween([names[link.a], names[link.b]])) && cluster.safeLinks?.some(isBetween) !== true;
}

function linkedTo(cluster: ClusterUnderTest, name: string): readonly string[] {
	const { nodes, neighbours = [] } = cluster;
	return [...nodes, ...neighbours].filter((other) => other !== name && isLinked(cluster, name, other));
}

/**
 * Splits a node's neighbours into two groups that cannot reach each other. The node sends a message to the first group, crashes, and
 * then reaches only the second group, which does not know of that message. Held messages are released at that point.
 */
function* forgottenPromise(run: RunningCluster): FaultSequence {
	const { cluster, choices, schedule, nowUs } = run;
	const { kinds, nodes, wipeable = nodes } = cluster;
	const node = choices.pick(choices.oneIn(2) ? nodes : wipeable);
	const neighbours = linkedTo(cluster, node);
	if (neighbours.length < 2 || !kinds.includes("crash") || !kinds.includes("cut")) return;
	const mayHold = kinds.includes("clog");
	const waitForMessage = (from: readonly string[], to: readonly string[], wanted: TriggerKind = "sent", waitUsMax = durationUsMax(cluster)): Wait => ({
		untilUs: nowUs() + waitUsMax,
		matches: ({ kind, node: sender, receiver }) => kind === wanted && from.includes(nameOf(cluster, sender)) && to.includes(nameOf(cluster, receiver)),
	});

	if (choices.oneIn(2)) yield* adminCommands(run, node);
	const [first, others] = choices.split(neighbours);
	for (const other of others) schedule([nowUs(), mayHold && choices.oneIn(2) ? `clog ${other} ${choices.pick(["", "-> "])}${node}` : `cut ${other} ${node}`]);
	// Lets the last messages between the groups arrive before they are separated.
	if (choices.oneIn(2)) {
		yield waitForMessage(others, [node]);
		yield { untilUs: nowUs() + 1_000 + choices.below(10_000) };
	}
	const paused = kinds.includes("pause") && choices.oneIn(3) ? others : [];
	for (const other of paused) schedule([nowUs(), `pause ${other}`]);
	const between = first.flatMap((a) => others.filter((b) => isLinked(cluster, a, b)).map((b) => `${a} ${b}`));
	for (const link of between) schedule([nowUs(), `cut ${link}`]);
	if (mayHold && choices.oneIn(2)) yield* deliverInBurst(run, { from: first, to: node, next: () => waitForMessage(first, [node]) });
	else if (choices.oneIn(2)) yield { untilUs: nowUs() + drawDurationUs(run) };

	// Prefer a crash before the disk has synced, although few services send at that point.
	const early = choices.oneIn(2) ? yield waitForMessage([node], first, "sentBeforeSync", durationUsMax(cluster) / 10) : null;
	const promise = early ?? (yield waitForMessage([node], first, choices.pick<TriggerKind>(["sentAfterSync", "sent"])));
	if (promise !== null) {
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
			let answer: Trigger | null = promise;
			for (let answers = choices.below(20); answers > 0 && answer !== null; answers--) {
				answer = yield waitForMessage([node], first, "sent", bootDelayUs + durationUsMax(cluster) / 10);
			}
			for (const other of first) schedule([nowUs(), `cut ${node} ${other}`]);
		}
		for (const other of others) schedule([nowUs() + choices.below(50_000), `heal ${node} ${other}`]);
		// The second group needs time to make progress without the first.
		yield { untilUs: nowUs() + durationUsMax(cluster) / 4 + choices.below(durationUsMax(cluster)) };
	}

	const soon = (): number => nowUs() + choices.below(100_000);
	for (const other of paused) schedule([soon(), `resume ${other}`]);
	for (const other of neighbours) schedule([soon(), `heal ${node} ${other}`]);
	for (const link of between) schedule([soon(), `heal ${link}`]);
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
	for (let held = choices.below(5); held > 0; held--) yield next();
	const deliverUs = nowUs() + choices.below(5_000);
	for (const sender of from) schedule([deliverUs, `heal ${sender} ${to}`]);
}

/** Starts a fault now. @param peer the other end for link faults; chosen at random if there is no link to it */
function injectFault(run: RunningCluster, kind: FaultKind, node: string, peer = ""): void {
	const atUs = run.nowUs();
	run.schedule(...commandsOf(run, { kind, node, peer, atUs, endUs: atUs + drawDurationUs(run) }));
}

interface Fault {
	readonly kind: FaultKind;
	readonly node: string;
	readonly peer: string;
	readonly atUs: number;
	readonly endUs: number;
}

function commandsOf(run: RunningCluster, { kind, node, peer, atUs, endUs }: Fault): readonly TimedCommand[] {
	const { cluster, choices } = run;
	const { nodes, neighbours = [], plan } = cluster;
	const all = nodes.join(" ");
	const groupable = plan.nodes.map(({ name }) => name).filter((name) => nodes.includes(name) || neighbours.includes(name));
	const during = (begin: string, end: string): readonly TimedCommand[] => [
		[atUs, begin],
		[endUs, end],
	];
	const partition = (group: readonly string[]): readonly TimedCommand[] => {
		const rest = groupable.filter((other) => !group.includes(other));
		return group.length === 0 || rest.length === 0 ? [] : during(`partition {${group.join(" ")}} {${rest.join(" ")}}`, "heal all");
	};
	const onLink = (begin: (other: string) => string): readonly TimedCommand[] => {
		const others = linkedTo(cluster, node);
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
				[atUs, `crash ${all}`],
				[Math.min(endUs, atUs + 20_000), `restart ${all}`],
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
