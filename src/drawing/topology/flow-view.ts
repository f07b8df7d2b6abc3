/**
 * What a layout has in the flow view, which shows where the work goes instead of how the nodes are wired. `flow-layout`
 * produces it, and `flow-painter` paints it. Pure.
 */

import { required } from "../../shared/errors.ts";
import type { GaugePlace, NodeGroup } from "../../shared/view/outline.ts";
import type { ShelfPlace } from "../../shared/view/shelves.ts";
import type { Box, Size } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";

/** The size of a gauge's mark, without its text. */
export interface GaugeRoom extends Size {
	readonly place: GaugePlace;
	/** A bar, if the place's own kind has no room. */
	readonly form: GaugePlace["kind"];
	readonly columns: number;
	readonly rows: number;
	/** From one cell or dot to the next. */
	readonly pitchPx: number;
}

/** The size of a shelf, with its title, the names of its rows and its note. */
export interface ShelfRoom extends Size {
	readonly place: ShelfPlace;
	/** Its slots have no room, so a bar counts its tokens. */
	readonly isBar: boolean;
	readonly columns: number;
	readonly rows: number;
	/** From one slot to the next. */
	readonly pitch: Size;
	/** From its upper left corner to that of the first slot. */
	readonly inset: Point;
}

export interface PlacedShelf extends ShelfRoom {
	readonly box: Box;
	/** Where its texts stand: 0 at the left, 0.5 in the middle, 1 at the right. */
	readonly alignment: number;
}

/** What a node has beside its name. */
export interface Card {
	readonly radius: number;
	/** A client that stands for many people. */
	readonly isCrowd: boolean;
	/** Lines for its state and caption. */
	readonly noteCount: number;
	/** Whether those lines come before its shelves. */
	readonly areNotesAbove?: boolean;
	/** In its label. */
	readonly gauges: readonly GaugeRoom[];
	/** The first gauge's text shares the line of the name. */
	readonly isTextBesideName: boolean;
	/** A note takes the place of the first gauge's mark. */
	readonly isNoteOnBar: boolean;
	readonly queue: GaugeRoom | undefined;
}

/** An unfolded group. */
export interface Frame {
	readonly group: NodeGroup;
	/** Those that are drawn in it. */
	readonly nodes: readonly number[];
	readonly box: Box;
	readonly heading: Box;
	/** Its nodes are one tier, so flows from outside end at the frame. */
	readonly isOneTier: boolean;
	/** Below its nodes. */
	readonly shelves: readonly PlacedShelf[];
}

export interface NodeRoute {
	readonly from: number;
	readonly to: number;
	readonly links: readonly number[];
}

/** A node or a group, where lanes begin and end. */
export interface Terminal {
	readonly id: string;
	/** For the middle of a sentence. */
	readonly name: string;
	readonly nodes: readonly number[];
}

export const firstNodeOf = ({ nodes }: Terminal): number => required(nodes[0], "the node of a terminal");

/** The line on which requests go from one terminal to another, whatever switches lie between them. */
export interface Lane {
	readonly from: Terminal;
	readonly to: Terminal;
	readonly points: readonly Point[];
	/** Routes as the lab planned them. Every node that can use the lane is on at least one. */
	readonly routes: readonly NodeRoute[];
}

/** Every layout has these. In the wiring they are empty. */
export interface FramesAndLanes {
	readonly frames: readonly Frame[];
	/** The shelves that belong to no item or frame. */
	readonly freeShelves: readonly PlacedShelf[];
	/** Edges to switches and into groups. They are drawn only while there is something to see on them. */
	readonly hiddenEdges: ReadonlySet<number>;
	/** From a node to the switch on its own frame. Each is drawn as a stub, and a detour without them. */
	readonly innerLinks: ReadonlySet<number>;
	/** The hairlines that stand for the hidden edges. */
	readonly idleLanes: readonly Lane[];
	/** The same object for all nodes of two terminals. Undefined within one terminal, and for a hidden node. */
	laneOf(from: number, to: number): Lane | undefined;
}

export const noFramesOrLanes: FramesAndLanes = {
	frames: [],
	freeShelves: [],
	hiddenEdges: new Set(),
	innerLinks: new Set(),
	idleLanes: [],
	laneOf: () => undefined,
};
