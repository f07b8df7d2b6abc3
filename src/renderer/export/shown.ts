/**
 * Registries through which the mounted timeline and topology expose their current viewport to exports, without a dependency in
 * either direction.
 */
import type { TimeScale } from "../../shared/drawing/time-scale.ts";
import type { Place } from "../state/run-state.ts";
import type { InSight } from "../timeline/timeline-model.ts";

export interface ShownTimeline {
	readonly scale: TimeScale;
	readonly inSight: InSight | null;
}

type Unregister = () => void;

/** Maps a run ID to a function that reads a mounted view's state. */
class ViewRegistry<Value> {
	readonly #providers = new Map<string, () => Value>();

	/** @param run the run's ID */
	offer(run: string, provider: () => Value): Unregister {
		this.#providers.set(run, provider);
		return () => {
			if (this.#providers.get(run) === provider) this.#providers.delete(run);
		};
	}

	/** Null if the view is not mounted. */
	look(run: string): Value | null {
		return this.#providers.get(run)?.() ?? null;
	}
}

export const shownTimeline = new ViewRegistry<ShownTimeline>();
/** Vertex positions in graph coordinates. */
export const shownPlaces = new ViewRegistry<ReadonlyMap<number, Place>>();
