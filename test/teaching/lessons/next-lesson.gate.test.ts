/** A student of release 0.7.0 continues where they were, although the path has two new lessons. */
import { expect, test } from "vitest";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { chooseNextLesson } from "../../../src/renderer/features/start/state/next-lesson.ts";
import { numberedLessons } from "../../../src/teaching/lesson/lesson-order.ts";

const path = numberedLessons(listLessons("en").lessons);
const formerPath = path.map(({ id }) => id).filter((id) => id !== "many-machines" && id !== "bring-the-work");
const first = (count: number): readonly string[] => formerPath.slice(0, count);

test.each<[student: string, done: readonly string[], lastOpened: string | null, offered: string | undefined]>([
	["is new", [], null, "many-machines"],
	["has begun the former first lesson", [], "who-has-my-file", "who-has-my-file"],
	["has finished it", first(1), "who-has-my-file", "shared-memory-or-messages"],
	["has begun the ninth lesson", first(8), "files-on-cheap-drives", "files-on-cheap-drives"],
	["has finished the ninth lesson", first(9), "files-on-cheap-drives", "bring-the-work"],
	["has done only the ninth lesson", ["files-on-cheap-drives"], "files-on-cheap-drives", "bring-the-work"],
	["has done twelve, and looked at an early one", first(12), "load-balancer", "film-goes-on"],
	["has done twelve, and then an exercise", first(12), "design-failover", "film-goes-on"],
	["has done all former lessons", formerPath, "second-review", "many-machines"],
	["has done all lessons", path.map(({ id }) => id), "bring-the-work", undefined],
])("the start page offers the right lesson to a student who %s", (_, done, lastOpened, offered) => {
	expect(chooseNextLesson(path, { lastOpened, isDone: ({ id }) => done.includes(id) })?.id).toBe(offered);
});
