/**
 * The tapes of one branch and their lines, each made only as far as queries need. Interleaved queries share the work, so
 * each looks again after it has yielded. None may wait for another: a reader runs only one until that yields.
 */
import type { LineProblem, StepPlace } from "../../../contract/line-views.ts";
import type { ServiceRegistry } from "../../../core/node-api.ts";
import { installedEngines } from "../../../core/sandbox/sandbox-engine.ts";
import { countLeading } from "../../../shared/count-leading.ts";
import { externalCommands } from "../../run/external-commands.ts";
import { readTrace, startsAlike } from "../../run/lines/call-trace.ts";
import { type StopPlace, TapeLines } from "../../run/lines/tape-lines.ts";
import { findTapeProblem, probedScriptsOf, TapePlayer } from "../../run/lines/tape-player.ts";
import { type Tape, type TapeCall, Tapes } from "../../run/lines/tapes.ts";
import type { TraceRequest } from "../../run/lines/trace-protocol.ts";
import { StateReplay } from "../../run/state-replay.ts";
import type { LogPoint } from "../../session-store/log-location.ts";
import type { ScanContext } from "../sliced-scan.ts";
import { countUpTo, type StepIndex, type StepSpan, stepKindIds } from "./step-index.ts";

export interface TraceLimits {
	/** Of the inputs and effects of all programs. */
	readonly tapeCharsMax: number;
	readonly stopsMax: number;
}

/** The calls of one step: from `first` up to, but not including, `end`. */
export interface StepCalls {
	readonly tape: Tape;
	readonly first: number;
	readonly end: number;
}

/** Each holds a sandbox. */
const openTracesMax = 6;
const cachedValuesMax = 64;

export class TracedBranch {
	/** The queries that use it. */
	userCount = 0;
	readonly #index: StepIndex;
	readonly #limits: TraceLimits;
	readonly #tapes: Tapes;
	readonly #replay: StateReplay<Tapes>;
	/** Least recently used first. */
	readonly #lines = new Map<Tape, TapeLines>();
	#stopCount = 0;
	/** Null while a query uses it, so that an interleaved query starts its own. */
	#idlePlayer: TapePlayer | null = null;
	readonly #values = new Map<object, unknown>();

