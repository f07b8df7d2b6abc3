/**
 * The description of one kind of question: how a lesson file states it, how an answer is judged, and how question,
 * answer and key read as text. Its component is in the window's `question-views.ts`. Tasks and programs are no
 * questions in this sense, because their runs judge them. See docs/development/add-a-question-kind.md. Pure.
 */

import type { DirectiveReader } from "../parsing/blocks/directive-reader.ts";
import type { AnswerInput } from "../progress/action-log.ts";
import type { RunPoint, Simulated } from "../progress/simulation.ts";
import type { Verdict } from "./verdict.ts";

/** Records a condition that the run must satisfy at this offset of the file. `quorate lessons` verifies it. */
export type ClaimSink = (condition: string, at: number) => void;

export interface QuestionKind<Block> {
	/** Heads the question's column in the table of marks. */
	readonly label: string;

	/** Reads the directive of the kind's name. @returns undefined after an error */
	read(reader: DirectiveReader, addClaim: ClaimSink): Block | undefined;
	/** The Markdown texts, by whether their placeholders are evaluated before or after the student answers. */
	texts(block: Block): { readonly before: readonly string[]; readonly after?: readonly string[] };
	/** The texts that a student reads who needs no hint and answers correctly. */
	requiredTexts(block: Block): readonly string[];
	/** What the indexes in `AnswerInput.chosen` refer to. */
	options?(block: Block): readonly string[];
	/** An answer arranges all options, so a new option outdates it. */
	readonly arrangesOptions?: true;
	/** The question needs the place of the lesson's drawing. */
	readonly replacesDrawing?: true;
	/** Whether a later lesson can repeat the question without a run. By default, if the kind has no `run`. */
	canRepeat?(block: Block): boolean;
	/** The question as students get it in an assignment. @param salt seeds a shuffle */
	withoutAnswer(block: Block, salt: string): Block;

	/** The input to display in place of `input`, for a kind that never starts empty. */
	completeInput?(block: Block, input: AnswerInput, student: { isAssigned: boolean; salt: string }): AnswerInput;
	canSubmit(block: Block, input: AnswerInput): boolean;
	/** A kind has either `isRight` or `run`; with neither, the teacher marks it. */
	isRight?(block: Block, input: AnswerInput): boolean;
	readonly run?: RunJudge<Block>;
	/** Partial credit, from 0 to 1; by default all or nothing. @param asked as the student saw it, if of this kind */
	credit?(block: Block, input: AnswerInput, asked: Block | undefined): number;

	/** `typed`: the student's own words, which anonymous marking redacts. Other answers quote the lesson or the run. */
	readonly answerForm: "typed" | "plain" | "markdown";
	readonly solutionForm: "plain" | "markdown";
	/** What a page that lacks the kind's component must add to the question's text. */
	describeProblem?(block: Block): string;
	/** By default, the input's text. */
	describeAnswer?(block: Block, input: AnswerInput): string;
	describeSolution(block: Block): string;
	readonly sheet?: SheetSyntax<Block>;
	/** A string says why the answer cannot be corrected. Then any change but to the wording makes a new question. */
	readonly key: KeyAnswer<Block> | string;
}

/** For a kind whose right answer depends on the run and the time at which it is asked. */
export interface RunJudge<Block> {
	check(block: Block, input: AnswerInput, point: RunPoint | null): Simulated<Verdict>;
	describeSolution(block: Block, point: RunPoint | null): Simulated<string>;
}

/** What an answer sheet accepts besides the numbers of options, or besides any text if the kind has no options. */
export interface SheetSyntax<Block> {
	/** Printed below the question. */
	describeRules(block: Block): string;
	/** A word that is an answer of its own. */
	readonly word: string;
	/** What was expected instead of option numbers that `canSubmit` rejects. */
	readonly expected: string;
}

/** The right answer that a key stores. `order` lists the positions of the options as the teacher sees them. */
export interface KeyAnswer<Block> {
	/** For a sentence about a change of the key. */
	describe(block: Block): string;
	/** As the teacher types it. */
	format(block: Block, order: readonly number[]): string;
	/** The inverse of `format`. @throws QuorateError `usage` */
	correct(block: Block, typed: string, order: readonly number[]): Block;
	/** By default, compares what `describe` says. @param positions of each option of `before` in `after` */
	isSame?(before: Block, after: Block, positions: readonly number[]): boolean;
	/** Gives `block` the answer of `source`. @param positions of each option of `block` in `source`, or -1 */
	copy(block: Block, source: Block, positions: readonly number[]): Block;
	/** A three-way merge field by field; by default, the answer is merged as a whole. */
	merge?(edited: Block, written: Block, inKey: Block): Block;
}
