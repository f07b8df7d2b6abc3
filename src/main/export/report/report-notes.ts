/** The student's notes and answers, which are never shortened or folded. */

import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { PinnedNote, ReportData } from "./report-data.ts";
import { htmlElement, section, text } from "./report-html.ts";

/** A pinned note has its event, and the number of its pin in the drawing of every event. */
function noteHtml(content: string, note: PinnedNote, allNotes: readonly PinnedNote[]): string {
	const { event, eventIndex } = note;
	const remark = (words: string): string => ` ${htmlElement("span", `(${text(words)})`, "shows")}`;
	if (event === null)
		return htmlElement("p", text(content) + (eventIndex < 0 ? "" : remark(`about event ${eventIndex}`)), "lines");
	const time = htmlElement("b", `${formatAccountTime(event.atUs)}:`);
	const pin = remark(`note ${allNotes.indexOf(note) + 1}, about event ${eventIndex}: ${event.text}`);
	return htmlElement("p", `${time} ${text(content)}${pin}`, "lines");
}

export function notesSection({ notes, otherNoteCount, classifiedNotes: { remarks } }: ReportData): string {
	const entries = remarks.map((note) => noteHtml(note.text, note, notes));
	if (otherNoteCount > 0) {
		const others = `The session has ${pluralise(otherNoteCount, "other note")}. Each branch has its own report.`;
		entries.push(htmlElement("p", others, "shows"));
	}
	if (entries.length === 0) return "";
	return section("My notes", entries.map((entry) => htmlElement("div", entry, "entry")).join("\n"));
}

export function answersSection({ notes, questions, classifiedNotes: { answers } }: ReportData): string {
	if (answers.length === 0) return "";
	const entries = answers.map(({ question, text: content, note }, i) => {
		// Inline code is the only Markdown that is supported.
		const wording = text(questions[question - 1] ?? "").replace(/`([^`]+)`/g, "<code>$1</code>");
		const isRepeat = answers[i - 1]?.question === question;
		const asked = isRepeat ? "" : htmlElement("p", `<b>Question ${question}</b> ${wording}`, "asked");
		const answer = note === null ? htmlElement("p", "No answer.", "shows") : noteHtml(content, note, notes);
		return htmlElement("div", asked + answer, "entry");
	});
	return section("My answers", entries.join("\n"));
}
