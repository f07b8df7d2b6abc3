/** Calls of the lab editor and the lesson editor: the service catalogue, checks, files and drafts. Pure. */

import {
	commandText,
	count,
	emptyObject,
	type Infer,
	labId,
	list,
	runId,
	text,
	ticket,
	z,
} from "../shared/encoding/schema.ts";
import { settingCodes, uselessEntryCodes } from "../shared/lab/problem-cause.ts";
import type { ServiceNeeds } from "../shared/lab/service-needs.ts";
import type { Setting } from "../shared/lab/settings.ts";
import { attachmentCountMax } from "../shared/plan/attachments.ts";
import type { ServiceFreePlay } from "../shared/plan/free-play.ts";
import type { SourceFiles } from "../shared/program/attached-files.ts";
import { isLabFilePath, isPackedPath, programLimits } from "../shared/program/source-path.ts";
import { isWasmText } from "../shared/program/wasm-text.ts";
import { textEncodings } from "../shared/text/text-decoding.ts";
import { exampleKinds } from "../teaching/lesson-editor/examples.ts";
import {
	lessonBase,
	lessonDocument,
	lessonOrigin,
	lessonOutline,
	lessonProblem,
} from "../teaching/lesson-editor/lesson-document.ts";
import { ownLabId } from "./own-lab-calls.ts";

/** The compiler's limit for a lab file. */
export const labCharsMax = 1_048_576;
export const guideCharsMax = 1_048_576;
export const labProblemsMax = 200;
export const listedDraftsMax = 200;

/** SHA-256 of a file's bytes. */
const fileVersion = z.string().regex(/^[0-9a-f]{64}$/);
/** Becomes part of a file name. Lower case only, because some file systems ignore case. */
export const draftId = z.string().regex(/^[a-z0-9-]{8,64}$/);
export const trashId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}\.[0-9a-f]{12}$/);
const materialKind = z.enum(["lab", "lesson"]);
/** A lab or lesson of the library. */
const material = z.strictObject({ kind: materialKind, id: labId });
export type Material = Infer<typeof material>;
export const listedMaterialMax = 200;
const titles = list(text(200), listedMaterialMax);

const libraryPlace = z.strictObject({ kind: z.literal("library"), lab: labId });
/** A file that was opened with `ownLabs.open` or through the host. */
const filePlace = z.strictObject({ kind: z.literal("file"), own: ownLabId });
const place = z.discriminatedUnion("kind", [libraryPlace, filePlace]);
const labOrigin = z.discriminatedUnion("kind", [
	libraryPlace,
	filePlace,
	/** A lab of `labs.list`, shipped or from the library. */
	z.strictObject({ kind: z.literal("listed"), lab: labId }),
	/** The lab stored with a run or an opened session. */
	z.strictObject({ kind: z.literal("run"), runId }),
]);

const labFilesMax = programLimits.files + attachmentCountMax;
const programPath = text(programLimits.pathChars).refine(isLabFilePath);
const programFileOf = (charsMax: number) =>
	z
		.strictObject({
			path: programPath,
			/** With line feeds only. For a WebAssembly module or an attachment, a reference (program/module-references.ts). */
			text: text(charsMax),
			/** Of the file on disk that the text is based on, whatever its encoding and line ends. Null for a new file. */
			version: fileVersion.nullable(),
		})
		.refine(({ path, text }) => !isPackedPath(path) || isWasmText(text));
const sourceCharsMax = 2 * programLimits.chars + 2;
const programFile = programFileOf(sourceCharsMax);
export type ProgramFile = Infer<typeof programFile>;
/** Leaves room for edited files that the lab no longer uses. */
export const programFilesOf = (charsMax: number) => list(programFileOf(charsMax), 4 * labFilesMax);
const programFiles = programFilesOf(sourceCharsMax);

export const labDocument = z.strictObject({
	/** The file's text with its own line ends, without a byte-order mark. It need not be a valid lab. */
	text: text(labCharsMax),
	/** Markdown, or empty. Saved only with a new lab. */
	guide: text(guideCharsMax),
	encoding: z.enum(textEncodings),
	hasBom: z.boolean(),
	/**
	 * The file that Save replaces, and the version that the edits are based on. Null until the lab has a file of its own.
	 */
	base: z.strictObject({ place, version: fileVersion }).nullable(),
	/** The program files that are not on disk beside the base in this form. Absent if there are none. */
	files: programFiles.optional(),
});
export type LabDocument = Infer<typeof labDocument>;
export type LabOrigin = Infer<typeof labOrigin>;

/** A document for a text that comes from no file, such as a template. */
export function newLabDocument(labText: string, guide = "", sources: SourceFiles = new Map()): LabDocument {
	return withFiles({ text: labText, guide, encoding: "utf-8", hasBom: false, base: null }, toNewFiles(sources));
}

export const toNewFiles = (sources: SourceFiles): readonly ProgramFile[] =>
	[...sources].map(([path, source]) => ({ path, text: source, version: null }));

