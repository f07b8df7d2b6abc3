/**
 * Joins the editions that two computers have made. Those of the master continue, and it also keeps those of the other
 * key, so that it can mark their hand-ins. Corrected answers and points are merged afterwards. Pure.
 */

import { contentIdOf } from "../../lesson/editions/layout.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import { type AssignmentKey, editionOf, type KeyPart } from "../assignment.ts";
import { editionIdIn } from "../edition-id.ts";
import { compareKeys, lastSharedEdition } from "../lineage.ts";
import { mapQuestions, questionsOf } from "../questions.ts";
import { editionsOfCase, type NumberedCase, wasAddedAfter, withoutLabs } from "./case-editions.ts";
import { QuestionVersions } from "./question-versions.ts";

type ParallelPart = NonNullable<KeyPart["parallel"]>[number];

export interface KeyPair {
	readonly master: AssignmentKey;
	readonly other: AssignmentKey;
}

/** The ids of the other key's editions after the last shared one, up to `edition`. */
function listUnsharedIds({ master, other }: KeyPair, edition = editionOf(other.assignment)): readonly string[] {
	const shared = lastSharedEdition(master.assignment, other.assignment);
	return Array.from(
		{ length: edition - shared },
		(_, offset) => editionIdIn(other.assignment, shared + offset + 1) ?? "",
	);
}

/** The other key's unshared editions of one part, each with the answers that count for it there. */
function extractEditions(keys: KeyPair, part: number): readonly ParallelPart[] {
	const { master, other } = keys;
	const shared = lastSharedEdition(master.assignment, other.assignment);
	const cases = (other.parts[part]?.cases ?? []).map((_, index) => editionsOfCase(other, { part, index }));
	const [firstCase = []] = cases;
	const masterLabs = master.assignment.parts[part]?.cases[0]?.lesson.labs ?? {};
	const withOwnLabs = (lesson: Lesson): Lesson => ({
		...withoutLabs(lesson),
		labs: Object.fromEntries(Object.entries(lesson.labs ?? {}).filter(([id, text]) => masterLabs[id] !== text)),
	});
	const isNewSinceShared = (id: string, position: number): boolean => {
		const versions = new QuestionVersions(firstCase, id);
		const isBetween = (each: number): boolean =>
			each > position && !versions.isParallel(each) && (firstCase[each]?.edition ?? 0) >= shared;
		const question = { edition: shared, lesson: firstCase[0]?.asked.id ?? "", question: id };
		return (
			wasAddedAfter(other.assignment, question) ||
			versions.positions.some((each) => isBetween(each) && versions.hasOwnAnswer(each))
		);
	};
	return firstCase.flatMap(({ kind, edition, solved }, position) => {
		// Of several entries for one edition, the first has its corrected answers.
		if (kind === "parallel" || edition <= shared || firstCase[position - 1]?.edition === edition) return [];
		const newQuestions = questionsOf(solved).filter(({ id }) => isNewSinceShared(id, position));
		return {
			edition,
			sharedEdition: shared,
			editionIds: listUnsharedIds(keys, edition),
			decisions: Object.fromEntries(newQuestions.map(({ id }) => [id, "newQuestion" as const])),
			cases: cases.map((editions) => {
				const own = editions[position] as NumberedCase;
				const corrected = mapQuestions(own.solved, ({ id }) => new QuestionVersions(editions, id).solvedAt(position));
				return { asked: withOwnLabs(own.asked), solved: withOwnLabs(corrected) };
			}),
		};
	});
}

export function joinEditions(keys: KeyPair): AssignmentKey {
	const { master, other } = keys;
	const shared = lastSharedEdition(master.assignment, other.assignment);
	const isOwn = (id: string): boolean => master.assignment.editionIds?.includes(id) === true;
	const isOtherStale = compareKeys(other, { to: master }) === "older";
	const parts = master.parts.map((part, index): KeyPart => {
		const inherited = (other.parts[index]?.parallel ?? []).map((entry) => ({
			...entry,
			sharedEdition: Math.min(entry.sharedEdition, shared),
		}));
		const [extracted, known] = [extractEditions(keys, index), part.parallel ?? []];
		const all = [...(isOtherStale ? [known, extracted] : [extracted, known]).flat(), ...inherited];
		const lastIds = all.map(({ editionIds }) => editionIds.at(-1) ?? "");
		const parallel = all.filter((_, position) => {
			const id = lastIds[position] ?? "";
			return !isOwn(id) && lastIds.indexOf(id) === position;
		});
		const otherPictures = { ...other.assignment.parts[index]?.pictures, ...other.parts[index]?.pictures };
		const shownPictures = master.assignment.parts[index]?.pictures ?? {};
		const added = Object.entries(otherPictures).filter(([name]) => !(name in shownPictures));
		const pictures = { ...Object.fromEntries(added), ...part.pictures };
		// A library lesson with the other key's text must not count as a correction of this one.
		const otherSource = other.parts[index]?.source?.text;
		const otherSources = [
			...(other.parts[index]?.formerSources ?? []),
			...(otherSource ? [contentIdOf(otherSource)] : []),
		];
		const ownSource = contentIdOf(part.source?.text ?? "");
		const formerSources = [
			...new Set([...(part.formerSources ?? []), ...otherSources.filter((id) => id !== ownSource)]),
		];
		return {
			...part,
			...(parallel.length > 0 && { parallel }),
			...(added.length > 0 && { pictures }),
			...(formerSources.length > 0 && { formerSources }),
		};
	});
	return { ...master, parts };
}
