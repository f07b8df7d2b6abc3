/** The lesson drawing of `view=jobs`. */
import type { LessonParts } from "../service-view.ts";
import { JobDrawing } from "./JobDrawing.tsx";

export const view: LessonParts = { LessonDrawing: JobDrawing };
