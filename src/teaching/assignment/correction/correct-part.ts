/** Makes the next edition of one lesson of an assignment, for all its cases. Runs no simulation. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { required } from "../../../shared/errors.ts";
import { ownValue } from "../../lesson/editions/history.ts";
import { findRewordedOptions } from "../../lesson/editions/next-edition.ts";
import { isOptionalStage } from "../../lesson/exercise.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import { plainLine } from "../../lesson/text/lesson-text.ts";
import { type AssignmentChange, type AssignmentKey, editionOf, type KeyPart } from "../assignment.ts";
import { arrangeOptions } from "../option-order.ts";
import { picturesOfCases, withoutPictures } from "../part-pictures.ts";
import { defaultPointsOf } from "../points.ts";
import {
	findQuestion,
	type GradableBlock,
	isGradable,
	mapBlocks,
	mapQuestions,
	qualifiedQuestionId,
	questionsOf,
	requireGradedSteps,
	withoutAnswers,
} from "../questions.ts";
import { type CaseEdition, editionsOfCase, withoutLabs } from "./case-editions.ts";
import { fitToEdition, hasIgnoredChanges, runPosition } from "./corrected-lesson.ts";
import {
	type ChangedAnswer,
	type CorrectionChoices,
	type CorrectionReview,
	type ListedQuestion,
	refuseCorrection,
} from "./correction.ts";
import { comparePremises } from "./premise.ts";
import {
	addition,
	type CasePair,
	compareQuestion,
	mergeChanges,
	type QuestionChange,
	withdrawal,
} from "./question-changes.ts";
import { describeAnswer, hasSameAnswer, keepCorrectedAnswer } from "./right-answers.ts";
import { withNextHistory, withWritten, writtenQuestion } from "./stored-part.ts";
import { listUnpublishedWithdrawals } from "./withdrawal.ts";

export interface CorrectedPart
	extends Pick<CorrectionReview, "questions" | "rewordings" | "answers" | "effects" | "warnings" | "affectsWork"> {
	readonly part: AssignmentKey["assignment"]["parts"][number];
	readonly solvedPart: AssignmentKey["parts"][number];
	readonly changes: readonly Omit<AssignmentChange, "edition">[];
}

/**
 * `draft`: no student has the assignment. `saving`: students have it, and the questions that are withdrawn from the key
 * stay in their file, so that the withdrawal can be undone. `publishing`: those questions leave it.
 */
export type CorrectionStage = "draft" | "saving" | "publishing";

const draftEffects: { readonly [Kind in AssignmentChange["kind"]]?: string } = {
	added: "It is added.",
	withdrawn: "It is taken out.",
};

interface PartOptions {
	readonly key: AssignmentKey;
	readonly part: number;
	readonly choices: CorrectionChoices;
	readonly stage: CorrectionStage;
	/** Adds the labs that a lesson uses but does not have. */
	embedLabs(lesson: Lesson): Lesson;
}

/** A student who could choose only one option must not lose points because a second one is now right too. */
function keepChoiceForm(
	lesson: Lesson,
	former: Lesson,
	{ choices, stage }: PartOptions,
	written: (id: string) => GradableBlock | undefined,
): Lesson {
	const { confirmed, replaced } = choices;
	return mapBlocks(lesson, (block) => {
		const before = block.kind === "choice" ? findQuestion(former, block.id) : undefined;
		if (block.kind !== "choice" || before?.kind !== "choice") return [block];
		const asWritten = written(block.id);
		if (stage === "draft" && asWritten?.kind === "choice" && asWritten.severalRight !== block.severalRight)
			return [block];
		const isUnchanged = before.text === block.text && block.options.length <= before.options.length;
		const name = qualifiedQuestionId(lesson.id, block.id);
		const isSame = (isUnchanged || confirmed.includes(name)) && !replaced.includes(name);
		return [isSame ? { ...block, severalRight: before.severalRight } : block];
	});
}

