/**
 * Makes a noun agree with a computed number. Lessons use the plural (`{errors} errors`); after 1, the noun and a
 * following verb become singular. English only. Pure.
 */
import type { Lesson } from "../lesson.ts";

/** Words that only look like plurals. */
const falsePluralPattern = /^(does|always|perhaps|series)\b/;
/**
 * Requires four letters, to exclude `was`, `has` and `ms`. Also excludes endings such as those of `process` and
 * `status`.
 */
const pluralPattern = /^(?=[a-z]{4})([a-z]+?)(ies|(?<=(?<!ca)ch|sh|ss|x)es|(?<![isu])s)\b/;

/** Singular forms of verbs that may follow the noun. */
const singularVerbs: { readonly [plural: string]: string } = { are: "is", were: "was", have: "has" };

/** @param text starts with the noun, if there is one: `copies of it` */
export function inflectNoun(number: string, text: string, { language }: Pick<Lesson, "language">): string {
	if (number.trim() !== "1" || !/^en\b/.test(language) || falsePluralPattern.test(text) || !pluralPattern.test(text))
		return text;
	const withSingularNoun = text.replace(pluralPattern, (_, stem: string, ending: string) =>
		ending === "ies" ? `${stem}y` : stem,
	);
	return withSingularNoun.replace(
		/^([a-z]+ )(are|were|have)\b/,
		(_, noun: string, verb: string) => noun + singularVerbs[verb],
	);
}
