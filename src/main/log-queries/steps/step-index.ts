/**
 * Divides the events of program nodes into steps. It reads only the log, so it works for runs that cannot be repeated.
 */
import { stepTypesMax } from "../../../contract/step-views.ts";
import { countLeading } from "../../../shared/count-leading.ts";
import { kindId, offsetOf } from "../../../shared/events/event-record.ts";
import { crashReasons, type EventKind } from "../../../shared/events/event-schema.ts";
import type { NodePlan, Plan } from "../../../shared/plan/plan.ts";
import { MessageTypes } from "../../../shared/projection/message-types.ts";
import { programNodesOf, runsProcess } from "../../../shared/projection/program-nodes.ts";
import { atUsOf, idOf, kindOf, type LogPoint, nodeOf, type OpenLog } from "../../session-store/log-location.ts";
import type { StoredEvent } from "../../session-store/reader.ts";
import { readWord } from "../message-keys.ts";

export interface StepSpan {
	readonly node: number;
	readonly atUs: number;
	/** Indexes of its first and last event. Events of other nodes can lie between them. */
	readonly index: number;
	lastIndex: number;
}

/** Each field that is set narrows the steps. */
export interface StepFilter {
	readonly node: number | null;
	/** The steps that receive or send a message of this type. */
	readonly messageType?: string | null | undefined;
	/** The steps that contain one of these events. */
	readonly events?: readonly number[] | null | undefined;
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
export function countUpTo(steps: readonly LogPoint[], { atUs, index }: LogPoint): number {
	return countLeading(steps, (step) => step.atUs <= atUs && step.index <= index);
}

export class StepIndex {
	readonly nodes: readonly number[];
	readonly #plan: Plan;
	readonly #steps: StepSpan[] = [];
	readonly #stepsByNode: ReadonlyMap<number, StepSpan[]>;
	readonly #messageTypes: MessageTypes | null;
	/** The steps that receive or send a message of each type. */
	readonly #stepsByType = new Map<string, Set<StepSpan>>();
	#latestSelection: { readonly key: string; readonly steps: readonly StepSpan[] } | undefined;
	#nextIndex = 0;
	#lastUs = 0;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.nodes = programNodesOf(plan);
		this.#messageTypes = MessageTypes.forPlan(plan);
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

	/** The first types that the steps receive or send, sorted. */
	get messageTypes(): readonly string[] {
		return [...this.#stepsByType.keys()].sort();
	}

	/** Whether a step of the filter's node passes the rest of the filter. */
	matches(step: StepSpan, { messageType, events }: StepFilter): boolean {
		if (messageType != null && this.#stepsByType.get(messageType)?.has(step) !== true) return false;
		return events?.some((index) => index >= step.index && index <= step.lastIndex) ?? true;
	}

	select(filter: StepFilter): readonly StepSpan[] {
		const { node, messageType, events } = filter;
		if (messageType == null && events == null) return this.stepsOf(node);
		const key = JSON.stringify([this.#nextIndex, node, messageType, events]);
		if (this.#latestSelection?.key !== key)
			this.#latestSelection = { key, steps: this.stepsOf(node).filter((step) => this.matches(step, filter)) };
		return this.#latestSelection.steps;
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
		this.#messageTypes?.onEvent(event.words, event.start);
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
			this.#noteMessage(latest, event);
			return;
		}
		const step = { node, atUs, index: event.index, lastIndex: event.index };
		nodeSteps.push(step);
		this.#steps.push(step);
		this.#noteMessage(step, event);
	}

	#noteMessage(step: StepSpan, { words, start }: StoredEvent): void {
		const type = this.#messageTypes?.typeOfRecord(words, start);
		if (type === undefined) return;
		if (!this.#stepsByType.has(type) && this.#stepsByType.size < stepTypesMax) this.#stepsByType.set(type, new Set());
		this.#stepsByType.get(type)?.add(step);
	}
}
