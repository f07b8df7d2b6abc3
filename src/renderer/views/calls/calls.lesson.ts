/** The view `calls` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { CallsDrawing } from "./CallsDrawing.tsx";

export const view: LessonParts = { LessonDrawing: CallsDrawing };
