/**
 * Divides a key into the values that can be corrected, and therefore merged, independently. The ids of replaced values
 * are stored in keys, so the subjects and the values are part of the format. Pure.
 */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { required } from "../../../shared/errors.ts";
import { contentIdOf } from "../../lesson/editions/layout.ts";
import { type AssignmentKey, editionOf } from "../assignment.ts";
import { editionIdIn } from "../edition-id.ts";
import { defaultPointsOf } from "../points.ts";
import { findQuestion, type GradableBlock, qualifiedQuestionId, questionsOf } from "../questions.ts";
import { editionsOfCase, type NumberedCase } from "./case-editions.ts";
import { QuestionVersions, type VersionDecision } from "./question-versions.ts";
import { describeAnswer } from "./right-answers.ts";

export interface NamedQuestion {
	readonly part: number;
	readonly id: string;
	/** `lesson/question` */
	readonly name: string;
}

type Fields =
	| { readonly kind: "title" | "lessons" }
	| { readonly kind: "deadline"; readonly deadline: string | null }
	| { readonly kind: "assigned" | "fullPoints"; readonly question: NamedQuestion; readonly isOn: boolean }
	| { readonly kind: "points"; readonly question: NamedQuestion; readonly points: number }
	/** Whether the edition after `edition` asks a new question. */
	| {
			readonly kind: "version";
			readonly question: NamedQuestion;
			readonly edition: number;
			readonly decision: VersionDecision;
	  }
	/** For each case: the question as one edition asked it, with the answer that counts for it. */
	| {
			readonly kind: "answer";
			readonly question: NamedQuestion;
			readonly edition: number;
			/** In the result of `editionsOfCase`. */
			readonly position: number;
			readonly blocks: readonly GradableBlock[];
	  };

/** `value` is canonical JSON. */
export type KeyValue = Fields & { readonly value: string };
export type KeyValueOf<Kind extends KeyValue["kind"]> = KeyValue & { readonly kind: Kind };

/** By subject. A question's answers are in the order of their editions. */
export type KeyValues = ReadonlyMap<string, KeyValue>;
type Entry = readonly [string, KeyValue];

export function answerValueOf(blocks: readonly GradableBlock[]): string {
	const describe = (block: GradableBlock): unknown =>
		block.kind === "write" ? [block.model, block.criteria] : describeAnswer(block);
	return canonicalJson(blocks.map(describe));
}

function decisionAfter(
	edition: number,
	versions: QuestionVersions,
	firstCase: readonly NumberedCase[],
): VersionDecision {
	const decisions = versions.positions
		.filter((position) => !versions.isParallel(position) && firstCase[position]?.edition === edition)
		.map((position) => versions.decisionAt(position));
	return (["newQuestion", "undecided"] as const).find((decision) => decisions.includes(decision)) ?? "wrongKey";
}

/** An answer is in the words of its own edition, so a later rewording does not look like a corrected answer. */
function listVersions(
	{ assignment }: AssignmentKey,
	question: NamedQuestion,
	cases: readonly (readonly NumberedCase[])[],
): readonly Entry[] {
	const firstCase = required(cases[0], "a case");
	const allVersions = cases.map((editions) => new QuestionVersions(editions, question.id));
	const versions = required(allVersions[0], "a case");
	const { positions } = versions;
	const answerAt = (position: number, edition: number): KeyValue => {
		const blocks = allVersions.map((each) => each.solvedAt(position));
		return { kind: "answer", question, edition, position, blocks, value: answerValueOf(blocks) };
	};
	const entries: Entry[] = [];
	for (let edition = 1; edition <= editionOf(assignment); edition++) {
		const isSince = (each: number): boolean => !versions.isParallel(each) && (firstCase[each]?.edition ?? 0) >= edition;
		const position = required(positions.findLast(isSince), "the present version");
		entries.push([`answer ${question.name} ${editionIdIn(assignment, edition)}`, answerAt(position, edition)]);
		const nextId = editionIdIn(assignment, edition + 1);
		if (nextId === undefined) continue;
		const decision = decisionAfter(edition, versions, firstCase);
		const value = canonicalJson(decision);
		entries.push([`version ${question.name} ${nextId}`, { kind: "version", question, edition, decision, value }]);
	}
	for (const position of positions) {
		const version = required(firstCase[position], "an edition");
		if (version.kind !== "parallel" || !versions.hasOwnAnswer(position)) continue;
		entries.push([`answer ${question.name} ${version.editionIds.at(-1)}`, answerAt(position, version.edition)]);
	}
	return entries;
}

function listPart(key: AssignmentKey, part: number): readonly Entry[] {
	const cases = required(key.parts[part], "a part").cases.map((_, index) => editionsOfCase(key, { part, index }));
	const present = cases[0]?.[0];
	if (present === undefined) return [];
	const everAsked = cases.slice(0, 1).flatMap((editions) => editions.flatMap(({ asked }) => questionsOf(asked)));
	return [...new Set(everAsked.map(({ id }) => id))].flatMap((id): readonly Entry[] => {
		const name = qualifiedQuestionId(present.asked.id, id);
		const question = { part, id, name };
		const toSwitch = (kind: "assigned" | "fullPoints", isOn: boolean): Entry => [
			`${kind} ${name}`,
			{ kind, question, isOn, value: canonicalJson(isOn) },
		];
		const blocks = cases.flatMap(([edition]) => (edition && findQuestion(edition.solved, id)) ?? []);
		if (blocks.length < cases.length) return [toSwitch("assigned", false)];
		const points = key.points[name] ?? Math.max(...blocks.map(defaultPointsOf));
		return [
			toSwitch("assigned", true),
			toSwitch("fullPoints", key.fullPoints?.includes(name) === true),
			[`points ${name}`, { kind: "points", question, points, value: canonicalJson(points) }],
			...listVersions(key, question, cases),
		];
	});
}

const valuesByKey = new WeakMap<AssignmentKey, KeyValues>();

function listValues(key: AssignmentKey): KeyValues {
	const { title, parts, editionIds = [], deadline = null } = key.assignment;
	const lessons = { title, parts, editionIds, sources: key.parts.map(({ source }) => source?.text ?? null) };
	return new Map<string, KeyValue>([
		["title", { kind: "title", value: canonicalJson(title) }],
		["lessons", { kind: "lessons", value: canonicalJson(contentIdOf(lessons)) }],
		["deadline", { kind: "deadline", deadline, value: canonicalJson(deadline) }],
		...key.parts.flatMap((_, part) => listPart(key, part)),
	]);
}

export function readKeyValues(key: AssignmentKey): KeyValues {
	const values = valuesByKey.get(key) ?? listValues(key);
	valuesByKey.set(key, values);
	return values;
}
