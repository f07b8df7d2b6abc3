/**
 * A student's work on one lesson is an ordered log of actions. This is the stored format of progress files and hand-ins.
 * Every action names its target, so it keeps its meaning when another tab appends in between. Pure.
 */
import { type Infer, list, sessionId, text, timeUs, z } from "../contract/schema.ts";
import { lessonLimits } from "./lesson.ts";

export const logLimits = { actions: 20_000, commands: 2_000, lineChars: 4_096, hands: 10_000 } as const;

/** The id of a question, or for a block without one its kind and ordinal: `run:2`, `wait:1`. */
const block = text(80);
/** Index into the steps of the lesson file; -1 is the question repeated from an earlier lesson. */
const step = z.int().min(-1).max(lessonLimits.steps);
const line = text(logLimits.lineChars);

const answerInput = z.strictObject({
	/** Indices in the order of the lesson file, however the page shuffles them. */
	chosen: list(z.int().min(0).max(lessonLimits.options), lessonLimits.options),
	/** A text, a number as typed, or a selection: `node web-3`, `link web-3 balancer`, `event 812`. */
	text: text(lessonLimits.textChars),
});
export type AnswerInput = Infer<typeof answerInput>;

/** Show-of-hands counts per option, before and after the class discussed the question. */
export const votes = list(list(z.int().min(0).max(logLimits.hands), lessonLimits.options), 2);
export type Votes = Infer<typeof votes>;

export const timedCommands = list(z.strictObject({ atUs: timeUs, line }), logLimits.commands);

/** The run that a format 1 answer refers to, recovered from its session file. */
const recoveredRun = z.strictObject({ seed: z.int().min(0), commands: timedCommands, atUs: timeUs });
export type RecoveredRun = Infer<typeof recoveredRun>;

const restoredAnswer = z.strictObject({ ...answerInput.shape, isGiven: z.boolean(), wasShown: z.boolean(), run: recoveredRun.nullable() });

export const lessonAction = z.discriminatedUnion("kind", [
	/** Input that is not submitted yet. A later draft or answer for the same block supersedes it. */
	z.strictObject({ kind: z.literal("draft"), block, ...answerInput.shape }),
	z.strictObject({ kind: z.literal("answer"), block, ...answerInput.shape }),
	/** Turns a submitted or skipped answer back into a draft. */
	z.strictObject({ kind: z.literal("reopen"), block }),
	/** Presses the button of a `run`, `continue` or `compare` block. */
	z.strictObject({ kind: z.literal("run"), block }),
	/** `offsetUs` is simulation time since the task began. */
	z.strictObject({ kind: z.literal("command"), block, line, offsetUs: timeUs }),
	/** Runs a task's simulation for this long, or until its goal is reached. */
	z.strictObject({ kind: z.literal("advance"), block, durationUs: timeUs }),
	/** Discards the attempts at the tasks of one step. */
	z.strictObject({ kind: z.literal("restart"), blocks: list(block, lessonLimits.blocks) }),
	z.strictObject({ kind: z.literal("skip"), block }),
	/** The "Show me" button, which reveals the solution. */
	z.strictObject({ kind: z.literal("reveal"), block }),
	z.strictObject({ kind: z.literal("next"), to: step }),
	z.strictObject({ kind: z.literal("back"), to: step }),
	/** Completes the required part, and opens the summary. */
	z.strictObject({ kind: z.literal("finish") }),
	z.strictObject({ kind: z.literal("vote"), block, votes }),
	/** A library session that belongs to this work. Hand-ins include it if it has notes. */
	z.strictObject({ kind: z.literal("attach"), session: sessionId }),
	/** Work migrated from format 1, which stored a snapshot instead of a log. */
	z.strictObject({
		kind: z.literal("restore"),
		step,
		/** Index of the furthest step that was opened. */
		reached: step,
		isDone: z.boolean(),
		answers: z.record(block, restoredAnswer),
		/** Vote counts by block. */
		hands: z.record(block, votes),
	}),
]);
export type LessonAction = Infer<typeof lessonAction>;
export type ActionOf<Kind extends LessonAction["kind"]> = Extract<LessonAction, { readonly kind: Kind }>;

export const actionLog = list(lessonAction, logLimits.actions);
export type ActionLog = readonly LessonAction[];

/** The durable log of one learner in one lesson, as one writer sees it. */
export interface LessonLogStore {
	/**
	 * Appends in one transaction, and resolves once that is on disk. With no actions it only reads.
	 * @returns the whole log, including what other writers appended
	 * @throws QuorateError if nothing was appended; the caller may retry
	 */
	append(actions: ActionLog): Promise<ActionLog>;
}
