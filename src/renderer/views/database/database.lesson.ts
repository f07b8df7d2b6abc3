/** The view `database` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { DatabaseDrawing } from "./DatabaseDrawing.tsx";

export const view: LessonParts = { LessonDrawing: DatabaseDrawing };
