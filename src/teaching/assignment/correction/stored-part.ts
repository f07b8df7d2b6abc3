/** Builds the pieces of a key's part that outlive a correction: its history, and its questions as written. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { contentIdOf } from "../../lesson/editions/layout.ts";
import { continueHistory, type Editions } from "../../lesson/editions/next-edition.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import type { KeyPart } from "../assignment.ts";
import { findQuestion, type GradableBlock, isGradable, questionsOf } from "../questions.ts";

interface HistoryOptions {
	readonly edition: number;
	/** The ids of the questions that students are asked again. */
	readonly replaced: readonly string[];
	/** The ids of the rewordings that keep their meaning. */
	readonly confirmed: readonly string[];
}

/** The students' lesson of a new edition, with the history that carries their work over. */
export function withNextHistory(editions: Editions, { edition, replaced, confirmed }: HistoryOptions): Lesson {
	const history = continueHistory(editions, confirmed);
	const id = contentIdOf({ edition, steps: editions.lesson.steps, pictures: editions.lesson.pictures ?? {} });
	const replacements = replaced.length > 0 && {
		replaced: { ...history.replaced, ...Object.fromEntries(replaced.map((question) => [question, edition])) },
		replacementIds: { ...history.replacementIds, ...Object.fromEntries(replaced.map((question) => [question, id])) },
	};
	return { ...editions.lesson, history: { ...history, ...replacements, hasFixedRuns: true, edition } };
}

/** The question as the lesson file has it: in the author's order, and without corrections of the key. */
export function writtenQuestion({ written, cases }: KeyPart, index: number, id: string): GradableBlock | undefined {
	const stored = written?.[index]?.filter(isGradable).find((block) => block.id === id);
	return stored ?? findQuestion(cases[index] ?? { steps: [] }, id);
}

/** @param find the question as the lesson file has it for this case */
export function withWritten(part: KeyPart, find: (index: number, id: string) => GradableBlock | undefined): KeyPart {
	const { written: former, ...rest } = part;
	const written = part.cases.map((solved, index) => [
		...questionsOf(solved).flatMap((block) => {
			const original = block.kind === "program" ? block : (find(index, block.id) ?? block);
			return canonicalJson(original) === canonicalJson(block) ? [] : original;
		}),
		// A withdrawn question can return.
		...(former?.[index] ?? []).filter((block) => isGradable(block) && findQuestion(solved, block.id) === undefined),
	]);
	return written.some((blocks) => blocks.length > 0) ? { ...rest, written } : rest;
}

export function withSource(part: KeyPart, source: KeyPart["source"]): KeyPart {
	const { source: former, ...rest } = part;
	const isReplaced = former !== undefined && former.text !== source?.text;
	const formerSources = isReplaced && [...new Set([...(part.formerSources ?? []), contentIdOf(former.text)])];
	return { ...rest, ...(source && { source }), ...(formerSources && { formerSources }) };
}
