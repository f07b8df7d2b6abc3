/**
 * Schema of the action log: the ordered record of everything a student did in one lesson. It is the stored format of
 * progress files and hand-ins (submitted assignments). Every action names its target, so it keeps its meaning when
 * another tab appends in between. Its `stamp` keeps that meaning when the lesson changes; see editions/resolve-work.ts.
 *
 * A lesson consists of steps, and a step of blocks (texts, questions, tasks, run buttons). In a task, the student
 * issues commands to a simulation run until a goal is reached. "Format 1" is the legacy progress format, which stored a
 * snapshot instead of a log. Pure.
 */
import { type Infer, list, portableSessionId, text, timeUs, z } from "../../../shared/encoding/schema.ts";
import { languageOf, type ProgramLanguage, programLanguages } from "../../../shared/program/language.ts";
import { asked, digests, edition, layout, placeStamp, stepStamp } from "../editions/history.ts";
import { lessonLimits } from "../lesson.ts";

/**
 * `hands` is the largest vote count for one option. `codeVersions` is the number of `code` actions that are stored per
 * block and language, besides the last kept one that passed its test.
 */
export const logLimits = {
	actions: 20_000,
	commands: 2_000,
	lineChars: 4_096,
	hands: 10_000,
	codeVersions: 10,
} as const;

/** Identifies a block: the id of a question, or for a block without an id its kind and ordinal: `run:2`, `wait:1`. */
const blockKey = text(80);
/** Index into the steps of the lesson file; -1 is the question repeated from an earlier lesson. */
const stepIndex = z.int().min(-1).max(lessonLimits.steps);
const commandLine = text(logLimits.lineChars);

const answerInput = z.strictObject({
	/**
	 * Indices of the chosen options or the ordered items, as numbered in the lesson file rather than as shuffled for
	 * display.
	 */
	chosen: list(z.int().min(0).max(lessonLimits.options), lessonLimits.options),
	/** A text, a number as typed, or a selection: `node web-3`, `link web-3 balancer`, `event 812`. */
	text: text(lessonLimits.textChars),
});
export type AnswerInput = Infer<typeof answerInput>;

export function isSameAnswer(a: AnswerInput, b: AnswerInput): boolean {
	return a.text === b.text && a.chosen.join() === b.chosen.join();
}

/** Show-of-hands counts per option, before and after the class discussed the question. */
export const votes = list(list(z.int().min(0).max(logLimits.hands), lessonLimits.options), 2);
export type Votes = Infer<typeof votes>;

export const timedCommands = list(z.strictObject({ atUs: timeUs, line: commandLine }), logLimits.commands);

/** The run that a format 1 answer refers to, recovered from its session file. */
const recoveredRun = z.strictObject({ seed: z.int().min(0), commands: timedCommands, atUs: timeUs });
export type RecoveredRun = Infer<typeof recoveredRun>;

/**
 * An answer from a format 1 snapshot. `isGiven`: submitted, as opposed to a draft. `wasShown`: the solution was
 * revealed.
 */
const restoredAnswer = z.strictObject({
	...answerInput.shape,
	isGiven: z.boolean(),
	wasShown: z.boolean(),
	run: recoveredRun.nullable(),
});

/** Absent for JavaScript, so that earlier releases can read work that has no Python. */
export const codeLanguage = z.literal("python").optional();
export const languageField = (file: string): { readonly language?: "python" } =>
	languageOf(file) === "python" ? { language: "python" } : {};
export const storedLanguage = ({ language }: { readonly language?: ProgramLanguage | undefined }): ProgramLanguage =>
	language ?? "javascript";

/** The question as it was asked, and the digests of the chosen options; in a vote, of all options. `edition` is the lesson's. */
const answerStamp = z.strictObject({ asked, options: digests, edition: edition.optional() }).optional();
/** `previous` is the step that `next` completes. */
const navigationStamp = z.strictObject({ step: stepStamp, previous: stepStamp.optional() }).optional();
const blockFields = { block: blockKey, stamp: placeStamp.optional() };

export const sessionLinkId = z.string().regex(/^[0-9a-f]{32}$/);
/** `session` is the first name, which a classmate's session can have too. Releases up to 0.8.0 stored no `id`. */
export const sessionLink = z.strictObject({ session: portableSessionId, id: sessionLinkId.optional() });
export type SessionLink = Infer<typeof sessionLink>;

