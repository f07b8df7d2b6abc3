/** Finds the labs and the other lessons that a lesson's text depends on by name. */
import { normaliseText } from "../../../shared/text/typed-text.ts";

/** The name of the lab ends the match. */
export const labReferencePattern = /\blab\W{0,4}[:=]\W{0,12}([a-z0-9][a-z0-9-]*)(?![\w-]|\.ya?ml)/gi;

/** Needs no valid lesson, and so may include a word of its prose. */
export function labNamesIn(text: string): ReadonlySet<string> {
	const matches = normaliseText(text).text.matchAll(labReferencePattern);
	return new Set([...matches].flatMap(([, name]) => name ?? []));
}

/** The lesson whose question it repeats. */
export const repeatedLessonIn = (text: string): string | undefined =>
	/^repeats: *["']?([a-z][a-z0-9-]*) /m.exec(text.split(/^---\s*$/m, 2).at(-1) ?? "")?.[1];
