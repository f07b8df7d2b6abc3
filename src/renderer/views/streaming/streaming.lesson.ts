/** The lesson drawing of `view=streaming`. */
import type { LessonParts } from "../service-view.ts";
import { FilmDrawing } from "./FilmDrawing.tsx";

export const view: LessonParts = { LessonDrawing: FilmDrawing };
