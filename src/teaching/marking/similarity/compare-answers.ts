/**
 * Compares a class's programs and written answers, question by question, and reports the unusually similar pairs. It
 * can take seconds, so the lab service runs it on a worker thread. Pure.
 */
import { type Feature, mergeSpans } from "./features.ts";
import { createProgramReader } from "./program-features.ts";
import { type ShownAnswer, type SimilarityReport, type SimilarPair, similarityText } from "./report.ts";
import { textFeatures } from "./text-features.ts";
import { ClassIndex, type FeatureSet, ringSizeMax, type Thresholds, type UnusualPair } from "./unusual-pairs.ts";

export const similarityLimits = {
	/** For one question. */
	answers: 3_000,
	/** Of one answer. For deeply nested code, the parser needs up to 15 KB of memory for each character. */
	answerChars: 24_000,
	/** For one question. Above it, the longest answers are shortened. */
	comparedChars: 3_000_000,
	pairs: 300,
	/** Of all listed answers together. */
	listedChars: 2_000_000,
} as const;

export interface ComparedAnswer extends Omit<ShownAnswer, "matches"> {
	/** The same for all attempts of a student, and for partners. */
	readonly author: number;
}

export type ComparedQuestion = {
	/** `lesson/question` */
	readonly name: string;
	/** Texts or code that the students got, or that a right answer resembles. */
	readonly given: readonly string[];
	readonly answers: readonly ComparedAnswer[];
} & ({ readonly kind: "write" } | { readonly kind: "program"; readonly path: string; readonly starter: string });

interface Rules extends Thresholds {
	/** Identical answers with fewer features of their own can be a coincidence. */
	readonly identicalFeaturesMin: number;
}

/** A statement has about five features, and a word two. docs/development/benchmarks.md has the measurements. */
const rulesByKind: { readonly [kind in ComparedQuestion["kind"]]: Rules } = {
	program: { ratioPower: 4, strengthMin: 2.2, identicalFeaturesMin: 20 },
	write: { ratioPower: 1, strengthMin: 3.5, identicalFeaturesMin: 24 },
};

type ReadAnswer = ComparedAnswer & FeatureSet;
type Reader = (text: string) => readonly Feature[];

interface Candidate extends UnusualPair {
	readonly isIdentical: boolean;
}

interface QuestionResult {
	/** The most similar first. Highlighting is deferred, because most pairs of a huge list are never shown. */
	readonly pairs: readonly (() => SimilarPair)[];
	readonly notes: readonly string[];
}

const longestOf = (answers: readonly ComparedAnswer[]): number => Math.max(...answers.map(({ text }) => text.length));

/** Halves the length of the longest answers until all fit the limit together. */
function comparedLength(answers: readonly ComparedAnswer[]): number {
	let charsMax = Math.min(longestOf(answers), similarityLimits.answerChars);
	const total = (): number => answers.reduce((sum, { text }) => sum + Math.min(text.length, charsMax), 0);
	while (total() > similarityLimits.comparedChars) charsMax = Math.floor(charsMax / 2);
	return charsMax;
}

/** The reader leaves out the features of the given texts. */
function createReader(question: ComparedQuestion, charsMax: number): Reader {
	const read = question.kind === "program" ? createProgramReader(question) : textFeatures;
	const givenKeys = new Set(question.given.flatMap((text) => read(text).map(({ key }) => key)));
	return (text) => read(text.slice(0, charsMax)).filter(({ key }) => !givenKeys.has(key));
}

/** Groups the indices of identical answers that are long enough, with one answer for each author. */
function groupIdentical(answers: readonly ReadAnswer[], { identicalFeaturesMin }: Rules): readonly number[][] {
	const long = [...answers.entries()].filter(([, { keys }]) => keys.size >= identicalFeaturesMin);
	return Array.from(Map.groupBy(long, ([, { text }]) => withoutSpace(text)).values(), (group) =>
		[...new Map(group.toReversed().map(([index, { author }]) => [author, index])).values()].sort((a, b) => a - b),
	);
}

const withoutSpace = (text: string): string => text.replaceAll(/\s/g, "");

const pairsWithFirst = ([first = 0, ...others]: readonly number[]): readonly UnusualPair[] =>
	others.map((second) => ({ first, second, strength: 0 }));

/**
 * Keeps a pair only if no earlier pairs connect its authors, so that a ring of ten takes 9 entries instead of 45.
 * The pairs of a ring follow each other.
 */
