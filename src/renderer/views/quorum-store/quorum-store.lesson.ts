/** The view `quorum-store` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { CartDrawing } from "./CartDrawing.tsx";

export const view: LessonParts = { LessonDrawing: CartDrawing };