	constructor({ log }: ScanContext, index: StepIndex, registry: ServiceRegistry, limits: TraceLimits) {
		this.#index = index;
		this.#limits = limits;
		this.#tapes = new Tapes(log().session.plan, limits.tapeCharsMax);
		this.#replay = new StateReplay(log(), {
			registry,
			nodes: index.nodes,
			subject: { kindIds: stepKindIds, read: () => null },
			history: this.#tapes,
			nowMs: () => 0,
			sandbox: this.#tapes.recording(installedEngines),
		});
	}

	get tapes(): readonly Tape[] {
		return this.#tapes.list;
	}

	/** @returns false if a live run has got a command at a time that the replay has passed */
	catchUp({ log }: ScanContext): boolean {
		const { session, branch } = log();
		return this.#replay.adoptCommands(externalCommands(session, branch));
	}

	/** Records the tapes up to and including a time. @throws QuorateError `cancelled` */
	async recordUntil({ log, yieldControl }: ScanContext, toUs: number): Promise<LineProblem | null> {
		while (!this.#tapes.isFullBy(toUs) && !this.#replay.advance(log(), { fromUs: 0, toUs })) await yieldControl();
		if (this.#replay.hasDivergedBy(toUs)) return "notRepeatable";
		return this.#tapes.isFullBy(toUs) ? "tooLong" : null;
	}

	/** Null if no code of the program ran, as for a late reply. */
	callsOf({ node, atUs, index, lastIndex }: StepSpan): StepCalls | null {
		for (const tape of this.tapes.filter((each) => each.node === node)) {
			const first = countLeading(tape.points, (point) => point.index < index);
			const end = countUpTo(tape.points, { atUs, index: lastIndex });
			if (first < end) return { tape, first, end };
		}
		return null;
	}

	/** Null if the session was saved without the events of that step. */
	stepOf({ node, points }: Tape, call: number): StepSpan | null {
		const point = points[call] as LogPoint;
		const steps = this.#index.stepsOf(node);
		const step = steps[countUpTo(steps, point) - 1];
		return step?.atUs === point.atUs && point.index <= step.lastIndex ? step : null;
	}

	findStep({ node, atUs, index }: StepPlace): StepSpan | null {
		const steps = this.#index.stepsOf(node);
		const step = steps[countUpTo(steps, { atUs, index }) - 1];
		return step?.index === index ? step : null;
	}

	/** Traces the calls before `end`. @throws QuorateError `cancelled` */
	async traceUntil({ yieldControl }: ScanContext, tape: Tape, end: number): Promise<TapeLines | LineProblem> {
		const problem = findTapeProblem(tape);
		if (problem !== null) return problem;
		for (;;) {
			const lines = this.#linesOf(tape, end);
			if (lines.calls.length >= end) return lines;
			if (this.#stopCount > this.#limits.stopsMax) return "tooLong";
			const countBefore = lines.stopCount;
			lines.advance(end);
			this.#stopCount += lines.stopCount - countBefore;
			if (lines.calls.length < end) await yieldControl();
		}
	}

	/**
	 * The variables at a stop, from a copy that ends there: showing a value runs the program's code.
	 * @returns undefined if that copy took another way than the trace or the real call
	 */
	async readValues(context: ScanContext, lines: TapeLines, place: StopPlace): Promise<unknown> {
		const { tape } = lines;
		const stop = lines.stopAt(place);
		if (lines.calls[place.call]?.differs !== false) return undefined;
		if (this.#values.has(stop)) return this.#values.get(stop);
		const names = probedScriptsOf(tape)?.sites[stop.site]?.names() ?? [];
		const trace = readTrace(await this.#peek(context, tape, place.call, { readAt: stop.ordinal, names }), false);
		const isSameWay =
			trace.stops.length === place.position + 1 &&
			trace.stops.every(({ line }, position) => line === lines.stopAt({ ...place, position }).line) &&
			startsAlike(trace, tape.calls[place.call] as TapeCall);
		if (this.#values.size >= cachedValuesMax) this.#values.clear();
		this.#values.set(stop, isSameWay ? trace.values : undefined);
		return this.#values.get(stop);
	}

	close(): void {
		this.#idlePlayer?.close();
		for (const lines of this.#lines.values()) lines.close();
		this.#replay.close();
	}

	async #peek(
		{ yieldControl }: ScanContext,
		tape: Tape,
		call: number,
		request: TraceRequest,
	): Promise<readonly string[]> {
		const idle = this.#idlePlayer;
		this.#idlePlayer = null;
		const player = idle?.tape === tape ? idle : new TapePlayer(tape);
		if (player !== idle) idle?.close();
		try {
			while (!player.seek(call)) await yieldControl();
			return player.peek(request)?.output ?? [];
		} finally {
			this.#giveBack(player);
		}
	}

	#giveBack(player: TapePlayer): void {
		this.#idlePlayer?.close();
		this.#idlePlayer = player;
	}

	/** Lines that were closed before the call `end` are traced again from the start. */
	#linesOf(tape: Tape, end: number): TapeLines {
		const known = this.#lines.get(tape);
		if (known !== undefined && known.calls.length >= end) return known;
		const lines = known?.isClosed === false ? known : new TapeLines(tape);
		if (lines !== known) this.#stopCount -= known?.stopCount ?? 0;
		this.#lines.delete(tape);
		const open = [...this.#lines.values()].filter(({ isClosed }) => !isClosed);
		for (const oldest of open.slice(0, 1 - openTracesMax)) oldest.close();
		this.#lines.set(tape, lines);
		return lines;
	}
}
