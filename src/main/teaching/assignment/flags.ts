/** Builds and combines the flags of a hand-in, which are warnings for the teacher. */

import { type Correction, describeCorrection } from "../../../engine/services/corrections.ts";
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

/** @param corrected by question id */
export function flagCorrectedAnswers(
	lessonId: string,
	corrected: ReadonlyMap<string, readonly Correction[]>,
): readonly Flag[] {
	if (corrected.size === 0) return [];
	const names = [...corrected.keys()].map((question) => qualifiedQuestionId(lessonId, question)).join(", ");
	const reasons = [...new Set([...corrected.values()].flat().map(describeCorrection))].join(" ");
	const reason = `Mark ${names} yourself, because the student's version of Quorate may have shown another result. ${reasons}`;
	return [{ kind: "version", reason }];
}
