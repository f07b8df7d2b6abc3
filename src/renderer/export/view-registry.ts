/**
 * Registries through which the mounted timeline and topology expose their current viewport to exports, without a dependency in
 * either direction.
 */
import type { TimeScale } from "../../shared/drawing/time-scale.ts";
import type { Point } from "../state/run-state.ts";
import type { VisibleData } from "../timeline/timeline-model.ts";

export interface TimelineViewport {
	readonly scale: TimeScale;
	readonly visible: VisibleData | null;
}

type Unregister = () => void;

/** Maps a run ID to a function that reads a mounted view's state. */
class ViewRegistry<Value> {
	readonly #providers = new Map<string, () => Value>();

	/** @param run the run's ID */
	register(run: string, provider: () => Value): Unregister {
		this.#providers.set(run, provider);
		return () => {
			if (this.#providers.get(run) === provider) this.#providers.delete(run);
		};
	}

	/** Null if the view is not mounted. */
	read(run: string): Value | null {
		return this.#providers.get(run)?.() ?? null;
	}
}

export const timelineRegistry = new ViewRegistry<TimelineViewport>();
/** Vertex positions in graph coordinates. */
export const positionRegistry = new ViewRegistry<ReadonlyMap<number, Point>>();
