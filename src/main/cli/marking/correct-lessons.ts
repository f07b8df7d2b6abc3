/** `quorate assignment correct --lesson`: makes the next edition of an assignment from corrected lessons. */

import { pluralise } from "../../../shared/plural.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { editionOf } from "../../../teaching/assignment/assignment.ts";
import {
	type CorrectionChoices,
	type CorrectionReview,
	noChoices,
	refuseCorrection,
} from "../../../teaching/assignment/correction/correction.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { type PlannedCorrection, planCorrection } from "../../teaching/assignment/correct-assignment.ts";
import { createSeedTester, listLessonWarnings } from "../../teaching/assignment/new-assignment.ts";
import { backUp } from "../../teaching/assignment/output-files.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import { Drafts } from "../../teaching/course/drafts.ts";
import { PlanFolder } from "../../teaching/course/plan-folder.ts";
import { lessonIds } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { findLaterKey, readKeyFile, readKeyToCorrect, saveKey } from "../../teaching/marking/key-file.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { readLessonArgument } from "../library/lesson-argument.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import { Progress } from "../progress.ts";
import type { Terminal } from "../terminal.ts";

export interface LessonCorrectionFlags extends LibraryFlag {
	readonly lesson?: readonly string[];
	readonly title?: string;
	readonly add?: readonly string[];
	readonly withdraw?: readonly string[];
	readonly same?: readonly string[];
	/** True if the option names no question. */
	readonly keyWasWrong?: readonly string[] | true;
	readonly newQuestion?: readonly string[] | true;
	readonly yes?: boolean;
}

/** Writes the key's assignment beside it, and gives it to the courses that have it. @returns its path */
export function writeStudentsFile(keyPath: string, flags: LibraryFlag): string {
	const { assignment } = readKeyFile(keyPath);
	const path = `${keyPath.replace(/(\.key)?\.json$/i, "")}.assignment.json`;
	new Drafts(libraryOf(flags)).end(assignment.id);
	backUp([path]);
	replaceFileSync(path, `${JSON.stringify(assignment)}\n`, { isPrivate: false });
	new PlanFolder(libraryOf(flags)).updateOffered(assignment);
	return path;
}

/**
 * The confirmation of a question reveals the rewordings of its options. They are numbered as if all were confirmed, so
 * that a number keeps its meaning from one command to the next.
 */
function planWithNumbers(
	plan: (confirmed: readonly string[]) => PlannedCorrection,
	same: readonly string[],
): PlannedCorrection & Pick<CorrectionChoices, "confirmed"> {
	const questionIds = plan([]).review.rewordings.map(({ id }) => id);
	// Those of only the text above a question come last, because earlier releases did not number them.
	const rewordings = plan(questionIds).review.rewordings.toSorted(
		(a, b) => Number(a.before === a.after) - Number(b.before === b.after),
	);
	const idOf = (number: string): string =>
		(/^\d+$/.test(number) ? rewordings[Number(number) - 1]?.id : undefined) ??
		refuseCorrection(
			`"${number}" is not possible for --same; this correction has ${pluralise(rewordings.length, "rewording")}`,
		);
	const confirmed = same.flatMap((numbers) => numbers.split(",")).map((number) => idOf(number.trim()));
	const { review, verify } = plan(confirmed);
	return { review: { ...review, rewordings }, verify, confirmed };
}

function readDecisions({
	keyWasWrong = [],
	newQuestion = [],
}: LessonCorrectionFlags): Pick<CorrectionChoices, "confirmed" | "replaced"> {
	if (keyWasWrong === true || newQuestion === true)
		refuseCorrection("Expected a question after --key-was-wrong or --new-question, such as voters/majority");
	const both = keyWasWrong.find((name) => newQuestion.includes(name));
	if (both !== undefined) refuseCorrection(`Give either --key-was-wrong or --new-question for ${both}`);
	return { confirmed: keyWasWrong, replaced: newQuestion };
}

