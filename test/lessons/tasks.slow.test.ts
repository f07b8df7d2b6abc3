/** Tests the tasks of the lessons whose runs take too long for the fast test tier. */
import { slowLessons } from "./task-cases.ts";
import { describeTasks } from "./task-suite.ts";

for (const lesson of slowLessons) describeTasks(lesson);
