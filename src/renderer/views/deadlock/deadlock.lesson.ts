import type { LessonParts } from "../service-view.ts";
import { DeadlockDrawing } from "./DeadlockDrawing.tsx";

export const view: LessonParts = { LessonDrawing: DeadlockDrawing };
