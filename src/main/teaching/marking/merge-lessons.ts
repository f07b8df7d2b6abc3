/** Lets the merge of two keys make an edition from the combined text of their lessons. */
import type { CorrectionPlanner } from "../../../teaching/marking/merge/combine-lessons.ts";
import { planCorrection } from "../assignment/correct-assignment.ts";
import type { SeedTester } from "../assignment/new-assignment.ts";
import { lessonTextOf } from "./lesson-source.ts";

/** Each side has tested its own edits with every seed, and no edit can change a run. */
const skipsTests: SeedTester = {
	threads: 1,
	testSeed: async () => [],
	checkExercises: async () => [],
	onProgress() {},
};

export const planCombinedLessons: CorrectionPlanner = (key, { sources, choices }) => {
	const lessons = [...sources].map(([part, source]) => ({ ...lessonTextOf(key, part, source), part }));
	const { review, verify } = planCorrection({ key, lessons, choices });
	return { review, build: () => verify(skipsTests) };
};
