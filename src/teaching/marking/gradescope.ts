/**
 * Builds the `results.json` of Gradescope's autograder, for one upload. The file needs a score even if nothing could be
 * marked. Students see `output` at once, and the tests when the grades are published. Pure.
 *
 * @source https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
import { pluraliseUngrouped } from "../../shared/plural.ts";
import type { Mark } from "./attempts.ts";
import type { ClassResults } from "./class-results.ts";
import { explainUnmarked, questionTitle, withheldLine } from "./feedback-text.ts";
import { explainTotal, type FeedbackOptions, showsPoints } from "./gradebooks.ts";
import { isWaiting } from "./uploads.ts";

interface GradescopeTest {
	readonly name: string;
	readonly number: string;
	readonly score?: number;
	readonly max_score?: number;
	readonly output: string;
	readonly visibility: "after_published";
}

const nameCharsMax = 200;

export function formatGradescopeJson(output: string, score = 0, tests: readonly GradescopeTest[] = []): string {
	return `${JSON.stringify({ score, output, output_format: "text", tests }, null, "\t")}\n`;
}

function toTest(mark: Mark, index: number, options: FeedbackOptions): GradescopeTest {
	return {
		name: questionTitle(mark, nameCharsMax),
		number: String(index + 1),
		...(mark.points !== null && showsPoints(mark, options) && { score: mark.points, max_score: mark.pointsMax }),
		output: options.withoutAnswers ? withheldLine : mark.answer || "No answer.",
		visibility: "after_published",
	};
}

/** @returns the file, and warnings for the teacher */
export function gradescopeResults(
	{ students, files, rules }: ClassResults,
	options: FeedbackOptions,
): { readonly text: string; readonly warnings: readonly string[] } {
	const marked = students.filter(({ attempts, points }) => attempts.length > 0 && points !== null);
	const [result] = marked;
	const uploads = files.map(({ attempt }) => attempt);
	const hasWaiting = uploads.some(isWaiting);
	const waitingSentences = hasWaiting ? ["This score is not your final mark. Please tell your teacher."] : [];
	const warnings = hasWaiting
		? [
				"A hand-in is still waiting, so the score is only a placeholder. Run the autograder again when it can be marked.",
			]
		: [];
	if (result === undefined)
		return { text: formatGradescopeJson([explainUnmarked(uploads), ...waitingSentences].join(" ")), warnings };
	const handInCount = new Set(marked.map(({ attempts: [best] }) => best)).size;
	if (handInCount > 1)
		return {
			text: formatGradescopeJson("Your upload has several different hand-ins. Upload only the one that should count."),
			warnings: [`The score is 0, because there are ${handInCount} hand-ins. Gradescope marks each upload by itself.`],
		};
	const [best] = result.attempts;
	const toMark = best?.total.toMark ?? 0;
	const sentences = [
		"Your hand-in was received.",
		...(toMark === 0 ? [] : [`Your teacher still has to mark ${pluraliseUngrouped(toMark, "answer")}.`]),
		...explainTotal(result, rules),
		...waitingSentences,
	];
	const tests = (best?.marks ?? []).map((mark, index) => toTest(mark, index, options));
	return { text: formatGradescopeJson(sentences.join(" "), result.points ?? 0, tests), warnings };
}
