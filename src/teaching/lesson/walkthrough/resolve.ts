/** Asks the simulator for the moments of a walkthrough, and completes its sentences. Pure. */

import type { BlockProgress } from "../progress/progress.ts";
import { fillPlaceholdersAt, type RunPoint, type Simulated } from "../progress/simulation.ts";
import { createCodeTest, escapeMarkdown } from "../text/lesson-text.ts";
import { type FoundWalkthrough, namePattern, type WalkthroughQuestion } from "./walkthrough.ts";

export interface ResolvedWalkthrough extends FoundWalkthrough {
	/** Markdown, one for each moment. */
	readonly sentences: readonly string[];
	/** One for each moment; null if its sentence asks nothing. */
	readonly questions: readonly (WalkthroughQuestion | null)[];
}

function fillNames(markdown: string, names: FoundWalkthrough["names"]): string {
	const isInCode = createCodeTest(markdown);
	return markdown.replace(namePattern, (name, offset: number) => {
		const value = names[name] ?? "–";
		return isInCode(offset) ? value.replace(/[`{}]/g, "") : escapeMarkdown(value);
	});
}

/** The run as it is drawn at a moment, or before the first one for -1. A run point excludes the events at its time. */
export function pointAtMoment(point: RunPoint, { moments, startUs }: FoundWalkthrough, index: number): RunPoint {
	const moment = moments[index];
	return { ...point, atUs: moment === undefined ? startUs : moment.atUs + 1 };
}

type TextFiller = (markdown: string, momentIndex: number) => Simulated<string>;

/** The question describes the previous moment, which is drawn beside it. Its options describe what comes next. */
function* fillQuestion(question: WalkthroughQuestion, index: number, fill: TextFiller): Simulated<WalkthroughQuestion> {
	const text = yield* fill(question.text, index - 1);
	const options: WalkthroughQuestion["options"][number][] = [];
	for (const option of question.options)
		options.push({ ...option, text: yield* fill(option.text, index), feedback: yield* fill(option.feedback, index) });
	return { text, options };
}

/** @returns the walkthrough, or the reason why the run does not have its events */
export function* resolveWalkthrough({ block, walked: point }: BlockProgress): Simulated<ResolvedWalkthrough | string> {
	if (block.kind !== "walkthrough" || point === null) return "there is no run to walk through";
	const { walkthrough, text } = yield { kind: "walkthrough", point, block };
	if (walkthrough === undefined) return text;
	const fill: TextFiller = function* (markdown, index) {
		return fillNames(yield* fillPlaceholdersAt(markdown, pointAtMoment(point, walkthrough, index)), walkthrough.names);
	};
	const sentences: string[] = [];
	const questions: (WalkthroughQuestion | null)[] = [];
	for (const [index, sentence] of block.sentences.entries()) {
		questions.push(sentence.question === undefined ? null : yield* fillQuestion(sentence.question, index, fill));
		sentences.push(yield* fill(sentence.text, index));
	}
	return { ...walkthrough, sentences, questions };
}
