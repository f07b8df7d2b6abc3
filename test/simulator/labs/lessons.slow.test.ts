/**
 * A claim is a condition that a lesson asserts about its run. Claims must also be true for other seeds, because
 * assignments vary the seed.
 */
import { expect, test } from "vitest";
import { createPlanCache, lessonIds, readLesson } from "../../../src/main/run/lesson-catalog.ts";
import { walkLesson } from "../../../src/main/run/lesson-walk.ts";
import { longLessons } from "./long-lessons.ts";

test.each(lessonIds().filter((id) => !longLessons.includes(id)))("the claims of %s hold with other seeds", (id) => {
	const parsed = readLesson(id);
	const planOf = createPlanCache();
	for (const seed of [1, 2]) expect(walkLesson(parsed, { seed, planOf }), `seed ${seed}`).toEqual([]);
});
