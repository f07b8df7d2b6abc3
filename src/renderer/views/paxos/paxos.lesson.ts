/** The view `paxos` has a lesson drawing, but no tab. */
import type { LessonParts } from "../service-view.ts";
import { PaxosDrawing } from "./PaxosDrawing.tsx";

export const view: LessonParts = { LessonDrawing: PaxosDrawing };
