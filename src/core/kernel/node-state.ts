/** The kernel's state for one node: its lifecycle status and the values that survive a crash. */
import { type NodeFaults, noNodeFaults } from "../../shared/events/node-faults.ts";
import type { NodeStatusView } from "../../shared/events/snapshot.ts";
import type { NodePlan } from "../../shared/plan/plan.ts";
import { DeliveryQueue } from "../delivery-queue.ts";
import type { Delivery, NodeSequences } from "../executor.ts";

export type NodeStatus = NodeStatusView;

export interface NodeState {
	status: NodeStatus;
	incarnation: number;
	/** Time of the node's earliest pending event; Infinity while it is not running. */
	nextUs: number;
	sequences: NodeSequences;
	lamport: number;
	/** Slowdown factor in thousandths; 1,000 is normal speed. */
	factorMilli: number;
	faults: NodeFaults;
	/** Incremented to cancel a scheduled boot when the node is crashed again. */
	bootToken: number;
	/** Messages that arrived while the node was paused. */
	held: Delivery[];
	/** Messages passed to the executor and not yet handled, in delivery order. */
	readonly staged: DeliveryQueue;
}

export function newNodeState({ startsOff }: NodePlan): NodeState {
	return {
		status: startsOff ? "off" : "down",
		incarnation: 0,
		nextUs: Number.POSITIVE_INFINITY,
		sequences: { message: 0, timer: 0, span: 0, disk: 0, draw: 0, step: 0 },
		lamport: 0,
		factorMilli: 1_000,
		faults: noNodeFaults,
		bootToken: 0,
		held: [],
		staged: new DeliveryQueue(),
	};
}