const contentOf = ({ history: _, ...lesson }: Lesson): string => canonicalJson(lesson);

/** All that marking an answer as it was asked depends on. */
const questionsAsAsked = ({ asked }: CaseEdition): readonly string[] =>
	questionsOf(asked).map((block) =>
		canonicalJson({
			block,
			position: runPosition(asked, block.id),
			replacedIn: ownValue(asked.history?.replaced, block.id),
		}),
	);

/** A question that returns as it was gets its answers back. */
function isNewQuestion(id: string, next: CaseEdition, earlier: readonly CaseEdition[]): boolean {
	const describe = ({ asked }: CaseEdition): string =>
		JSON.stringify([findQuestion(asked, id), runPosition(asked, id)]);
	const last = earlier.find(({ asked }) => findQuestion(asked, id) !== undefined);
	return last === undefined || describe(last) !== describe(next);
}

/** The part of the last edition, and the teacher's lesson for each of its cases. */
class PartCorrection {
	readonly #options: PartOptions;
	readonly #corrected: readonly Lesson[];
	readonly #editions: readonly (readonly CaseEdition[])[];
	readonly #assigned: readonly string[];
	readonly #selected: ReadonlySet<string>;
	/** Withdrawn from the key, but not yet from the students' file. */
	readonly #withdrawn: readonly string[];
	/** Those of them that stay in the file for now. */
	readonly #lingering: readonly string[];
	readonly #pairs: readonly CasePair[];

