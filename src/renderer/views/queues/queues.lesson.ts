/** The view `queues` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { QueuesDrawing } from "./QueuesDrawing.tsx";

export const view: LessonParts = { LessonDrawing: QueuesDrawing };
