/**
 * Gives a lesson from a folder what its saved progress needs: for a shipped lesson the layout of 0.5.0 and the
 * rewordings since, and for a translation the original's layout. See docs/development/change-a-lesson.md.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { type LessonHistory, layout, ownValue } from "../../../teaching/lesson/editions/history.ts";
import { asTranslationOf, digestTexts } from "../../../teaching/lesson/editions/layout.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { earlierQuestionKey } from "../../../teaching/lesson/progress/earlier-question.ts";
import { describeFileProblem } from "../../catalog/catalog-folders.ts";
import { lessonIds, lessonsFolder, readLesson } from "./lesson-catalog.ts";

/** The present text for each earlier one; null if that is gone on purpose. */
const texts = z.record(z.string(), z.string().nullable());
const rewordingsFile = z.record(
	z.string(),
	z.strictObject({ headings: texts.optional(), options: z.record(z.string(), texts).optional() }),
);
export type Rewordings = Infer<typeof rewordingsFile>;

const readJson = (name: string): Record<string, unknown> =>
	JSON.parse(readFileSync(join(lessonsFolder(), name), "utf8"));

export const readRewordings = (): Rewordings => rewordingsFile.parse(readJson("rewordings.json"));

const toDigests = (renames: Infer<typeof texts> = {}): Record<string, string> =>
	Object.fromEntries(
		Object.entries(renames).flatMap(([from, to]) =>
			to === null ? [] : [[digestTexts([from])[0], digestTexts([to])[0]]],
		),
	);

export function shippedHistory({ id, earlier }: Lesson, rewordings: Rewordings): LessonHistory {
	const options = { ...rewordings[id]?.options };
	if (earlier !== null)
		options[earlierQuestionKey(earlier.question)] = rewordings[earlier.lesson]?.options?.[earlier.question.id] ?? {};
	const frozen = ownValue(readJson("layouts-0.5.0.json"), id);
	return {
		...(frozen !== undefined && { unstamped: layout.parse(frozen) }),
		formerHeadings: toDigests(rewordings[id]?.headings),
		formerOptions: Object.fromEntries(Object.entries(options).map(([key, renames]) => [key, toDigests(renames)])),
	};
}

/** @throws as `readLesson` */
export function readLessonWithHistory(id: string, language = "en", library?: string): Lesson {
	const { lesson } = readLesson(id, language, { library });
	const isShipped = lessonIds().includes(id);
	const withHistory = (original: Lesson): Lesson =>
		isShipped ? { ...original, history: shippedHistory(original, readRewordings()) } : original;
	// The opening question of an English lesson can be a translation.
	if (lesson.language === "en" && (isShipped || lesson.earlier === null)) return withHistory(lesson);
	try {
		return asTranslationOf(withHistory(readLesson(id, "en", { library }).lesson), lesson);
	} catch (error) {
		// A mistake in the original must not close its translations. This rethrows any other error.
		describeFileProblem(error);
		return lesson;
	}
}
