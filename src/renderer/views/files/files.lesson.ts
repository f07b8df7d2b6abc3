/** The lesson drawing of `view=files`. */
import type { LessonParts } from "../service-view.ts";
import { FilesDrawing } from "./FilesDrawing.tsx";

export const view: LessonParts = { LessonDrawing: FilesDrawing };
