/** Writes single values of another key into a key, without changing its editions. Pure. */
import { required } from "../../../shared/errors.ts";
import type { AssignmentKey, SupersededPart } from "../../assignment/assignment.ts";
import { editionsOfCase, type NumberedCase } from "../../assignment/correction/case-editions.ts";
import { supersedeAnswer, withPart } from "../../assignment/correction/decide-version.ts";
import {
	type KeyValue,
	type KeyValueOf,
	type NamedQuestion,
	readKeyValues,
} from "../../assignment/correction/key-values.ts";
import { QuestionVersions } from "../../assignment/correction/question-versions.ts";
import { matchOptions, withAnswerOf } from "../../assignment/correction/right-answers.ts";
import { withWritten, writtenQuestion } from "../../assignment/correction/stored-part.ts";
import { findQuestion, type GradableBlock, isGradable, mapQuestions } from "../../assignment/questions.ts";
import { digestTexts, optionTexts } from "../../lesson/editions/layout.ts";
import { findOptions } from "../../lesson/editions/resolve-work.ts";
import type { Lesson, LessonBlock } from "../../lesson/lesson.ts";
import { locateQuestions } from "../correctable-questions.ts";
import { correctKey, withDeadline } from "../key-correction.ts";

/** For each option of `block`, its position in `source`, whose options may have an earlier or a later wording. */
function pairOptions(block: GradableBlock, source: GradableBlock, asked: Lesson): readonly number[] {
	const askedTexts = optionTexts(findQuestion(asked, block.id) ?? block);
	const reworded = findOptions(asked, block.id, digestTexts(optionTexts(source))).map((found) => askedTexts[found]);
	const alike = matchOptions(block, source);
	return optionTexts(block).map((text, index) =>
		reworded.includes(text) ? reworded.indexOf(text) : (alike[index] ?? -1),
	);
}

/** @param position of a version with its own answer, in the result of `editionsOfCase` */
function writeAnswer(
	key: AssignmentKey,
	{ question, position, blocks }: Pick<KeyValueOf<"answer">, "question" | "position" | "blocks">,
): AssignmentKey {
	const { part, id } = question;
	const former = required(key.parts[part], "a part");
	const correct = (solved: Lesson, index: number): Lesson => {
		const { asked }: NumberedCase = required(editionsOfCase(key, { part, index })[position], "an edition");
		const source = required(blocks[index], "a case");
		return mapQuestions(solved, (block) =>
			block.id === id ? withAnswerOf(block, source, pairOptions(block, source, asked)) : block,
		);
	};
	if (position === 0) {
		const [newest, ...older] = supersedeAnswer(key, question).parts[part]?.superseded ?? [];
		const replaced = {
			...required(newest, "a version"),
			decisions: { ...newest?.decisions, [id]: "wrongKey" as const },
		};
		const corrected = { ...former, cases: former.cases.map(correct), superseded: [replaced, ...older] };
		const written = withWritten(corrected, (index, each) => writtenQuestion(former, index, each));
		return { ...key, parts: key.parts.with(part, written) };
	}
	const correctAt = <Entry extends SupersededPart>(entries: readonly Entry[], target: number): Entry[] => {
		const entry = required(entries[target], "a version");
		const cases = entry.cases.map(({ asked, solved }, index) => ({ asked, solved: correct(solved, index) }));
		return entries.with(target, { ...entry, cases });
	};
	const { superseded = [], parallel = [] } = former;
	return position <= superseded.length
		? withPart(key, part, { superseded: correctAt(superseded, position - 1) })
		: withPart(key, part, { parallel: correctAt(parallel, position - 1 - superseded.length) });
}

const versionsOf = (key: AssignmentKey, { part, id }: NamedQuestion): QuestionVersions =>
	new QuestionVersions(editionsOfCase(key, { part, index: 0 }), id);

function writeVersion(key: AssignmentKey, { question, edition, decision }: KeyValueOf<"version">): AssignmentKey {
	const versions = versionsOf(key, question);
	const { superseded = [] } = required(key.parts[question.part], "a part");
	const positions = versions.positions.filter((position) => superseded[position - 1]?.edition === edition);
	const decided = superseded.map((version, index) => {
		const position = index + 1;
		const isNewest = position === positions[0];
		if (!isNewest && (!positions.includes(position) || versions.decisionAt(position) === null)) return version;
		return { ...version, decisions: { ...version.decisions, [question.id]: isNewest ? decision : "wrongKey" } };
	});
	return positions.length === 0 ? key : withPart(key, question.part, { superseded: decided });
}

/** Puts a dropped question back where the students' lesson has it. */
function restoreBlock({ asked, solved }: NumberedCase, block: GradableBlock): Lesson {
	const isRestored = (each: LessonBlock): boolean => isGradable(each) && each.id === block.id;
	const steps = solved.steps.map((step, index) => {
		const askedBlocks = asked.steps[index]?.blocks ?? [];
		const kept = askedBlocks.filter((each) => !isGradable(each) || isRestored(each) || findQuestion(solved, each.id));
		const place = kept.findIndex(isRestored);
		return place < 0 ? step : { ...step, blocks: step.blocks.toSpliced(place, 0, block) };
	});
	return { ...solved, steps };
}

function restoreQuestion(key: AssignmentKey, { part, id }: NamedQuestion, source: AssignmentKey): AssignmentKey {
	const cases = required(key.parts[part], "a part").cases.map((solved, index) => {
		const editions = editionsOfCase(key, { part, index });
		// The key's own version has the wording of its edition.
		const lessons = [
			...editions.map((each) => each.solved),
			...editionsOfCase(source, { part, index }).map((each) => each.solved),
		];
		const [block] = lessons.flatMap((lesson) => findQuestion(lesson, id) ?? []);
		return block === undefined ? solved : restoreBlock({ ...required(editions[0], "a case"), solved }, block);
	});
	return withPart(key, part, { cases });
}

interface ValueFromKey {
	readonly subject: string;
	readonly wanted: KeyValue;
	readonly source: AssignmentKey;
}

/** Leaves the key as it is if its editions cannot have the value. */
export function writeKeyValue(key: AssignmentKey, { subject, wanted, source }: ValueFromKey): AssignmentKey {
	const current = readKeyValues(key).get(subject);
	if (current === undefined || current.value === wanted.value) return key;
	switch (wanted.kind) {
		case "title":
		case "lessons":
			return key;
		case "deadline":
			return withDeadline(key, wanted.deadline);
		case "points":
			return { ...key, points: { ...key.points, [wanted.question.name]: wanted.points } };
		case "fullPoints":
			return correctKey(key, { question: wanted.question.name, fullPoints: wanted.isOn });
		case "assigned":
			if (wanted.isOn) return restoreQuestion(key, wanted.question, source);
			return locateQuestions(key).size === 1 ? key : correctKey(key, { question: wanted.question.name, drop: true });
		case "version":
			return writeVersion(key, wanted);
		case "answer": {
			const { position } = current as KeyValueOf<"answer">;
			return writeAnswer(key, { ...wanted, position: versionsOf(key, wanted.question).answerPositionOf(position) });
		}
	}
}
