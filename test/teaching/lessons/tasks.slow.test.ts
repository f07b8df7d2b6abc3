/** Tests that every task accepts its valid solutions, even after a long wait, and rejects plausible mistakes. */
import { lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { describeTasks } from "./task-suite.ts";

for (const lesson of lessonIds()) describeTasks(lesson);
