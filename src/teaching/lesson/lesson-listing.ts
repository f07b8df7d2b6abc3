/** What the start page knows about a lesson without opening it. It holds no question, answer or teacher's note. Pure. */
import { type Infer, list, text, z } from "../../shared/encoding/schema.ts";
import { isDesign, programBlocksOf } from "./exercise.ts";
import { type Lesson, lessonSummary } from "./lesson.ts";
import { requiredStepCount } from "./step-count.ts";
import { plainLine } from "./text/lesson-text.ts";

const phrasesMax = 60;
const phraseCharsMax = 300;
/** An extra part with this many questions and tasks is worth opening on its own. */
const practiceQuestionsMin = 5;

const phrases = list(text(phraseCharsMax), phrasesMax);

export const lessonListing = z.strictObject({
	...lessonSummary.shape,
	/** It has a `program` block. */
	isExercise: z.literal(true).optional(),
	/** All of its exercises are design tasks. */
	isDesign: z.literal(true).optional(),
	/** For the search; see `Searchable`. */
	keywords: phrases,
	mentions: phrases,
	/** The extra part, if it is long enough for an entry of its own. */
	practice: z.strictObject({ title: text(phraseCharsMax), questions: z.int() }).optional(),
});
export type LessonListing = Infer<typeof lessonListing>;

const toPhrases = (texts: readonly string[]): readonly string[] =>
	[...new Set(texts.map((markdown) => plainLine(markdown, phraseCharsMax)))].slice(0, phrasesMax);

/** The heading of the extra part as plain text; undefined if there is no such part. */
export function extraPartTitle({ steps }: Pick<Lesson, "steps">): string | undefined {
	const first = steps.find(({ isOptional }) => isOptional);
	return first && plainLine(first.heading, phraseCharsMax);
}

export function toListing(lesson: Lesson): LessonListing {
	const { id, language, title, minutes, chapter, number, summary, steps, terms, goals, recap, lecture } = lesson;
	const programs = programBlocksOf(steps);
	const extraTitle = extraPartTitle(lesson);
	const questions = steps
		.flatMap(({ isOptional, blocks }) => (isOptional ? blocks : []))
		.filter((block) => "id" in block);
	const hasPractice = extraTitle !== undefined && questions.length >= practiceQuestionsMin;
	const prose = [lecture?.names ?? [], goals, Object.values(terms), recap?.realSystem ?? []].flat();
	// `terms` also explains words that other lessons teach, so only the recap's terms are keywords.
	const keywords = recap?.called ?? Object.keys(terms);
	return {
		id,
		language,
		title,
		minutes,
		chapter,
		number,
		summary,
		steps: Math.max(1, requiredStepCount(steps)),
		...(programs.length > 0 && { isExercise: true }),
		...(programs.length > 0 && programs.every(isDesign) && { isDesign: true }),
		keywords: toPhrases(keywords),
		mentions: toPhrases([...Object.keys(terms), ...prose.flatMap((each) => each.split(/(?<=[.?!])\s+(?=\p{Lu})/u))]),
		...(hasPractice && { practice: { title: extraTitle, questions: questions.length } }),
	};
}
