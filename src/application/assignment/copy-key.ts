/** Copies an assignment for another class: its present questions and corrected answers, without its history. Pure. */

import { required } from "../../shared/errors.ts";
import { findKind } from "../lesson/questions/question-kinds.ts";
import { type AssignmentKey, type KeyPart, lineageVersion, newestVersion } from "./assignment.ts";
import { withWritten, writtenQuestion } from "./correction/stored-part.ts";
import { shuffleOptions } from "./option-order.ts";
import { findQuestion, mapQuestions, withoutAnswers } from "./questions.ts";

type Part = AssignmentKey["assignment"]["parts"][number];

function copySolvedPart(part: KeyPart): KeyPart {
	const { superseded: _, parallel: __, formerSources: ___, ...rest } = part;
	const cases = part.isShuffled ? part.cases : part.cases.map((lesson) => shuffleOptions(lesson));
	return withWritten({ ...rest, cases, isShuffled: true }, (index, id) => writtenQuestion(part, index, id));
}

function copyAskedPart(part: Part, { cases: solvedCases, isShuffled }: KeyPart, id: string): Part {
	const cases = part.cases.map(({ lesson: { history: _, ...asked }, seeds }, index) => {
		const solved = withoutAnswers(required(solvedCases[index], "a case"), id);
		// A task stays even without points, because the run after it depends on it.
		const lesson = mapQuestions(asked, (block) => {
			const question = findQuestion(solved, block.id);
			if (question === undefined) return block.kind === "task" || block.kind === "try" ? block : [];
			// The order in which students get the items depends on the id.
			return findKind(question)?.arrangesOptions ? question : block;
		});
		return { lesson: isShuffled ? lesson : shuffleOptions(lesson), seeds };
	});
	return { ...part, cases };
}

export function copyKey(key: AssignmentKey, id: string): AssignmentKey {
	const { revisions: _, fullPoints: __, originalCriteria: ___, ...rest } = key;
	const { edition: _edition, editionIds: _ids, changes: _changes, ...assignment } = key.assignment;
	const parts = assignment.parts.map((part, index) => copyAskedPart(part, required(key.parts[index], "a part"), id));
	return {
		...rest,
		version: newestVersion(lineageVersion, key.version),
		assignment: { ...assignment, id, parts },
		parts: key.parts.map(copySolvedPart),
	};
}
