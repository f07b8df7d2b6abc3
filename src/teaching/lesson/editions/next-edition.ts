/** Compares two editions of a lesson, and records in the later one how earlier work carries over. Pure. */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { required } from "../../../shared/errors.ts";
import { type Lesson, type LessonStep, lessonLimits } from "../lesson.ts";
import { type LessonHistory, ownValue } from "./history.ts";
import { digestTexts, layoutOf, namedBlocks, optionTexts, stampStep } from "./layout.ts";
import { findStep } from "./resolve-work.ts";

export const textChange = z.strictObject({ before: text(lessonLimits.textChars), after: text(lessonLimits.textChars) });
export type TextChange = Infer<typeof textChange>;

/** A text that may be another one in new words. Only the teacher can confirm that. */
export const rewording = z.strictObject({
	/** The same for the same two editions. */
	id: text(200),
	lesson: text(63),
	question: text(80),
	...textChange.shape,
	/** For a question of an assignment: the text above it, which may be all that has changed. */
	premise: textChange.optional(),
});
export type Rewording = Infer<typeof rewording>;

export interface Editions {
	readonly former: Lesson;
	readonly lesson: Lesson;
}

export interface OptionChanges {
	/** Each pairs an option that is gone with the most similar new one. `from` and `to` are their digests. */
	readonly rewordings: readonly (Rewording & { readonly from: string; readonly to: string })[];
	/** The texts that are left without a partner. */
	readonly removed: readonly string[];
	readonly added: readonly string[];
}

const letterPairs = (text: string): ReadonlySet<string> =>
	new Set(Array.from(text, (_, index) => text.slice(index, index + 2).toLowerCase()));

/** The share of pairs of letters that two texts have in common (the Sørensen-Dice coefficient). */
function similarity(texts: { readonly before: string; readonly after: string }): number {
	const [before, after] = [letterPairs(texts.before), letterPairs(texts.after)];
	const commonCount = [...before].filter((pair) => after.has(pair)).length;
	return (2 * commonCount) / Math.max(1, before.size + after.size);
}

/** The options of one question whose text is not in `other`. */
function uniqueOptions(lesson: Lesson, other: Lesson, key: string): { text: string; digest: string }[] {
	const [texts = [], otherTexts = []] = [lesson, other].map((each) => {
		const block = namedBlocks(each).get(key);
		return block === undefined ? [] : optionTexts(block);
	});
	const otherDigests = digestTexts(otherTexts);
	return digestTexts(texts).flatMap((digest, index) =>
		otherDigests.includes(digest) ? [] : { text: texts[index] as string, digest },
	);
}

/** For each text of `before`, the position of its partner in `after`, or -1. The most similar texts are paired first. */
export function pairTexts(before: readonly string[], after: readonly string[]): readonly number[] {
	const pairs = before.flatMap((text, from) =>
		after.map((other, to) => ({ from, to, score: text === other ? 2 : similarity({ before: text, after: other }) })),
	);
	const positions = before.map(() => -1);
	for (const { from, to } of pairs.toSorted((a, b) => b.score - a.score))
		if (positions[from] === -1 && !positions.includes(to)) positions[from] = to;
	return positions;
}

const spellingSimilarityMin = 0.7;

/** Whether two texts differ by no more than their spelling. A changed number is never a matter of spelling. */
export function areSpeltAlike(texts: { readonly before: string; readonly after: string }): boolean {
	const [numbersBefore, numbersAfter] = [texts.before, texts.after].map((each) => each.match(/\d+/g)?.join());
	return numbersBefore === numbersAfter && similarity(texts) >= spellingSimilarityMin;
}

