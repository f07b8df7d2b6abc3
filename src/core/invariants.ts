/**
 * Evaluates the invariants of a run's services: decodes published facts and feeds them to each invariant's fold (its
 * incremental evaluator). A read-only log observer on the kernel's thread.
 */

import { type AnomalyExcerpt, excerptOf } from "../shared/check/anomaly-excerpt.ts";
import type { CallHistory } from "../shared/check/call-history.ts";
import { type CitedRequest, toCitedRequests } from "../shared/check/violation.ts";
import { decode } from "../shared/codec.ts";
import { bodyOf, kindId, offsetOf, readUs, recordAtWord, recordNodeWord } from "../shared/events/event-record.ts";
import type { Finding } from "../shared/events/recorded-texts.ts";
import { MissingAttachmentError } from "../shared/plan/attachments.ts";
import type { Plan } from "../shared/plan/plan.ts";
import { formatDurationUs } from "../shared/units.ts";
import { ClusterTracker, nodeEventKindIds } from "./cluster-tracker.ts";
import { diskEventKindIds, readDiskEvent } from "./disk-events.ts";
import { FaultTracker, faultEventKindIds } from "./fault-tracker.ts";
import type { EventObserver } from "./log-sink.ts";
import type { ClusterView, Fact, Invariant, InvariantFold, NodeEvent, ServiceRegistry } from "./node-api.ts";

export interface Violation {
	/** Index of the violating event; -1 if the violation was found at the end of the run. */
	readonly eventIndex: number;
	/** Simulation time; -1 if found at the end of the run. */
	readonly atUs: number;
	/** Description of the violation. */
	readonly description: string;
	readonly requests?: readonly CitedRequest[];
	readonly history?: CallHistory;
	readonly anomaly?: AnomalyExcerpt;
}

export interface InvariantResult {
	readonly name: string;
	/** The invariant in one user-facing sentence. */
	readonly shows: string;
	/** The first violation, if any. */
	readonly violation: Violation | null;
	/** Why the invariant is undecided; empty if it holds or is violated. */
	readonly undecided: string;
	/** The data behind the result of `end`, or the extent of the violation, if the invariant provides it. */
	readonly finding?: Finding;
}

/** The invariants of all services in the plan, sorted by name. */
export function collectInvariants(plan: Plan, registry: ServiceRegistry): readonly Invariant[] {
	const services = new Set(plan.nodes.flatMap((node) => node.services.map(({ service }) => service)));
	const invariants = [...services].flatMap((name) => registry.get(name)?.invariants ?? []);
	const byName = new Map(invariants.map((invariant) => [invariant.name, invariant]));
	return [...byName.keys()].sort().map((name) => byName.get(name) as Invariant);
}

interface InvariantState {
	readonly invariant: Invariant;
	fold: InvariantFold;
	violation: Violation | null;
	/** The fold's `end` has been evaluated. Reset by any later fact. */
	isConcluded: boolean;
	/** The unmet end condition, if the run was stopped before the lab's end. */
	unmetEndCondition: string;
	/** History of the reason for being undecided, by starting event; an empty reason means decided. */
	readonly reasons: { readonly fromEvent: number; readonly reason: string }[];
	/** The extent of the violation after the events that violated the invariant. */
	extents: { readonly fromEvent: number; readonly finding: Finding | null }[];
}

const noFactReason = "no program has published a fact about it";
const onlyAtEndReason = "it is checked at the end of the run";

function initialState(invariant: Invariant, cluster: ClusterView): InvariantState {
	const fold = invariant.start(cluster);
	const reason = fold.undecided === undefined ? noFactReason : (fold.undecided() ?? "");
	return {
		invariant,
		fold,
		violation: null,
		isConcluded: false,
		unmetEndCondition: "",
		reasons: [{ fromEvent: -1, reason }],
		extents: [],
	};
}

/** Records a change in the reason for being undecided. Once decided, an invariant stays decided. */
function recordUndecidedReason({ fold, reasons }: InvariantState, index: number): void {
	const lastReason = reasons.at(-1)?.reason;
	if (lastReason === "") return;
	const reason = fold.undecided?.() ?? "";
	if (reason !== lastReason) reasons.push({ fromEvent: index, reason });
}

