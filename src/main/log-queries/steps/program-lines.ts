/** Answers the queries about the lines and variables of steps, for one branch. */
import {
	diskKeyCharsMax,
	fileLinesMax,
	type LineProblem,
	type LineResumeReply,
	type LineStepsReply,
	type LineValuesReply,
	lineStepsMax,
	type StepLinesReply,
	type StepPlace,
	type StepStopPlace,
	stepStopsMax,
	type UnusedLinesReply,
} from "../../../contract/line-views.ts";
import { stepMessagesMax } from "../../../contract/step-views.ts";
import type { ServiceRegistry } from "../../../core/node-api.ts";
import type { PlainValue } from "../../../shared/codec.ts";
import { countLeading } from "../../../shared/count-leading.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { runsModule } from "../../../shared/projection/program-nodes.ts";
import type { SourcePlace } from "../../run/lines/call-trace.ts";
import type { StopPlace, TapeLines } from "../../run/lines/tape-lines.ts";
import { isReplayFailure } from "../../run/state-replay.ts";
import type { ScanContext } from "../sliced-scan.ts";
import { toBoundedJson } from "./bounded-json.ts";
import type { StepIndex } from "./step-index.ts";
import { type StepCalls, TracedBranch, type TraceLimits } from "./traced-branch.ts";

export interface ProgramLinesOptions {
	readonly plan: Plan;
	readonly registry: ServiceRegistry;
	readonly index: StepIndex;
	/** Why the run cannot be repeated. */
	readonly problem: LineProblem | null;
	readonly limits?: TraceLimits | undefined;
}

const defaultLimits: TraceLimits = { tapeCharsMax: 64_000_000, stopsMax: 500_000 };
/** The search for the end of an `await` repeats this much more of the run at first, and then twice as much each time. */
const firstLookAheadUs = 100_000;

interface TracedStep extends StepCalls {
	readonly lines: TapeLines;
}

const placesOf = ({ lines, first, end }: TracedStep): readonly StopPlace[] =>
	lines.calls
		.slice(first, end)
		.flatMap(({ stops }, offset) => stops.map((_, position) => ({ call: first + offset, position })));

const stopsBefore = (lines: TapeLines, first: number, call: number): number =>
	lines.calls.slice(first, call).reduce((sum, { stops }) => sum + stops.length, 0);

/** @returns null if the stop is unknown, or beyond those that a reply lists */
function positionIn({ lines, first }: TracedStep, { call, position }: StopPlace): number | null {
	const inStep = stopsBefore(lines, first, call) + position;
	return position < 0 || inStep >= stepStopsMax ? null : inStep;
}

/** Counts a stop within its step, which can have several calls. */
function locate(branch: TracedBranch, lines: TapeLines, { call, position }: StopPlace): StepStopPlace | null {
	const step = branch.stepOf(lines.tape, call);
	const first = step === null ? undefined : branch.callsOf(step)?.first;
	if (step === null || first === undefined) return null;
	const { node, atUs, index } = step;
	return { step: { node, atUs, index }, position: stopsBefore(lines, first, call) + position };
}

const toJson = (values: unknown): string | null => (values === undefined ? null : toBoundedJson(values as PlainValue));

/** Each method throws QuorateError `cancelled`. */
export class ProgramLines {
	readonly #options: ProgramLinesOptions;
	#branch: TracedBranch | null = null;
	#isClosed = false;

	constructor(options: ProgramLinesOptions) {
		this.#options = options;
	}