export function withFiles({ files: _, ...document }: LabDocument, files: readonly ProgramFile[]): LabDocument {
	return files.length === 0 ? document : { ...document, files: [...files] };
}

const setting = z.looseObject({
	key: z.string(),
	label: z.string(),
	help: z.string(),
	type: z.looseObject({ kind: z.string() }),
}) as unknown as z.ZodType<Setting>;
const namedService = z.looseObject({ service: z.string() });
const namedMessage = z.looseObject({ message: z.string() });
const serviceNeeds = z.strictObject({
	needsDrive: z.boolean().optional(),
	isPassive: z.boolean().optional(),
	isCluster: z.boolean().optional(),
	clusterSetting: z.string().optional(),
	needsMajority: z.boolean().optional(),
	requires: list(namedService, 100).optional(),
	sendsTo: list(namedService, 100).optional(),
	linksTo: list(z.looseObject({ to: z.string() }), 100).optional(),
	calls: list(namedMessage, 100).optional(),
	answers: list(namedMessage, 100).optional(),
}) as unknown as z.ZodType<ServiceNeeds>;
const serviceView = z.strictObject({
	name: text(63),
	settings: list(setting, 1_000),
	needs: serviceNeeds,
	freePlay: z.strictObject({ config: z.record(text(63), text(200)) }) as z.ZodType<Pick<ServiceFreePlay, "config">>,
	/** The message, fact and measurement names that checks may use. */
	names: list(text(200), 10_000),
	invariants: list(text(200), 1_000),
	/** Those that judge only the end of a run. */
	endInvariants: list(text(200), 1_000),
	/** By invariant. */
	invariantSentences: z.record(text(200), text(4_096)),
});

const problemText = text(4_096);
/** `ProblemCause` of lab/problem-cause.ts. */
const problemCause = z.discriminatedUnion("code", [
	z.strictObject({ code: z.enum(uselessEntryCodes) }),
	z.strictObject({
		code: z.enum(settingCodes),
		key: problemText,
		reason: problemText,
		requirement: problemText.optional(),
		unitExample: problemText.optional(),
	}),
	z.strictObject({
		code: z.enum([
			"unknown-name",
			"unknown-target",
			"trailing-text",
			"no-nodes",
			"node-unconnected",
			"import-not-found",
			"balancer-cycle",
		]),
	}),
	z.strictObject({ code: z.literal("unit-missing"), unitExample: problemText.optional() }),
	z.strictObject({ code: z.enum(["program-not-found", "program-refused"]), entry: problemText }),
	z.strictObject({ code: z.literal("need-unmet"), missing: problemText }),
	z.strictObject({ code: z.enum(["receiver-unreachable", "receiver-unserved"]), node: problemText }),
]);

/** `LabProblem` of lab-editor/model.ts. */
const labProblem = z.strictObject({
	severity: z.enum(["error", "warning"]),
	message: problemText,
	cause: problemCause.optional(),
	typo: problemText.optional(),
	from: count,
	to: count,
	line: count,
	column: count,
	variant: text(1_024),
});

const draftVersion = z.strictObject({ draft: draftId, version: fileVersion });
const listedDraft = draftVersion.extend({ title: text(200), changedMs: z.number() });
const draftWrite = z.strictObject({ draft: draftId, version: fileVersion.nullable(), title: text(200) });

