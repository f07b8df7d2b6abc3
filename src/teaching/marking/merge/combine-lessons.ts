/** Combines the edits that two computers have made to an assignment's lessons, in one further edition. Pure. */
import { QuorateError, required } from "../../../shared/errors.ts";
import { type AssignmentKey, editionOf, type KeyPart } from "../../assignment/assignment.ts";
import { type CorrectionChoices, type CorrectionReview, noChoices } from "../../assignment/correction/correction.ts";
import { withPart } from "../../assignment/correction/decide-version.ts";
import { type NamedQuestion, readKeyValues } from "../../assignment/correction/key-values.ts";
import { joinEditions, type KeyPair } from "../../assignment/correction/parallel-key.ts";
import { editionIdIn } from "../../assignment/edition-id.ts";
import { findQuestion } from "../../assignment/questions.ts";
import { otherSide, type Side, sides } from "../../assignment/replaced-values.ts";
import { ownValue } from "../../lesson/editions/history.ts";
import { contentIdOf, digestTexts } from "../../lesson/editions/layout.ts";
import { findOptions } from "../../lesson/editions/resolve-work.ts";
import type { KeysToMerge } from "./compare-keys.ts";
import { toExcerpt } from "./describe-key-values.ts";
import { type Difference, differenceId, type MergeChoices, winnerOf } from "./merge-review.ts";
import { mergeText, paragraphBreak } from "./merge-text.ts";
import { writeKeyValue } from "./write-key-values.ts";

export type LessonSource = NonNullable<KeyPart["source"]>;

/** Plans a correction from the sources of some parts. @throws QuorateError if they are no valid correction */
export type CorrectionPlanner = (
	key: AssignmentKey,
	correction: { readonly sources: ReadonlyMap<number, LessonSource>; readonly choices: CorrectionChoices },
) => { readonly review: CorrectionReview; build(): Promise<AssignmentKey> };

export interface MergedSource {
	/** Undefined for a built-in lesson. */
	readonly source: LessonSource | undefined;
	readonly differences: readonly Difference[];
}

/** @returns undefined if both sides have edited the lesson, and this computer lacks the text that they started from */
export function mergeSource(keys: KeysToMerge, part: number, choices: MergeChoices): MergedSource | undefined {
	const partOf = (side: Side): KeyPart => required(keys[side].parts[part], "a part");
	const [mine, theirs] = sides.map((side) => partOf(side).source);
	if (mine === undefined || theirs === undefined) return { source: mine ?? theirs, differences: [] };
	const hadText = (side: Side, text: string): boolean =>
		partOf(side).formerSources?.includes(contentIdOf(text)) === true;
	const texts = { mine: mine.text, theirs: theirs.text };
	const [older, rival] = sides.filter((side) => hadText(otherSide(side), texts[side]));
	const isCommon = (text: string): boolean => sides.every((side) => text !== texts[side] && hadText(side, text));
	const formerTexts = keys.backups.flatMap(({ parts }) => parts[part]?.source?.text ?? []);
	const isLinear = mine.text === theirs.text || (older !== undefined && rival === undefined);
	const base = isLinear ? texts[older ?? "mine"] : formerTexts.findLast(isCommon);
	if (base === undefined) return undefined;
	const subject = `Text of “${partOf("mine").cases[0]?.title}”`;
	const hunks = mergeText(base, texts).map((hunk) => ({ ...hunk, id: differenceId(`text ${part} ${hunk.start}`) }));
	const text = hunks.flatMap((hunk) => hunk[winnerOf(hunk, choices)]).join(paragraphBreak);
	// A side's own text keeps its line endings.
	const unchanged = [mine, theirs].find((source) => source.text.replaceAll("\r\n", "\n") === text);
	return {
		source: unchanged ?? { text, labFiles: { ...theirs.labFiles, ...mine.labFiles } },
		differences: hunks
			.map(({ id, later, ...lines }) => ({
				id,
				later,
				subject,
				mine: toExcerpt(lines.mine),
				theirs: toExcerpt(lines.theirs),
			}))
			.filter((difference) => difference.later === null || difference.mine !== difference.theirs),
	};
}

/** Whether the other key has replaced a question of the master since their last shared edition. */
export function hasReplacedQuestion(keys: KeyPair): boolean {
	const { master, other } = keys;
	const presentId = editionIdIn(other.assignment, editionOf(other.assignment));
	return joinEditions(keys).parts.some(({ parallel = [] }, part) => {
		const present = parallel.find(({ editionIds }) => editionIds.at(-1) === presentId);
		const [solved = { steps: [] }] = master.parts[part]?.cases ?? [];
		return Object.keys(present?.decisions ?? {}).some((id) => findQuestion(solved, id) !== undefined);
	});
}

