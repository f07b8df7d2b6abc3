/** The student's notes and answers, which are never shortened or folded. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import type { ReportData, ReportedNote } from "./report-data.ts";
import { htmlElement, section, text } from "./report-html.ts";

function describeSubject({ place, eventIndex, eventText }: ReportedNote, { nodes }: Plan): readonly string[] {
	if (eventIndex >= 0) return [`about event ${eventIndex}${eventText === null ? "" : `: ${eventText}`}`];
	const node = nodes[place?.node ?? -1];
	return node === undefined ? [] : [`on ${node.name}`];
}

/** A pinned note has its time, and the number of its pin in the timelines. Its text has a direction of its own. */
function noteHtml(content: string, note: ReportedNote, plan: Plan): string {
	const { place } = note;
	const time = place === null ? "" : `${htmlElement("b", `${formatAccountTime(place.atUs)}:`)} `;
	const details = [...(place === null ? [] : [`note ${place.number}`]), ...describeSubject(note, plan)].join(", ");
	const remark = details === "" ? "" : ` ${htmlElement("span", `(${text(details)})`, "shows")}`;
	return htmlElement("p", time + htmlElement("bdi", text(content)) + remark, "lines");
}

export function notesSection({ source, otherNoteCount, classifiedNotes: { remarks } }: ReportData): string {
	const rankOf = ({ place }: ReportedNote): number => place?.number ?? Number.MAX_SAFE_INTEGER;
	const entries = remarks
		.toSorted((a, b) => rankOf(a) - rankOf(b))
		.map((note) => noteHtml(note.text, note, source.plan));
	if (otherNoteCount > 0) {
		const others = `The session has ${pluralise(otherNoteCount, "other note")}. Each branch has its own report.`;
		entries.push(htmlElement("p", others, "shows"));
	}
	if (entries.length === 0) return "";
	return section("My notes", entries.map((entry) => htmlElement("div", entry, "entry")).join("\n"));
}

export function answersSection({ source, questions, classifiedNotes: { answers } }: ReportData): string {
	if (answers.length === 0) return "";
	const entries = answers.map(({ question, text: content, note }, i) => {
		// Inline code is the only Markdown that is supported.
		const wording = text(questions[question - 1] ?? "").replace(/`([^`]+)`/g, "<code>$1</code>");
		const isRepeat = answers[i - 1]?.question === question;
		const asked = isRepeat ? "" : htmlElement("p", `<b>Question ${question}</b> ${wording}`, "asked");
		const answer = note === null ? htmlElement("p", "No answer.", "shows") : noteHtml(content, note, source.plan);
		return htmlElement("div", asked + answer, "entry");
	});
	return section("My answers", entries.join("\n"));
}
