/**
 * Merges two keys of one assignment, value by value. One side's editions continue, and the result marks the hand-ins of
 * both. Which side opens the other's file makes no difference to the marks. Pure.
 */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { type AssignmentKey, editionOf, lineageVersion } from "../../assignment/assignment.ts";
import { readKeyValues } from "../../assignment/correction/key-values.ts";
import { joinEditions, type KeyPair } from "../../assignment/correction/parallel-key.ts";
import { keepOriginalCriteria } from "../../assignment/key-criteria.ts";
import { compareAssignments, compareKeys, reviseKey } from "../../assignment/lineage.ts";
import { otherSide, type Side, sides } from "../../assignment/replaced-values.ts";
import { contentIdOf } from "../../lesson/editions/layout.ts";
import { type CorrectionPlanner, combineLessons, hasReplacedQuestion, mergeSource } from "./combine-lessons.ts";
import { type ComparedValue, KeyComparison, type KeysToMerge } from "./compare-keys.ts";
import { describeLessons, describeSubject, describeValues } from "./describe-key-values.ts";
import { type Difference, differenceId, type MergeChoices, winnerOf } from "./merge-review.ts";
import { writeKeyValue } from "./write-key-values.ts";

export interface MergedKey {
	/** One of the two keys itself, if the other adds nothing to it. */
	readonly key: AssignmentKey;
	readonly differences: readonly Difference[];
	readonly notes: readonly string[];
}

/** Before the values are merged. */
interface JoinedKey extends MergedKey {
	readonly master: Side;
}

type DecidedValue = ComparedValue & { readonly id: string };

const differs = ({ mine, theirs }: ComparedValue): boolean => mine.value !== theirs.value;

const topicOf = ({ subject, mine }: ComparedValue): string =>
	mine.kind === "answer" || mine.kind === "version" ? `answer ${mine.question.name}` : subject;

/** One choice covers all conflicting answers of a question, and the decisions that say which editions share them. */
function groupValues(values: readonly ComparedValue[]): readonly DecidedValue[] {
	const conflicts = new Set(values.filter(({ later }) => later === null).map(topicOf));
	return values.map((value) => {
		const later = value.mine.kind === "version" && conflicts.has(topicOf(value)) ? null : value.later;
		return { ...value, later, id: differenceId(later === null ? topicOf(value) : `${topicOf(value)} ${later}`) };
	});
}

/** Ignores how the key came about. */
export const keyContentId = ({ revisions: _, version: __, ...key }: AssignmentKey): string => contentIdOf(key);

class KeyMerge {
	readonly #keys: KeysToMerge;
	readonly #choices: MergeChoices;
	readonly #plan: CorrectionPlanner;
	readonly #values: readonly DecidedValue[];

	constructor(keys: KeysToMerge, choices: MergeChoices, plan: CorrectionPlanner) {
		this.#keys = keys;
		this.#choices = choices;
		this.#plan = plan;
		this.#values = groupValues(new KeyComparison(keys).listValues());
	}

