/** Finds the values in which two keys of one assignment differ, and which side has the later one. Pure. */
import { required } from "../../../shared/errors.ts";
import { type AssignmentKey, lineageVersion } from "../../assignment/assignment.ts";
import { editionsOfCase } from "../../assignment/correction/case-editions.ts";
import { answerValueOf, type KeyValue, readKeyValues } from "../../assignment/correction/key-values.ts";
import { QuestionVersions } from "../../assignment/correction/question-versions.ts";
import { findQuestion } from "../../assignment/questions.ts";
import {
	findLaterSide,
	otherSide,
	type Side,
	type Sides,
	sides,
	type TrackedValue,
	wasEverReplaced,
} from "../../assignment/replaced-values.ts";
import { contentIdOf } from "../../lesson/editions/layout.ts";

export interface KeysToMerge extends Sides<AssignmentKey> {
	/** The keys that this computer had before, oldest first. */
	readonly backups: readonly AssignmentKey[];
}

export interface ComparedValue extends Sides<KeyValue> {
	readonly subject: string;
	/** Null if both sides have changed it. Meaningless for equal values. */
	readonly later: Side | null;
}

/** The answers that the key's earlier versions of a question still have. A new question's answer replaces none. */
function listSupersededAnswers(key: AssignmentKey, current: KeyValue): readonly string[] {
	if (current.kind !== "answer") return [];
	const { part, id } = current.question;
	const cases = current.blocks.map((_, index) => editionsOfCase(key, { part, index }));
	const firstCase = required(cases[0], "a case");
	const newestPosition = new QuestionVersions(firstCase, id).answerPositionOf(current.position);
	return firstCase.flatMap(({ kind, edition }, position) => {
		if (kind === "parallel" || edition < current.edition) return [];
		if (position < newestPosition || position > current.position) return [];
		return answerValueOf(
			cases.flatMap((editions) => findQuestion(editions[position]?.solved ?? { steps: [] }, id) ?? []),
		);
	});
}

/**
 * Both sides can make the same edition independently, and its value then lacks the corrections from before. So the
 * previous edition decides, if both sides mark the two with one answer.
 * @param earlier the values so far, in the order of `readKeyValues`
 */
function findDecidingAnswer(current: KeyValue, earlier: readonly ComparedValue[]): ComparedValue | undefined {
	const [answer, version] = [earlier.at(-2), earlier.at(-1)];
	if (current.kind !== "answer" || answer === undefined || version === undefined) return undefined;
	const leadsHere = (value: KeyValue): boolean =>
		value.kind === "version" &&
		value.decision === "wrongKey" &&
		value.question.name === current.question.name &&
		value.edition === current.edition - 1;
	if (!sides.every((side) => leadsHere(version[side]))) return undefined;
	return answer.mine.value === answer.theirs.value ? undefined : answer;
}

export class KeyComparison {
	readonly #keys: KeysToMerge;
	readonly #replaced: Sides<ReadonlySet<string>>;
	readonly #ancestors: Sides<readonly AssignmentKey[]>;

	constructor(keys: KeysToMerge) {
		const { mine, theirs, backups } = keys;
		this.#keys = keys;
		this.#replaced = { mine: new Set(mine.revisions), theirs: new Set(theirs.revisions) };
		const known = [...backups, mine, theirs].map((key) => ({ key, id: contentIdOf(key) }));
		const ancestorsOf = (side: Side): readonly AssignmentKey[] =>
			known.flatMap(({ key, id }) => (this.#replaced[side].has(id) ? key : []));
		// Keys from before format 11 name no ancestors.
		const unnamed = backups.filter(({ version }) => version < lineageVersion);
		this.#ancestors = { mine: [...unnamed, ...ancestorsOf("mine")], theirs: ancestorsOf("theirs") };
	}

	/**
	 * Release 0.7.0 recorded no replaced values, so they are read from the ancestors that this computer has. It also named
	 * a key as an ancestor whose corrections it had discarded. A value that returns is therefore left to the teacher.
	 */
	#inferLaterSide(subject: string, values: Sides<KeyValue>): Side | null {
		const hadOthersValue = (side: Side): boolean => {
			const inAncestors = this.#ancestors[side].map((key) => readKeyValues(key).get(subject)?.value);
			const former = [...inAncestors, ...listSupersededAnswers(this.#keys[side], values[side])];
			return former.includes(values[otherSide(side)].value);
		};
		const [side, rival] = sides.filter(hadOthersValue);
		if (side === undefined || rival !== undefined) return null;
		const { value } = values[otherSide(side)];
		return wasEverReplaced(subject, { value, replaced: this.#replaced[side] }) ? null : side;
	}

	/** @param deciding the previous edition's answer, if this is the same answer */
	#findLater(subject: string, values: Sides<KeyValue>, deciding: ComparedValue | undefined): Side | null {
		if (values.mine.value === values.theirs.value) return "mine";
		if (deciding !== undefined) return deciding.later;
		const track = (side: Side): TrackedValue => ({ value: values[side].value, replaced: this.#replaced[side] });
		const later = findLaterSide(subject, { mine: track("mine"), theirs: track("theirs") });
		if (later === "opposed") return null;
		return later === "concurrent" ? this.#inferLaterSide(subject, values) : later;
	}

	/** The subjects that both keys have. */
	listValues(): readonly ComparedValue[] {
		const compared: ComparedValue[] = [];
		for (const [subject, mine] of readKeyValues(this.#keys.mine)) {
			const theirs = readKeyValues(this.#keys.theirs).get(subject);
			if (theirs === undefined) continue;
			const deciding = findDecidingAnswer(mine, compared);
			compared.push({ subject, mine, theirs, later: this.#findLater(subject, { mine, theirs }, deciding) });
		}
		return compared;
	}
}
