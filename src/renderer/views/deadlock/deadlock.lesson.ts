/** The view `deadlock` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { DeadlockDrawing } from "./DeadlockDrawing.tsx";

export const view: LessonParts = { LessonDrawing: DeadlockDrawing };
