/** Derives keys without a history: for another class, or for an assignment that no class has yet. Pure. */

import { required } from "../../shared/errors.ts";
import { optionTexts } from "../lesson/editions/layout.ts";
import { pairTexts } from "../lesson/editions/next-edition.ts";
import type { Lesson } from "../lesson/lesson.ts";
import { findKind } from "../lesson/questions/question-kinds.ts";
import { type AssignmentKey, assignmentVersion, type KeyPart } from "./assignment.ts";
import { withWritten, writtenQuestion } from "./correction/stored-part.ts";
import { arrangeOptions, hasOptions } from "./option-order.ts";
import { findQuestion, mapBlocks, mapQuestions, withoutAnswers } from "./questions.ts";
import { withSearchLock } from "./search-lock.ts";

type Part = AssignmentKey["assignment"]["parts"][number];

/** The key does not record the author's order of a prediction. */
function inAuthorsOrder(lesson: Lesson, part: KeyPart, index: number): Lesson {
	return mapQuestions(lesson, (block) => {
		if (block.kind !== "choice") return block;
		const written = optionTexts(writtenQuestion(part, index, block.id) ?? block);
		const order = new Set([...pairTexts(written, optionTexts(block)), ...block.options.keys()]);
		return { ...block, options: [...order].flatMap((position) => block.options[position] ?? []) };
	});
}

/** Orders the options as in a new assignment, whichever release made this one. */
function rearrange(part: KeyPart): KeyPart {
	const cases = part.cases.map((lesson, index) => arrangeOptions(inAuthorsOrder(lesson, part, index)));
	return withWritten({ ...part, cases, isShuffled: true }, (index, id) => writtenQuestion(part, index, id));
}

function deriveAskedPart(part: Part, { cases: solvedCases }: KeyPart, id: string): Part {
	const cases = part.cases.map(({ lesson: { history: _, ...asked }, seeds }, index) => {
		const solved = withoutAnswers(required(solvedCases[index], "a case"), id);
		const solvedBlocks = solved.steps.flatMap(({ blocks }) => blocks);
		// A task stays even without points, because the run after it depends on it.
		const assigned = mapQuestions(asked, (block) =>
			block.kind === "task" || block.kind === "try" || findQuestion(solved, block.id) ? block : [],
		);
		// The order in which students get the items depends on the id.
		const lesson = mapBlocks(assigned, (block) => {
			const isOrdered = "id" in block && (hasOptions(block) || findKind(block)?.arrangesOptions === true);
			return (isOrdered && solvedBlocks.find((other) => "id" in other && other.id === block.id)) || block;
		});
		return { lesson, seeds };
	});
	return { ...part, cases };
}

/** The present questions and answers, as the first edition. */
export function withoutEditions(key: AssignmentKey): AssignmentKey {
	const { originalCriteria: _, ...rest } = key;
	const { edition: _edition, editionIds: _ids, changes: _changes, ...assignment } = key.assignment;
	const parts = assignment.parts.map((part, index) =>
		deriveAskedPart(part, required(key.parts[index], "a part"), assignment.id),
	);
	return {
		...rest,
		assignment: { ...assignment, parts },
		parts: key.parts.map(({ superseded: _superseded, parallel: _parallel, ...part }) => part),
	};
}

/** Keeps the corrected answers. */
export function copyKey(key: AssignmentKey, id: string): AssignmentKey {
	const { revisions: _, fullPoints: __, ...rest } = key;
	const parts = key.parts.map(({ formerSources: _sources, ...part }) => rearrange(part));
	const assignment: AssignmentKey["assignment"] = { ...key.assignment, version: assignmentVersion, id };
	return withSearchLock(withoutEditions({ ...rest, version: assignmentVersion, assignment, parts }));
}
