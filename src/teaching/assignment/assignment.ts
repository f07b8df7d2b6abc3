/**
 * Schemas of an assignment's two JSON files: the students' file, without answers, and the teacher's answer key. An
 * assignment has one "part" per lesson. A part has one "case" per set of numbers that students can get; a case is the
 * lesson with those numbers filled in. See docs/reference/marking.md. Pure.
 */

import { exceededJsonLimit } from "../../shared/encoding/json-limits.ts";
import { type Infer, list, text, z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { describeNewerFormat, updateAdvice } from "../../shared/newer-format.ts";
import { fileKinds, recogniseFile, refuseOtherKind } from "../../shared/text/file-kind.ts";
import { contentId, edition } from "../lesson/editions/history.ts";
import { lesson, lessonBlock, lessonLimits } from "../lesson/lesson.ts";
import { picturesSchema } from "../lesson/pictures/pictures.ts";
import { deadlineSchema } from "./deadline.ts";

export const assignmentLimits = {
	parts: 20,
	cases: 50,
	seeds: 1_000,
	fileBytes: 33_554_432,
	fileValues: 1_000_000,
	titleChars: 200,
	pointsMax: 100,
	groupSize: 10,
	changes: 10_000,
	supersededEditions: 200,
	revisions: 10_000,
} as const;

/**
 * Version 2 adds optional fields to lessons: `turnUs`, `recap` and `labs`. Version 3 adds `program` blocks, program
 * files in `labs`, and the key's `firstTestSeed`. Version 4 adds the `deadEnds` of tasks. Version 5 adds the `levels`
 * of `program` blocks. Version 6 adds `walkthrough` blocks, `groupSize` and `deadline`. Version 7 adds Python files in
 * `labs`, and the `alternative` of `program` blocks. Version 8 adds design tasks, which earlier releases would take
 * for programs. Version 9 adds `areSolversOff`, `pictures`, and formulas and literal braces in texts.
 * Version 10 adds editions: `edition`, `changes`, the `history` of lessons, and the key's `superseded` and
 * `originalCriteria`. It also adds the `criteriaPoints` of a key's written questions, and `history` blocks.
 * Version 11 adds `editionIds` and the `replacementIds` of lessons. In the key, it adds `revisions` and
 * `fullPoints`, and each part's `source`, `formerSources`, `written`, `isShuffled`, `parallel` and `decisions`.
 * Version 12 adds runs that pause on a condition, the view `terminal`, and the `lineTurnUs` and `backgroundTurnUs` of
 * tasks. Version 13 adds the `hasFixedOrder` of choices and predictions, and the `marks` of a key's backup.
 * Version 14 adds `isSearchOff`, `rescheduledMs`, and the release of the answers among those marks.
 */
export const assignmentVersion = 14;
/** The first version with `editionIds` and `revisions`. */
export const lineageVersion = 11;
const version = z.literal([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, lineageVersion, 12, 13, assignmentVersion]);

export const assignmentId = z.string().regex(/^[0-9a-f]{16}$/);
export const groupSize = z.int().min(1).max(assignmentLimits.groupSize);
const seed = z.int().min(0);
const title = z.string().min(1).max(assignmentLimits.titleChars);
const programVersion = text(64);

/** One case, and the random seeds for which the lesson's statements about its runs were verified. */
const assignedCase = z.strictObject({ lesson, seeds: list(seed, assignmentLimits.seeds).min(1) });

/**
 * What one edition changed for students. `text` is a lesson's text or pictures. Answers to a `reworded` question stay,
 * and a `replaced` one is asked again. After `options`, only those who chose an option that is gone are asked again.
 */
const assignmentChange = z.strictObject({
	edition,
	kind: z.enum(["text", "reworded", "options", "replaced", "added", "withdrawn"]),
	lesson: text(63),
	/** Empty for `text`, like `asked`. */
	question: text(63),
	/** The beginning of the question, without values of a run. */
	asked: text(200),
});
export type AssignmentChange = Infer<typeof assignmentChange>;

export const assignmentSchema = z.strictObject({
	format: z.literal("quorate-assignment"),
	version,
	/** The same in all editions. */
	id: assignmentId,
	/** Absent in the first edition, like `changes`. */
	edition: edition.optional(),
	/** The content ids of the latest editions, ending with this one. Editions from before version 11 have none. */
	editionIds: list(contentId, assignmentLimits.revisions).optional(),
	changes: list(assignmentChange, assignmentLimits.changes).optional(),
	title,
	/** The version of Quorate that created the file. */
	quorate: programVersion,
	/** The most students that one hand-in may name. Absent before version 6, where every named partner counts. */
	groupSize: groupSize.optional(),
	deadline: deadlineSchema.optional(),
	/** When the deadline was last changed or removed. It orders the files of one edition. From version 14 on. */
	rescheduledMs: z.int().min(0).optional(),
	/** Turns off fault search, sweeps and causes for the labs of the assignment. From version 9 on. */
	areSolversOff: z.literal(true).optional(),
	/** Turns off only fault search. From version 14 on. */
	isSearchOff: z.literal(true).optional(),
	parts: list(
		z.strictObject({ cases: list(assignedCase, assignmentLimits.cases).min(1), pictures: picturesSchema.optional() }),
		assignmentLimits.parts,
	).min(1),
});
export type Assignment = Infer<typeof assignmentSchema>;

export const editionOf = (file: { readonly edition?: number | undefined }): number => file.edition ?? 1;

/** The teacher's decision about a changed answer: the new answer marks all hand-ins, or only later ones. */
export const answerDecisions = ["wrongKey", "newQuestion"] as const;
export type AnswerDecision = (typeof answerDecisions)[number];

/** A part before its questions or answers changed. The lessons lack the labs that the present edition has. */
const supersededPart = z.strictObject({
	/** The last edition that asked these questions. */
	edition,
	cases: list(z.strictObject({ asked: lesson, solved: lesson }), assignmentLimits.cases).min(1),
	/** By question: why the next version differs. */
	decisions: z.record(text(63), z.enum([...answerDecisions, "undecided"])).optional(),
});
export type SupersededPart = Infer<typeof supersededPart>;

/** Its `decisions` name the questions that are new since the last shared edition. */
const parallelPart = supersededPart.extend({
	/** The last edition that both computers shared. */
	sharedEdition: edition,
	/** The ids of the editions after that, up to this one. */
	editionIds: list(text(20), assignmentLimits.revisions),
});

const lessonSource = z.strictObject({
	text: text(4 * lessonLimits.fileChars),
	labFiles: z.record(text(255), text(assignmentLimits.fileBytes)),
});

export const answerKeySchema = z.strictObject({
	format: z.literal("quorate-key"),
	version,
	/** The content ids of the keys from which this one was made, and of the values that corrections have replaced. */
	revisions: list(contentId, assignmentLimits.revisions).optional(),
	assignment: assignmentSchema,
	parts: list(
		z.strictObject({
			/** True for a built-in lesson, whose answers are public. */
			isOpen: z.boolean(),
			/** The cases of the corresponding part of `assignment`, with their answers. */
			cases: list(lesson, assignmentLimits.cases).min(1),
			/** Those that only the answers use. */
			pictures: picturesSchema.optional(),
			/** Newest first. */
			superseded: list(supersededPart, assignmentLimits.supersededEditions).optional(),
			/** The editions that another computer made, newest first. */
			parallel: list(parallelPart, assignmentLimits.supersededEditions).optional(),
			/** The teacher's lesson file with its labs. Absent for a built-in lesson. */
			source: lessonSource.optional(),
			/** The content ids of the texts that `source` had before. */
			formerSources: list(contentId, assignmentLimits.revisions).optional(),
			/** For each case: the questions as the lesson file has them, where the key's options or answer differ. */
			written: list(list(lessonBlock, lessonLimits.steps * lessonLimits.blocks), assignmentLimits.cases).optional(),
			/** The options are not in the author's order. */
			isShuffled: z.literal(true).optional(),
		}),
		assignmentLimits.parts,
	).min(1),
	/** By `lesson/question`; missing entries get `defaultPointsOf`. */
	points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
	/** The questions for which everybody gets full points. */
	fullPoints: list(text(200), 4_000).optional(),
	/** Once a correction has changed criteria: the result of `originalCriteriaOf` for the first key. */
	originalCriteria: z.record(text(200), list(text(16), 10)).optional(),
	/** Programs are marked with consecutive seeds from this secret one. Present if a lesson has a `program` block. */
	firstTestSeed: seed.optional(),
});
export type AssignmentKey = Infer<typeof answerKeySchema>;
export type KeyPart = AssignmentKey["parts"][number];

interface ReadOptions<Schema extends z.ZodType> {
	readonly kind: "assignment" | "key" | "course";
	readonly schema: Schema;
	readonly versionMax?: number;
	/** For messages. */
	readonly fileName: string;
}

/** @throws QuorateError `usage`, or `lab-invalid` for a file of another kind */
export function parseFile<Schema extends z.ZodType>(
	json: string,
	{ kind, schema, versionMax = assignmentVersion, fileName }: ReadOptions<Schema>,
): Infer<Schema> {
	const actualKind = recogniseFile(json);
	refuseOtherKind(actualKind, { fileName, expected: kind });
	const exceededLimit = exceededJsonLimit(json, assignmentLimits.fileValues);
	if (exceededLimit !== null) throw new QuorateError("usage", `${fileName} ${exceededLimit}`);
	if (actualKind === null) throw new QuorateError("usage", `${fileName} is not ${fileKinds[kind].noun}`);
	const value = tryParseJson(json);
	if (value === undefined) throw damagedError(fileName, "it is incomplete, or not valid JSON");
	const { version } = value as { readonly version?: unknown };
	if (typeof version === "number" && version > versionMax) {
		const problem = describeNewerFormat(version, { name: `${kind} format`, versionMax });
		throw new QuorateError("usage", `${fileName} ${problem}`, { advice: updateAdvice });
	}
	try {
		const result = schema.safeParse(value);
		if (result.success) return result.data as Infer<Schema>;
		const [issue] = result.error.issues;
		throw damagedError(fileName, `${issue?.message ?? "unreadable"} at ${issue?.path.join(".") || "its top level"}`);
	} catch (error) {
		// The validator overflows the stack when it has collected very many issues.
		throw error instanceof RangeError ? damagedError(fileName, "many of its values are not valid") : error;
	}
}

function damagedError(fileName: string, issue: string): QuorateError {
	return new QuorateError("usage", `${fileName} is damaged: ${issue}`, {
		advice: "Use the file as Quorate has saved it.",
	});
}

function tryParseJson(json: string): unknown {
	try {
		return JSON.parse(json.replace(/^\ufeff/, ""));
	} catch {
		return undefined;
	}
}

/** @throws QuorateError `usage` */
export const readAssignment = (json: string, fileName: string): Assignment =>
	parseFile(json, { kind: "assignment", schema: assignmentSchema, fileName });

/** @throws QuorateError `usage` */
export const readKey = (json: string, fileName: string): AssignmentKey =>
	parseFile(json, { kind: "key", schema: answerKeySchema, fileName });
