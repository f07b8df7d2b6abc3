/** The shop's lesson drawing. */
import type { LessonParts } from "../service-view.ts";
import { CartsDrawing } from "./CartsDrawing.tsx";

export const view: LessonParts = { LessonDrawing: CartsDrawing };