function printReview(
	{ rewordings, answers, effects, warnings, questions }: CorrectionReview,
	{ add, confirmed, replaced }: CorrectionChoices,
	terminal: Terminal,
): void {
	for (const [index, { lesson, question, before, after, premise }] of rewordings.entries()) {
		const withPremise = (text: string, above = ""): string => `${above} ${text}`.replaceAll("\n", " / ").trim();
		const hasNewPremise = premise?.before !== premise?.after;
		terminal.line(`Rewording ${index + 1}, ${before === after ? "above" : "in"} ${lesson}/${question}:`);
		terminal.line(`  was: ${hasNewPremise ? withPremise(before, premise?.before) : before}`);
		terminal.line(`  is:  ${hasNewPremise ? withPremise(after, premise?.after) : after}`);
	}
	if (rewordings.some(({ before, after }) => before !== after))
		terminal.line("Answers carry over only to rewordings that mean the same. Name those, as in --same 1,2.\n");
	for (const { id } of rewordings.filter(({ id: name, before, after }) => before === after && !replaced.includes(name)))
		terminal.line(`If the new text above ${id} changes its meaning, use --new-question ${id}.`);
	for (const sentence of [...effects, ...warnings]) terminal.line(sentence);
	for (const { name, after, premise, inKey, inLesson, isKept } of answers.filter(
		(answer) => !replaced.includes(answer.name),
	)) {
		if (isKept)
			terminal.line(`${name}: The key keeps your corrected answer, ${inKey}. The lesson still says ${inLesson}.`);
		else if (!confirmed.includes(name))
			terminal.line(
				`${name} asks: ${`${premise.after} ${after}`.replaceAll("\n", " / ")}\n${name}: Its answer changes from ${inKey} to ${inLesson}. Was the key wrong, or is this a new question? Say so with --key-was-wrong ${name} or --new-question ${name}.`,
			);
	}
	for (const { name } of questions.filter((question) => question.state !== "assigned" && !add.includes(question.name)))
		terminal.line(`${name} is not in the assignment. To add it, use --add ${name}.`);
}

/** @throws QuorateError `usage`, `lab-invalid` */
export async function correctLessonsCommand(
	path: string,
	flags: LessonCorrectionFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	requireAnswersOn();
	const { lesson: names = [], title, add = [], withdraw = [], same = [] } = flags;
	const key = readKeyToCorrect(path);
	const laterKey = findLaterKey(path, key);
	if (laterKey !== undefined)
		refuseCorrection(
			`${laterKey} is the key of a later edition`,
			"Correct that one, or two editions would have the same number.",
		);
	const lessons = names.map((name) => readLessonArgument(name, flags, terminal));
	const choices = { ...noChoices, ...readDecisions(flags), add, withdraw, title: title?.trim() };
	if (choices.title === "") refuseCorrection("The title is empty");
	const withConfirmed = (ids: readonly string[]): CorrectionChoices => ({
		...choices,
		confirmed: [...choices.confirmed, ...ids],
	});
	const { review, verify, confirmed } = planWithNumbers(
		(ids) => planCorrection({ key, lessons, choices: withConfirmed(ids) }),
		same,
	);
	const questionNames = review.questions.map(({ name }) => name);
	const unknown = [...choices.confirmed, ...choices.replaced].find((name) => !questionNames.includes(name));
	if (unknown !== undefined)
		refuseCorrection(`The corrected lessons have no question "${unknown}"${suggestionHint(unknown, questionNames)}`);
	const assigned = lessons.map((text, index) => ({
		text,
		isOpen: lessonIds().includes(names[index] ?? ""),
		questions: [],
	}));
	for (const warning of listLessonWarnings(assigned, { namesFiles: true })) terminal.note(warning);
	printReview(review, withConfirmed(confirmed), terminal);
	if (review.effects.length === 0) {
		terminal.line("The assignment stays as it is.");
		return exitCodes.ok;
	}
	if ((review.affectsWork || review.warnings.length > 0 || review.rewordings.length > 0) && flags.yes !== true)
		refuseCorrection(
			"This correction needs your confirmation",
			"If you agree with the list above, repeat the command with --yes.",
		);
	const pool = new WorkPool();
	const progress = new Progress(terminal, "seeds tested");
	const corrected = await verify(createSeedTester(pool, (done, total) => progress.show(done, total))).finally(() => {
		progress.end();
		return pool.close();
	});
	// The key comes first: an edition without its key could not be marked.
	const backup = saveKey(path, corrected);
	terminal.line(`${path} is corrected; the old key is ${backup}. Mark again to see whose points change.`);
	if (review.edition === null) terminal.line("The students' file stays as it is.");
	else
		terminal.line(
			`Give ${writeStudentsFile(path, flags)} to your students. It is edition ${editionOf(corrected.assignment)}, and they keep their work.`,
		);
	return exitCodes.ok;
}
