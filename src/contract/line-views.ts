/** Schemas that describe the lines that a step of a user's program ran, and its variables there. Pure. */
import { count, type Infer, list, nodeIndex, text, z } from "../shared/encoding/schema.ts";
import { eventPlace, stepJsonCharsMax, stepMessagesMax, stepReply } from "./step-views.ts";

export const stepStopsMax = 4_000;
export const lineStepsMax = 2_000;
export const fileLinesMax = 100_000;
export const diskKeyCharsMax = 100;

export const sourcePath = text(1_024);
/** A step, by its first event. */
export const stepPlace = eventPlace.extend({ node: nodeIndex });
export const stopPlace = z.strictObject({ step: stepPlace, position: count });

/**
 * Besides the problems of states: `blocking`: a Python program reads stdin. `syntax`: the parser does not understand a
 * file. `tooLong`: the run has too many steps or lines. `differs`: the traced step had other effects than the real one.
 */
const lineProblem = z.enum([
	...stepReply.shape.stateProblem.unwrap().options,
	"blocking",
	"syntax",
	"tooLong",
	"differs",
]);

/** A place at which the user can stand: before a line, at either end of an `await`, or at the end of a function. */
const lineStop = z.strictObject({
	kind: z.enum(["line", "await", "resume", "return"]),
	path: sourcePath,
	line: count,
	/** Of the function; empty if it has none. */
	name: text(100),
	/** Equal for the stops of one call of a function. */
	frame: count,
});

export const stepLinesReply = z.strictObject({
	/** With the problem `differs`, these are the stops of the traced step. */
	stops: list(lineStop, stepStopsMax),
	/** The step has more stops. */
	isCut: z.boolean(),
	/** The step's messages in order, each with the stop that sent it, if that is known. */
	sends: list(z.strictObject({ to: z.int(), position: count.nullable() }), stepMessagesMax),
	/** The step's first calls that change the disk, in order. The key of a `sync` is null. */
	diskCalls: list(
		z.strictObject({
			operation: z.enum(["put", "remove", "sync"]),
			key: text(diskKeyCharsMax).nullable(),
			position: count.nullable(),
		}),
		stepMessagesMax,
	),
	problem: lineProblem.nullable(),
});

export const lineValuesReply = z.strictObject({
	/** The variables at the stop, as a JSON object. */
	values: text(stepJsonCharsMax).nullable(),
	/** The function's previous stop, and the variables there. Null at its first stop. */
	previous: stopPlace.extend({ values: text(stepJsonCharsMax).nullable() }).nullable(),
	problem: lineProblem.nullable(),
});

export const lineResumeReply = z.strictObject({
	/** Null if the function never continued. */
	resumed: stopPlace.nullable(),
	problem: lineProblem.nullable(),
});

export const lineStepsReply = z.strictObject({
	/** In order of time. Of more than `lineStepsMax`, those around the requested time. */
	stops: list(stopPlace, lineStepsMax),
	count,
	/** False for a line without a statement, such as a comment. */
	isCode: z.boolean(),
	/** With a problem, steps may be missing. */
	problem: lineProblem.nullable(),
});

export const unusedLinesReply = z.strictObject({
	/** Empty if there is a problem. */
	lines: list(count, fileLinesMax),
	/** False if no line of the file ran. If it did not compile, `lines` is empty too. */
	hasRun: z.boolean(),
	problem: lineProblem.nullable(),
});

export type StepPlace = Infer<typeof stepPlace>;
export type StepStopPlace = Infer<typeof stopPlace>;
export type LineProblem = Infer<typeof lineProblem>;
export type LineStop = Infer<typeof lineStop>;
export type StepLinesReply = Infer<typeof stepLinesReply>;
export type LineValuesReply = Infer<typeof lineValuesReply>;
export type LineResumeReply = Infer<typeof lineResumeReply>;
export type LineStepsReply = Infer<typeof lineStepsReply>;
export type UnusedLinesReply = Infer<typeof unusedLinesReply>;
