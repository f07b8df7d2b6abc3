/**
 * Passes a corrected order on to the editions from before its items were reworded. Marking reads their own answers.
 * This happens when the teacher corrects the key, and not when it is read, so that an update changes no mark. Pure.
 */
import { required } from "../../../shared/errors.ts";
import { findKind } from "../../lesson/questions/question-kinds.ts";
import type { AssignmentKey } from "../assignment.ts";
import { mapQuestions } from "../questions.ts";
import { editionsOfCase } from "./case-editions.ts";
import { type NamedQuestion, readKeyValues } from "./key-values.ts";
import { QuestionVersions } from "./question-versions.ts";
import { describeAnswer } from "./right-answers.ts";

function listChangedOrders(next: AssignmentKey, former: AssignmentKey): readonly NamedQuestion[] {
	const formerValues = readKeyValues(former);
	const changed = [...readKeyValues(next)].flatMap(([subject, current]) => {
		if (current.kind !== "answer" || !current.blocks.some((block) => findKind(block)?.arrangesOptions)) return [];
		return (formerValues.get(subject)?.value ?? current.value) === current.value ? [] : current.question;
	});
	return [...new Set(changed)];
}

/** A version with a decision keeps its own answer, because the teacher can change that decision. */
function updateVersion(key: AssignmentKey, { part, id }: NamedQuestion, position: number): AssignmentKey {
	const stored = required(key.parts[part], "a part");
	const superseded = required(stored.superseded, "superseded versions");
	const version = required(superseded[position - 1], "a version");
	const cases = version.cases.map((each, index) => {
		const versions = new QuestionVersions(editionsOfCase(key, { part, index }), id);
		if (!versions.positions.includes(position) || versions.decisionAt(position) !== null) return each;
		const answer = versions.answerAt(position);
		if (describeAnswer(answer) === describeAnswer(versions.solvedAt(position))) return each;
		return { ...each, solved: mapQuestions(each.solved, (block) => (block.id === id ? answer : block)) };
	});
	const updated = { ...stored, superseded: superseded.with(position - 1, { ...version, cases }) };
	return { ...key, parts: key.parts.with(part, updated) };
}

export function passOnOrders(next: AssignmentKey, { former }: { readonly former: AssignmentKey }): AssignmentKey {
	let key = next;
	for (const question of listChangedOrders(next, former)) {
		const versionCount = next.parts[question.part]?.superseded?.length ?? 0;
		// From the newest version, because an older one may only follow it.
		for (let position = 1; position <= versionCount; position++) key = updateVersion(key, question, position);
	}
	return key;
}
