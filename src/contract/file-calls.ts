/** Calls that transfer files between the user and the library: saving, opening and uploading. Pure. */
import { bytes, count, emptyObject, list, sessionId, text, ticket, uploadId, z } from "../shared/encoding/schema.ts";
import { filePath } from "./desktop-calls.ts";
import { openedFile } from "./opened-file.ts";

const saveOutcome = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("saved"), name: text(4_096), path: filePath }),
	z.strictObject({ kind: z.literal("cancelled") }),
	// `url` is null if the host has started the download itself.
	z.strictObject({ kind: z.literal("download"), url: text(1_024).nullable() }),
]);

export const earlierWorkMax = 8;
export const uploadPartBytesMax = 1_048_576;
export const uploadBytesMax = 4_294_967_296;

export const fileCalls = {
	/** Delivers a generated file: the desktop shows a save dialog, a browser gets a download URL. */
	"files.save": { request: z.strictObject({ ticket }), reply: saveOutcome },
	/** Writes a session to its file, on the desktop. Shows the save dialog if it has none that may be replaced. */
	"files.saveSession": { request: z.strictObject({ session: sessionId, isSaveAs: z.boolean() }), reply: saveOutcome },
	/** The working copies with unsaved changes whose file is gone or unknown, and may be the one that was just opened. */
	"files.earlierWork": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({
			copies: list(
				z.strictObject({ session: sessionId, fileName: text(255), path: filePath.nullable(), changedMs: count }),
				earlierWorkMax,
			),
		}),
	},
	/** Makes one of them the working copy of the session's file, or with null none. */
	"files.decideOnEarlierWork": {
		request: z.strictObject({ session: sessionId, earlier: sessionId.nullable() }),
		reply: emptyObject,
	},
	/** The file that a session was opened from or saved to, if any, and whether the session has changed since. */
	"files.ofSession": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({
			file: z
				.strictObject({
					name: text(255),
					hasUnsavedChanges: z.boolean(),
					/** The session is recorded into this very file, so it never has unsaved changes. */
					isLibraryFile: z.boolean(),
				})
				.nullable(),
		}),
	},
	/** A ticket for a copy of the session file. A session that is being recorded is copied up to its current position. */
	"files.session": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ ticket, name: text(255), bytes: count }),
	},
	/** Stores a file that the page has, such as a picture or a terminal's download, so that it can be saved like an export. */
	"files.store": {
		request: z.strictObject({
			name: text(255),
			mediaType: z.enum([
				"image/svg+xml",
				"image/png",
				"image/gif",
				"text/html",
				"text/plain",
				"application/octet-stream",
			]),
			bytes: bytes(4_000_000),
		}),
		reply: z.strictObject({ ticket }),
	},
	/** Shows the native open dialog. The reply is empty if the user cancels. */
	"files.open": { request: emptyObject, reply: openedFile },
	/** Starts a chunked upload of a session that was dropped on the window or selected in a browser. */
	"uploads.begin": {
		request: z.strictObject({ name: text(255), bytes: z.int().min(1).max(uploadBytesMax) }),
		reply: z.strictObject({ upload: uploadId }),
	},
	"uploads.part": {
		request: z.strictObject({ upload: uploadId, part: bytes(uploadPartBytesMax) }),
		reply: z.strictObject({ received: count }),
	},
	/** Validates the file and adds it to the library, unless it was opened before. */
	"uploads.end": { request: z.strictObject({ upload: uploadId }), reply: z.strictObject({ session: sessionId }) },
	"uploads.abort": { request: z.strictObject({ upload: uploadId }), reply: emptyObject },
} as const;
