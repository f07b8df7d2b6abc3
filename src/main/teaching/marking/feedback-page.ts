/**
 * Renders an HTML feedback page for each student: every question with the student's answer, the expected answer, the
 * points and the teacher's comment. An "attempt" is one submitted file; the page shows the one that counts.
 */

import { pagePalette } from "../../../drawing/palette.ts";
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { designFileName } from "../../../shared/design/task.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { editionNote } from "../../../teaching/assignment/correction/change-text.ts";
import { levelShareText, levelsSummary } from "../../../teaching/assignment/level-credit.ts";
import { picturesByLesson } from "../../../teaching/assignment/part-pictures.ts";
import type { MarkedLevel, MarkState, ProgramTest } from "../../../teaching/assignment/points.ts";
import { findKind } from "../../../teaching/lesson/questions/question-kinds.ts";
import type { Mark } from "../../../teaching/marking/attempts.ts";
import type { ClassResults, StudentResult } from "../../../teaching/marking/class-results.ts";
import {
	describeCost,
	describeFailingSeed,
	designLevelRule,
	explainUnmarked,
	judgeCriteria,
} from "../../../teaching/marking/feedback-text.ts";
import { explainTotal, showsPoints, type TableOptions } from "../../../teaching/marking/gradebooks.ts";
import { sanitiseMoodleName } from "../../../teaching/marking/platform-names.ts";
import { contentHashOf } from "../../../teaching/marking/uploads.ts";
import { htmlElement, section, text } from "../../export/report/report-html.ts";
import { reportStyle } from "../../export/report/report-style.ts";
import { serialiseFragment, XmlTree } from "../../files/xml.ts";
import { lessonIds, readListedLessonText } from "../lesson-catalog/lesson-catalog.ts";
import { RichText, richTextStyle } from "../lesson-export/rich-text.ts";
import { drawDesign, findTask, type TaskSource } from "./design-drawing.ts";

interface PageOptions extends TableOptions {
	readonly key: TaskSource;
}

const stateLabels: { readonly [state in MarkState]: readonly [label: string, className: string] } = {
	right: ["Right", "good"],
	partly: ["Partly right", "undecided"],
	wrong: ["Not right", "bad"],
	none: ["No answer", "undecided"],
	toMark: ["Not marked yet", "undecided"],
};

function renderMarkdown(source: string, { lesson }: Mark, key: TaskSource): string {
	const pictures = picturesByLesson(key)[lesson];
	const html = serialiseFragment(new RichText(new XmlTree(), { medium: "screen", pictures }).blocks(source));
	return `<div dir="auto">${html}</div>`;
}

const renderPlainText = (source: string): string =>
	`<p dir="auto" class="lines" style="white-space:pre-wrap">${text(source)}</p>`;
const renderCode = (source: string): string => `<pre style="white-space:pre-wrap;tab-size:2">${text(source)}</pre>`;

function renderAnswer(mark: Mark, key: TaskSource): readonly string[] {
	const { kind, state, basis, answer, expected } = mark;
	const renderRichText = (source: string): string => renderMarkdown(source, mark, key);
	const { answerForm, solutionForm } = findKind(mark) ?? {};
	const isAutomaticallyRight =
		basis.pointsMax > 0 ? basis.points === basis.pointsMax : state === "right" && kind !== "write";
	return [
		`<strong>Your answer</strong>${(answerForm === "markdown" ? renderRichText : renderPlainText)(answer || "–")}`,
		isAutomaticallyRight
			? ""
			: `<strong>Expected answer</strong>${(solutionForm === "markdown" ? renderRichText : renderPlainText)(expected)}`,
	];
}

function renderOutcome({ summary, explanation, cause, failure }: ProgramTest): readonly string[] {
	const faults = cause?.faults ?? failure?.commands ?? [];
	return [
		renderPlainText(`${summary}\n${explanation}`.trim()),
		faults.length === 0 ? "" : `<strong>Faults</strong>${renderCode(faults.join("\n"))}`,
		...(cause?.notes ?? []).map((note) => renderPlainText(note)),
	];
}

const levelText = (level: MarkedLevel, levels: readonly MarkedLevel[]): string =>
	`${level.title} (${levelShareText(level, levels)}): ${level.isPassed ? "passed" : "not passed"}`;

