/** Calls about the library's sessions: their files, the trash, saved window state and notes. Pure. */

import {
	branchNumber,
	count,
	emptyObject,
	type Infer,
	list,
	portableSessionId,
	runId,
	sessionId,
	text,
	timeUs,
	z,
} from "../shared/encoding/schema.ts";
import { attachmentNames } from "../shared/session/attachment-text.ts";
import { branchView, notePin, noteView, sessionFiles, sessionView } from "./library-views.ts";
import { errorView } from "./views.ts";

export const noteCharsMax = 16_384;

/** With neither `fileName` nor `note`, the query is in the session's name or its lab's title. */
const sessionHit = z.strictObject({
	session: sessionId,
	fileName: text(255).optional(),
	/** An excerpt of the note that matches best. `atUs` is null if it has no pin. */
	note: z.strictObject({ text: text(1_024), branch: branchNumber, atUs: timeUs.nullable() }).optional(),
});
export type SessionHit = Infer<typeof sessionHit>;

export const sessionCalls = {
	"sessions.list": {
		request: emptyObject,
		reply: z.strictObject({ folder: text(4_096), sessions: list(sessionView, 10_000) }),
	},
	/** The sessions of `sessions.list` that have every word in their name, a file that they were saved as, or their notes. */
	"sessions.search": {
		request: z.strictObject({ query: text(1_024) }),
		reply: z.strictObject({ hits: list(sessionHit, 10_000) }),
	},
	"sessions.describe": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({
			session: sessionView,
			branches: list(branchView, 4_096),
			/** One sentence per problem; empty if the file is intact. */
			damage: list(text(4_096), 1_000),
			labText: text(8_388_608),
		}),
	},
	/** The names of the user's files that go with a session. */
	"sessions.attachments": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ names: attachmentNames }),
	},
	/** A session that is being recorded continues under the new name. */
	"sessions.rename": { request: z.strictObject({ session: sessionId, to: portableSessionId }), reply: emptyObject },
	/** A session that is being recorded is copied up to its current position. */
	"sessions.duplicate": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ session: sessionId }),
	},
	/**
	 * Moves the session to the trash. Its recording must have ended. `lacksSystemTrash`: the system's trash refused it, so
	 * it is in the library's own. A session with an owner always goes there, where other learners do not see it.
	 */
	"sessions.trash": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ lacksSystemTrash: z.boolean() }),
	},
	/** The intact sessions that hold one run and no notes or answers, and belong to no file of the user. Newest first. */
	"sessions.listPlain": { request: emptyObject, reply: z.strictObject({ sessions: sessionFiles }) },
	/**
	 * Moves sessions of `sessions.listPlain` to the trash, except those that have changed since. `error` is the first
	 * failure; the other sessions are moved despite it.
	 */
	"sessions.trashPlain": {
		request: z.strictObject({ sessions: sessionFiles }),
		reply: z.strictObject({ moved: count, isInSystemTrash: z.boolean(), error: errorView.nullable() }),
	},
	/**
	 * Disk usage. `markingBytes`: hand-ins that a teacher has added. The trash is the library's own, not the system's.
	 * `freeBytes` is null if the system does not tell.
	 */
	"sessions.usage": {
		request: emptyObject,
		reply: z.strictObject({
			sessionBytes: count,
			markingBytes: count,
			trashBytes: count,
			trashedSessions: count,
			freeBytes: count.nullable(),
		}),
	},
	/** The library's own trash, newest first. A name there ends with the time of deletion. */
	"sessions.listTrash": { request: emptyObject, reply: z.strictObject({ sessions: sessionFiles }) },
	/** Permanently deletes the sessions of `sessions.listTrash` that the user was shown. */
	"sessions.emptyTrash": { request: z.strictObject({ sessions: list(sessionId, 10_000) }), reply: emptyObject },
	/** Window state saved next to a session: node positions, hidden lanes. Opaque to the lab service. */
	"sessions.readLayout": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({ text: text(1_048_576).nullable() }),
	},
	"sessions.writeLayout": {
		request: z.strictObject({ session: sessionId, text: text(1_048_576) }),
		reply: emptyObject,
	},
	/**
	 * Where the session was last viewed; null if that is unknown, no longer valid, or not in `branch`. `isUnseen` marks a
	 * file that was opened, but that no window has shown yet.
	 */
	"sessions.readPosition": {
		request: z.strictObject({ session: sessionId, branch: branchNumber.nullable() }),
		reply: z.strictObject({
			position: z
				.strictObject({ branch: branchNumber, atUs: timeUs.nullable(), isUnseen: z.boolean().optional() })
				.nullable(),
		}),
	},
	/** `atUs` is null for the latest time of the run. A read-only library saves nothing. */
	"sessions.writePosition": {
		request: z.strictObject({ runId, atUs: timeUs.nullable() }),
		reply: z.strictObject({ isSaved: z.boolean() }),
	},
	/** `branches` tells which notes a branch inherits. */
	"notes.list": {
		request: z.strictObject({ session: sessionId }),
		reply: z.strictObject({
			notes: list(noteView, 100_000),
			branches: list(
				z.strictObject({
					branch: branchNumber,
					parent: z.int().min(-1),
					forkUs: timeUs,
					forkIndex: z.int().min(0),
					endUs: timeUs,
				}),
				100_000,
			),
		}),
	},
	/**
	 * `eventIndex` is -1 for a general note. While the session is being recorded, the note gets a temporary negative id.
	 */
	"notes.add": {
		request: z.strictObject({
			session: sessionId,
			branch: branchNumber,
			eventIndex: z.int().min(-1),
			text: z.string().min(1).max(noteCharsMax),
			pin: notePin.optional(),
			curve: noteView.shape.curve,
		}),
		reply: z.strictObject({ note: noteView }),
	},
	/** Identifies the note by content, because a note added to a live run has no id yet. A null `newText` removes it. */
	"notes.change": {
		request: z.strictObject({
			session: sessionId,
			note: noteView.omit({ id: true }),
			newText: z.string().min(1).max(noteCharsMax).nullable(),
			newPin: notePin.optional(),
		}),
		reply: emptyObject,
	},
} as const;
