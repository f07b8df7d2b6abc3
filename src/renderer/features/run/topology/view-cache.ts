/**
 * In-memory LRU cache of the user's view of the topology per session, so that it survives switching views or branches.
 */
import type { Point } from "../../../../drawing/geometry/points.ts";

/** Relative to the fitted drawing, so that it applies to a stage of any size. */
export interface Viewport {
	/** 1 is the size at which the drawing opens. */
	readonly zoomRatio: number;
	/** The part of the drawing at the centre of the stage, 0..1. */
	readonly centre: Point;
}

export interface SavedView {
	readonly viewport: Viewport;
	/** The members of the expanded groups, and the unused nodes that are shown. */
	readonly expanded: ReadonlySet<number>;
	/** Undefined until the user chooses, so that the lab decides. */
	readonly showsWiring: boolean | undefined;
}

export const fittedViewport: Viewport = { zoomRatio: 1, centre: { x: 0.5, y: 0.5 } };

const sessionsMax = 32;
const views = new Map<string, SavedView>();

export function savedView(session: string): SavedView {
	return views.get(session) ?? { viewport: fittedViewport, expanded: new Set(), showsWiring: undefined };
}

export function saveView(session: string, view: SavedView): void {
	views.delete(session);
	views.set(session, view);
	const [oldest] = views.keys();
	if (views.size > sessionsMax && oldest !== undefined) views.delete(oldest);
}