function renderTest(test: ProgramTest): readonly string[] {
	const { levels } = test;
	if (levels === undefined) return ["<strong>Test</strong>", ...renderOutcome(test)];
	return [
		`<strong>Test</strong>${renderPlainText(levelsSummary(levels))}`,
		...levels.flatMap((level) => [
			`<p><strong>${text(levelText(level, levels))}</strong></p>`,
			...(level.isPassed ? [] : renderOutcome(level)),
		]),
	];
}

/** Why a test did not finish concerns only the teacher's computer. */
function renderProgram({ state, answer, language, test, basis }: Mark): readonly string[] {
	return [
		...(test === undefined || basis.points === null ? [] : renderTest(test)),
		`<strong>Your ${language === "python" ? "Python " : ""}program</strong>${answer === "" && state === "none" ? renderPlainText("–") : renderCode(answer)}`,
	];
}

/** One test decides all levels of a design, so its outcome is given once. */
function renderDesignTest(test: ProgramTest): readonly string[] {
	const { levels } = test;
	if (levels === undefined) return [];
	const lines = [levelsSummary(levels), ...levels.map((level) => levelText(level, levels)), designLevelRule];
	return [`<strong>Test</strong>${renderPlainText(lines.join("\n"))}`, ...renderOutcome(test)];
}

/** Students have only the built-in tasks. A teacher's changed copy can have the id of one. */
function isBuiltInTask({ lesson, name }: Mark, key: TaskSource): boolean {
	if (!lessonIds().includes(lesson)) return false;
	const task = findTask(key, name);
	return Object.values(readListedLessonText(lesson).labFiles ?? {}).some((lab) => lab === task);
}

/** The faults of a run depend on its position in the test, so the command needs the test's first seed. */
function renderCommandOrSeed(mark: Mark, key: TaskSource): string {
	const { lesson, question, test } = mark;
	if (test?.failure == null) return "";
	if (!isBuiltInTask(mark, key)) return renderPlainText(describeFailingSeed(test.failure.seed));
	const command = `quorate test ${designFileName} --exercise ${lesson}#${question} --seed ${key.firstTestSeed}`;
	const advice = `To repeat the test, save your design as ${designFileName}, and run:`;
	return renderPlainText(advice) + renderCode(command);
}

function renderDesign(mark: Mark, number: number, key: TaskSource): readonly string[] {
	const { name, answer, test } = mark;
	const options = { palette: pagePalette, isInline: true, id: `design-${number}` };
	const drawing = test?.design === undefined ? null : drawDesign({ key, question: name, design: answer }, options);
	return [
		...(test === undefined ? [] : renderDesignTest(test)),
		renderCommandOrSeed(mark, key),
		"<strong>Your design</strong>",
		test?.design === undefined ? "" : renderPlainText(describeCost(test.design)),
		drawing === null ? "" : `<figure style="max-width:40rem">${drawing}</figure>`,
		answer === ""
			? renderPlainText("–")
			: `<details><summary>${designFileName}</summary>${renderCode(answer)}</details>`,
	];
}

function renderWork(mark: Mark, number: number, key: TaskSource): readonly string[] {
	if (mark.isDesign) return renderDesign(mark, number, key);
	return mark.kind === "program" ? renderProgram(mark) : renderAnswer(mark, key);
}

function renderCriteria(mark: Mark, key: TaskSource, { areDeductions }: { readonly areDeductions: boolean }): string {
	const rows = judgeCriteria(mark)
		.filter(({ isDeduction }) => isDeduction === areDeductions)
		.map((row) => `<tr><td>${renderMarkdown(row.text, mark, key)}</td><td width="30%"><p>${row.verdict}</p></td></tr>`);
	const title = areDeductions ? "What cost you points" : "A good answer";
	return rows.length === 0 ? "" : `<strong>${title}</strong><table style="margin-bottom:1rem">${rows.join("")}</table>`;
}