export const lessonAction = z.discriminatedUnion("kind", [
	/** Input that is not submitted yet. A later draft or answer for the same block supersedes it. */
	z.strictObject({ kind: z.literal("draft"), block: blockKey, ...answerInput.shape, stamp: answerStamp }),
	z.strictObject({ kind: z.literal("answer"), block: blockKey, ...answerInput.shape, stamp: answerStamp }),
	/**
	 * The whole text of a `program` block's file. The same writer's next `code` in this language supersedes it unless it
	 * `isKept`; versions that remain are offered to the student.
	 */
	z.strictObject({
		kind: z.literal("code"),
		block: blockKey,
		text: text(lessonLimits.codeChars),
		isKept: z.literal(true).optional(),
		language: codeLanguage,
	}),
	/** The result of the student's own test with this `testDigest`. Marking ignores it. */
	z.strictObject({
		kind: z.literal("tested"),
		block: blockKey,
		digest: text(64),
		isPassed: z.boolean(),
		language: codeLanguage,
	}),
	/** Chooses the language of a `program` block that allows two. The code in the other language stays. */
	z.strictObject({ kind: z.literal("language"), block: blockKey, language: z.enum(programLanguages) }),
	/** Turns a submitted or skipped answer back into a draft. */
	z.strictObject({ kind: z.literal("reopen"), ...blockFields }),
	/** Executes a `run`, `continue` or `compare` block, which starts or advances a run. */
	z.strictObject({ kind: z.literal("run"), ...blockFields }),
	/** Issues a command in a task. `offsetUs` is simulation time since the task began. */
	z.strictObject({ kind: z.literal("command"), ...blockFields, line: commandLine, offsetUs: timeUs }),
	/** Runs a task's simulation for this long, or until its goal is reached. */
	z.strictObject({ kind: z.literal("advance"), ...blockFields, durationUs: timeUs }),
	/** Discards the attempts at the tasks of one step. It has a stamp for each of these without a name. */
	z.strictObject({
		kind: z.literal("restart"),
		blocks: list(blockKey, lessonLimits.blocks),
		stamp: list(placeStamp, lessonLimits.blocks).optional(),
	}),
	z.strictObject({ kind: z.literal("skip"), ...blockFields }),
	/** Gives up on a block and reveals its solution. */
	z.strictObject({ kind: z.literal("reveal"), ...blockFields }),
	z.strictObject({ kind: z.literal("next"), to: stepIndex, stamp: navigationStamp }),
	/** Opens any step, without completing one. */
	z.strictObject({ kind: z.literal("back"), to: stepIndex, stamp: navigationStamp }),
	/** Marks the lesson's required steps as complete. A practice lesson then displays its summary. */
	z.strictObject({ kind: z.literal("finish") }),
	/** Begins a finished practice lesson again. It stays finished, and the code of programs stays. */
	z.strictObject({ kind: z.literal("repeat") }),
	z.strictObject({ kind: z.literal("vote"), block: blockKey, votes, stamp: answerStamp }),
	/** Links a recorded session to this lesson. Hand-ins include the session if it has notes. */
	z.strictObject({ kind: z.literal("attach"), ...sessionLink.shape }),
	/** The layout that the log's unstamped actions refer to, for a lesson that has no history. */
	z.strictObject({ kind: z.literal("pin"), stamp: layout }),
	/** Imports a format 1 snapshot. */
	z.strictObject({
		kind: z.literal("restore"),
		step: stepIndex,
		/** Index of the furthest step that was opened. */
		reached: stepIndex,
		isDone: z.boolean(),
		answers: z.record(blockKey, restoredAnswer),
		/** Vote counts by block. */
		hands: z.record(blockKey, votes),
	}),
]);
export type LessonAction = Infer<typeof lessonAction>;
export type ActionOf<Kind extends LessonAction["kind"]> = Extract<LessonAction, { readonly kind: Kind }>;

/** Whether the action belongs to a `program` block. Files with such actions have a higher format version. */
export const isProgramAction = (action: LessonAction): action is ActionOf<"code" | "tested" | "language"> =>
	action.kind === "code" || action.kind === "tested" || action.kind === "language";

/** Files with such actions have a still higher format version. */
export const namesLanguage = (action: LessonAction): boolean => "language" in action;

/** A program action supersedes the earlier ones of its group. */
export function programActionGroup(action: ActionOf<"code" | "tested" | "language">): string {
	return `${action.kind} ${action.block} ${action.kind === "language" ? "" : storedLanguage(action)}`;
}

export const actionLog = list(lessonAction, logLimits.actions);
export type ActionLog = readonly LessonAction[];

/** `create` writes the copy if it is missing. */
export const codeSyncRequest = z.strictObject({
	block: blockKey,
	file: text(200),
	starter: text(lessonLimits.codeChars),
	create: z.boolean(),
});
export type CodeSyncRequest = Infer<typeof codeSyncRequest>;

export const codeSyncResult = z.strictObject({
	/** Null if there is no copy. */
	path: text(4_096).nullable(),
	/** The `codeDigest` of the log's code after the synchronisation. */
	digest: text(64),
	/** Both had changed. The file's text is current, and the log keeps the other as an earlier version. */
	isConflict: z.boolean(),
});
export type CodeSyncResult = Infer<typeof codeSyncResult>;

/** Durable storage for the action log of one learner in one lesson. Several writers, such as tabs, may share a log. */
export interface LessonLogStore {
	/**
	 * Appends in one transaction, and resolves once that is on disk. With no actions it only reads.
	 * @returns the whole log, including what other writers appended
	 * @throws QuorateError if nothing was appended; the caller may retry
	 */
	append(actions: ActionLog): Promise<ActionLog>;
	/**
	 * Synchronises a `program` block's code with its copy for other editors. Absent if the store has no such copies.
	 * @throws QuorateError
	 */
	syncCode?(request: CodeSyncRequest): Promise<CodeSyncResult>;
}
