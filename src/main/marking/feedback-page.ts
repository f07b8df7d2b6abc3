/** A page for each student, with each question, the answer, the expected answer, the points and the teacher's comment. */
import { Marked } from "marked";
import type { MarkState } from "../../shared/assignment/points.ts";
import type { Mark } from "../../shared/marking/attempts.ts";
import { type ClassResults, labelOf, type StudentResult } from "../../shared/marking/class-results.ts";
import { folderName } from "../../shared/marking/platform-names.ts";
import { formatCount } from "../../shared/units.ts";
import { elementOf, section, text } from "../export/report-html.ts";
import { reportStyle } from "../export/report-style.ts";

const stateLabels: { readonly [state in MarkState]: readonly [word: string, look: string] } = {
	right: ["Right", "good"],
	partly: ["Partly right", "undecided"],
	wrong: ["Not right", "bad"],
	none: ["No answer", "undecided"],
	toMark: ["Not marked yet", "undecided"],
};

/** HTML stays text. Links and images become their labels: their run is not on this page. */
const converter = new Marked({
	tokenizer: { html: () => undefined, tag: () => undefined },
	renderer: {
		image: (token) => text(token.text),
		link({ tokens }) {
			return this.parser.parseInline(tokens);
		},
	},
});

const markdown = (source: string): string => converter.parse(source, { async: false });
const plain = (typed: string): string => `<p class="lines" style="white-space:pre-wrap">${text(typed)}</p>`;

function questionHtml(mark: Mark): string {
	const [label, className] = stateLabels[mark.state];
	const points = mark.points === null ? label : `${label}: ${mark.points} of ${formatCount(mark.pointsMax, "point")}`;
	const hasOptions = mark.kind === "choice" || mark.kind === "order";
	const comment = mark.given?.value.comment ?? "";
	const parts = [
		elementOf("div", markdown(mark.asked), "asked"),
		`<strong>Your answer</strong>${(hasOptions ? markdown : plain)(mark.answer || "–")}`,
		mark.state === "right" && mark.kind !== "write"
			? ""
			: `<strong>Expected answer</strong>${(hasOptions || mark.kind === "write" ? markdown : plain)(mark.expected)}`,
		comment === "" ? "" : `<strong>Comment</strong>${plain(comment)}`,
	];
	return elementOf("div", `<h3><span class="mark">${text(points)}</span></h3>${parts.join("")}`, `check ${className}`);
}

function feedbackPage({ student, points, isOverridden, attempts: [best] }: StudentResult, title: string, pointsMax: number): string {
	const toMark = best?.total.toMark ?? 0;
	const total = points === null ? "Not marked" : `${points} of ${formatCount(pointsMax, "point")}`;
	const unmarkedNote = toMark === 0 ? "" : elementOf("p", `${formatCount(toMark, "answer")} not marked yet.`, "facts");
	const reason = isOverridden ? "Your teacher set this total." : best?.problem?.reason;
	const reasonNote = reason === undefined ? "" : elementOf("p", text(reason), "lead");
	const parts = (best?.marks ?? []).map(questionHtml);
	const head = `<header><h1>${text(title)}</h1><p class="by">${text(student.name)}</p><p class="verdict open">${text(total)}</p>${unmarkedNote}${reasonNote}</header>`;
	const body = parts.length === 0 ? "" : section("Your answers", ...parts);
	return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${text(`${title}: ${student.name}`)}</title>
<style>${reportStyle}</style></head>
<body>${head}<main>${body}</main></body></html>
`;
}

/** Valid on every file system, and short enough to leave room for a suffix. */
function safeName(name: string): string {
	const truncated = new TextDecoder().decode(new TextEncoder().encode(name).subarray(0, 160), { stream: true });
	const safe = truncated.replaceAll(/[\p{Cc}<>:"/\\|?*]/gu, "").replaceAll(/^[. ~]+|[. ]+$/g, "");
	return /^(|con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(safe) ? `student ${safe}`.trim() : safe;
}

/**
 * Moodle assigns uploaded feedback by the id in the folder name; Canvas by the start of the file name.
 * @param hasGroupFolders Moodle then reads every id as a group's, so a participant id would reach an unrelated group
 * @source Moodle, mod/assign/feedback/file/importziplib.php
 */
function pageStem(result: StudentResult, hasGroupFolders: boolean): string {
	const {
		student,
		attempts: [best],
	} = result;
	const isSender = best?.group.some((member) => member.student.id === student.id && member.role === "author") === true;
	const isAlone = best?.group.length === 1;
	const sender = isSender ? best?.uploader : null;
	const moodleFolder = (name: string, id: string): string => `${safeName(folderName(name))}_${id}_assignsubmission_file`;
	if (sender?.platform === "moodle" && (best?.isGroupFolder === true || student.account?.platform !== "moodle"))
		return `${moodleFolder(sender.name, sender.id)}/${isAlone ? "feedback" : safeName(`feedback ${labelOf(result)}`)}`;
	if (hasGroupFolders) return safeName(folderName(labelOf(result)));
	if (student.account?.platform === "moodle") return `${moodleFolder(student.name, student.account.id)}/feedback`;
	const isOwnFile = isSender && (isAlone || (sender?.id ?? "") === student.account?.id);
	const parts = isOwnFile ? (best?.files[0] ?? "").replace(/\.quorate$/i, "").split("/") : [labelOf(result)];
	return parts
		.slice(sender?.platform === "canvas" ? -1 : -2)
		.map(safeName)
		.join("/");
}

/** Yields one page at a time. Paths have `/` between their parts, and are unique also where case is ignored. */
export function* feedbackFiles({ students, files, pointsMax }: ClassResults, title: string): Generator<{ readonly path: string; readonly page: string }> {
	const taken = new Set<string>();
	const hasGroupFolders = files.some(({ attempt }) => attempt.isGroupFolder);
	for (const result of students.filter(({ status }) => status !== "no submission")) {
		const stem = pageStem(result, hasGroupFolders);
		const path = `${stem}${taken.has(stem.toLowerCase()) ? ` (${result.student.id})` : ""}.html`;
		taken.add(stem.toLowerCase());
		yield { path, page: feedbackPage(result, title, pointsMax) };
	}
}
