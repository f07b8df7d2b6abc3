/** Unlike the shared drawing, the pair's own follows one record in large type, and fits beside a second run. */
import type { LessonParts } from "../service-view.ts";
import { PairDrawing } from "./PairDrawing.tsx";

export const view: LessonParts = { LessonDrawing: PairDrawing };
