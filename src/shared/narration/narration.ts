/**
 * The interface between the account of a run and the wording of a service. A narrator subscribes to the events that it
 * understands and tells turning points. It sees each event once, in log order, and never a later one. Pure.
 */

import type { PlainValue } from "../codec.ts";
import type { CommandOwner } from "../command/command-owners.ts";
import type { DecodedEvent } from "../events/event-record.ts";
import type { EventKind } from "../events/event-schema.ts";
import type { LogEntry } from "../events/recorded-texts.ts";
import type { ValidatedFactName } from "../fact.ts";
import type { Plan } from "../plan/plan.ts";
import type { Reachability } from "./reachability.ts";
import type { Importance, TurningPointTone } from "./turning-point.ts";

/** The event that is being handled. */
export interface Source {
	readonly index: number;
	readonly atUs: number;
	/** Index into the plan's nodes, or -1. */
	readonly node: number;
	/** The name of that node. */
	readonly name: string;
}

export interface FinishedSpan {
	/** Unique among the open spans of all nodes. */
	readonly id: number;
	readonly isOk: boolean;
	readonly startedUs: number;
	/** Decodes the attributes, which are not validated. */
	attributes(): { readonly [name: string]: PlainValue | undefined };
}

/** Why a service cannot serve, as a narrator gives it. */
export interface Clause {
	/** A clause: "there is no leader". */
	readonly text: string;
	readonly pastText: string;
	/** It says why another reason cannot end without a repair, like a lost majority during a time without a leader. */
	readonly isShortage?: boolean | undefined;
}

/** A lost quorum as a narrator gives it. */
export interface QuorumNeed {
	/** A clause: "a leader needs 3 of the 5 servers". */
	readonly text: string;
	/** False if the service may still serve some keys, or serve for a short time. */
	readonly isTotal: boolean;
	/** The nodes that count. Default: unknown, so that no fault is named as the cause. */
	readonly members?: readonly number[] | undefined;
	/** Enough members run, but the network separates them. */
	readonly isCutOff?: boolean | undefined;
	/** `text` names a cause that no active fault shows, such as a wiped disk. It then goes before any symptom. */
	readonly hasOwnCause?: boolean | undefined;
	/** Enough members run, but their disks are full. */
	readonly lacksSpace?: boolean | undefined;
}

/** What the cluster does about a fault, unseen by its user. */
export interface Reaction {
	/** A clause. `who` stands for "its" or "b2's": "`who` process continues on b3". */
	readonly text: string;
	/** The nodes that `who` refers to. */
	readonly nodes: readonly number[];
}

/** What a person at a terminal has noticed so far, and what was hidden from them. */
export interface Experience {
	/** False until they have given a command. */
	readonly hasBegun: boolean;
	/** A clause: "the user has seen no error". */
	readonly text: string;
	readonly reaction: Reaction | null;
	/** A clause about work that waits its turn: "25 tasks wait for a free core". */
	readonly backlog: string | null;
	/** Their latest command that failed, or that they stopped. */
	readonly aborted: { readonly fromUs: number; readonly endUs: number } | null;
}

export interface SentMessage {
	readonly to: number;
	/** Decodes the body, which is not validated. */
	body(): PlainValue;
}

export interface LogLine {
	/** A long line is cut. */
	readonly text: string;
	readonly isError: boolean;
}

/** A turning point at the event that is being handled. See `Occurrence` for the fields. */
export interface Telling {
	readonly topic: string;
	readonly tone: TurningPointTone;
	/** In the past tense. Write `who` for the subject, so that nodes that do the same share a line. */
	readonly text: string;
	/** Default: the text. */
	readonly pluralText?: string;
	readonly commonText?: string;
	readonly countedText?: string;
	readonly briefText?: string;
	readonly detail?: string;
	/** Default: the text. */
	readonly label?: string;
	/** Default: the event's node. */
	readonly subject?: string;
	readonly subjectNoun?: string;
	/** Default: the event's node. Negative numbers are left out. */
	readonly nodes?: readonly number[];
	readonly owner?: CommandOwner | null;
	/** Default: normal. */
	readonly importance?: Importance;
	/** Default: 0. */
	readonly togetherUs?: number;
	readonly isStatus?: boolean;
	readonly isRecurring?: boolean;
}

/** The log, as narrators and declarations of work read it. */
export interface RunEvents {
	readonly plan: Plan;
	/** The stopped nodes and the state of the network at the event that is being handled. */
	readonly faults: Reachability;
	/** The index of a node; -1 for an unknown name. */
	nodeOf(name: string): number;
	nameOf(node: number): string;
	/** The nodes that run a service, ascending. */
	nodesOf(service: string): readonly number[];
	/** Malformed facts are skipped. */
	onFact<Value extends PlainValue>(
		name: ValidatedFactName<Value>,
		handle: (value: Value, source: Source) => void,
	): void;
	/** See `FinishedSpan.id`. `parentId` is null for the root of a trace. */
	onSpanStart(name: string, handle: (id: number, source: Source, parentId: number | null) => void): void;
	onSpan(name: string, handle: (span: FinishedSpan, source: Source) => void): void;
	onMeasured(name: string, handle: (value: number, source: Source) => void): void;
	onSent(name: string, handle: (message: SentMessage, source: Source) => void): void;
	/** The lines that the nodes of a service log, for quoting. */
	onLog(service: string, handle: (line: LogLine, source: Source) => void): void;
	/** Those of the lines that `formatLogEntry` wrote, including the entries of other services on these nodes. */
	onLogEntry(service: string, handle: (entry: LogEntry, source: Source) => void): void;
	/** Decodes every event of the kind, so use it for rare kinds only. */
	onEvent(kind: EventKind, handle: (event: DecodedEvent, source: Source) => void): void;
	/** Every fault and repair, and each node's first boot. `faults` is up to date by then. */
	onFault(handle: (source: Source) => void): void;
}

export interface Narration extends RunEvents {
	/** Whose `ask` last gave the node this line; null if none did. */
	ownerOfAsk(node: number, line: string): CommandOwner | null;
	/**
	 * Reports why the service cannot serve. `describe` gives the reason, or null, and must change nothing. It is called
	 * after each fault and repair, and by `checkReasons`. Only the work decides whether there is an outage.
	 */
	watchReason(describe: () => Clause | null): void;
	/** Like `watchReason`, for a quorum that is out of reach. Only the status sentence shows it. */
	watchQuorum(describe: () => QuorumNeed | null): void;
	/** Call it when a state that `watchReason` or `watchQuorum` reads has changed. */
	checkReasons(): void;
	/** Replaces the user's experience from this event on. Only the status sentence shows it. */
	setExperience(experience: Experience): void;
	/** Says what the fault that is being handled did by itself, as a clause. */
	addFaultEffect(text: string): void;
	tell(telling: Telling): void;
	/**
	 * Tells turning points at this event, but words them after all events of the same time, such as the other links of
	 * one command. The function can be called several times, so it must change nothing.
	 */
	tellAfterInstant(tellings: () => readonly Telling[]): void;
	/** Tells totals at the end of a finished run. The function can be called several times, so it must change nothing. */
	tellAtEnd(tellings: () => readonly Telling[]): void;
}

/** Turns the events of a run into sentences. Started once per run, even if several services share it. */
export interface Narrator {
	/** It tells what its nodes answer to `ask`, so their answers are not quoted as well. */
	readonly isTellingAnswers?: true;
	start(run: Narration): void;
}
