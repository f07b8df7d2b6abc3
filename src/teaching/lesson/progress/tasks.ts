/**
 * The lesson engine's rules for the exercises that advance a simulation run. Simulation time passes only by logged
 * actions, never by the wall clock. Pure.
 *
 * - In a `wait` or `task` block, the student makes moves (issues a command, or advances time) until a goal condition is
 *   true.
 * - In a `try` block, the student tests values for a lab parameter, each in a new run.
 * - A run point (`RunPoint`) is a run's inputs plus a simulation time.
 */

import { parseDelayedCommand } from "../../../shared/command/delayed-command.ts";
import { escapeNormalised } from "../../../shared/text/typed-text.ts";
import type { BlockOf } from "../lesson.ts";
import { expressionsInTexts } from "../text/expression-syntax.ts";
import { beginsArgument } from "../text/file-word.ts";
import { type NumberProblem, readTypedNumber } from "../text/typed-number.ts";
import { type AnswerInput, logLimits } from "./action-log.ts";
import type { Move } from "./lesson-work.ts";
import { adjacentValues, parametersWithValue } from "./parameter-value.ts";
import { initialRunPoint, type LessonCase, type TaskClock, type Trial } from "./progress.ts";
import { type RunPoint, type RunValues, type Simulated, valueFormatter, valuesAt, withCommand } from "./simulation.ts";
import { isTypedLine, turnAfter } from "./turns.ts";

/**
 * Limits the simulation time of one task attempt to this multiple of `TaskClock.waitUs`, which bounds the size of its
 * recording.
 */
export const waitsMax = 60;
/** Half of a run's command limit; the rest is left for the commands that the lesson itself issues. */
const commandsMax = logLimits.commands / 2;

/** Advances a run point to `untilUs`, or to the event or condition of `waitFor` if that comes first. */
export function* runUntil(
	point: RunPoint,
	{ untilUs, waitFor }: Pick<BlockOf<"run">, "untilUs" | "waitFor">,
): Simulated<RunPoint> {
	if (untilUs <= point.atUs) return point;
	if (waitFor === null) return { ...point, atUs: untilUs };
	const { atUs } = yield waitFor.kind === "event"
		? { kind: "event", point, waitFor, untilUs }
		: { kind: "goal", point, condition: waitFor.condition, untilUs };
	return { ...point, atUs };
}

/**
 * Converts a script (commands with optional delays, such as `3s resume server-1`) to moves that issue the commands and
 * then let the run reach the goal. Solutions and answer sheets are scripts. If the task waits for the answers to typed
 * lines, each command gets its turn, as a student's would.
 */
export function scriptToMoves(blockKey: string, commandLines: readonly string[], clock: TaskClock): readonly Move[] {
	const commands = commandLines
		.map(parseDelayedCommand)
		.map(({ delayUs, command }) => ({ kind: "command" as const, block: blockKey, line: command, offsetUs: delayUs }));
	return [
		...commands.flatMap((move) =>
			clock.lineTurnUs === undefined ? move : [move, ...turnAfter(blockKey, [move.line], clock)],
		),
		{
			kind: "advance",
			block: blockKey,
			durationUs: clock.scriptUs + Math.max(0, ...commands.map(({ offsetUs }) => offsetUs)),
		},
	];
}

const placeholderPattern = /\{([^{}]+)\}/g;

/** The text between the quotation marks of a command or a condition. */
const escapeText = (text: string): string => escapeNormalised(JSON.stringify(text)).slice(1, -1);

/** The commands of a task's solution, with the values of the run at the task's start. */
export function* solutionAt(
	{ solution }: BlockOf<"wait" | "task">,
	start: RunPoint | null,
): Simulated<readonly string[]> {
	const expressions = expressionsInTexts(solution);
	const values = yield* valuesAt(start, expressions);
	const format = valueFormatter(values);
	const isValue = (expression: string): boolean => expressions.includes(expression) && values.get(expression) !== null;
	return solution.map((line) =>
		line.replaceAll(placeholderPattern, (raw, expression: string, offset: number) =>
			isValue(expression) ? escapeText(format(expression, beginsArgument(line, offset))) : raw,
		),
	);
}

/**
 * Replaces the placeholders in a task's condition. Each names nodes, or is the value of a field, as in
 * `with path={file}`. One without a value stands for all nodes, or for any value.
 */
export function fillCondition(condition: string, values: RunValues = new Map()): string {
	return condition.replaceAll(/((?<=\w)=)?\{([^{}]+)\}/g, (_, equals: string | undefined, expression: string) => {
		const text = values.get(expression)?.text ?? "";
		if (equals === undefined) return text || "*";
		return text === "" ? "" : `="${escapeText(text)}"`;
	});
}

/** A task's condition, with the values of the run at the task's start. */
export function* conditionAt({ condition }: BlockOf<"wait" | "task">, start: RunPoint | null): Simulated<string> {
	return fillCondition(condition, yield* valuesAt(start, expressionsInTexts([condition])));
}

