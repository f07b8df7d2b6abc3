/**
 * The two files of an assignment: what students get, without answers, and the key of their teacher. Both are JSON.
 * docs/assignments.md describes them. Pure.
 */
import { type Infer, list, text, z } from "../contract/schema.ts";
import { QuorateError } from "../errors.ts";
import { exceededJsonLimit } from "../json-limits.ts";
import { lesson } from "../lesson/lesson.ts";

export const assignmentLimits = { parts: 20, cases: 50, seeds: 1_000, fileBytes: 33_554_432, fileValues: 1_000_000, titleChars: 200, pointsMax: 100 } as const;

/** Version 2 adds optional fields to lessons: `turnUs`, `recap` and `labs`. */
export const assignmentVersion = 2;

export const assignmentId = z.string().regex(/^[0-9a-f]{16}$/);
const seed = z.int().min(0);
const title = z.string().min(1).max(assignmentLimits.titleChars);
const programVersion = text(64);

/** A lesson as some of the students get it, and the seeds with which everything that it says was tested. */
const assignedCase = z.strictObject({ lesson, seeds: list(seed, assignmentLimits.seeds).min(1) });

const assignmentSchema = z.strictObject({
	format: z.literal("quorate-assignment"),
	version: z.literal([1, assignmentVersion]),
	id: assignmentId,
	title,
	/** The version of Quorate that made it. */
	quorate: programVersion,
	parts: list(z.strictObject({ cases: list(assignedCase, assignmentLimits.cases).min(1) }), assignmentLimits.parts).min(1),
});
export type Assignment = Infer<typeof assignmentSchema>;

const keySchema = z.strictObject({
	format: z.literal("quorate-key"),
	version: z.literal([1, assignmentVersion]),
	assignment: assignmentSchema,
	parts: list(
		z.strictObject({
			/** It comes with Quorate, so everybody can read its answers. */
			isOpen: z.boolean(),
			/** The same cases, with all answers. */
			cases: list(lesson, assignmentLimits.cases).min(1),
		}),
		assignmentLimits.parts,
	).min(1),
	/** By `lesson/question`; what is not in it has the usual number of points. */
	points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
});
export type AssignmentKey = Infer<typeof keySchema>;

const kinds = {
	"quorate-assignment": "an assignment for students",
	"quorate-key": "the key of an assignment",
} as const;

interface Wanted<Schema extends z.ZodType> {
	readonly format: keyof typeof kinds;
	readonly schema: Schema;
	/** For messages. */
	readonly fileName: string;
}

function read<Schema extends z.ZodType>(written: string, { format, schema, fileName }: Wanted<Schema>): Infer<Schema> {
	const limit = exceededJsonLimit(written, assignmentLimits.fileValues);
	if (limit !== null) throw new QuorateError("usage", `${fileName} ${limit}`);
	const value = parsed(written);
	if (value === undefined && written.includes(format)) throw damaged(fileName, "it is incomplete, or not valid JSON");
	const { format: found, version } = (typeof value === "object" && value !== null ? value : {}) as { readonly format?: unknown; readonly version?: unknown };
	if (found !== format) {
		const known =
			typeof found === "string" && Object.hasOwn(kinds, found) ? `${fileName} is ${kinds[found as keyof typeof kinds]}` : `${fileName} is another file`;
		throw new QuorateError("usage", `${known}; expected ${kinds[format]}`);
	}
	if (typeof version === "number" && version > assignmentVersion)
		throw new QuorateError("usage", `${fileName} was made with a newer version of Quorate`, { advice: "Open it with that version." });
	try {
		const result = schema.safeParse(value);
		if (result.success) return result.data as Infer<Schema>;
		const [problem] = result.error.issues;
		throw damaged(fileName, `${problem?.message ?? "unreadable"} at ${problem?.path.join(".") ?? ""}`);
	} catch (error) {
		// The validator overflows the stack when it has collected very many issues.
		throw error instanceof RangeError ? damaged(fileName, "many of its values are not valid") : error;
	}
}

function damaged(fileName: string, problem: string): QuorateError {
	return new QuorateError("usage", `${fileName} is damaged: ${problem}`, { advice: "Use the file as Quorate has saved it." });
}

function parsed(written: string): unknown {
	try {
		return JSON.parse(written.replace(/^\ufeff/, ""));
	} catch {
		return undefined;
	}
}

/** @throws QuorateError `usage` */
export const readAssignment = (written: string, fileName: string): Assignment =>
	read(written, { format: "quorate-assignment", schema: assignmentSchema, fileName });

/** @throws QuorateError `usage` */
export const readKey = (written: string, fileName: string): AssignmentKey => read(written, { format: "quorate-key", schema: keySchema, fileName });