export function compareOptions({ former, lesson }: Editions, key: string): OptionChanges {
	const [removed, added] = [uniqueOptions(former, lesson, key), uniqueOptions(lesson, former, key)];
	const positions = pairTexts(
		removed.map(({ text }) => text),
		added.map(({ text }) => text),
	);
	const rewordings = removed.flatMap((before, index) => {
		const after = added[positions[index] ?? -1];
		if (after === undefined) return [];
		return {
			id: `${lesson.id}/${key}/${before.digest}/${after.digest}`,
			lesson: lesson.id,
			question: key,
			before: before.text,
			after: after.text,
			from: before.digest,
			to: after.digest,
		};
	});
	return {
		rewordings: rewordings.toSorted((a, b) => similarity(b) - similarity(a)),
		removed: removed.flatMap(({ text }, index) => (positions[index] === -1 ? text : [])),
		added: added.flatMap(({ text }, index) => (positions.includes(index) ? [] : text)),
	};
}

/** For all questions that both editions have, with the same kind. */
export function findRewordedOptions(editions: Editions): OptionChanges["rewordings"] {
	const formerBlocks = namedBlocks(editions.former);
	return [...namedBlocks(editions.lesson)].flatMap(([key, { kind }]) =>
		formerBlocks.get(key)?.kind === kind ? compareOptions(editions, key).rewordings : [],
	);
}

type Renames = Readonly<Record<string, string>>;

/**
 * Every earlier text leads to the present one directly, so a student may skip editions. A text that is `present` again
 * loses its successor: a student who chooses it now must not get that one if a later edition removes it.
 */
function extendRenames(earlier: Renames | undefined, renames: Renames, present: readonly string[]): Renames {
	const followed = Object.entries(earlier ?? {}).map(([from, to]) => [from, ownValue(renames, to) ?? to] as const);
	return Object.fromEntries([...followed, ...Object.entries(renames)].filter(([from]) => !present.includes(from)));
}

const contentsOf = ({ blocks }: LessonStep): readonly string[] =>
	blocks.filter(({ kind }) => kind !== "show").map((block) => JSON.stringify(block));

/** A step with a new heading is the same step if it has one of the former's questions, or else one of its blocks. */
function findRenamedHeadings({ former, lesson }: Editions): Renames {
	const [before, after] = [layoutOf(former), layoutOf(lesson)];
	const matches = former.steps.map((_, index) => findStep(lesson, required(stampStep(before, index), "a step")));
	const renames: Record<string, string> = {};
	for (const [index, step] of former.steps.entries()) {
		const isSameStep = (candidate: LessonStep, candidateIndex: number): boolean =>
			!matches.includes(candidateIndex) && contentsOf(candidate).some((block) => contentsOf(step).includes(block));
		matches[index] ??= lesson.steps.findIndex(isSameStep);
		const [from, to] = [before.steps[index]?.heading, after.steps[matches[index]]?.heading];
		if (from !== undefined && to !== undefined && from !== to) renames[from] = to;
	}
	return renames;
}

/**
 * The history of the new edition. Both editions are in the original language.
 * @param confirmed the ids of the rewordings that the teacher has confirmed
 */
export function continueHistory(editions: Editions, confirmed: readonly string[]): LessonHistory {
	const { former, lesson } = editions;
	const { steps, questions } = layoutOf(lesson);
	const headings = steps.map(({ heading }) => heading);
	const history = former.history ?? {};
	const formerOptions = new Map(Object.entries(history.formerOptions ?? {}));
	const accepted = findRewordedOptions(editions).filter(({ id }) => confirmed.includes(id));
	for (const [key, { options }] of Object.entries(questions)) {
		const rewordings = accepted.filter(({ question }) => question === key);
		if (rewordings.length === 0 && !formerOptions.has(key)) continue;
		const renames = Object.fromEntries(rewordings.map(({ from, to }) => [from, to]));
		formerOptions.set(key, extendRenames(formerOptions.get(key), renames, options));
	}
	return {
		...history,
		unstamped: history.unstamped ?? layoutOf(former),
		formerOptions: Object.fromEntries(formerOptions),
		formerHeadings: extendRenames(history.formerHeadings, findRenamedHeadings(editions), headings),
	};
}
