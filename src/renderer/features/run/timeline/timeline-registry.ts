/** The viewports of the mounted timelines, for exports. */
import type { TimeScale } from "../../../../drawing/time-scale.ts";
import { ViewRegistry } from "../../../drawing/view-registry.ts";

export interface TimelineViewport {
	readonly scale: TimeScale;
	/** The scale's range in simulation time, from which it differs on the axis of node clocks. */
	readonly range: { readonly fromUs: number; readonly toUs: number };
	/** On a logical time axis with too many events: the time around which they are drawn. */
	readonly aroundUs: number;
	/** It draws single events, and not the nodes' states. */
	readonly isEveryEvent: boolean;
	/** The range follows the whole run. */
	readonly isWholeRun: boolean;
}

export const timelineRegistry = new ViewRegistry<TimelineViewport>();
