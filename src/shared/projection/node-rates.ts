/**
 * Load and message rates of each node in the last whole second. A crash discards them, so that a node never shows the
 * numbers of its previous start. Work counts when it finishes, because the log has no event for its start. Pure.
 */
import type { NodeRates, NodeStatusView } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import { usPerSecond } from "../units.ts";
import { TumblingSeconds } from "./tumbling.ts";

/** The rates of a node that has none. */
const noRates: NodeRates = {
	hasRates: false,
	utilisationRatio: 0,
	cpuWaitUs: 0,
	messagesInPerSecond: 0,
	messagesOutPerSecond: 0,
};

const sumNames = ["busyUs", "waitUs", "jobs", "messagesIn", "messagesOut"] as const;
type Sums = { readonly [name in (typeof sumNames)[number]]: TumblingSeconds };

function createSums(create: (name: keyof Sums) => TumblingSeconds): Sums {
	return Object.fromEntries(sumNames.map((name) => [name, create(name)])) as Sums;
}

export class NodeRateFold {
	readonly #plan: Plan;
	#sums: Sums;
	readonly #bootedUs: Float64Array;
	readonly #crashedUs: Float64Array;
	/** The latest pause, during which running work made no progress. */
	readonly #pausedUs: Float64Array;
	readonly #resumedUs: Float64Array;

	constructor(plan: Plan) {
		const nodeCount = plan.nodes.length;
		this.#plan = plan;
		this.#sums = createSums(() => new TumblingSeconds(nodeCount));
		this.#bootedUs = new Float64Array(nodeCount);
		this.#crashedUs = new Float64Array(nodeCount);
		this.#pausedUs = new Float64Array(nodeCount);
		this.#resumedUs = new Float64Array(nodeCount);
	}

	clone(): NodeRateFold {
		const copy = new NodeRateFold(this.#plan);
		copy.#sums = createSums((name) => this.#sums[name].clone());
		copy.#bootedUs.set(this.#bootedUs);
		copy.#crashedUs.set(this.#crashedUs);
		copy.#pausedUs.set(this.#pausedUs);
		copy.#resumedUs.set(this.#resumedUs);
		return copy;
	}

	/** Call before adding anything that happened at `atUs`. */
	advanceTo(atUs: number): void {
		if (atUs < this.#sums.busyUs.endUs) return;
		for (const name of sumNames) this.#sums[name].roll(atUs);
	}

	onSent(node: number): void {
		this.#sums.messagesOut.add(node, 1);
	}

	onDelivered(node: number): void {
		this.#sums.messagesIn.add(node, 1);
	}

	onWorkFinished(
		node: number,
		work: { readonly askedUs: number; readonly startedUs: number; readonly atUs: number },
	): void {
		const { askedUs, startedUs, atUs } = work;
		const { busyUs, waitUs, jobs } = this.#sums;
		const pausedUs = this.#pausedUs[node] as number;
		const resumedUs = this.#resumedUs[node] as number;
		if (startedUs < resumedUs) busyUs.addSpan(node, startedUs, pausedUs);
		busyUs.addSpan(node, Math.max(startedUs, resumedUs), atUs);
		waitUs.add(node, startedUs - askedUs);
		jobs.add(node, 1);
	}

	onLifecycle(node: number, change: "booted" | "crashed" | "paused" | "resumed", atUs: number): void {
		const times = {
			booted: this.#bootedUs,
			crashed: this.#crashedUs,
			paused: this.#pausedUs,
			resumed: this.#resumedUs,
		};
		times[change][node] = atUs;
	}

	crashedUsOf(node: number): number {
		return this.#crashedUs[node] as number;
	}

	of(node: number, status: NodeStatusView): NodeRates {
		const { busyUs, waitUs, jobs, messagesIn, messagesOut } = this.#sums;
		const toUs = busyUs.startUs;
		const isOfThisStart =
			(this.#crashedUs[node] as number) <= toUs - usPerSecond && (this.#bootedUs[node] as number) < toUs;
		if (status !== "up" || !isOfThisStart) return noRates;
		const { cores } = this.#plan.nodes[node] as Plan["nodes"][number];
		return {
			hasRates: true,
			utilisationRatio: Math.min(1, busyUs.last(node) / (usPerSecond * cores)),
			cpuWaitUs: Math.round(waitUs.last(node) / Math.max(1, jobs.last(node))),
			messagesInPerSecond: messagesIn.last(node),
			messagesOutPerSecond: messagesOut.last(node),
		};
	}
}
