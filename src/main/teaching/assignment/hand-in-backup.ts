/** Reads a hand-in for its student, who wants to see the answers or to continue with them. Simulates nothing. */

import type { HandInView } from "../../../contract/progress-calls.ts";
import { handInField, handInSchema, handInVersion } from "../../../teaching/assignment/hand-in.ts";
import { FileError } from "../../files/file-error.ts";
import { openSession } from "../../session-store/reader.ts";
import { damageProblem, newerFormatProblem } from "../../session-store/session-errors.ts";
import type { HandInBackup } from "../progress/restore-hand-in.ts";
import { readHandInLogs } from "./hand-in-logs.ts";
import { Recordings } from "./recordings.ts";

/**
 * Damaged runs do not matter, because the logs rebuild them.
 * @returns null if the session is not a hand-in
 * @throws QuorateError
 */
export function readHandInBackup(path: string): (HandInBackup & HandInView) | null {
	const session = openSession(path, { damaged: "prefix" });
	const recordings = new Recordings(path, session);
	try {
		const value = session.unsealedField(handInField);
		if (value === undefined) return null;
		const { version } = (value ?? {}) as { readonly version?: unknown };
		if (typeof version === "number" && version > handInVersion)
			throw new FileError(path, newerFormatProblem(version, { name: "hand-in format", versionMax: handInVersion }));
		const handIn = handInSchema.safeParse(value).data;
		if (handIn === undefined) throw new FileError(path, damageProblem("its answers cannot be read"));
		const { assignment, title, student, work } = handIn;
		const answers = [...session.answers()];
		return {
			assignment,
			title,
			student,
			work,
			// In format 1, the session began before the answers were handed in.
			savedMs: answers.reduce((latest, { wallMs }) => Math.max(latest, wallMs), session.header.createdMs),
			lessons: readHandInLogs({ recordings, handIn }),
			answers: answers.map(({ question, answer }) => ({ question, answer })),
		};
	} finally {
		recordings.close();
	}
}