	ofStep(context: ScanContext, place: StepPlace): Promise<StepLinesReply> {
		const empty = { stops: [], isCut: false, sends: [], diskCalls: [] };
		return this.#answer<StepLinesReply>(context, empty, async (branch) => {
			const step = await this.#traceStep(context, branch, place);
			if (step === null || typeof step === "string") return step;
			const { lines, first, end } = step;
			const calls = lines.calls.slice(first, end);
			const stops = calls.flatMap((call) => call.stops);
			const sends = calls.flatMap((call, offset) =>
				call.sends.slice(0, stepMessagesMax).map(({ to, position }) => ({
					to: this.#options.plan.nodes.findIndex(({ name }) => name === to),
					position: positionIn(step, { call: first + offset, position }),
				})),
			);
			const diskCalls = calls.flatMap((call, offset) =>
				call.diskCalls.slice(0, stepMessagesMax).map(({ operation, key, position }) => ({
					operation,
					key: key === null ? null : oneLine(key, diskKeyCharsMax).toWellFormed(),
					position: positionIn(step, { call: first + offset, position }),
				})),
			);
			const differs = calls.some((call) => call.differs);
			return {
				stops: stops
					.slice(0, stepStopsMax)
					.map(({ kind, path, line, name, frame }) => ({ kind, path, line, name, frame })),
				isCut: stops.length > stepStopsMax || calls.some(({ isCut }) => isCut),
				sends: differs ? [] : sends.slice(0, stepMessagesMax),
				diskCalls: differs ? [] : diskCalls.slice(0, stepMessagesMax),
				problem: differs ? "differs" : null,
			};
		});
	}

	valuesAt(context: ScanContext, { step: stepPlace, position }: StepStopPlace): Promise<LineValuesReply> {
		return this.#answer<LineValuesReply>(context, { values: null, previous: null }, async (branch) => {
			const step = await this.#traceStep(context, branch, stepPlace);
			if (step === null || typeof step === "string") return step;
			const { lines } = step;
			const place = placesOf(step)[position];
			if (place === undefined) return null;
			const earlier = lines.stopAt(place).previous;
			// The earlier stop comes first, because going back repeats the program from its start.
			const earlierValues = earlier && toJson(await branch.readValues(context, lines, earlier));
			const values = toJson(await branch.readValues(context, lines, place));
			if (values === null) return "differs";
			const previous = earlier && locate(branch, lines, earlier);
			return { values, previous: previous && { ...previous, values: earlierValues }, problem: null };
		});
	}

	/** Finds the stop at which a function continues after an `await`. */
	findResume(context: ScanContext, { step: stepPlace, position }: StepStopPlace): Promise<LineResumeReply> {
		return this.#answer<LineResumeReply>(context, { resumed: null }, async (branch) => {
			const step = await this.#traceStep(context, branch, stepPlace);
			if (step === null || typeof step === "string") return step;
			const { tape } = step;
			const place = placesOf(step)[position];
			if (place === undefined) return null;
			const { lastUs } = this.#options.index;
			let { lines } = step;
			let untilUs = stepPlace.atUs;
			for (let aheadUs = firstLookAheadUs; lines.stopAt(place).resumed === undefined; aheadUs *= 2) {
				untilUs = Math.min(lastUs, untilUs + aheadUs);
				const traced =
					(await branch.recordUntil(context, untilUs)) ?? (await branch.traceUntil(context, tape, tape.calls.length));
				if (typeof traced === "string") return traced;
				lines = traced;
				if (tape.isEnded || untilUs === lastUs) break;
			}
			const { resumed } = lines.stopAt(place);
			if (resumed !== undefined) return { resumed: locate(branch, lines, resumed), problem: null };
			const later = lines.calls.slice(place.call);
			if (lines.copiedAtCall > place.call || later.some(({ differs }) => differs)) return "differs";
			return later.some(({ isCut }) => isCut) ? "tooLong" : null;
		});
	}

	/** The steps that ran a line. @param atUs the middle of the list, if it is too long */
	stepsAt(
		context: ScanContext,
		{ path, line, atUs }: SourcePlace & { readonly atUs: number },
	): Promise<LineStepsReply> {
		return this.#answer<LineStepsReply>(context, { stops: [], count: 0, isCode: true }, async (branch) => {
			const isWanted = (place: SourcePlace): boolean => place.line === line && place.path === path;
			const byStep = new Map<number, StepStopPlace>();
			let isCode = false;
			const problem = await this.#visitTapes(context, branch, path, (lines) => {
				isCode ||= lines.codeLines.some(isWanted);
				for (const [call, { stops, laterLines }] of lines.calls.entries()) {
					const position =
						laterLines.some(isWanted) && !stops.some(isWanted) ? stops.length - 1 : stops.findIndex(isWanted);
					const found = position < 0 ? null : locate(branch, lines, { call, position });
					if (found !== null && !byStep.has(found.step.index)) byStep.set(found.step.index, found);
				}
			});
			const all = [...byStep.values()].sort((a, b) => a.step.index - b.step.index);
			const middle = countLeading(all, ({ step }) => step.atUs <= atUs);
			const start = Math.max(0, Math.min(middle - lineStepsMax / 2, all.length - lineStepsMax));
			return { stops: all.slice(start, start + lineStepsMax), count: all.length, isCode, problem };
		});
	}

	/** The lines of a file that no node has run. */
	unusedIn(context: ScanContext, path: string): Promise<UnusedLinesReply> {
		return this.#answer<UnusedLinesReply>(context, { lines: [], hasRun: false }, async (branch) => {
			const code = new Set<number>();
			const ran = new Set<number>();
			const addTo = (lines: Set<number>, places: readonly SourcePlace[]): void => {
				for (const place of places) if (place.path === path) lines.add(place.line);
			};
			const problem = await this.#visitTapes(context, branch, path, ({ codeLines, calls }) => {
				addTo(code, codeLines);
				for (const { stops, laterLines } of calls) addTo(ran, [...stops, ...laterLines]);
			});
			const lines = [...code].filter((line) => !ran.has(line)).sort((a, b) => a - b);
			return problem ?? { lines: lines.slice(0, fileLinesMax), hasRun: ran.size > 0, problem: null };
		});
	}

	close(): void {
		this.#isClosed = true;
		this.#retireBranch();
	}

	/** Traces every start of the programs with this file. @returns why some lines may be missing or wrong */
	async #visitTapes(
		context: ScanContext,
		branch: TracedBranch,
		path: string,
		visit: (lines: TapeLines) => void,
	): Promise<LineProblem | null> {
		let problem = await branch.recordUntil(context, this.#options.index.lastUs);
		if (problem === "notRepeatable") return problem;
		for (const tape of branch.tapes.filter(({ scripts }) => scripts.some(({ name }) => name === path))) {
			const lines = await branch.traceUntil(context, tape, tape.points.length);
			if (typeof lines === "string") return lines;
			if (lines.calls.some(({ differs }) => differs)) problem ??= "differs";
			visit(lines);
		}
		return problem;
	}

	/** @returns null if the step ran no code of the program */
	async #traceStep(
		context: ScanContext,
		branch: TracedBranch,
		place: StepPlace,
	): Promise<TracedStep | LineProblem | null> {
		const span = branch.findStep(place);
		if (span === null) return null;
		if (runsModule(this.#options.plan.nodes[span.node])) return "wasm";
		const problem = await branch.recordUntil(context, span.atUs);
		const calls = branch.callsOf(span);
		if (problem !== null || calls === null) return problem;
		const lines = await branch.traceUntil(context, calls.tape, calls.end);
		return typeof lines === "string" ? lines : { ...calls, lines };
	}

	/** @param query returns the reply, or only a problem or null, which `empty` completes */
	async #answer<Reply extends { readonly problem: LineProblem | null }>(
		context: ScanContext,
		empty: Omit<Reply, "problem">,
		query: (branch: TracedBranch) => Promise<Reply | LineProblem | null>,
	): Promise<Reply> {
		const answer = this.#options.problem ?? (await this.#withBranch(context, query));
		return answer === null || typeof answer === "string" ? ({ ...empty, problem: answer } as Reply) : answer;
	}

	async #withBranch<Answer>(
		context: ScanContext,
		query: (branch: TracedBranch) => Promise<Answer>,
	): Promise<Answer | LineProblem> {
		const { index, registry, limits = defaultLimits } = this.#options;
		while (!index.advance(context.log(), context.sliceEvents)) await context.yieldControl();
		let branch: TracedBranch | undefined;
		try {
			if (this.#branch?.catchUp(context) === false) this.#retireBranch();
			this.#branch ??= new TracedBranch(context, index, registry, limits);
			branch = this.#branch;
			branch.userCount++;
			return await query(branch);
		} catch (error) {
			if (error instanceof QuorateError && error.code === "cancelled") throw error;
			this.#retireBranch();
			// A lack of memory says nothing about the run, and has its own advice.
			if (isReplayFailure(error) && (error as QuorateError).code !== "sandbox-full") return "notRepeatable";
			throw error;
		} finally {
			if (this.#isClosed) this.#retireBranch();
			if (branch !== undefined && --branch.userCount === 0 && branch !== this.#branch) branch.close();
		}
	}

	/** If queries still use it, the last one closes it. */
	#retireBranch(): void {
		if (this.#branch?.userCount === 0) this.#branch.close();
		this.#branch = null;
	}
}
