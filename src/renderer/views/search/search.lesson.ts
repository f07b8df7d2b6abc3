/** Unlike the shared drawing, the search's own charts the duration of every search. */
import type { LessonParts } from "../service-view.ts";
import { SearchDrawing } from "./SearchDrawing.tsx";

export const view: LessonParts = { LessonDrawing: SearchDrawing };
