/** Builds and combines the flags of a hand-in, which are warnings for the teacher. */

import type { Flag } from "../../../teaching/assignment/marked-hand-in.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";

/**
 * Keeps the first flag of each kind, which is enough to follow up with the student. A `version` flag names answers for
 * the teacher to mark, so it gets the sentences of all, each once.
 */
export function firstFlagPerKind(flags: readonly Flag[]): Flag[] {
	const versionSentences = new Set(
		flags.flatMap(({ kind, reason }) => (kind === "version" ? reason.split(/(?<=\.) /) : [])),
	);
	return flags
		.filter(({ kind }, index) => flags.findIndex((other) => other.kind === kind) === index)
		.map((flag) => (flag.kind === "version" ? { ...flag, reason: [...versionSentences].join(" ") } : flag));
}

/** @param changed by question id: phrases such as `the check db.noLostWrite` */
export function flagChangedAnswers(lessonId: string, changed: ReadonlyMap<string, readonly string[]>): readonly Flag[] {
	if (changed.size === 0) return [];
	const names = [...changed.keys()].map((question) => qualifiedQuestionId(lessonId, question)).join(", ");
	const parts = [...new Set([...changed.values()].flat())].join(", ");
	return [{ kind: "version", reason: `Mark ${names} yourself, because this may differ in your Quorate: ${parts}.` }];
}
