import { pathLessonIds } from "../../support/lesson-ids.ts";
import { testLessons } from "./student-model.ts";

testLessons(pathLessonIds());