function requestsOf(fold: InvariantFold): Pick<Violation, "requests"> {
	const requests = toCitedRequests(fold.requests?.() ?? []);
	return requests.length === 0 ? {} : { requests };
}

function countFinding(fold: InvariantFold): Finding | null {
	const value = fold.affectedCount?.() ?? 0;
	return value === 0 ? null : { code: "number", value };
}

/** Beyond this many, every second extent is forgotten. */
const extentsMax = 10_000;

function recordExtent(state: InvariantState, fromEvent: number): void {
	if (state.fold.affectedCount === undefined) return;
	if (state.extents.length === extentsMax) state.extents = state.extents.filter((_, position) => position % 2 === 0);
	state.extents.push({ fromEvent, finding: countFinding(state.fold) });
}

function recordResult(state: InvariantState, description: string | null, event: Omit<Violation, "description">): void {
	state.isConcluded = false;
	// A run may continue past the lab's end. Its result must not depend on when results were requested earlier.
	if (state.violation?.eventIndex === -1) state.violation = null;
	if (description !== null) recordExtent(state, event.eventIndex);
	if (description === null || state.violation !== null) return;
	const history = state.fold.history?.() ?? null;
	state.violation = { ...event, description, ...requestsOf(state.fold), ...(history !== null && { history }) };
}

const missingFileReason = "a file that was added to the run is missing";

/** A damaged session is read without its attachments. An invariant that needs one can decide nothing from then on. */
function applyFact(state: InvariantState, fact: Fact, index: number): string | null {
	try {
		return state.fold.onFact(fact);
	} catch (error) {
		if (!(error instanceof MissingAttachmentError)) throw error;
		state.fold = { onFact: () => null, undecided: () => missingFileReason };
		state.reasons.push({ fromEvent: index, reason: missingFileReason });
		return null;
	}
}

const factKindId = kindId("factStated");
const nameOffset = offsetOf("factStated", "name");

export class InvariantMonitor implements EventObserver {
	readonly kindIds: ReadonlySet<number>;
	readonly #cluster: ClusterTracker;
	/** Null unless an invariant follows the faults. */
	readonly #faults: FaultTracker | null;
	readonly #plan: Plan;
	readonly #states: readonly InvariantState[];
	/** Subscribed invariants, by the name index of the fact. */
	readonly #statesByFact: (readonly InvariantState[])[];

