/** Computes the causal relation between a rendered element's source events and the selected event. Pure. */
import type { ConeSide } from "../../../shared/projection/causal-cone.ts";
import { type Causality, coneSideOfEvent } from "../../features/run/state/run-state.ts";

/** `self`: the selected event is one of the source events. */
export type Highlight = ConeSide | "self";

/** Indexes of the events that published an element's facts. Negative means not published yet. */
export type SourceEvents = number | readonly number[];

/** Normalises to an array without negative placeholders. */
export function toEventIndexes(sources: SourceEvents): readonly number[] {
	return (typeof sources === "number" ? [sources] : sources).filter((index) => index >= 0);
}

/** Combined relation of all source events; undefined if all are concurrent or nothing is selected. */
export function computeHighlight(causality: Causality | null, sources: SourceEvents): Highlight | undefined {
	if (causality === null) return undefined;
	let highlight: Highlight | undefined;
	for (const index of toEventIndexes(sources)) {
		const side = coneSideOfEvent(causality, index);
		if (side === "self") return "self";
		if (side !== undefined) highlight = highlight === undefined || highlight === side ? side : "both";
	}
	return highlight;
}
