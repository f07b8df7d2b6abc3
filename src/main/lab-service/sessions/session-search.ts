/** Finds sessions by their names, the files that they were saved as, and their notes. Pure. */
import type { SessionHit } from "../../../contract/session-calls.ts";
import type { SearchedNote } from "../../log-queries/summaries.ts";

export interface SearchedSession {
	readonly session: string;
	/** Of its lab. */
	readonly title: string;
	readonly fileNames: readonly string[];
	readonly notes: readonly SearchedNote[];
}

const excerptChars = { before: 40, total: 160 } as const;

/** Without case and accents. */
const fold = (text: string): string => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** Hyphens and dots separate words too, so that "rack-b" finds "Rack B". */
const wordsOf = (query: string): readonly string[] => fold(query).match(/[\p{L}\p{N}]+/gu) ?? [];

function excerptAround(text: string, word: string): string {
	const line = text.replace(/\s+/g, " ").trim();
	const wordAt = fold(line).indexOf(word);
	const isInFirstPart = wordAt + word.length <= excerptChars.total;
	const from = isInFirstPart ? 0 : Math.max(0, wordAt - excerptChars.before);
	const to = from + excerptChars.total;
	return `${from > 0 ? "…" : ""}${line.slice(from, to).toWellFormed()}${to < line.length ? "…" : ""}`;
}

/** @returns undefined unless each word is in one of the session's texts */
export function matchSession(
	{ session, title, fileNames, notes }: SearchedSession,
	query: string,
): SessionHit | undefined {
	const words = wordsOf(query);
	if (words.length === 0) return undefined;
	const name = fold(`${session}\n${title}`);
	const notInName = words.filter((word) => !name.includes(word));
	const fileName = fileNames.find((each) => notInName.some((word) => fold(each).includes(word)));
	const files = fold(fileNames.join("\n"));
	const missing = notInName.filter((word) => !files.includes(word));
	const hit = { session, ...(fileName !== undefined && { fileName }) };
	if (missing.length === 0) return hit;
	const matches = notes.map((note) => {
		const text = fold(note.text);
		return { note, found: missing.filter((word) => text.includes(word)) };
	});
	if (!missing.every((word) => matches.some(({ found }) => found.includes(word)))) return undefined;
	const { note, found } = matches.reduce((best, each) => (each.found.length > best.found.length ? each : best));
	return { ...hit, note: { ...note, text: excerptAround(note.text, found[0] ?? "") } };
}
