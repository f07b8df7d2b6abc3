/**
 * Finds the runs that format 1 answers refer to. A reference is only a session name, which another student's session
 * can have too.
 */
import { join } from "node:path";
import { portableSessionId } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { RecoveredRun } from "../../../teaching/lesson/progress/action-log.ts";
import { recoverRun } from "../../run/recovered-run.ts";
import { openSession, type Session } from "../../session-store/reader.ts";
import { convertFormat1, type Format1File, type RunReference } from "./format-1.ts";
import type { LearnerRecord } from "./learner-record.ts";

/**
 * Sessions that belong to other students' work. Names consist of a lesson title and a minute, so they repeat across a
 * classroom.
 */
export function findOtherStudentsSessions(file: Format1File, localFiles: readonly Format1File[]): ReadonlySet<string> {
	const worksOf = ({ assignments = {} }: Format1File) => Object.values(assignments);
	const ownWorkIds = new Set(worksOf(file).map(({ work }) => work));
	const otherWorks = localFiles.flatMap(worksOf).filter(({ work }) => !ownWorkIds.has(work));
	const answers = otherWorks
		.flatMap(({ lessons }) => Object.values(lessons))
		.flatMap(({ answers }) => Object.values(answers));
	return new Set(answers.flatMap(({ run }) => run?.session ?? []));
}

export function convertWithRuns(
	file: Format1File,
	libraryFolder: string,
	excluded: ReadonlySet<string> = new Set(),
): LearnerRecord {
	const sessions = new Map<string, Session | null>();
	const recover = (reference: RunReference): RecoveredRun | null => {
		const name = reference.session;
		if (excluded.has(name) || !portableSessionId.safeParse(name).success) return null;
		if (!sessions.has(name)) sessions.set(name, tryOpen(join(libraryFolder, `${name}.quorate`)));
		const session = sessions.get(name) ?? null;
		if (session === null || session.header.createdMs > file.savedMs) return null;
		const reachesAnswer = session.branches.some(
			({ branch, head }) => branch === reference.branch && head.untilUs >= reference.atUs,
		);
		return reachesAnswer ? recoverRun(session, reference) : null;
	};
	try {
		return convertFormat1(file, recover);
	} finally {
		for (const session of sessions.values()) session?.close();
	}
}

/** @returns null for a missing or damaged session; the answer is migrated without its run */
function tryOpen(path: string): Session | null {
	try {
		return openSession(path, { depth: "structure" });
	} catch (error) {
		if (error instanceof QuorateError && error.code !== "internal") return null;
		throw error;
	}
}