	constructor(corrected: readonly Lesson[], options: PartOptions) {
		const { key, part, choices } = options;
		this.#options = options;
		this.#corrected = corrected;
		this.#editions = corrected.map((_, index) =>
			editionsOfCase(key, { part, index }).filter(({ kind }) => kind !== "parallel"),
		);
		this.#assigned = questionsOf(required(this.#editions[0]?.[0], "a case").solved).map(({ id }) => id);
		const isSelected = (id: string): boolean =>
			!choices.withdraw.includes(this.#nameOf(id)) &&
			(this.#assigned.includes(id) || choices.add.includes(this.#nameOf(id)));
		this.#selected = new Set(
			questionsOf(this.#lesson)
				.map(({ id }) => id)
				.filter(isSelected),
		);
		if (this.#selected.size === 0) refuseCorrection(`“${this.#lesson.title}” would have no question that gives points`);
		this.#withdrawn = listUnpublishedWithdrawals(key, part).flatMap(({ id }) => (this.#selected.has(id) ? [] : id));
		const isInLesson = (id: string): boolean => findQuestion(this.#lesson, id) !== undefined;
		this.#lingering = options.stage === "saving" ? this.#withdrawn.filter(isInLesson) : [];
		this.#pairs = corrected.map((lesson, index) => this.#pairCase(lesson, index));
	}

	get #lesson(): Lesson {
		return required(this.#corrected[0], "a case");
	}

	#nameOf(id: string): string {
		return qualifiedQuestionId(this.#lesson.id, id);
	}

	get #solvedPart(): KeyPart {
		return required(this.#options.key.parts[this.#options.part], "a part");
	}

	/** A new question takes the lesson's answer. */
	#keepCorrection(block: GradableBlock, index: number): GradableBlock {
		const written = writtenQuestion(this.#solvedPart, index, block.id);
		const inKey = findQuestion(required(this.#solvedPart.cases[index], "a case"), block.id);
		if (written === undefined || inKey === undefined) return block;
		return this.#options.choices.replaced.includes(this.#nameOf(block.id))
			? block
			: keepCorrectedAnswer(block, { written, inKey });
	}

	/** The answers that were corrected in the key, and are unchanged in the lesson. */
	#listKeptAnswers(): readonly ChangedAnswer[] {
		const kept = this.#corrected.flatMap((lesson, index) =>
			questionsOf(lesson).flatMap((block) => {
				const written = writtenQuestion(this.#solvedPart, index, block.id);
				const inKey = findQuestion(required(this.#solvedPart.cases[index], "a case"), block.id);
				if (written === undefined || inKey === undefined || !this.#selected.has(block.id)) return [];
				const merged = keepCorrectedAnswer(block, { written, inKey });
				if (hasSameAnswer(merged, block) || !hasSameAnswer(inKey, merged)) return [];
				const answers = { inKey: describeAnswer(inKey), inLesson: describeAnswer(block) };
				const { former, next } = required(this.#pairs[index], "a case");
				const premise = comparePremises({ before: former.asked, after: next.asked }, block.id);
				return {
					name: this.#nameOf(block.id),
					before: inKey.text,
					after: block.text,
					premise,
					...answers,
					isKept: true,
				};
			}),
		);
		return kept.filter(({ name }, position) => kept.findIndex((other) => other.name === name) === position);
	}

	#pairCase(corrected: Lesson, index: number): CasePair {
		const { key, part, choices, embedLabs } = this.#options;
		const { asked, solved } = required(this.#editions[index]?.[0], "a case");
		const pictures = key.assignment.parts[part]?.pictures;
		const former = { asked: { ...asked, ...(pictures && { pictures }) }, solved };
		const isLeftOut = ({ id }: { readonly id: string }): boolean =>
			!this.#selected.has(id) && !this.#editions[index]?.some((each) => findQuestion(each.asked, id) !== undefined);
		const isExcerpt = questionsOf(corrected).some(isLeftOut);
		const selected = new Set([...this.#selected, ...this.#lingering]);
		const fitted = fitToEdition(corrected, { former: asked, selected, isExcerpt });
		const merged = mapQuestions(fitted, (block) => this.#keepCorrection(block, index));
		const ordered = arrangeOptions(merged, { former: asked, isShuffled: this.#solvedPart.isShuffled === true });
		const graded = requireGradedSteps(
			keepChoiceForm(ordered, asked, this.#options, (id) => writtenQuestion(this.#solvedPart, index, id)),
			{
				...key.points,
				...choices.points,
			},
		);
		// The labs of earlier editions stay, because answers can be marked as they were asked.
		const stripped = withoutAnswers({ ...graded, labs: { ...graded.labs, ...asked.labs } }, key.assignment.id);
		const shown = embedLabs(
			mapQuestions(stripped, (block) => (this.#lingering.includes(block.id) && findQuestion(asked, block.id)) || block),
		);
		const solvedLabs = { ...graded.labs, ...solved.labs };
		const next = {
			asked: { ...shown, labs: { ...shown.labs, ...asked.labs } },
			solved: {
				...mapBlocks(graded, (block) => (isGradable(block) && !this.#selected.has(block.id) ? [] : [block])),
				...(Object.keys(solvedLabs).length > 0 && { labs: solvedLabs }),
			},
		};
		return { former, next };
	}

	#compare(id: string): QuestionChange {
		if (this.#selected.has(id) && !this.#assigned.includes(id)) return addition;
		if (this.#selected.has(id))
			return mergeChanges(this.#pairs.map((pair) => compareQuestion(pair, id, this.#options.choices)));
		const leaves = this.#assigned.includes(id) || (this.#withdrawn.includes(id) && !this.#lingering.includes(id));
		return leaves ? withdrawal : { kind: null, rewordings: [], effects: [] };
	}

	#stateOf(block: GradableBlock): ListedQuestion["state"] {
		if (this.#assigned.includes(block.id)) return "assigned";
		const wasAsked = this.#editions[0]?.some(({ asked }) => findQuestion(asked, block.id) !== undefined);
		return wasAsked || isOptionalStage(block) ? "unassigned" : "leftOut";
	}

	/** Nobody has work that a change could affect. */
	#listDraftEffects(changes: ReadonlyMap<string, QuestionChange>): readonly string[] {
		return [...changes].flatMap(([id, { kind, answer }]) => {
			const sentences = [
				...(kind === null ? [] : [draftEffects[kind] ?? "It changes."]),
				...(answer === undefined ? [] : [`Its answer is now ${answer.inLesson}.`]),
			];
			return sentences.length === 0 ? [] : `${this.#nameOf(id)}: ${sentences.join(" ")}`;
		});
	}

	#finishCase({ former, next }: CasePair, index: number, changes: ReadonlyMap<string, QuestionChange>): CaseEdition {
		const { key, choices } = this.#options;
		const isReplaced = ([id, { kind }]: readonly [string, QuestionChange]): boolean =>
			kind === "replaced" || (kind === "added" && isNewQuestion(id, next, this.#editions[index] ?? []));
		const edition = editionOf(key.assignment) + 1;
		const replaced = [...changes].filter(isReplaced).map(([id]) => id);
		const { asked, solved } = next;
		if (replaced.length === 0 && contentOf(withoutPictures(asked)) === contentOf(withoutPictures(former.asked)))
			return { asked: { ...asked, ...(former.asked.history && { history: former.asked.history }) }, solved };
		const { confirmed } = choices;
		return {
			asked: withNextHistory({ former: former.asked, lesson: asked }, { edition, replaced, confirmed }),
			solved,
		};
	}

	#storeCases(
		cases: readonly CaseEdition[],
		changes: ReadonlyMap<string, QuestionChange>,
	): Pick<CorrectedPart, "part" | "solvedPart"> {
		const { key, part } = this.#options;
		const formerPart = required(key.assignment.parts[part], "a part");
		const { pictures: answerPictures, ...formerSolved } = this.#solvedPart;
		const decisions = Object.fromEntries(
			[...changes].flatMap(([id, { decision }]) => (decision ? [[id, decision]] : [])),
		);
		const isSuperseded =
			Object.keys(decisions).length > 0 ||
			this.#pairs.some(({ former }, index) =>
				questionsAsAsked(former).some(
					(question) => !questionsAsAsked(required(cases[index], "a case")).includes(question),
				),
			);
		const formerCases = this.#pairs.map(({ former }) => ({
			asked: withoutLabs(former.asked),
			solved: withoutLabs(former.solved),
		}));
		const superseded = [
			...(isSuperseded ? [{ edition: editionOf(key.assignment), cases: formerCases, decisions }] : []),
			...(formerSolved.superseded ?? []),
		];
		const shown = picturesOfCases(cases.map(({ asked }) => asked));
		const formerPictures = { ...formerPart.pictures, ...answerPictures };
		const supersededLessons = [...superseded, ...(formerSolved.parallel ?? [])].flatMap((earlier) =>
			earlier.cases.map(({ solved }) => ({ ...solved, pictures: formerPictures })),
		);
		return {
			part: {
				cases: formerPart.cases.map(({ seeds }, index) => ({
					lesson: withoutPictures(required(cases[index], "a case").asked),
					seeds,
				})),
				...shown,
			},
			solvedPart: withWritten(
				{
					...formerSolved,
					cases: cases.map(({ solved }) => withoutPictures(solved)),
					...picturesOfCases([...supersededLessons, ...cases.map(({ solved }) => solved)], shown.pictures),
					...(superseded.length > 0 && { superseded }),
				},
				(index, id) => findQuestion(required(this.#corrected[index], "a case"), id),
			),
		};
	}

	#listChanges(changes: ReadonlyMap<string, QuestionChange>, cases: readonly CaseEdition[]): CorrectedPart["changes"] {
		const lesson = this.#lesson.id;
		const listed = [...changes].flatMap(([question, { kind }]) => {
			const block =
				findQuestion(this.#lesson, question) ?? findQuestion(required(this.#pairs[0], "a case").former.asked, question);
			// The cases can have different numbers in their texts.
			const asked = plainLine(block?.text ?? "", 120).replaceAll(/\d+([.,]\d+)*/g, (number) =>
				cases.length > 1 ? "…" : number,
			);
			return kind === null ? [] : [{ kind, lesson, question, asked }];
		});
		const ids = listed.map(({ question }) => question);
		const describe = (asked: Lesson): string => {
			const others = mapBlocks(asked, (block) => (isGradable(block) && ids.includes(block.id) ? [] : [block]));
			const steps = others.steps
				.filter(({ blocks }) => blocks.length > 0)
				.map((step) => ({ ...step, isOptional: false }));
			return contentOf({ ...withoutLabs(others), steps, ...picturesOfCases([others]) });
		};
		const hasNewText = this.#pairs.some(
			({ former }, index) => describe(former.asked) !== describe(required(cases[index], "a case").asked),
		);
		return [...(hasNewText ? [{ kind: "text" as const, lesson, question: "", asked: "" }] : []), ...listed];
	}

	make(): CorrectedPart {
		const { key, choices } = this.#options;
		const { former, next } = required(this.#pairs[0], "a case");
		const ids = new Set([...questionsOf(this.#lesson), ...questionsOf(former.asked)].map(({ id }) => id));
		const questionChanges = new Map([...ids].map((id) => [id, this.#compare(id)]));
		const cases = this.#pairs.map((pair, index) => this.#finishCase(pair, index, questionChanges));
		const changes = this.#listChanges(questionChanges, cases);
		const effects = [...questionChanges].flatMap(([id, change]) =>
			change.effects.map((effect) => `${this.#nameOf(id)}: ${effect}`),
		);
		const { title } = this.#lesson;
		const predictions = findRewordedOptions({ former: former.asked, lesson: next.asked }).filter(
			({ question }) => !ids.has(question),
		);
		const kept = this.#listKeptAnswers();
		const changedAnswers = [...questionChanges.values()].flatMap(({ answer }) => answer ?? []);
		const isDraft = this.#options.stage === "draft";
		const isHarmless = !isDraft && effects.length === 0;
		const corrected: CorrectedPart = {
			...this.#storeCases(cases, questionChanges),
			changes,
			answers: [...changedAnswers.filter(({ name }) => !kept.some((other) => other.name === name)), ...kept],
			questions: questionsOf(this.#lesson).map((block) => {
				const name = this.#nameOf(block.id);
				const points = choices.points[name] ?? key.points[name] ?? defaultPointsOf(block);
				return { name, text: plainLine(block.text, 200), state: this.#stateOf(block), points };
			}),
			rewordings: [
				...[...questionChanges.values()].flatMap(({ rewordings }) => rewordings),
				...predictions.map(({ from: _, to: __, ...each }) => each),
			],
			effects: [
				...(changes[0]?.kind === "text"
					? [`The text or pictures of “${title}” change.${isHarmless ? " That changes no mark." : ""}`]
					: []),
				...(isDraft ? this.#listDraftEffects(questionChanges) : effects),
			],
			warnings: hasIgnoredChanges(this.#lesson, next.solved)
				? [
						`“${title}” keeps its labs, starter code and tests as they were handed out. Your changes to them are left out.`,
					]
				: [],
			affectsWork: effects.length > 0,
		};
		return isDraft ? { ...corrected, answers: kept, rewordings: [], affectsWork: false } : corrected;
	}
}

/**
 * @param corrected for each case, the whole lesson as a key stores it
 * @throws QuorateError `usage`
 */
export function correctPart(corrected: readonly Lesson[], options: PartOptions): CorrectedPart {
	const caseCount = options.key.parts[options.part]?.cases.length;
	if (corrected.length !== caseCount)
		refuseCorrection(
			`The table of numbers in “${corrected[0]?.title}” has another number of rows, so students would get other numbers`,
			"Correct the rows, but neither add nor remove one.",
		);
	return new PartCorrection(corrected, options).make();
}
