/** Finds formulas in Markdown. They are written as on GitHub: $`a^2`$ in a line, or a fenced block `math`. Pure. */

/** Text without a backtick, within one paragraph. */
const spanText = "(?:[^`\\n]|\\n(?![ \\t\\r]*\\n))+";
export const inlineFormula = `\\$\`(${spanText})\`\\$`;

/** Also matches escapes and code, in which no formula begins. */
const pattern = new RegExp(
	[
		"\\\\.",
		`(?<inline>${inlineFormula})`,
		"(?<fence>`{2,8})(?<block>(?<=```)[ \\t]*math[ \\t\\r]*\\n)?[\\s\\S]*?\\k<fence>",
		`\`${spanText}\``,
	].join("|"),
	"g",
);

const findFormulas = (markdown: string): readonly RegExpExecArray[] =>
	[...markdown.matchAll(pattern)].filter(({ groups }) => (groups?.inline ?? groups?.block) !== undefined);

export const hasFormula = (markdown: string): boolean => findFormulas(markdown).length > 0;

/** Returns a test for whether an offset of the text is inside a formula. */
export function createFormulaTest(markdown: string): (offset: number) => boolean {
	const formulas = findFormulas(markdown);
	return (offset) => formulas.some(({ 0: formula, index }) => offset > index && offset < index + formula.length);
}
