/** The vertex positions of the mounted topologies, for exports. */
import { ViewRegistry } from "../drawing/view-registry.ts";
import type { Point } from "../state/run-state.ts";

/** Positions are in graph coordinates. */
export const positionRegistry = new ViewRegistry<ReadonlyMap<number, Point>>();
