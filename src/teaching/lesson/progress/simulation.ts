/**
 * The lesson engine's interface to a simulator. Runs are deterministic, so a query is plain data and its result can be
 * cached. Engine functions are generators that yield queries: the command line executes them synchronously, and the UI
 * sends them to the lab service (the simulation backend). Pure.
 */

import { type Infer, list, text, timeUs, z } from "../../../shared/encoding/schema.ts";
import { eventBreakpoint, labSetup, lessonLimits } from "../lesson.ts";
import { conditionParts, expressionsInTexts } from "../text/expression-syntax.ts";
import { fillPlaceholders, type ValueFormatter } from "../text/lesson-text.ts";
import { foundWalkthrough, walkthroughBlock } from "../walkthrough/walkthrough.ts";
import { timedCommands } from "./action-log.ts";

export const defaultLessonSeed = 42;

const expression = text(4_096);
const expressions = list(expression, 2_000);

/**
 * A run point identifies the state of a run: its inputs (lab setup, seed and commands) and a simulation time. Replaying
 * the inputs reproduces that state, in which every event strictly before `atUs` has happened.
 */
const runPoint = z.strictObject({
	setup: z.strictObject({ ...labSetup, labText: text(lessonLimits.labChars).optional() }),
	seed: z.int().min(0),
	/** In the order given. They may be scheduled for after `atUs`. */
	commands: timedCommands,
	atUs: timeUs,
});
export type RunPoint = Infer<typeof runPoint>;

const simulationQuery = z.discriminatedUnion("kind", [
	/**
	 * Compiles the lab and parses the command `line`, if any, without running. `atUs` of the result is the lab's
	 * duration.
	 */
	z.strictObject({ kind: z.literal("validate"), setup: runPoint.shape.setup, line: text(4_096).nullable() }),
	/** Evaluates the expressions at the run point. */
	z.strictObject({ kind: z.literal("values"), point: runPoint, expressions }),
	/**
	 * Runs until the condition, if there is one, is true, or until `untilUs`. With `endsAtAnswer`, only while an `ask` has
	 * no answer.
	 */
	z.strictObject({
		kind: z.literal("goal"),
		point: runPoint,
		condition: expression.nullable(),
		untilUs: timeUs,
		endsAtAnswer: z.boolean().optional(),
	}),
	/** Runs until the `waitFor` event occurs, or until `untilUs`. */
	z.strictObject({ kind: z.literal("event"), point: runPoint, waitFor: eventBreakpoint, untilUs: timeUs }),
	/**
	 * Whether `selected` matches the condition; if it is null, finds the first match. `text` of the result names the
	 * match.
	 */
	z.strictObject({
		kind: z.literal("selection"),
		point: runPoint,
		condition: expression,
		selected: text(lessonLimits.textChars).nullable(),
	}),
	/** Finds the block's events before the run point. If it cannot, `text` of the result says why. */
	z.strictObject({ kind: z.literal("walkthrough"), point: runPoint, block: walkthroughBlock }),
]);
export type SimulationQuery = Infer<typeof simulationQuery>;

/**
 * `watch` lists the expressions that later queries will read, so that they can continue the same run instead of
 * repeating it.
 */
export const simulationRequest = z.strictObject({ query: simulationQuery, watch: expressions });
export type SimulationRequest = Infer<typeof simulationRequest>;

/**
 * The value of an expression. `text` is formatted with a unit ("81%", "250 ms"), and is empty if there is nothing to
 * measure. `number` is the raw value: microseconds for a duration, 0 to 1 for a ratio. `staysFalse` marks a condition
 * that no later event can make true. `currentText` is the value of `nodes` or `latest` regardless of its period, by
 * which existing assignments mark a number. `word` is the path of a file as it must be typed in the terminal.
 */
const runValue = z.strictObject({
	text: text(4_096),
	number: z.number().nullable(),
	currentText: text(4_096).optional(),
	word: text(4_096).optional(),
	staysFalse: z.literal(true).optional(),
});
export type RunValue = Infer<typeof runValue>;

export const simulationResult = z.strictObject({
	/** Depending on the query: the input is valid, the goal was reached, or the selection matches. */
	ok: z.boolean(),
	atUs: timeUs,
	/** The selection that was found, or why validation failed. */
	text: text(4_096),
	/** The values that a parameter allows, if validation failed for its value. */
	range: text(4_096).optional(),
	/** Null for an expression that is not valid in this lab. */
	values: list(runValue.nullable(), 2_000),
	walkthrough: foundWalkthrough.optional(),
});
export type SimulationResult = Infer<typeof simulationResult>;

/** A computation that yields simulation queries, receives their results and finally returns `Result`. */
export type Simulated<Result> = Generator<SimulationQuery, Result, SimulationResult>;

/** Values by expression. */
export type RunValues = ReadonlyMap<string, RunValue | null>;

export function* valuesAt(point: RunPoint | null, valueExpressions: readonly string[]): Simulated<RunValues> {
	if (point === null || valueExpressions.length === 0) return new Map();
	const { values } = yield { kind: "values", point, expressions: valueExpressions };
	return new Map(valueExpressions.map((valueExpression, index) => [valueExpression, values[index] ?? null]));
}

/** Whether all parts of a condition are true at a run point. */
export function* isMet(condition: string, point: RunPoint | null): Simulated<boolean> {
	const parts = conditionParts(condition);
	const values = yield* valuesAt(point, parts);
	return parts.every((part) => values.get(part)?.number === 1);
}

/** Stands for a value that the run does not have, as after a skipped task. */
const missingValue = "…";

export const valueFormatter =
	(values: RunValues | undefined, missing = missingValue): ValueFormatter =>
	(valueExpression, isArgument) => {
		const value = values?.get(valueExpression);
		return (isArgument && value?.word) || value?.text || missing;
	};

/** Replaces the placeholders in Markdown with their values at a run point. */
export function* fillPlaceholdersAt(markdown: string, point: RunPoint | null): Simulated<string> {
	const values = yield* valuesAt(point, expressionsInTexts([markdown]));
	return fillPlaceholders(markdown, valueFormatter(values));
}

/**
 * Adds a command to a run point. Ignores a command that is not valid in this lab: logs come from files, and a `try`
 * block can change the set of nodes.
 */
export function* withCommand(point: RunPoint, line: string, atUs = point.atUs): Simulated<RunPoint> {
	const { ok } = yield { kind: "validate", setup: point.setup, line };
	return ok ? { ...point, commands: [...point.commands, { atUs: Math.max(atUs, point.atUs), line }] } : point;
}

/** Whether both points describe the same state. Commands that have not taken effect do not count. */
export function isSameState(first: RunPoint, second: RunPoint): boolean {
	const withPastCommands = (point: RunPoint): RunPoint => ({
		...point,
		commands: point.commands.filter(({ atUs }) => atUs < point.atUs),
	});
	return first.atUs === second.atUs && canContinueTo(withPastCommands(first), withPastCommands(second));
}

/**
 * Whether a run at `from` can reach `to` without a restart: same setup and seed, and `to` only adds time and future
 * commands.
 */
export function canContinueTo(from: RunPoint, to: RunPoint): boolean {
	if (from.seed !== to.seed || from.atUs > to.atUs || from.commands.length > to.commands.length) return false;
	const hasCompatibleCommands = to.commands.every(({ atUs, line }, index) => {
		const existing = from.commands[index];
		return existing === undefined ? atUs >= from.atUs : existing.atUs === atUs && existing.line === line;
	});
	return hasCompatibleCommands && JSON.stringify(from.setup) === JSON.stringify(to.setup);
}