export interface TaskAttempt {
	/** The state of the run after the last effective move. */
	readonly point: RunPoint;
	/** Whether the task's goal was reached. */
	readonly isReached: boolean;
	readonly clock: TaskClock;
	/** The start, and the state of the run after each time advance. */
	readonly turnEnds: readonly RunPoint[];
}

/** Without a condition, the moves go on until the limit. */
type TurnRules = Omit<BlockOf<"wait" | "task">, "condition"> & { readonly condition: string | null };

/**
 * Replays moves until the goal is reached or the attempt's limit is used up. Later moves, such as those of a stale tab,
 * have no effect.
 */
export function* replayTask(
	{ condition, turnUs, lineTurnUs, backgroundTurnUs }: TurnRules,
	start: RunPoint,
	moves: readonly Move[],
): Simulated<TaskAttempt> {
	const { setup } = start;
	const { atUs: labDurationUs } = yield { kind: "validate", setup, line: null };
	const defaultTurnUs = Math.ceil(labDurationUs / 10);
	const waitUs = Math.max(turnUs ?? 0, defaultTurnUs);
	const limitUs = start.atUs + waitsMax * waitUs;
	let point = start;
	const turnEnds = [start];
	let { ok: isReached } = yield { kind: "goal", point, condition, untilUs: point.atUs };
	const isExhausted = (): boolean => point.atUs >= limitUs || point.commands.length >= commandsMax;
	for (const [index, move] of moves.entries()) {
		if (isReached || isExhausted()) break;
		if (move.kind === "advance") {
			const previous = moves[index - 1];
			const endsAtAnswer = lineTurnUs !== undefined && previous?.kind === "command" && isTypedLine(previous.line);
			const { ok, atUs } = yield {
				kind: "goal",
				point,
				condition,
				untilUs: Math.min(limitUs, point.atUs + move.durationUs),
				endsAtAnswer,
			};
			point = { ...point, atUs };
			turnEnds.push(point);
			isReached = ok;
		} else point = yield* withCommand(point, move.line, Math.min(limitUs, start.atUs + move.offsetUs));
	}
	const clock: TaskClock = {
		elapsedUs: point.atUs - start.atUs,
		// At least 1, because a run point includes only the events strictly before its time.
		turnUs: Math.max(1, turnUs ?? defaultTurnUs),
		lineTurnUs,
		backgroundTurnUs,
		waitUs,
		// The rest of the lab's duration, or all of it if the task starts near or after the lab's end.
		scriptUs: start.atUs + waitUs < labDurationUs ? labDurationUs - start.atUs : labDurationUs,
		isExhausted: isExhausted(),
	};
	return { point, isReached, clock, turnEnds };
}

/**
 * Runs the lab with the parameter set to `value`, and checks the goal at the end. Returns a problem if the lab rejects
 * the value.
 */
function* runWithValue(
	lessonCase: LessonCase,
	block: BlockOf<"try">,
	value: number,
): Simulated<Pick<TaskAttempt, "point" | "isReached"> | NumberProblem> {
	const start = initialRunPoint(lessonCase, { ...block, parameters: parametersWithValue(block, value) });
	const { ok, text, range } = yield { kind: "validate", setup: start.setup, line: null };
	// The lab's own message is written for the command line.
	if (!ok) return { problem: range === undefined ? text : `Type ${range}.` };
	const point = yield* runUntil(start, block);
	return { point, isReached: (yield { kind: "goal", point, condition: block.condition, untilUs: point.atUs }).ok };
}

/**
 * Evaluates one value for a `try` block. If `block.step` is set, the student must find the limit: the goal must be met
 * with the value, and missed with a value `block.step` above or below it.
 */
export function* tryValue(
	lessonCase: LessonCase,
	block: BlockOf<"try">,
	value: number,
): Simulated<Trial | NumberProblem> {
	const run = yield* runWithValue(lessonCase, block, value);
	if ("problem" in run) return run;
	const { point, isReached } = run;
	if (!isReached || block.step === null) return { value, point, outcome: isReached ? "solved" : "failed" };
	for (const adjacentValue of adjacentValues(value, block.step)) {
		const adjacentRun = yield* runWithValue(lessonCase, block, adjacentValue);
		if (!("problem" in adjacentRun) && !adjacentRun.isReached) return { value, point, outcome: "solved" };
	}
	return { value, point, outcome: "notLimit" };
}

/** Parses the number that the student typed, and evaluates it with `tryValue`. */
export function* tryInput(
	lessonCase: LessonCase,
	block: BlockOf<"try">,
	{ text }: AnswerInput,
): Simulated<Trial | NumberProblem> {
	const parsed = readTypedNumber(text, block.unit);
	return "problem" in parsed ? parsed : yield* tryValue(lessonCase, block, parsed.value);
}
