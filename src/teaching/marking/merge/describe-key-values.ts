/** Tells the teacher how two keys differ. Pure. */
import { required } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { type AssignmentKey, editionOf } from "../../assignment/assignment.ts";
import { editionsOfCase } from "../../assignment/correction/case-editions.ts";
import type { KeyValue, NamedQuestion } from "../../assignment/correction/key-values.ts";
import { describeAnswer } from "../../assignment/correction/right-answers.ts";
import { formatDeadline } from "../../assignment/deadline.ts";
import { findQuestion, type GradableBlock, qualifiedQuestionId, questionsOf } from "../../assignment/questions.ts";
import { otherSide, type Side, type Sides } from "../../assignment/replaced-values.ts";
import { plainLine } from "../../lesson/text/lesson-text.ts";
import { mergeText } from "./merge-text.ts";

const questionCharsMax = 120;
const excerptCharsMax = 1_500;

function describeQuestion(key: AssignmentKey, { part, id, name }: NamedQuestion): string {
	const [block] = editionsOfCase(key, { part, index: 0 }).flatMap(({ asked }) => findQuestion(asked, id) ?? []);
	return block === undefined ? name : `“${plainLine(block.text, questionCharsMax)}” (${name})`;
}

const describeSolution = (block: GradableBlock): string =>
	[describeAnswer(block), ...(block.kind === "write" ? block.criteria : [])].join(" / ");

const versionTexts = {
	wrongKey: "asks the same question",
	newQuestion: "asks a new question",
	undecided: "has a change that is not decided",
} as const;

function describeValue(value: KeyValue): string {
	switch (value.kind) {
		case "title":
		case "lessons":
			return JSON.parse(value.value);
		case "deadline":
			return value.deadline === null ? "none" : formatDeadline(value.deadline);
		case "assigned":
			return value.isOn ? "It counts." : "It is withdrawn.";
		case "fullPoints":
			return value.isOn ? "Everybody gets full points." : "The answers are marked.";
		case "points":
			return pluralise(value.points, "point");
		case "version":
			return `Edition ${value.edition + 1} ${versionTexts[value.decision]}.`;
		case "answer":
			return [...new Set(value.blocks.map(describeSolution))].join("; ");
	}
}

/** Names the editions only if their answers differ. */
export function describeValues(values: readonly KeyValue[]): string {
	const answers = new Set(values.flatMap((value) => (value.kind === "answer" ? describeValue(value) : [])));
	const describe = (value: KeyValue): string =>
		value.kind === "answer" && answers.size > 1
			? `Edition ${value.edition}: ${describeValue(value)}`
			: describeValue(value);
	return [...new Set(values.map(describe))].join("\n");
}

export function describeSubject(key: AssignmentKey, value: KeyValue): string {
	if (!("question" in value)) return value.kind === "deadline" ? "Deadline" : "Title";
	const question = describeQuestion(key, value.question);
	if (value.kind === "assigned") return `Question ${question}`;
	if (value.kind === "fullPoints") return `Full points for ${question}`;
	return value.kind === "points" ? `Points of ${question}` : `Right answer to ${question}`;
}

export function toExcerpt(lines: readonly string[]): string {
	const text = lines.filter((line) => line.trim() !== "").join("\n");
	return text.length > excerptCharsMax ? `${text.slice(0, excerptCharsMax)}…` : text;
}

const listWordings = ({ parts }: AssignmentKey, part: number): readonly string[] =>
	(parts[part]?.cases ?? [])
		.slice(0, 1)
		.flatMap((lesson) =>
			questionsOf(lesson).map(({ id, text }) => `${qualifiedQuestionId(lesson.id, id)}: ${plainLine(text, 200)}`),
		);

/** The edition of one side, with the lines of its lessons that the other side lacks. */
export function describeLessons(keys: Sides<AssignmentKey>, side: Side): string {
	const [key, other] = [keys[side], keys[otherSide(side)]];
	const lines = key.parts.flatMap(({ source }, part) => {
		const otherSource = required(other.parts[part], "a part").source;
		if (source === undefined || otherSource === undefined)
			return listWordings(key, part).filter((line) => !listWordings(other, part).includes(line));
		const hunks = mergeText(otherSource.text, { mine: otherSource.text, theirs: source.text });
		return hunks.flatMap(({ later, theirs }) => (later === "theirs" ? theirs : []));
	});
	const title = key.assignment.title === other.assignment.title ? "" : `, “${key.assignment.title}”`;
	return toExcerpt([`Edition ${editionOf(key.assignment)}${title}`, ...lines]);
}
