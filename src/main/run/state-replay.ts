/**
 * Repeats a recorded branch inline and inspects its nodes after each handler, because their states are not in the
 * log. Every repeated event is compared with the recorded one, so a state is never shown for a run that has diverged.
 */
import type { NodeInspection } from "../../core/executor.ts";
import { InlineExecutor } from "../../core/inline-executor.ts";
import { Kernel, type RecordedCommand } from "../../core/kernel.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { installedEngines, type SandboxEngines } from "../../core/sandbox/sandbox-engine.ts";
import { QuorateError } from "../../shared/errors.ts";
import {
	RecordBuffer,
	readUs,
	recordAtWord,
	recordKindWord,
	recordLengthWord,
	recordNodeWord,
} from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { serviceNamesOf } from "../../shared/projection/program-nodes.ts";
import { atUsOf, idOf, type LogPoint, type LogSource, type OpenLog } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import type { NodeContents } from "../simulation/cluster-protocol.ts";
import { inspectNodeContents } from "../simulation/live-state.ts";
import { externalCommands } from "./external-commands.ts";
import type { NodeState, StateRecorder } from "./state-history.ts";

/** Work per slice: some tens of milliseconds. */
const windowsPerSlice = 64;
const handlersPerSlice = 64;
/** Ends a slice early if a program is slow to show its state. */
const inspectionMsPerSlice = 50;
/** Comparing reads whole blocks, so it waits for this many events. */
const comparedEventsMin = 4_096;

export interface ReplayedLog extends Omit<OpenLog, "session"> {
	readonly session: LogSource;
}

/** The part of a node's state that a replay records. */
export interface ReplaySubject {
	/** The kinds of the events to which a change is attributed. Includes `nodeCrashed`. */
	readonly kindIds: ReadonlySet<number>;
	read(executor: InlineExecutor, node: number): NodeState;
}

export interface ReplayOptions<History extends StateRecorder> {
	readonly registry: ServiceRegistry;
	readonly nodes: readonly number[];
	readonly subject: ReplaySubject;
	readonly history: History;
	/** Real time. It affects which states are recorded, never their values. */
	readonly nowMs: () => number;
	/** Default: those of this thread. */
	readonly sandbox?: SandboxEngines;
}

/**
 * The states to record: those from `fromUs` up to and including `toUs`. Earlier events run without inspection, which is
 * faster.
 */
export interface ReplayTarget {
	readonly fromUs: number;
	readonly toUs: number;
}

/** Whether a handler of the plan may never return. No watchdog guards a replay. */
export function mayHang(plan: Plan, registry: ServiceRegistry): boolean {
	return serviceNamesOf(plan).some((name) => registry.get(name)?.needsOwnThread === true);
}

/** Includes failed assertions: a plan from another version can lack services or names that this one relies on. */
export const isReplayFailure = (error: unknown): boolean =>
	error instanceof QuorateError && !error.code.startsWith("session-");

export class StateReplay<History extends StateRecorder> {
	readonly history: History;
	readonly #nodes: ReadonlySet<number>;
	readonly #subject: ReplaySubject;
	readonly #executor: InlineExecutor;
	readonly #kernel: Kernel;
	readonly #nowMs: () => number;
	#sliceInspections = { count: 0, durationMs: 0 };
	#commandCount: number;
	/** All events before this time have run. */
	#reachedUs = 0;
	#isRecording = false;
	/** The latest handler, until its node has been inspected. */
	#uninspected: { readonly node: number; readonly atUs: number } | null = null;
	/** The nodes whose timers a command has just moved, outside any handler. */
	readonly #retimed = new Set<number>();
	readonly #latestEvents = new Map<number, LogPoint>();
	/** Repeated events that have not been compared yet. */
	readonly #repeated = new RecordBuffer();
	#repeatedStarts: number[] = [];
	#divergedUs = Number.POSITIVE_INFINITY;

	constructor({ session, branch }: ReplayedLog, options: ReplayOptions<History>) {
		const { registry, nodes, subject, history, nowMs, sandbox = installedEngines } = options;
		const commands = externalCommands(session, branch);
		const executor = new InlineExecutor(registry, {
			sandbox,
			onHandlerStart: (node, _step, atUs) => this.#onHandlerStart(node, atUs),
		});
		this.history = history;
		this.#nodes = new Set(nodes);
		this.#subject = subject;
		this.#executor = executor;
		this.#nowMs = nowMs;
		this.#commandCount = commands.length;
		this.#kernel = new Kernel({ plan: session.plan, seed: session.header.seed, executor, commands });
		this.#kernel.log.observe({ onEvent: (words, start, index) => this.#onEvent(words, start, index) });
	}

	/** The mean duration of an inspection in the latest slice; null if it had none. */
	get inspectionMs(): number | null {
		const { count, durationMs } = this.#sliceInspections;
		return count === 0 ? null : durationMs / count;
	}

	hasDivergedBy(atUs: number): boolean {
		return atUs >= this.#divergedUs;
	}

	/** Whether an event after this time may have run. */
	hasPassed(atUs: number): boolean {
		return this.#reachedUs > (this.#isRecording ? atUs : atUs + 1);
	}

	/** Whether the states at this time are recorded or still ahead. */
	canServe(atUs: number): boolean {
		return atUs >= this.#reachedUs || this.history.covers(atUs) || this.hasDivergedBy(atUs);
	}

