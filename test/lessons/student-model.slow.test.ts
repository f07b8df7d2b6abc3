import { pathLessonIds } from "../support/lesson-ids.ts";
import { quickLessons, testLessons } from "./student-model.ts";

testLessons(pathLessonIds().filter((id) => !quickLessons.includes(id)));
