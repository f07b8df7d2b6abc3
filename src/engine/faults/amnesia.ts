/**
 * The amnesia pattern, which has broken many protocols: a node sends a vote or an acknowledgement to one group, forgets
 * it in a crash, and then talks to the other group.
 */
import {
	drawDurationUs,
	durationUsMax,
	type EndFault,
	type FaultSequence,
	linkedPeers,
	type RunningCluster,
	vertexName,
	type Wait,
} from "./fault-space.ts";
import type { Trigger, TriggerKind } from "./triggers.ts";

/** The pattern needs about this many faults. */
const faultsMin = 5;
/** Bounds the number of links between the two groups. */
const peersMax = 12;

export function canDrawAmnesia({ space, faultsMax }: RunningCluster): boolean {
	const { kinds, nodes } = space;
	return (
		faultsMax >= faultsMin &&
		kinds.includes("crash") &&
		kinds.includes("cut") &&
		nodes.some((node) => linkedPeers(space, node).length >= 2)
	);
}

export function* scheduleAdminCommands(run: RunningCluster, node: string): FaultSequence {
	const { space, choices } = run;
	const { adminCommands: candidates = [] } = space;
	if (candidates.length === 0) return;
	const startUs = run.nowUs();
	let atUs = startUs;
	for (const [afterUs, line] of choices.pick(candidates)(node)) {
		atUs = startUs + afterUs;
		run.inject({ kind: null, atUs, line, durationUs: 0 });
	}
	yield { untilUs: atUs + 1_000 + choices.below(50_000) };
}

interface MessageFilter {
	readonly from: readonly string[];
	readonly to: readonly string[];
	readonly kind?: TriggerKind;
}

function waitForMessage(
	run: RunningCluster,
	{ from, to, kind = "sent" }: MessageFilter,
	waitUsMax = durationUsMax(run.space),
): Wait {
	const { space } = run;
	return {
		untilUs: run.nowUs() + Math.ceil(waitUsMax),
		matches: (trigger) =>
			trigger.kind === kind &&
			from.includes(vertexName(space, trigger.node)) &&
			to.includes(vertexName(space, trigger.receiver)),
	};
}

const cutLink = (run: RunningCluster, link: string): EndFault =>
	run.begin({ kind: "cut", line: `cut ${link}`, recovery: `heal ${link}` });
const holdLink = (run: RunningCluster, link: string): EndFault =>
	run.begin({ kind: "clog", line: `hold ${link}`, recovery: `heal ${link}` });

/**
 * Splits a node's neighbours into two groups that cannot reach each other. The node sends a message to the first group,
 * crashes, and then reaches only the second group, which does not know of that message. Held messages are released at
 * that point.
 */
export function* amnesiaFault(run: RunningCluster): FaultSequence {
	const { space, choices } = run;
	const { kinds, nodes, wipeable = nodes } = space;
	const node = choices.pick(choices.oneIn(2) ? nodes : wipeable);
	const peers = linkedPeers(space, node).slice(0, peersMax);
	if (peers.length < 2) return;
	const canHold = kinds.includes("clog");
	const longUs = durationUsMax(space);

	if (choices.oneIn(2)) yield* scheduleAdminCommands(run, node);
	const [firstGroup, secondGroup] = choices.split(peers);
	const toSecondGroup = secondGroup.map((other) =>
		canHold && choices.oneIn(2)
			? holdLink(run, `${other} ${choices.pick(["", "-> "])}${node}`)
			: cutLink(run, `${other} ${node}`),
	);
	// Lets the last messages between the groups arrive before they are separated.
	if (choices.oneIn(2)) {
		yield waitForMessage(run, { from: secondGroup, to: [node] });
		yield { untilUs: run.nowUs() + 1_000 + choices.below(10_000) };
	}
	const paused =
		kinds.includes("pause") && choices.oneIn(3) ? secondGroup.filter((other) => nodes.includes(other)) : [];
	const openFaults = paused.map((other) =>
		run.begin({ kind: "pause", line: `pause ${other}`, recovery: `resume ${other}` }),
	);
	for (const a of firstGroup) {
		for (const b of linkedPeers(space, a))
			if (secondGroup.includes(b) && (nodes.includes(a) || nodes.includes(b)))
				openFaults.push(cutLink(run, `${a} ${b}`));
	}
	if (canHold && choices.oneIn(2)) yield* deliverInBurst(run, firstGroup, node);
	else if (choices.oneIn(2)) yield { untilUs: run.nowUs() + drawDurationUs(run) };

	// Prefer a crash before the disk has synced, although few services send at that point.
	const toFirstGroup: MessageFilter = { from: [node], to: firstGroup };
	const unsyncedMessage = choices.oneIn(2)
		? yield waitForMessage(run, { ...toFirstGroup, kind: "sentBeforeSync" }, longUs / 10)
		: null;
	const forgottenMessage =
		unsyncedMessage ??
		(yield waitForMessage(run, { ...toFirstGroup, kind: choices.pick<TriggerKind>(["sentAfterSync", "sent"]) }));
	if (forgottenMessage !== null) {
		const isWiped = yield* crashBriefly(run, node);
		if (isWiped || choices.oneIn(2)) {
			// Before the cut, the first group may restore a part of the node's lost state.
			const bootDelayUs = space.plan.nodes.find(({ name }) => name === node)?.bootDelayUs ?? 0;
			let reply: Trigger | null = forgottenMessage;
			for (let repliesLeft = choices.below(20); repliesLeft > 0 && reply !== null; repliesLeft--)
				reply = yield waitForMessage(run, toFirstGroup, bootDelayUs + longUs / 10);
			for (const other of firstGroup) openFaults.push(cutLink(run, `${node} ${other}`));
		}
		for (const end of toSecondGroup) end(run.nowUs() + choices.below(50_000));
		// The second group needs time to make progress without the first.
		yield { untilUs: run.nowUs() + Math.ceil(longUs / 4) + choices.below(longUs) };
	}
	for (const end of [...toSecondGroup, ...openFaults]) end(run.nowUs() + choices.below(100_000));
}

/** @returns whether the disk was wiped too */
function* crashBriefly(run: RunningCluster, node: string): Generator<Wait, boolean, Trigger | null> {
	const { space, choices } = run;
	const atUs = run.nowUs();
	const isWiped = space.kinds.includes("wipe") && choices.oneIn(2) && run.tryReserveWipe(node);
	// A wipe may switch `choices` to another variation, which should already decide the duration.
	const restart = run.begin({ kind: "crash", line: `crash ${node}`, recovery: `restart ${node}` });
	if (isWiped) run.inject({ kind: "wipe", atUs, line: `wipe ${node}`, durationUs: 0 });
	yield { untilUs: atUs + 1 };
	const restartUs = atUs + 1_000 + choices.below(20_000);
	restart(restartUs);
	yield { untilUs: restartUs + 1 };
	return isWiped;
}

/**
 * Holds several messages to a node and releases them together, so that it answers the last while still writing the
 * first.
 */
function* deliverInBurst(run: RunningCluster, from: readonly string[], to: string): FaultSequence {
	const held = from.map((sender) => holdLink(run, `${sender} -> ${to}`));
	for (let messagesLeft = run.choices.below(5); messagesLeft > 0; messagesLeft--)
		yield waitForMessage(run, { from, to: [to] });
	const deliverUs = run.nowUs() + run.choices.below(5_000);
	for (const release of held) release(deliverUs);
}