export const editorCalls = {
	"editor.services": { request: emptyObject, reply: z.strictObject({ services: list(serviceView, 1_000) }) },
	/**
	 * Errors first, then warnings. Cancel a check whose text is outdated. Programs come from `files`, or else from the
	 * folder of `place`.
	 */
	"editor.check": {
		request: z.strictObject({ text: text(labCharsMax), place: place.optional(), files: programFiles.optional() }),
		reply: z.strictObject({
			problems: list(labProblem, labProblemsMax),
			/** Absent for a lab without programs. */
			programs: z
				.strictObject({
					/** The files that the lab runs or imports. */
					used: list(programPath, labFilesMax),
					/** The programs that the lab names and that do not exist. */
					missing: list(programPath, 1_000),
					/** The names that the programs measure. Absent if the lab has errors. */
					measures: list(text(200), 10_000).optional(),
					/** The disk's version of the used files and of the request's. */
					saved: list(programFile, 5 * labFilesMax),
				})
				.optional(),
		}),
	},
	/** Reads the current text, valid or not. */
	"editor.read": { request: z.strictObject({ origin: labOrigin }), reply: z.strictObject({ document: labDocument }) },
	/**
	 * Replaces the document's base file, unless that has changed: `current` is then the file on disk, or null if it is
	 * gone. To overwrite it, save again with the base of `current`. Writes the document's `files` too, unless one of them
	 * has changed (`changedFiles`).
	 *
	 * With `newName` or without a base, adds a lab to the library instead. Its id derives from `newName`, which may be
	 * any text, and differs from that of every other lab. A text that the encoding cannot hold is saved as UTF-8.
	 */
	"editor.save": {
		request: z.strictObject({ document: labDocument, newName: text(1_024).nullable() }),
		reply: z.discriminatedUnion("kind", [
			z.strictObject({ kind: z.literal("saved"), document: labDocument, written: programFiles.optional() }),
			z.strictObject({
				kind: z.literal("conflict"),
				current: labDocument.nullable(),
				changedFiles: list(programPath, 1_000).optional(),
			}),
		]),
	},
	/** Prepares the lab's folder for another editor. @returns the absolute path of the program file */
	"editor.locateProgram": {
		request: z.strictObject({ place, path: programPath }),
		reply: z.strictObject({ path: text(32_768) }),
	},
	/** A ticket for `files.save`: the lab file, or a ZIP archive if the document has `files`. */
	"editor.export": {
		request: z.strictObject({ document: labDocument, name: text(1_024) }),
		reply: z.strictObject({ ticket }),
	},
	/** The titles of the library's lessons that cannot be opened without it, and of the courses that have it. */
	"editor.findUses": { request: material, reply: z.strictObject({ lessons: titles, courses: titles }) },
	/** Moves it to the library's trash. */
	"editor.trash": { request: material, reply: z.strictObject({ trashed: trashId }) },
	/** The latest first. */
	"editor.listTrash": {
		request: z.strictObject({ kind: materialKind }),
		reply: z.strictObject({
			items: list(z.strictObject({ trashed: trashId, title: text(200), deletedMs: z.number() }), listedMaterialMax),
		}),
	},
	/** Undoes `editor.trash`. It gets another id if its own was taken meanwhile. */
	"editor.restore": {
		request: z.strictObject({ kind: materialKind, trashed: trashId }),
		reply: z.strictObject({ id: labId }),
	},
	/** The commands that users gave in a run and that took effect, as scenario lines such as `6.25s crash web-3`. */
	"editor.scenario": {
		request: z.strictObject({ runId }),
		/** `hasSkips`: the run skipped faults, which a scenario cannot do. `files`: attachments that the lab lacks. */
		reply: z.strictObject({
			lines: list(commandText, 100_000),
			hasSkips: z.boolean().optional(),
			files: programFiles.optional(),
		}),
	},

	/** Newest first. */
	"drafts.list": {
		request: emptyObject,
		reply: z.strictObject({
			drafts: list(listedDraft.extend({ lab: labId.nullable() }), listedDraftsMax),
		}),
	},
	"drafts.read": {
		request: z.strictObject({ draft: draftId }),
		reply: z.strictObject({ found: draftVersion.extend({ document: labDocument }).nullable() }),
	},
	/**
	 * Replies when the draft is on disk. `version` is that of the last read or write, or null for a new draft. If another
	 * window has written the draft since, both are kept, and the reply has a new id to continue with.
	 */
	"drafts.write": { request: draftWrite.extend({ document: labDocument }), reply: draftVersion },
	/** Does nothing if another window has written the draft since that version. */
	"drafts.discard": { request: draftVersion, reply: emptyObject },

	"lessonEditor.read": { request: lessonOrigin, reply: lessonDocument },
	/** Starts no run. `outline` is null if the errors prevent a preview. */
	"lessonEditor.check": {
		request: lessonDocument,
		reply: z.strictObject({ problems: z.array(lessonProblem), outline: lessonOutline.nullable() }),
	},
	/** Compares a valid lesson with its runs, as `quorate lessons` does. */
	"lessonEditor.test": { request: lessonDocument, reply: z.strictObject({ problems: z.array(lessonProblem) }) },
	/** An example for the cursor's line, with the files that it needs. A null `beforeLine` is the end of the text. */
	"lessonEditor.example": {
		request: z.strictObject({ document: lessonDocument, kind: z.enum(exampleKinds), line: count }),
		reply: z.strictObject({ beforeLine: count.nullable(), text: z.string(), files: lessonDocument.shape.files }),
	},
	/**
	 * Saves a valid lesson; without a base, under a free id. Writes nothing if edited files have also changed on disk
	 * (`conflicts`). To overwrite them, save again with the reply's base.
	 */
	"lessonEditor.save": {
		request: lessonDocument,
		reply: z.strictObject({ base: lessonBase, conflicts: z.array(text(200)) }),
	},
	/** A ticket for `files.save`: `lesson.md`, or a ZIP archive if the document has files. */
	"lessonEditor.export": { request: lessonDocument, reply: z.strictObject({ ticket }) },
	/** These four work like `drafts.*`. */
	"lessonEditor.listDrafts": {
		request: emptyObject,
		reply: z.strictObject({ drafts: list(listedDraft.extend({ lesson: labId.nullable() }), listedDraftsMax) }),
	},
	"lessonEditor.readDraft": {
		request: z.strictObject({ draft: draftId }),
		reply: z.strictObject({ found: draftVersion.extend({ document: lessonDocument }).nullable() }),
	},
	"lessonEditor.writeDraft": { request: draftWrite.extend({ document: lessonDocument }), reply: draftVersion },
	"lessonEditor.discardDraft": { request: draftVersion, reply: emptyObject },
} as const;
