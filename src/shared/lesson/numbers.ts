/**
 * Per-student numbers of a lesson. The front matter lists rows of values that belong together:
 *
 * - `{ visitors: 400, spare: 2 }`
 * - `{ visitors: 600, spare: 1 }`
 *
 * `{visitors}` is substituted throughout the file before it is parsed. Outside of assignments, the first row is used. Pure.
 */
import { parse } from "yaml";

export type LessonNumbers = { readonly [name: string]: unknown };

const headPattern = /^\ufeff?---\r?\n([\s\S]*?)\r?\n---/;

/** The `numbers` rows of the front matter. Empty if the front matter is invalid; the lesson parser reports that. */
export function readNumberRows(text: string): readonly LessonNumbers[] {
	try {
		const head = parse(headPattern.exec(text)?.[1] ?? "") as { readonly numbers?: unknown } | null;
		const rows: unknown = head?.numbers;
		return Array.isArray(rows) ? rows.filter((row): row is LessonNumbers => typeof row === "object" && row !== null) : [];
	} catch {
		return [];
	}
}

export function substituteNumbers(text: string, numbers: LessonNumbers | undefined): string {
	return numbers === undefined
		? text
		: text.replaceAll(/\{([a-z][A-Za-z0-9 ]*)\}/g, (placeholder, name: string) => (Object.hasOwn(numbers, name) ? String(numbers[name]) : placeholder));
}