function listAddedQuestions({ master, other }: KeyPair): readonly NamedQuestion[] {
	const masterValues = readKeyValues(master);
	return [...readKeyValues(other)].flatMap(([subject, value]) =>
		value.kind === "assigned" && value.isOn && !masterValues.has(subject) ? value.question : [],
	);
}

type Rewording = CorrectionReview["rewordings"][number];

/** The digests of all texts that a teacher has confirmed, in either key, as the same option as this one. */
function listWordings({ master, other }: KeyPair, { lesson, question }: Rewording, text: string): readonly string[] {
	const lessons = [master, other].flatMap(({ assignment }) => assignment.parts.flatMap(({ cases }) => cases));
	return lessons.flatMap(({ lesson: asked }) => {
		const digests = [...digestTexts([text]), ...Object.keys(ownValue(asked.history?.formerOptions, question) ?? {})];
		const positions = findOptions(asked, question, digests);
		const [own = -1] = positions;
		return asked.id === lesson && own >= 0 ? digests.filter((_, index) => positions[index] === own) : [];
	});
}

/**
 * The ids of the rewordings whose two texts are the same option. Each side may have reworded it in its own way.
 * @throws QuorateError if an option is paired with the rewording of another, so that its answers could not follow it
 */
function confirmOptions(keys: KeyPair, rewordings: readonly Rewording[]): readonly string[] {
	const leadsTo = (from: Rewording, to: Rewording): boolean => {
		if (from.lesson !== to.lesson || from.question !== to.question) return false;
		const wordings = listWordings(keys, from, from.before);
		return listWordings(keys, to, to.after).some((digest) => wordings.includes(digest));
	};
	const confirmed = rewordings.filter((each) => leadsTo(each, each));
	if (rewordings.some((from) => !confirmed.includes(from) && rewordings.some((to) => leadsTo(from, to))))
		throw new QuorateError("usage", "The reworded options cannot be matched");
	return confirmed.map(({ id }) => id);
}

interface Combination extends KeyPair {
	/** The master, with the other key's editions. */
	readonly joined: AssignmentKey;
	/** By part. */
	readonly sources: readonly (LessonSource | undefined)[];
	readonly title: string;
	readonly plan: CorrectionPlanner;
}

/** The other computer's hand-ins answer the same question as the new edition's, so they follow its answer. */
function shareAddedQuestion(key: AssignmentKey, { part, id }: NamedQuestion): AssignmentKey {
	const parallel = key.parts[part]?.parallel?.map(({ decisions = {}, ...version }) => ({
		...version,
		decisions: Object.fromEntries(Object.entries(decisions).filter(([question]) => question !== id)),
	}));
	return parallel === undefined ? key : withPart(key, part, { parallel });
}

/**
 * The new edition keeps the master's questions and their answers, whatever the merged lessons say.
 * @throws QuorateError if the merged lessons are no valid correction
 */
export async function combineLessons(combination: Combination): Promise<AssignmentKey> {
	const { master, joined, title, plan } = combination;
	const hasSource = ({ part }: NamedQuestion): boolean => combination.sources[part] !== undefined;
	const added = listAddedQuestions(combination).filter(hasSource);
	const changedParts = added.map(({ part }) => part);
	const sources = new Map(
		combination.sources.flatMap((source, part) =>
			source && (source.text !== master.parts[part]?.source?.text || changedParts.includes(part))
				? [[part, source]]
				: [],
		),
	);
	if (sources.size === 0 && title === master.assignment.title) return joined;
	const names = plan(joined, { sources, choices: noChoices }).review.questions.map(({ name }) => name);
	const choices: CorrectionChoices = {
		...noChoices,
		title,
		add: added.map(({ name }) => name).filter((name) => names.includes(name)),
		confirmed: names,
	};
	const { rewordings } = plan(joined, { sources, choices }).review;
	const options = confirmOptions(combination, rewordings);
	let key = await plan(joined, {
		sources,
		choices: { ...choices, confirmed: [...choices.confirmed, ...options] },
	}).build();
	for (const [subject, wanted] of readKeyValues(joined))
		if (wanted.kind === "answer") key = writeKeyValue(key, { subject, wanted, source: joined });
	return added.reduce(shareAddedQuestion, key);
}
