/**
 * Divides the events of program nodes into steps. It reads only the log, so it works for runs that cannot be repeated.
 */
import { kindId, offsetOf } from "../../../shared/events/event-record.ts";
import { crashReasons, type EventKind } from "../../../shared/events/event-schema.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { programNodesOf, runsProcess } from "../../../shared/projection/program-nodes.ts";
import { atUsOf, idOf, kindOf, nodeOf, type OpenLog } from "../../session-store/log-location.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { readWord } from "../message-keys.ts";

export interface StepSpan {
	readonly node: number;
	readonly atUs: number;
	/** Indexes of its first and last event. Events of other nodes can lie between them. */
	readonly index: number;
	lastIndex: number;
}

/** A point in a log: after all events up to a time, or only those up to one event at that time. */
export interface LogPoint {
	readonly atUs: number;
	/** Infinity for all events at the time. */
	readonly index: number;
}

const idsOf = (...kinds: readonly EventKind[]): ReadonlySet<number> => new Set(kinds.map(kindId));
const causeIds = idsOf(
	"nodeBooted",
	"messageDelivered",
	"timerFired",
	"diskWritten",
	"diskSynced",
	"diskRead",
	"diskFailed",
);
const effectIds = idsOf("messageSent", "logLine", "nodeCrashed", "diskLost");
export const stepKindIds: ReadonlySet<number> = new Set([...causeIds, ...effectIds]);

const crashReasonOffset = offsetOf("nodeCrashed", "reason");

export const isCommandedCrash = (event: StoredEvent): boolean =>
	kindOf(event) === idOf.nodeCrashed && crashReasons[readWord(event, crashReasonOffset)] === "command";

/** The number of steps that start at or before a point. */
export function countUpTo(steps: readonly StepSpan[], { atUs, index }: LogPoint): number {
	let low = 0;
	let high = steps.length;
	while (low < high) {
		const middle = (low + high) >>> 1;
		const step = steps[middle] as StepSpan;
		if (step.atUs <= atUs && step.index <= index) low = middle + 1;
		else high = middle;
	}
	return low;
}

export class StepIndex {
	readonly nodes: readonly number[];
	readonly #plan: Plan;
	readonly #steps: StepSpan[] = [];
	readonly #stepsByNode: ReadonlyMap<number, StepSpan[]>;
	#nextIndex = 0;
	#lastUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.nodes = programNodesOf(plan);
		this.#stepsByNode = new Map(this.nodes.map((node) => [node, []]));
	}

	/** Time of the last indexed event of any node. */
	get lastUs(): number {
		return this.#lastUs;
	}

	/** In log order. @param node null for all program nodes */
	stepsOf(node: number | null): readonly StepSpan[] {
		return node === null ? this.#steps : (this.#stepsByNode.get(node) ?? []);
	}

	/** Indexes up to `eventsMax` more events. @returns whether the end of the log was reached */
	advance({ session, branch, eventCount }: OpenLog, eventsMax: number): boolean {
		const endIndex = Math.min(eventCount, this.#nextIndex + eventsMax);
		if (endIndex <= this.#nextIndex) return true;
		for (const event of session.events({ branch, fromIndex: this.#nextIndex, toIndex: endIndex - 1 })) this.#add(event);
		this.#nextIndex = endIndex;
		return endIndex === eventCount;
	}

	#add(event: StoredEvent): void {
		const node = nodeOf(event);
		const atUs = atUsOf(event);
		const kind = kindOf(event);
		this.#lastUs = atUs;
		const nodeSteps = this.#stepsByNode.get(node);
		if (nodeSteps === undefined || !stepKindIds.has(kind)) return;
		const isProcess = runsProcess(this.#plan.nodes[node] as NodePlan);
		// The timers of a process's node only play back its output.
		if (isProcess && kind === idOf.timerFired) return;
		const latest = nodeSteps.at(-1);
		const isEffect = effectIds.has(kind) && !isCommandedCrash(event);
		// A sandboxed step takes no time, whereas a real process answers later.
		if (isEffect && latest !== undefined && (latest.atUs === atUs || isProcess)) {
			latest.lastIndex = event.index;
			return;
		}
		const step = { node, atUs, index: event.index, lastIndex: event.index };
		nodeSteps.push(step);
		this.#steps.push(step);
	}
}
