/** Calls of the lab editor: the service catalogue, checks, lab files and drafts. Pure. */
import type { Setting } from "../lab/settings.ts";
import { textEncodings } from "../text-decoding.ts";
import { ownLabId } from "./own-lab-calls.ts";
import { count, emptyObject, type Infer, labId, list, runId, text, ticket, z } from "./schema.ts";

/** The compiler's limit for a lab file. */
export const labCharsMax = 1_048_576;
export const guideCharsMax = 1_048_576;
export const labProblemsMax = 200;
export const listedDraftsMax = 200;

/** SHA-256 of a file's bytes. */
const fileVersion = z.string().regex(/^[0-9a-f]{64}$/);
/** Becomes part of a file name. Lower case only, because some file systems ignore case. */
export const draftId = z.string().regex(/^[a-z0-9-]{8,64}$/);
const trashId = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}\.[0-9a-f]{12}$/);

const libraryPlace = z.strictObject({ kind: z.literal("library"), lab: labId });
/** A file that was opened with `ownLabs.open` or through the host. */
const filePlace = z.strictObject({ kind: z.literal("file"), own: ownLabId });
const labOrigin = z.discriminatedUnion("kind", [
	libraryPlace,
	filePlace,
	/** A lab of `labs.list`, shipped or from the library. */
	z.strictObject({ kind: z.literal("listed"), lab: labId }),
	/** The lab stored with a run or an opened session. */
	z.strictObject({ kind: z.literal("run"), run: runId }),
]);

export const labDocument = z.strictObject({
	/** The file's text with its own line ends, without a byte-order mark. It need not be a valid lab. */
	text: text(labCharsMax),
	/** Markdown, or empty. Saved only with a new lab. */
	guide: text(guideCharsMax),
	encoding: z.enum(textEncodings),
	hasBom: z.boolean(),
	/** The file that Save replaces, and the version that the edits are based on. Null until the lab has a file of its own. */
	base: z.strictObject({ place: z.discriminatedUnion("kind", [libraryPlace, filePlace]), version: fileVersion }).nullable(),
});
export type LabDocument = Infer<typeof labDocument>;
export type LabOrigin = Infer<typeof labOrigin>;

/** A document for a text that comes from no file, such as a template. */
export const newLabDocument = (labText: string, guide = ""): LabDocument => ({ text: labText, guide, encoding: "utf-8", hasBom: false, base: null });

const setting = z.looseObject({
	key: z.string(),
	label: z.string(),
	help: z.string(),
	type: z.looseObject({ kind: z.string() }),
}) as unknown as z.ZodType<Setting>;
const serviceView = z.strictObject({
	name: text(63),
	summary: text(4_096),
	settings: list(setting, 1_000),
	/** The message, fact and measurement names that checks may use. */
	names: list(text(200), 10_000),
	invariants: list(text(200), 1_000),
});

/** `LabProblem` of lab-editor/model.ts. */
const labProblem = z.strictObject({
	severity: z.enum(["error", "warning"]),
	message: text(4_096),
	from: count,
	to: count,
	line: count,
	column: count,
	variant: text(1_024),
});

const draftVersion = z.strictObject({ draft: draftId, version: fileVersion });

export const editorCalls = {
	"editor.services": { request: emptyObject, reply: z.strictObject({ services: list(serviceView, 1_000) }) },
	/** Errors first, then warnings. Cancel a check whose text is outdated. */
	"editor.check": { request: z.strictObject({ text: text(labCharsMax) }), reply: z.strictObject({ problems: list(labProblem, labProblemsMax) }) },
	/** Reads the current text, valid or not. */
	"editor.read": { request: z.strictObject({ origin: labOrigin }), reply: z.strictObject({ document: labDocument }) },
	/**
	 * Replaces the document's base file, unless that has changed: `current` is then the file on disk, or null if it is gone. To
	 * overwrite it, save again with the base of `current`.
	 *
	 * With `newName` or without a base, adds a lab to the library instead. Its id derives from `newName`, which may be any text, and
	 * differs from that of every other lab. A text that the encoding cannot hold is saved as UTF-8.
	 */
	"editor.save": {
		request: z.strictObject({ document: labDocument, newName: text(1_024).nullable() }),
		reply: z.discriminatedUnion("kind", [
			z.strictObject({ kind: z.literal("saved"), document: labDocument }),
			z.strictObject({ kind: z.literal("conflict"), current: labDocument.nullable() }),
		]),
	},
	/** A ticket for `files.save`. */
	"editor.export": { request: z.strictObject({ document: labDocument, name: text(1_024) }), reply: z.strictObject({ ticket }) },
	/** Moves a library lab to the library's trash. */
	"editor.trash": { request: z.strictObject({ lab: labId }), reply: z.strictObject({ trashed: trashId }) },
	/** Undoes `editor.trash`. The lab gets another id if its own was taken meanwhile. */
	"editor.restore": { request: z.strictObject({ trashed: trashId }), reply: z.strictObject({ lab: labId }) },
	/** The commands that users gave in a run and that took effect, as scenario lines such as `6.25s crash web-3`. */
	"editor.scenario": { request: z.strictObject({ run: runId }), reply: z.strictObject({ lines: list(text(65_536), 100_000) }) },

	/** Newest first. */
	"drafts.list": {
		request: emptyObject,
		reply: z.strictObject({ drafts: list(draftVersion.extend({ title: text(200), changedMs: z.number(), lab: labId.nullable() }), listedDraftsMax) }),
	},
	"drafts.read": { request: z.strictObject({ draft: draftId }), reply: z.strictObject({ found: draftVersion.extend({ document: labDocument }).nullable() }) },
	/**
	 * Replies when the draft is on disk. `version` is that of the last read or write, or null for a new draft. If another window has
	 * written the draft since, both are kept, and the reply has a new id to continue with.
	 */
	"drafts.write": {
		request: z.strictObject({ draft: draftId, version: fileVersion.nullable(), title: text(200), document: labDocument }),
		reply: draftVersion,
	},
	/** Does nothing if another window has written the draft since that version. */
	"drafts.discard": { request: draftVersion, reply: emptyObject },
} as const;
