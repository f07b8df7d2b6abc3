/** The view `cache` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { CacheDrawing } from "./CacheDrawing.tsx";

export const view: LessonParts = { LessonDrawing: CacheDrawing };
