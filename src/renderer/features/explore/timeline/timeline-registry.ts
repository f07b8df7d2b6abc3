/** The viewports of the mounted timelines, for exports. */
import type { TimeScale } from "../../../../shared/drawing/time-scale.ts";
import { ViewRegistry } from "../../../drawing/view-registry.ts";
import type { VisibleData } from "./timeline-model.ts";

export interface TimelineViewport {
	readonly scale: TimeScale;
	readonly visible: VisibleData | null;
}

export const timelineRegistry = new ViewRegistry<TimelineViewport>();
