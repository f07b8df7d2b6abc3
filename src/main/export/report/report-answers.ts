/**
 * Extracts the author's name and the answers to the lab guide's questions from a student's notes. Both are notes with a
 * prefix (`Name: Ada`, `Question 2: because ...`), so they are stored in the session and covered by its seal.
 */
import { guideOfIdenticalLab } from "../../catalog/lab-catalog.ts";
import type { ExportSource } from "../source.ts";

const nameCharsMax = 200;
const questionsMax = 99;

/** An answer note, or a placeholder for a missing answer. */
export interface Answer<Note> {
	/** 1-based, as in the guide. */
	readonly question: number;
	readonly text: string;
	/** Null for an unanswered question. */
	readonly note: Note | null;
}

export interface ClassifiedNotes<Note> {
	/** The author; empty if unknown. */
	readonly by: string;
	/** Sorted by question, then by creation order. */
	readonly answers: readonly Answer<Note>[];
	/** Notes that are neither a name nor an answer. */
	readonly remarks: readonly Note[];
}

/** Accepts full-width colons. A dash needs a preceding space, because `Q2-3` is not an answer. */
const namePattern = /^(?:names?|students?|handed in by)(?:\s*[:：]|\s+[-–—])\s*(\S[^\n]*)$/i;
const answerPattern = /^(?:question|answer|q|a)\s*#?(\d{1,2})(?:\s*[:：.)]|\s+[-–—])\s*(\S[\s\S]*)$/i;
/** Text copied from web pages and messengers may start with zero-width characters. */
const invisibleStart = /^[\s\u200b-\u200f\u2060]+/;

/**
 * @param questionCount number of questions in the guide; unanswered ones are listed if at least one is answered
 * @param author overrides the name in the notes
 */
export function classifyNotes<Note extends { readonly text: string }>(
	notes: readonly Note[],
	questionCount: number,
	author = "",
): ClassifiedNotes<Note> {
	const names = new Set<string>();
	const answers: Answer<Note>[] = [];
	const remarks: Note[] = [];
	for (const note of notes) {
		const text = note.text.replace(invisibleStart, "").trim();
		const name = namePattern.exec(text)?.[1];
		const [, question = "0", answer] = answerPattern.exec(text) ?? [];
		if (name !== undefined) names.add(name.trim());
		else if (answer !== undefined && Number(question) > 0)
			answers.push({ question: Number(question), text: answer, note });
		else remarks.push(note);
	}
	const answered = new Set(answers.map(({ question }) => question));
	for (let question = 1; answers.length > 0 && question <= questionCount; question++)
		if (!answered.has(question)) answers.push({ question, text: "", note: null });
	return {
		by: (author.trim() || [...names].join(", ")).slice(0, nameCharsMax),
		answers: answers.sort((a, b) => a.question - b.question),
		remarks,
	};
}

/** Parses the numbered questions at the end of a guide, each joined into one line. */
function parseQuestions(guide: string): readonly string[] {
	const section = (guide.split(/^## Questions[ \t]*$/m)[1] ?? "").split(/^## /m)[0] ?? "";
	return section
		.split(/^\d+\. /m)
		.slice(1, questionsMax + 1)
		.map((text) => text.replace(/\s+/g, " ").trim());
}

/** Uses the guide stored in the session, or else the built-in guide if the lab is identical. */
export function readGuideQuestions(source: ExportSource): readonly string[] {
	const guide =
		source.guide?.() ?? (source.labText === undefined ? "" : guideOfIdenticalLab(source.plan.labId, source.labText));
	return parseQuestions(guide);
}
