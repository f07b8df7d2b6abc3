/**
 * Per-student constants in a lesson, so that students get different versions of an assignment. The YAML front matter
 * lists rows of values under `numbers`, and each student gets one row:
 *
 * - `{ visitors: 400, spare: 2 }`
 * - `{ visitors: 600, spare: 1 }`
 *
 * `{visitors}` is substituted throughout the file before it is parsed. Outside of assignments, the first row is used.
 * Pure.
 */

import { parse } from "yaml";
import { normaliseLineEnds } from "../../../shared/text/typed-text.ts";
import { createFormulaTest } from "../text/formula-syntax.ts";

export type LessonNumbers = { readonly [name: string]: unknown };

const frontMatterPattern = /^\ufeff?---[ \t]*\r?\n([\s\S]*?)\r?\n---/;

/** The `numbers` rows of the front matter. Empty if the front matter is invalid; the lesson parser reports that. */
export function readNumberRows(text: string): readonly LessonNumbers[] {
	try {
		const frontMatter = parse(frontMatterPattern.exec(normaliseLineEnds(text))?.[1] ?? "") as {
			readonly numbers?: unknown;
		} | null;
		const rows: unknown = frontMatter?.numbers;
		return Array.isArray(rows)
			? rows.filter((row): row is LessonNumbers => typeof row === "object" && row !== null)
			: [];
	} catch {
		return [];
	}
}

/** Replaces each `{name}` that the row defines, and leaves other placeholders unchanged. */
export function substituteNumbers(text: string, numbers: LessonNumbers | undefined): string {
	if (numbers === undefined) return text;
	const isInFormula = createFormulaTest(normaliseLineEnds(text));
	return text.replaceAll(/\{([a-z][A-Za-z0-9 ]*)\}/g, (placeholder, name: string, offset: number) => {
		if (!Object.hasOwn(numbers, name)) return placeholder;
		// TeX needs the braces: 2^12 would raise only the 1.
		return isInFormula(offset) ? `{${numbers[name]}}` : String(numbers[name]);
	});
}
