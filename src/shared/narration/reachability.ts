/** Which nodes are running and can reach each other, at the event that the narrators are handling. Pure. */
import type { DecodedEvent } from "../events/event-record.ts";
import { linkDirections } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import { sparesOf } from "../plan/spares.ts";
import { NetworkState } from "../projection/network-state.ts";

/** A node is down, and a spare is off, until it has booted. */
export type NodeStop = "down" | "paused" | "off";
export type NetworkObstacle = "partition" | "cut" | "clogged";

export class Reachability {
	readonly network: NetworkState;
	readonly #plan: Plan;
	readonly #stops = new Map<number, NodeStop>();

	constructor(plan: Plan) {
		this.#plan = plan;
		this.network = new NetworkState(plan);
		for (const node of sparesOf(plan)) this.#stops.set(node, "off");
	}

	/** Accepts any event, in log order. */
	apply(event: DecodedEvent): void {
		const { kind, node } = event;
		if (kind === "nodeCrashed") this.#stops.set(node, "down");
		else if (kind === "nodePaused") this.#stops.set(node, "paused");
		else if (kind === "nodeBooted" || kind === "nodeResumed") this.#stops.delete(node);
		else this.network.apply(event);
	}

	/** The one of these states that the node is in, or null. Asking for `down` also finds `off`. */
	on(node: number, ...stops: readonly NodeStop[]): NodeStop | null {
		const stop = this.#stops.get(node);
		if (stop === undefined) return null;
		return stops.includes(stop) || (stop === "off" && stops.includes("down")) ? stop : null;
	}

	/** The fault of the network that stops all messages from one node to another. A cut with a detour stops none. */
	blocking({ from, to }: { readonly from: number; readonly to: number }): NetworkObstacle | null {
		if (from === to || !(from in this.#plan.nodes && to in this.#plan.nodes)) return null;
		const { network } = this;
		const [fromGroup, toGroup] = [from, to].map((node) => network.partition?.find((group) => group.includes(node)));
		if (fromGroup !== undefined && toGroup !== undefined && fromGroup !== toGroup) return "partition";
		const directions = network.routes.directionsBetween(from, to);
		if (directions.length === 0) return network.obstacleBetween(from, to) < 0 ? null : "cut";
		return directions.some((direction) => network.isHolding(direction)) ? "clogged" : null;
	}

	/** A fault that keeps `node` from answering `observer`, or null. */
	silencing(node: number, { observer }: { readonly observer: number }): NodeStop | NetworkObstacle | null {
		return (
			this.#stops.get(node) ??
			this.blocking({ from: node, to: observer }) ??
			this.blocking({ from: observer, to: node })
		);
	}

	/** Whether the link of an event holds messages in one of the event's directions, and is cut in none. */
	isHolding({ fields }: Pick<DecodedEvent, "fields">): boolean {
		const link = this.network.commandedLink(Number(fields.link));
		const faults = linkDirections
			.filter((side) => fields.direction === "both" || fields.direction === side)
			.map((side) => link[side]);
		return faults.includes("clogged") && !faults.includes("cut");
	}
}