	constructor(plan: Plan, invariants: readonly Invariant[]) {
		this.#plan = plan;
		this.#cluster = new ClusterTracker(plan);
		this.#states = invariants.map((invariant) => initialState(invariant, this.#cluster));
		this.#faults = this.#states.some(({ fold }) => fold.onFaults !== undefined) ? new FaultTracker(plan) : null;
		this.kindIds = new Set([
			factKindId,
			...(this.#faults === null ? [] : faultEventKindIds),
			...(this.#states.some(({ fold }) => fold.onNodeEvent !== undefined) ? nodeEventKindIds : []),
			...(this.#states.some(({ fold }) => fold.onDiskEvent !== undefined) ? diskEventKindIds : []),
		]);
		this.#statesByFact = plan.names.map((name) =>
			this.#states.filter(({ invariant }) => invariant.facts.includes(name)),
		);
	}

	onEvent(words: Int32Array, start: number, index: number): void {
		if (words[start] !== factKindId) {
			if (!this.kindIds.has(words[start] as number)) return;
			if (diskEventKindIds.includes(words[start] as number)) this.#onDiskEvent(words, start, index);
			else this.#onControlEvent(words, start, index);
			return;
		}
		const subscribers = this.#statesByFact[words[start + nameOffset] as number] ?? [];
		if (subscribers.length === 0) return;
		const fact: Fact = {
			node: this.#plan.nodes[words[start + recordNodeWord] as number]?.name ?? "",
			name: this.#plan.names[words[start + nameOffset] as number] ?? "",
			value: decode(bodyOf(words, start)),
			atUs: readUs(words, start + recordAtWord),
		};
		for (const state of subscribers) {
			recordResult(state, applyFact(state, fact, index), { eventIndex: index, atUs: fact.atUs });
			recordUndecidedReason(state, index);
		}
	}

	#onDiskEvent(words: Int32Array, start: number, eventIndex: number): void {
		const event = readDiskEvent(this.#plan, words, start);
		const atUs = readUs(words, start + recordAtWord);
		for (const state of this.#states)
			if (state.fold.onDiskEvent !== undefined)
				recordResult(state, state.fold.onDiskEvent(event), { eventIndex, atUs });
	}

	#onControlEvent(words: Int32Array, start: number, index: number): void {
		const faults = this.#faults?.apply(words, start) ?? null;
		if (faults !== null)
			for (const { fold } of this.#states) fold.onFaults?.(faults, readUs(words, start + recordAtWord));
		if (nodeEventKindIds.includes(words[start] as number)) this.#onNodeEvent(this.#cluster.apply(words, start), index);
	}

	#onNodeEvent(event: NodeEvent, eventIndex: number): void {
		for (const state of this.#states) {
			if (state.fold.onNodeEvent === undefined) continue;
			recordResult(state, state.fold.onNodeEvent(event), { eventIndex, atUs: event.atUs });
			// Without `undecided`, only a fact decides.
			if (state.fold.undecided !== undefined) recordUndecidedReason(state, eventIndex);
		}
	}

	/**
	 * The result of each invariant, in order.
	 * @param hasRunEnded whether to evaluate end conditions too
	 */
	verdicts(hasRunEnded = true): readonly InvariantResult[] {
		return this.#states.map((state) => {
			if (hasRunEnded) this.#conclude(state);
			const { invariant, fold, violation, unmetEndCondition, reasons } = state;
			const endReason = hasRunEnded ? unmetEndCondition : invariant.isAboutEnd === true ? onlyAtEndReason : "";
			const reason = endReason || (fold.undecided === undefined ? reasons.at(-1)?.reason : fold.undecided()) || "";
			const undecided = violation !== null ? "" : reason;
			const isFromEnd = violation === null ? endReason === "" && reason !== "" : violation.eventIndex < 0;
			const finding = (isFromEnd ? fold.finding?.() : null) ?? (violation === null ? null : countFinding(fold));
			return { name: invariant.name, shows: invariant.shows, violation, undecided, ...(finding && { finding }) };
		});
	}

	/** The results as of the event at `index`, without end conditions. */
	verdictsAfter(index: number): readonly InvariantResult[] {
		return this.#states.map(({ invariant: { name, shows, isAboutEnd }, violation, reasons, extents }) => {
			const isViolated = violation !== null && violation.eventIndex >= 0 && violation.eventIndex <= index;
			const reason =
				isAboutEnd === true ? onlyAtEndReason : (reasons.findLast(({ fromEvent }) => fromEvent <= index)?.reason ?? "");
			if (!isViolated) return { name, shows, violation: null, undecided: reason };
			const finding = extents.findLast(({ fromEvent }) => fromEvent <= index)?.finding;
			return { name, shows, violation, undecided: "", ...(finding && { finding }) };
		});
	}

	#conclude(state: InvariantState): void {
		if (state.isConcluded || state.violation !== null) return;
		state.isConcluded = true;
		const description = state.fold.end?.(this.#plan.untilUs) ?? null;
		const isEarly = state.invariant.isAboutEnd === true && this.#plan.labUntilUs !== undefined;
		const labEnd =
			this.#plan.freePlay === undefined
				? `the lab goes on until ${formatDurationUs(this.#plan.labUntilUs ?? 0)}`
				: "free play goes on";
		state.unmetEndCondition = description !== null && isEarly ? `${description}; ${labEnd}` : "";
		if (description === null || isEarly) return;
		const history = state.fold.history?.() ?? null;
		const wholeAnomaly = state.fold.anomaly?.() ?? null;
		const anomaly = wholeAnomaly === null ? null : excerptOf(wholeAnomaly);
		state.violation = {
			eventIndex: -1,
			atUs: -1,
			description,
			...requestsOf(state.fold),
			...(history !== null && { history }),
			...(anomaly !== null && { anomaly }),
		};
	}
}
