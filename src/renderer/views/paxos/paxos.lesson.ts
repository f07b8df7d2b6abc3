import type { LessonParts } from "../service-view.ts";
import { PaxosDrawing } from "./PaxosDrawing.tsx";

export const view: LessonParts = { LessonDrawing: PaxosDrawing };