/** `mark.asked` is the question text, and `mark.given` is the teacher's own mark, if any. */
function renderQuestion(mark: Mark, number: number, key: TaskSource): string {
	const [stateLabel, className] = stateLabels[mark.state];
	// The teacher's points for a right answer can have another reason, so they do not make it "partly right".
	const isOverridden =
		mark.points !== null && (mark.isUnseen || (mark.basis.points !== null && mark.points !== mark.basis.points));
	const label = isOverridden ? "Marked by your teacher" : stateLabel;
	const points =
		mark.points === null ? label : `${label}: ${mark.points} of ${pluraliseUngrouped(mark.pointsMax, "point")}`;
	const comment = mark.given?.value.comment ?? "";
	const commentHtml = comment === "" ? "" : `<strong>Comment</strong>${renderPlainText(comment)}`;
	const work = renderWork(mark, number, key);
	const criteria = [false, true].map((areDeductions) => renderCriteria(mark, key, { areDeductions }));
	const note = editionNote(mark);
	const parts = [
		htmlElement("div", renderMarkdown(mark.asked, mark, key), "asked"),
		note === null ? "" : renderPlainText(note),
		...(mark.isDesign ? [commentHtml, ...work] : [...work, ...criteria, commentHtml]),
	];
	return htmlElement(
		"div",
		`<h3>Question ${number}. <span class="mark">${text(points)}</span></h3>${parts.join("")}`,
		`check ${className}`,
	);
}

/**
 * Lists what may be shown, so that a new field of a mark stays hidden. A test names a secret seed, a comment can state
 * the answer, and the student's own answer with its points is as good as a model answer.
 */
function renderQuestionWithoutAnswer(mark: Mark, number: number, options: PageOptions): string {
	const points =
		mark.points === null ? stateLabels.toMark[0] : `${mark.points} of ${pluraliseUngrouped(mark.pointsMax, "point")}`;
	const heading = showsPoints(mark, options) ? points : `Up to ${pluraliseUngrouped(mark.pointsMax, "point")}`;
	const asked = htmlElement("div", renderMarkdown(mark.asked, mark, options.key), "asked");
	const levels = mark.test?.levels ?? [];
	const summary = levels.length === 0 ? "" : renderPlainText(levelsSummary(levels));
	const levelLines = levels.map((level) => renderPlainText(levelText(level, levels)));
	return htmlElement(
		"div",
		`<h3>Question ${number}. <span class="mark">${text(heading)}</span></h3>${asked}${summary}${levelLines.join("")}`,
		"check undecided",
	);
}