function spanRings(
	candidates: readonly Candidate[],
	authorOf: (index: number) => number,
): readonly (Candidate & { readonly ringSize: number })[] {
	const rings = new Map<number, ReadonlySet<number>>();
	const ringOf = (index: number): ReadonlySet<number> => rings.get(authorOf(index)) ?? new Set([authorOf(index)]);
	const kept: Candidate[] = [];
	for (const candidate of candidates) {
		if (ringOf(candidate.first).has(authorOf(candidate.second))) continue;
		const ring = new Set([...ringOf(candidate.first), ...ringOf(candidate.second)]);
		for (const author of ring) rings.set(author, ring);
		kept.push(candidate);
	}
	return [...Map.groupBy(kept, ({ first }) => ringOf(first))].flatMap(([ring, pairs]) =>
		pairs.map((pair) => ({ ...pair, ringSize: ring.size })),
	);
}

function show(
	{ students, isCounted, text }: ComparedAnswer,
	read: Reader,
	isMatch: (key: string) => boolean,
): ShownAnswer {
	const matching = read(text).filter(({ key }) => isMatch(key));
	return { students, isCounted, text, matches: [...mergeSpans(text, matching)] };
}

function compareQuestion(question: ComparedQuestion): QuestionResult {
	const { name, kind } = question;
	if (question.answers.length > similarityLimits.answers)
		return { pairs: [], notes: [similarityText.tooMany(name, similarityLimits.answers)] };
	const charsMax = comparedLength(question.answers);
	const read = createReader(question, charsMax);
	const answers = question.answers.map((answer) => ({
		...answer,
		keys: new Set(read(answer.text).map(({ key }) => key)),
	}));
	const at = (position: number): ReadAnswer => answers[position] as ReadAnswer;
	const index = new ClassIndex(answers);
	const groups = groupIdentical(answers, rulesByKind[kind]);
	const isRing = (group: readonly number[]): boolean => group.length <= ringSizeMax(index.authorCount);
	const compactTexts = answers.map(({ text }) => withoutSpace(text));
	const candidates = [...groups.filter(isRing).flatMap(pairsWithFirst), ...index.findPairs(rulesByKind[kind])]
		.map((pair): Candidate => ({ ...pair, isIdentical: compactTexts[pair.first] === compactTexts[pair.second] }))
		.sort((a, b) => Number(b.isIdentical) - Number(a.isIdentical) || b.strength - a.strength);
	const listed = spanRings(candidates, (position) => at(position).author);
	const pairs = listed.map(({ first, second, isIdentical, ringSize }) => (): SimilarPair => {
		const isMatch = (key: string): boolean =>
			at(first).keys.has(key) && at(second).keys.has(key) && !index.isCommon(key);
		return {
			question: name,
			kind,
			isIdentical,
			ringSize,
			left: show(at(first), read, isMatch),
			right: show(at(second), read, isMatch),
		};
	});
	const labelsOf = (group: readonly number[]): readonly string[] => group.map((position) => at(position).students);
	const notes = [
		...(charsMax < longestOf(answers) ? [similarityText.shortened(name, charsMax)] : []),
		...groups.filter((group) => !isRing(group)).map((group) => similarityText.widespread(name, labelsOf(group))),
	];
	return { pairs, notes };
}

/** If the list exceeds a limit, every question keeps its most similar pairs. */
export function compareAnswers(questions: readonly ComparedQuestion[]): SimilarityReport {
	const results = questions.map(compareQuestion);
	const ranked = results
		.flatMap(({ pairs }, question) => pairs.map((build, rank) => ({ build, question, rank })))
		.sort((a, b) => a.rank - b.rank);
	const listed: { readonly question: number; readonly pair: SimilarPair }[] = [];
	let chars = 0;
	for (const { build, question } of ranked.slice(0, similarityLimits.pairs)) {
		const pair = build();
		chars += pair.left.text.length + pair.right.text.length;
		if (chars > similarityLimits.listedChars) break;
		listed.push({ question, pair });
	}
	const unlistedCount = ranked.length - listed.length;
	return {
		pairs: listed.sort((a, b) => a.question - b.question).map(({ pair }) => pair),
		notes: [
			...results.flatMap(({ notes }) => notes),
			...(unlistedCount > 0 ? [similarityText.unlisted(unlistedCount)] : []),
		],
	};
}