	/** Takes the commands that a live run has received since. @returns false if the replay is already past one of them */
	adoptCommands(commands: readonly RecordedCommand[]): boolean {
		const added = commands.slice(this.#commandCount);
		if (added.some(({ origin, atUs }) => origin !== "user" || atUs < Math.max(this.#reachedUs, this.#kernel.commandUs)))
			return false;
		for (const { line, atUs } of added) this.#kernel.command(line, atUs);
		this.#commandCount += added.length;
		return true;
	}

	/** Runs one slice. @returns whether the target was reached, or the run has diverged before it */
	advance(log: ReplayedLog, { fromUs, toUs }: ReplayTarget): boolean {
		this.#sliceInspections = { count: 0, durationMs: 0 };
		if (this.hasDivergedBy(toUs)) return true;
		if (this.#reachedUs < fromUs && !this.#isRecording) this.#skipTowards(fromUs);
		// Simultaneous events before `fromUs` are finished first, so that the next slice can skip.
		else if (this.#reachedUs <= toUs) this.#recordTowards((this.#reachedUs < fromUs ? this.#reachedUs : toUs) + 1);
		const isReached = this.#reachedUs > toUs;
		if (isReached || this.#repeatedStarts.length >= comparedEventsMin) this.#compare(log);
		return isReached;
	}

	/** Moves the nodes' clocks to a time before which all events have run. */
	advanceClockTo(atUs: number): void {
		this.#kernel.advance({ untilUs: Math.min(atUs, this.#reachedUs) });
	}

	/** The present state of every node; null for one that is down. */
	inspectNodes(): readonly (NodeInspection | null)[] {
		return this.#kernel.plan.nodes.map((_, node) => this.#kernel.inspectNode(node));
	}

	contentsOf(node: number): NodeContents {
		return inspectNodeContents(this.#kernel, this.#executor, node);
	}

	close(): void {
		this.#kernel.close();
	}

	#skipTowards(untilUs: number): void {
		this.#kernel.advance({ untilUs, windowsMax: windowsPerSlice });
		this.#reachedUs = Math.max(this.#reachedUs, this.#kernel.nowUs);
	}

	/**
	 * Periods begin and end only between two times, so `#isRecording` stays set if a slice ends among simultaneous
	 * events.
	 */
	#recordTowards(untilUs: number): void {
		const kernel = this.#kernel;
		for (
			let count = 0;
			count < handlersPerSlice && this.#sliceInspections.durationMs < inspectionMsPerSlice && this.#reachedUs < untilUs;
			count++
		) {
			if (!this.#isRecording && !this.history.canExtendAt(this.#reachedUs))
				this.history.beginPeriod(this.#reachedUs, new Map([...this.#nodes].map((node) => [node, this.#inspect(node)])));
			this.#isRecording = true;
			const atUs = Math.max(this.#reachedUs, Math.min(kernel.nextUs, untilUs - 1));
			const hasRun = kernel.step(atUs + 1);
			this.#recordHandler();
			for (const node of this.#retimed) this.history.add(node, { atUs, index: -1 }, this.#inspect(node));
			this.#retimed.clear();
			this.#isRecording = hasRun && kernel.nextUs <= atUs;
			this.#reachedUs = this.#isRecording ? atUs : atUs + 1;
			this.history.extendTo(this.#reachedUs);
		}
	}

	/** One kernel step runs several handlers if they log nothing. */
	#onHandlerStart(node: number, atUs: number): void {
		this.#recordHandler();
		if (this.#isRecording && this.#nodes.has(node)) this.#uninspected = { node, atUs };
	}

	#recordHandler(): void {
		if (this.#uninspected === null) return;
		const { node, atUs } = this.#uninspected;
		this.#uninspected = null;
		const latest = this.#latestEvents.get(node);
		this.history.add(node, { atUs, index: latest?.atUs === atUs ? latest.index : -1 }, this.#inspect(node));
	}

	#inspect(node: number): NodeState {
		const startMs = this.#nowMs();
		const state = this.#subject.read(this.#executor, node);
		this.#sliceInspections.count++;
		this.#sliceInspections.durationMs += this.#nowMs() - startMs;
		return state;
	}

	#onEvent(words: Int32Array, start: number, index: number): void {
		this.#repeatedStarts.push(this.#repeated.append(words, start, words[start + recordLengthWord] as number));
		const node = words[start + recordNodeWord] as number;
		const kind = words[start + recordKindWord] as number;
		if (!this.#isRecording || !this.#nodes.has(node) || !this.#subject.kindIds.has(kind)) return;
		const point = { atUs: readUs(words, start + recordAtWord), index };
		this.#latestEvents.set(node, point);
		if (kind === idOf.nodeCrashed) this.history.add(node, point, null);
		if (kind === idOf.clockDriftChanged) this.#retimed.add(node);
	}

	/** Also detects recorded events that the replay should have produced by now. */
	#compare({ session, branch, eventCount }: ReplayedLog): void {
		const fromIndex = this.#kernel.log.eventCount - this.#repeatedStarts.length;
		for (const recorded of session.events({ branch, fromIndex, toIndex: eventCount - 1 })) {
			const start = this.#repeatedStarts[recorded.index - fromIndex];
			if (start !== undefined && isSameRecord(recorded, this.#repeated.words, start)) continue;
			const atUs = Math.min(
				atUsOf(recorded),
				start === undefined ? Number.POSITIVE_INFINITY : readUs(this.#repeated.words, start + recordAtWord),
			);
			if (start !== undefined || atUs < this.#reachedUs) this.#divergedUs = Math.min(this.#divergedUs, atUs);
			break;
		}
		this.#repeated.clear();
		this.#repeatedStarts = [];
	}
}

function isSameRecord({ words, start }: StoredEvent, other: Int32Array, otherStart: number): boolean {
	const length = words[start + recordLengthWord] as number;
	for (let i = 0; i < length; i++) if (words[start + i] !== other[otherStart + i]) return false;
	return true;
}
