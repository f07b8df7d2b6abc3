/**
 * Follows boots, crashes, wipes and clock commands in the event log, so that invariants can compare facts with the true
 * state.
 */

import { kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../shared/events/event-record.ts";
import { requireAttachment } from "../shared/plan/attachments.ts";
import { listInstances, type Plan, type ServiceInstance } from "../shared/plan/plan.ts";
import { NodeClock } from "./clock.ts";
import type { ClusterView, NodeEvent } from "./node-api.ts";
import { Philox } from "./random.ts";

const bootedId = kindId("nodeBooted");
const crashedId = kindId("nodeCrashed");
const driveFailedId = kindId("driveFailed");
const steppedId = kindId("clockStepped");
const driftChangedId = kindId("clockDriftChanged");
const eventKinds = new Map<number, NodeEvent["kind"]>([
	[bootedId, "booted"],
	[crashedId, "crashed"],
	[kindId("diskWiped"), "wiped"],
	[driveFailedId, "driveFailed"],
	[steppedId, "clockChanged"],
	[driftChangedId, "clockChanged"],
]);

export const nodeEventKindIds: readonly number[] = [...eventKinds.keys()];

export class ClusterTracker implements ClusterView {
	readonly #plan: Plan;
	readonly #boots = new Map<string, ReturnType<ClusterView["bootOf"]>>();
	/** Created on first use. */
	readonly #clocks = new Map<string, NodeClock>();
	#nowUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	/** Applies an event of `nodeEventKindIds`. */
	apply(words: Int32Array, start: number): NodeEvent {
		const id = words[start] as number;
		const node = this.#plan.nodes[words[start + recordNodeWord] as number]?.name ?? "";
		const atUs = readUs(words, start + recordAtWord);
		if (id === driveFailedId)
			return { node, kind: "driveFailed", drive: words[start + offsetOf("driveFailed", "drive")] as number, atUs };
		if (id === bootedId)
			this.#boots.set(node, { incarnation: words[start + offsetOf("nodeBooted", "incarnation")] as number, atUs });
		else if (id === crashedId) this.#boots.delete(node);
		else if (id === steppedId) this.#clockOf(node).step(readUs(words, start + offsetOf("clockStepped", "deltaUs")));
		else if (id === driftChangedId)
			this.#clockOf(node).setDrift(
				words[start + offsetOf("clockDriftChanged", "driftPpm")] as number,
				this.#advance(atUs),
			);
		return { node, kind: eventKinds.get(id) as NodeEvent["kind"], atUs };
	}

	nodesWith(service: string): readonly ServiceInstance[] {
		return listInstances(this.#plan.nodes, service);
	}

	bootOf(node: string): ReturnType<ClusterView["bootOf"]> {
		return this.#boots.get(node) ?? null;
	}

	wallUs(node: string, atUs: number): number {
		const nowUs = this.#advance(atUs);
		return this.#clockOf(node).wallUs(nowUs) - (nowUs - atUs);
	}

	attachment(id: string): Uint8Array {
		return requireAttachment(this.#plan.attachments, id);
	}

	/** A clock cannot be read backwards, but the end of the lab is evaluated again when a run continues past it. */
	#advance(atUs: number): number {
		this.#nowUs = Math.max(this.#nowUs, atUs);
		return this.#nowUs;
	}

	#clockOf(node: string): NodeClock {
		const known = this.#clocks.get(node);
		if (known !== undefined) return known;
		const model = this.#plan.nodes.find(({ name }) => name === node)?.clock ?? { kind: "perfect", offsetUs: 0 };
		// A random walk depends on the seed, which checks do not know.
		const seedless = model.kind === "randomWalk" ? ({ kind: "perfect", offsetUs: model.offsetUs } as const) : model;
		const clock = new NodeClock(seedless, 0, new Philox(0), { atUs: 0, state: null });
		this.#clocks.set(node, clock);
		return clock;
	}
}
