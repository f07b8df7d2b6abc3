/** Unlike the shared drawing, the pair's own follows one record: whom each server gave it to, and when. */
import type { LessonParts } from "../service-view.ts";
import { PairDrawing } from "./PairDrawing.tsx";

export const view: LessonParts = { LessonDrawing: PairDrawing };
