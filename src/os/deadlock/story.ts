/** Tells whom a task waits for: a node that cannot answer, or a cycle of waiting nodes. Pure. */

import type { ClusterState, Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { inspected } from "../common/story.ts";
import { type Blockage, cycleReason, findBlockage, type Need, tellRecovery, waitsText } from "../common/wait-story.ts";
import {
	grantMessage,
	holderMessage,
	probeMessage,
	releaseMessage,
	requestMessage,
	serviceName,
	workSpan,
} from "./deadlock.ts";
import { workerInspection } from "./fact-names.ts";

const workerIn = (state: ClusterState, node: string) =>
	inspected(state, { node, service: serviceName }, workerInspection);

function blockageOf(
	start: string,
	{ scene, state, atUs }: { readonly scene: Scene; readonly state: ClusterState; readonly atUs: number },
): Blockage {
	const needsOf = (node: string): readonly Need[] => {
		const keeper = workerIn(state, node).waitsFor;
		if (typeof keeper !== "string") return [];
		const holder = workerIn(state, keeper).resourceHeldBy;
		if (typeof holder !== "string" || holder === node) return [{ keeper, holder: null, isHeld: false }];
		return [{ keeper, holder, isHeld: workerIn(state, holder).holds?.includes(keeper) === true }];
	};
	const names = { toKeeper: [requestMessage, releaseMessage], fromKeeper: [grantMessage] };
	return findBlockage(scene, start, { atUs, ...names, needsOf });
}

function tellBlockage(blockage: Blockage, state: ClusterState): Tale | null {
	const { waits } = blockage;
	if ("fault" in blockage) {
		const { from: node, to } = blockage.last;
		const [code, lock] =
			blockage.kind === "keeper"
				? ["deadlock.keeperSilent", `a lock from ${to}`]
				: ["deadlock.holderSilent", `a lock that ${to} holds`];
		const reasons = [{ code, node, headline: `${node} needs ${lock},`, detail: `but ${blockage.fault}.` }];
		return { reasons, path: [{ messages: blockage.messages }, { text: waitsText(waits), waits }] };
	}
	const node = waits[0]?.from;
	if (blockage.kind === "open" || node === undefined) return null;
	const isUnnoticed = workerIn(state, node).detector === "off";
	return {
		title: "Why these nodes are stuck",
		reasons: [cycleReason("deadlock.cycle", waits)],
		path: [{ text: "Each of them holds a lock, and waits for a lock that the next one holds.", waits }],
		evidence: isUnnoticed ? [{ text: "No node looks for deadlocks, so none gives up its locks." }] : [],
	};
}

function* tellFalseAlarm(scene: Scene, node: string): Telling<Tale | null> {
	// The node stops waiting when it reports.
	const atUs = scene.stuckUs - 1;
	const state = yield atUs;
	const { kind, waits } = blockageOf(node, { scene, state, atUs });
	if (kind === "cycle" || workerIn(state, node).detector !== "timeout") return null;
	const detail = "it has waited a long time, but it is in no cycle.";
	return {
		reasons: [{ code: "deadlock.falseAlarm", node, headline: `${node} reports a deadlock by mistake:`, detail }],
		path: waits.length === 0 ? [] : [{ text: waitsText(waits), waits }],
		atUs,
	};
}

function* explain(scene: Scene): Telling<Tale | null> {
	const { check, request, stuckUs: atUs } = scene;
	if (check?.evidence && check.invariant === "deadlock.noneImagined")
		return yield* tellFalseAlarm(scene, check.evidence.node);
	const isAboutCycles = check?.invariant === "deadlock.noneLeft";
	const asker = !check?.invariant && request?.span?.name === workSpan ? request.span.node : null;
	if (!isAboutCycles && asker === null) return null;
	const state = yield atUs;
	const recovery = asker === null ? null : tellRecovery(scene, state, { node: asker, service: serviceName });
	if (recovery !== null) return recovery;
	const blockages = (asker === null ? scene.nodesOf(serviceName) : [asker]).map((node) =>
		blockageOf(node, { scene, state, atUs }),
	);
	const blockage = blockages.find(({ kind }) => kind === "cycle") ?? blockages.find(({ kind }) => kind !== "open");
	return blockage === undefined ? null : tellBlockage(blockage, state);
}

export const deadlockStoryteller: Storyteller = {
	messages: {
		[requestMessage]: () => ({ label: "lock?", phrase: "a request for a lock" }),
		[grantMessage]: () => ({ label: "granted", phrase: "the lock" }),
		[holderMessage]: () => ({ label: "taken", isRefusal: true }),
		[releaseMessage]: () => ({ label: "release", phrase: "a release" }),
		[probeMessage]: () => ({ label: "probe", phrase: "a probe", isRoutine: true }),
	},
	answers: { [grantMessage]: requestMessage, [holderMessage]: requestMessage },
	explain,
};
