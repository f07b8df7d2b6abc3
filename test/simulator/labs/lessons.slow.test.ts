/**
 * A claim is a condition that a lesson asserts about its run. Claims must also be true for other seeds, because
 * assignments vary the seed. For a long lesson, use `quorate lessons files-on-cheap-drives --seeds 10`.
 */

import { expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, lessonIds, readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { firstSeeds, sample } from "../../support/depth.ts";
import { lessonsWithEveryBlock, longLessons } from "../../support/teaching/lesson-ids.ts";

const lessons = sample(
	lessonIds().filter((id) => !longLessons.includes(id)),
	lessonsWithEveryBlock,
);

test.each(lessons)("the claims of %s hold with other seeds", (id) => {
	const parsed = readLesson(id);
	const planOf = createPlanCache();
	for (const seed of firstSeeds(1, 2))
		expect(walkLesson(engineContext, parsed, { seed, planOf }), `seed ${seed}`).toEqual([]);
});
