/** The three kinds of layout, with the fields that only some of them have. Pure. */

import type { LabOutline } from "../../shared/view/outline.ts";
import type { RackView } from "./racks/rack-view.ts";

/** Shows every switch and link. */
interface WiringKind {
	readonly kind: "wiring";
	readonly outline?: undefined;
	readonly axis?: undefined;
	readonly racks?: undefined;
}

/** The flow view, which shows where the work goes. */
interface FlowsKind {
	readonly kind: "flows";
	readonly outline: LabOutline;
	/** Along which the tiers follow each other. */
	readonly axis: "x" | "y";
	readonly racks?: undefined;
}

/** A lab that behaves as one computer, in a fixed grid. The layout's first frames are those of the racks. */
interface RacksKind {
	readonly kind: "racks";
	readonly outline: LabOutline;
	readonly axis?: undefined;
	readonly racks: RackView;
}

export type LayoutKind = WiringKind | FlowsKind | RacksKind;
