import { sample } from "../../support/depth.ts";
import { lessonsWithEveryBlock, pathLessonIds } from "../../support/teaching/lesson-ids.ts";
import { testLessons } from "./student-model.ts";

testLessons(sample(pathLessonIds(), lessonsWithEveryBlock));
