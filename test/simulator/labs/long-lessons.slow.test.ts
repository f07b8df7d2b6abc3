/** Complements lessons.gate.test.ts with the lessons that take too long for the gate. */
import { expect, test } from "vitest";
import { filledLesson } from "../../support/teaching/filled-lessons.ts";
import { slowLessons } from "../../support/teaching/lesson-ids.ts";

test.each(slowLessons)("%s has only claims that hold in its runs", (id) => {
	expect(() => filledLesson(id)).not.toThrow();
});