	#valueOf(subject: "title" | "lessons"): DecidedValue {
		return required(
			this.#values.find((value) => value.subject === subject),
			subject,
		);
	}

	#pairOf(master: Side): KeyPair {
		return { master: this.#keys[master], other: this.#keys[otherSide(master)] };
	}

	/** Both computers pick the same side. */
	#pickMaster(): Side {
		const { mine, theirs } = this.#keys;
		const relation = compareKeys(theirs, { to: mine });
		const lead = editionOf(theirs.assignment) - editionOf(mine.assignment);
		if (lead !== 0) return lead > 0 ? "theirs" : "mine";
		if (relation !== "diverged") return relation === "newer" ? "theirs" : "mine";
		return contentIdOf(theirs) < contentIdOf(mine) ? "theirs" : "mine";
	}

	#describeLessons(later: Side | null): Difference {
		const [mine, theirs] = [describeLessons(this.#keys, "mine"), describeLessons(this.#keys, "theirs")];
		return { id: differenceId("lessons"), subject: "The lessons that students get", mine, theirs, later };
	}

	#continueWith(master: Side, differences: readonly Difference[], notes: readonly string[] = []): JoinedKey {
		return { master, key: joinEditions(this.#pairOf(master)), differences, notes };
	}

	/**
	 * A question that replaces another needs its own edition's history, so the side that has one must continue.
	 * @returns undefined if the edits of the two sides cannot be combined
	 */
	async #combine(ahead: Side | undefined): Promise<JoinedKey | undefined> {
		const [replacer, rival] = sides.filter((side) => hasReplacedQuestion(this.#pairOf(otherSide(side))));
		if (rival !== undefined) return undefined;
		const master = ahead ?? replacer ?? this.#pickMaster();
		const pair = this.#pairOf(master);
		const merged = pair.master.parts.flatMap((_, part) => mergeSource(this.#keys, part, this.#choices) ?? []);
		if (merged.length < pair.master.parts.length) return undefined;
		const texts = merged.flatMap(({ differences }) => differences);
		// Choosing the other side's paragraph could leave half of the new question.
		if (replacer !== undefined && texts.some(({ later }) => later === null)) return undefined;
		const titles = this.#valueOf("title");
		const { title } = this.#keys[winnerOf(titles, this.#choices)].assignment;
		const sources = merged.map(({ source }) => source);
		let key: AssignmentKey;
		try {
			key = await combineLessons({ ...pair, joined: joinEditions(pair), sources, title, plan: this.#plan });
		} catch (error) {
			if (error instanceof QuorateError && error.code !== "internal") return undefined;
			throw error;
		}
		const edition = editionOf(key.assignment);
		const isNewEdition = edition > editionOf(pair.master.assignment);
		const hasOtherEdition = compareAssignments(key.assignment, { to: this.#keys.mine.assignment }) !== "same";
		const edits = texts.length === 0 && hasOtherEdition ? [this.#describeLessons("theirs")] : texts;
		const notes = isNewEdition
			? [`Edition ${edition} combines the edits of both sides. Publish it for your students.`]
			: [];
		return { master, key, differences: [...this.#describeValues([titles]), ...edits], notes };
	}

	async #join(): Promise<JoinedKey> {
		const lessons = this.#valueOf("lessons");
		if (!differs(lessons)) return this.#continueWith(this.#pickMaster(), []);
		const relation = compareAssignments(this.#keys.theirs.assignment, { to: this.#keys.mine.assignment });
		// Students may have the later edition, so it continues in any case.
		const ahead = relation === "newer" || relation === "older" ? this.#pickMaster() : undefined;
		if (lessons.later !== null && lessons.later === (ahead ?? lessons.later))
			return this.#continueWith(lessons.later, [this.#describeLessons(lessons.later)]);
		const combined = await this.#combine(ahead);
		if (combined !== undefined) return combined;
		if (ahead === undefined) {
			const conflict = this.#describeLessons(null);
			const note = "The edits of the lessons cannot be combined. Choose one text, and repeat the other's edits later.";
			return this.#continueWith(winnerOf(conflict, this.#choices), [conflict], [note]);
		}
		const note = "The later edition continues. Any edits of the other side's lesson, apart from answers, are left out.";
		return this.#continueWith(ahead, [this.#describeLessons(ahead)], [note]);
	}

	#describeValues(values: readonly DecidedValue[]): readonly Difference[] {
		return [...Map.groupBy(values.filter(differs), ({ id }) => id)].map(([id, group]) => {
			const { later, mine } = required(group[0], "a value");
			const describe = (side: Side): string => describeValues(group.map((value) => value[side]));
			const subject = describeSubject(this.#keys.mine, mine);
			return { id, subject, mine: describe("mine"), theirs: describe("theirs"), later };
		});
	}

	#writeValues({ key: joined, master }: JoinedKey): AssignmentKey {
		const { master: masterKey, other } = this.#pairOf(master);
		const winners = this.#values.map((value) => {
			const side = winnerOf(value, this.#choices);
			return { subject: value.subject, wanted: value[side], source: this.#keys[side] };
		});
		// These belong to a question that the merge adds or brings back.
		const othersOnly = [...readKeyValues(other)].flatMap(([subject, wanted]) =>
			readKeyValues(masterKey).has(subject) || wanted.kind === "assigned" ? [] : { subject, wanted, source: other },
		);
		// An answer is written last, when it is known which editions share it.
		const writes = [...winners, ...othersOnly].toSorted(
			(a, b) => Number(a.wanted.kind === "answer") - Number(b.wanted.kind === "answer"),
		);
		return keepOriginalCriteria(writes.reduce(writeKeyValue, joined), masterKey);
	}

	#finish(merged: AssignmentKey, master: Side, differences: readonly Difference[]): AssignmentKey {
		const { master: masterKey, other } = this.#pairOf(master);
		const revised = reviseKey(merged, masterKey, other);
		if (keyContentId(merged) !== keyContentId(masterKey)) return revised;
		const isDescendant = masterKey.version < lineageVersion || compareKeys(other, { to: masterKey }) === "older";
		if (isDescendant && differences.every(({ later }) => later === master)) return masterKey;
		const known = new Set([...(masterKey.revisions ?? []), contentIdOf(masterKey)]);
		return revised.revisions?.every((id) => known.has(id)) ? masterKey : revised;
	}

	async run(): Promise<MergedKey> {
		const joined = await this.#join();
		const values = this.#values.filter(({ mine }) => mine.kind !== "lessons" && mine.kind !== "title");
		const differences = [...joined.differences, ...this.#describeValues(values)];
		return {
			key: this.#finish(this.#writeValues(joined), joined.master, differences),
			differences,
			notes: joined.notes,
		};
	}
}

const shapeOf = ({ assignment, parts }: AssignmentKey): string =>
	canonicalJson([assignment.id, [assignment.parts, parts].map((each) => each.map(({ cases }) => cases.length))]);

/** @throws QuorateError `usage` */
export async function mergeKeys(keys: KeysToMerge, choices: MergeChoices, plan: CorrectionPlanner): Promise<MergedKey> {
	if (compareKeys(keys.theirs, { to: keys.mine }) === "same") return { key: keys.mine, differences: [], notes: [] };
	if (shapeOf(keys.mine) !== shapeOf(keys.theirs))
		throw new QuorateError("usage", "This key has other lessons than yours, so it cannot be merged", {
			kept: "Nothing was changed.",
			advice: "Use the file as Quorate has saved it.",
		});
	return new KeyMerge(keys, choices, plan).run();
}
