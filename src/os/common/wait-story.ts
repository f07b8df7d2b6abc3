/** Follows a node's waits for locks or permissions to the one that cannot end. Pure. */

import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { ClusterState, NodeReason, Scene, Tale, Wait } from "../../shared/story/storyteller.ts";
import { recoveryInspection } from "./group/recovery.ts";
import { inspected, reasonAt, secondsBefore, silenceClause } from "./story.ts";

/** A node waits for something that `keeper` gives out. */
export interface Need {
	readonly keeper: string;
	/** The node to which the keeper has given it instead. */
	readonly holder: string | null;
	/** The holder agrees that it has it, so no grant or release is in transit. */
	readonly isHeld: boolean;
}

export interface WaitRules {
	readonly atUs: number;
	/** The names of the messages to a keeper, and from it. */
	readonly toKeeper: readonly string[];
	readonly fromKeeper: readonly string[];
	needsOf(node: string): readonly Need[];
}

/** `waits` lead from the first node to the fault, or round the cycle. `open`: they end at a node that can go on. */
export type Blockage = { readonly waits: readonly Wait[] } & (
	| { readonly kind: "cycle" | "open" }
	| {
			readonly kind: "keeper" | "holder";
			readonly last: Wait;
			/** "node-2 is down" */
			readonly fault: string;
			/** The latest message between the keeper and the waiting node or the holder. */
			readonly messages: readonly LoggedMessage[];
	  }
);

const lookBackSeconds = 30;
const label = "waits for";

export function findBlockage(scene: Scene, start: string, rules: WaitRules): Blockage {
	const { atUs, toKeeper, fromKeeper } = rules;
	const sent = scene.log.messages(secondsBefore(atUs, lookBackSeconds));
	const latestBetween = (client: string, keeper: string): LoggedMessage | undefined =>
		sent.findLast(({ from, to, name }) =>
			toKeeper.includes(name)
				? from === client && to === keeper
				: fromKeeper.includes(name) && from === keeper && to === client,
		);
	const chains = new Map<string, readonly Wait[]>([[start, []]]);
	let cycle: readonly Wait[] | null = null;
	for (const [node, chain] of chains) {
		for (const { keeper, holder, isHeld } of rules.needsOf(node)) {
			// A wait is numbered after the request that begins it.
			const sinceUs = Math.min(atUs, (latestBetween(node, keeper)?.atUs ?? atUs) + 1);
			const stops = [
				{ kind: "keeper", from: node, to: keeper, latest: latestBetween(node, keeper) } as const,
				...(holder === null
					? []
					: [{ kind: "holder", from: keeper, to: holder, latest: latestBetween(holder, keeper) } as const]),
			];
			for (const { kind, from, to, latest } of stops) {
				const isLost = latest?.fate === "lost" && (latest.endUs ?? 0) <= atUs;
				const loss = isLost ? `a message from ${latest.from} to ${latest.to} was lost` : null;
				const fault = silenceClause(scene, { from, to }, atUs) ?? loss;
				const last = { from: node, to, label, sinceUs };
				if (fault !== null) return { kind, waits: [...chain, last], last, fault, messages: latest ? [latest] : [] };
			}
			if (holder !== null && !isHeld) continue;
			const next = holder ?? keeper;
			const waits = [...chain, { from: node, to: next, label, sinceUs }];
			const entry = waits.findIndex(({ from }) => from === next);
			if (entry >= 0 && holder !== null) cycle ??= waits.slice(entry);
			if (next !== node && !chains.has(next)) chains.set(next, waits);
		}
	}
	return cycle === null ? { kind: "open", waits: [...chains.values()].at(-1) ?? [] } : { kind: "cycle", waits: cycle };
}

/** For a member that has discarded its state after a fault (group/recovery.ts). */
export function tellRecovery(
	scene: Scene,
	state: ClusterState,
	{ node, service }: { readonly node: string; readonly service: string },
): Tale | null {
	for (const to of inspected(state, { node, service }, recoveryInspection).recoveryWaitsFor ?? []) {
		const silence = silenceClause(scene, { from: node, to }, scene.stuckUs);
		if (silence === null) continue;
		const waits = [{ from: node, to, label, sinceUs: scene.stuckUs }];
		const detail = `it must hear from every node first, but ${silence}.`;
		const reason = reasonAt(node, "group.recovering", `${node} is recovering from a fault:`, detail);
		return { reasons: [reason], path: [{ text: waitsText(waits), waits }] };
	}
	return null;
}

export const cycleReason = (code: string, waits: readonly Wait[]): NodeReason =>
	reasonAt(waits[0]?.from ?? "", code, `${waits.length} nodes are deadlocked:`, waitsText(waits));

/** "node-3 waits for node-5, node-5 for node-2, and node-2 for node-3." */
export function waitsText(waits: readonly Wait[]): string {
	const clauses = waits.map(({ from, to }, position) => `${from} ${position === 0 ? "waits for" : "for"} ${to}`);
	const last = clauses.length > 1 ? `, and ${clauses.pop()}` : "";
	return `${clauses.join(", ")}${last}.`;
}