function renderFeedbackPage(
	result: StudentResult,
	{ students, pointsMax, rules }: ClassResults,
	options: PageOptions,
): string {
	const { student, status, points, isOverridden, attempts } = result;
	const [bestAttempt] = attempts;
	const { title, withoutAnswers } = options;
	const explanation = explainTotal(result, rules)
		.map((sentence) => htmlElement("p", text(sentence), "facts"))
		.join("");
	const unmarkedCount = bestAttempt?.total.toMark ?? 0;
	const noTotal = status === "waiting" ? "Not marked yet" : "Not marked";
	// The total less the points that are shown is the sum of those that are not.
	const isTotalWithheld = !isOverridden && bestAttempt?.marks.some((mark) => !showsPoints(mark, options)) === true;
	const shownTotal = isTotalWithheld
		? "Your total follows later"
		: `${points} of ${pluraliseUngrouped(pointsMax, "point")}`;
	const total = points === null ? noTotal : shownTotal;
	const unmarkedNote =
		unmarkedCount === 0
			? ""
			: htmlElement("p", `${pluraliseUngrouped(unmarkedCount, "answer")} not marked yet.`, "facts");
	const reason = isOverridden ? "Your teacher set this total." : explainUnmarked(attempts);
	const reasonNote = isOverridden || points === null ? htmlElement("p", text(reason), "lead") : "";
	const questionsHtml = (bestAttempt?.marks ?? []).map((mark, index) =>
		withoutAnswers
			? renderQuestionWithoutAnswer(mark, index + 1, options)
			: renderQuestion(mark, index + 1, options.key),
	);
	const withheldNote = withoutAnswers ? htmlElement("p", "Answers and comments follow later.", "facts") : "";
	// A partner's own, separate work counts instead of the group's.
	const members =
		(bestAttempt?.group.length ?? 0) < 2 ? [] : students.filter((other) => other.attempts[0] === bestAttempt);
	const names = joinWithAnd(members.map((member) => member.student.name));
	const groupNote = members.length < 2 ? "" : htmlElement("p", text(`This work counts for ${names}.`), "facts");
	const head = `<header><h1>${text(title)}</h1><p class="by">${text(student.name)}</p><p class="verdict open">${text(total)}</p>${groupNote}${explanation}${unmarkedNote}${withheldNote}${reasonNote}</header>`;
	const body =
		questionsHtml.length === 0 ? "" : section(withoutAnswers ? "Questions" : "Your answers", ...questionsHtml);
	return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${text(`${title}: ${student.name}`)}</title>
<style>${reportStyle}${richTextStyle}</style></head>
<body>${head}<main>${body}</main></body></html>
`;
}

/** Sanitises a file name for every file system, and truncates it to leave room for a suffix. */
function safeFileName(name: string): string {
	const truncated = new TextDecoder().decode(new TextEncoder().encode(name).subarray(0, 160), { stream: true });
	const safe = truncated.replaceAll(/[\p{Cc}<>:"/\\|?*]/gu, "").replaceAll(/^[. ~]+|[. ]+$/g, "");
	return /^(|con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(safe) ? `student ${safe}`.trim() : safe;
}

/**
 * The path of a student's page, without extension. Moodle assigns uploaded feedback by the id in the folder name;
 * Canvas by the start of the file name.
 * @param hasGroupFolders if true, Moodle reads every id as a group id, so a participant id would reach an unrelated
 * group
 * @source Moodle, mod/assign/feedback/file/importziplib.php
 */
function buildPagePathStem(result: StudentResult, hasGroupFolders: boolean): string {
	const {
		student,
		attempts: [bestAttempt],
	} = result;
	// Unlike in `studentLabel`, no id tells namesakes apart.
	const label =
		result.distinction === "" || student.number === "" ? student.name : `${student.name} (${student.number})`;
	const isUploader =
		bestAttempt?.group.some((member) => member.student.id === student.id && member.role === "author") === true;
	const isSoleAuthor = bestAttempt?.group.length === 1;
	const uploader = isUploader ? bestAttempt?.uploader : null;
	const moodleFolder = (name: string, id: string): string =>
		`${safeFileName(sanitiseMoodleName(name))}_${id}_assignsubmission_file`;
	if (
		uploader?.platform === "moodle" &&
		(bestAttempt?.isGroupFolder === true || student.account?.platform !== "moodle")
	)
		return `${moodleFolder(uploader.name, uploader.id)}/${isSoleAuthor ? "feedback" : safeFileName(`feedback ${label}`)}`;
	if (hasGroupFolders) return safeFileName(sanitiseMoodleName(label));
	if (student.account?.platform === "moodle") return `${moodleFolder(student.name, student.account.id)}/feedback`;
	const isOwnFile = isUploader && (isSoleAuthor || (uploader?.id ?? "") === student.account?.id);
	if (bestAttempt === undefined || !isOwnFile) return safeFileName(label);
	// Anonymous marking names a file after its hash.
	const anonymousName = `file-${contentHashOf(bestAttempt.id).slice(0, 6)}`;
	return bestAttempt.files[0]
		.replace(anonymousName, () => label)
		.replace(/\.quorate$/i, "")
		.split("/")
		.slice(uploader?.platform === "canvas" ? -1 : -2)
		.map(safeFileName)
		.join("/");
}

/** Yields one page at a time. Paths use `/` separators, and are unique even on case-insensitive file systems. */
export function* generateFeedbackFiles(
	results: ClassResults,
	options: PageOptions,
): Generator<{ readonly path: string; readonly page: string }> {
	const { students, files } = results;
	const usedStems = new Set<string>();
	const hasGroupFolders = files.some(({ attempt }) => attempt.isGroupFolder);
	for (const result of students.filter(({ status }) => status !== "no submission")) {
		const stem = buildPagePathStem(result, hasGroupFolders);
		let uniqueStem = stem;
		for (let copy = 2; usedStems.has(uniqueStem.toLowerCase()); copy++) uniqueStem = `${stem} (${copy})`;
		usedStems.add(uniqueStem.toLowerCase());
		yield { path: `${uniqueStem}.html`, page: renderFeedbackPage(result, results, options) };
	}
}
