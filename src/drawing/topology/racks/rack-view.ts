/** What the flow view has when it shows many machines as one computer. `rack-layout` produces it. Pure. */
import type { Box } from "../../geometry/boxes.ts";

/**
 * - `beside`: a row for each machine, with its cores beside its name
 * - `stacked`: a narrower and higher row, with its cores under its name
 * - `cells`: a small cell for each machine
 */
export type RackForm = "beside" | "stacked" | "cells";

/** The free strips around a rack or a machine, in which arrows run. Neighbours share the one between them. */
export interface Gutters {
	readonly leftX: number;
	readonly rightX: number;
	readonly aboveY: number;
}

export interface Rack {
	readonly nodes: readonly number[];
	readonly box: Box;
	readonly title: Box;
	/** For its state, or the number of its tasks. It may share the line of the title. */
	readonly note: Box;
	readonly gutters: Gutters;
}

export interface MachinePlace {
	readonly node: number;
	readonly coreCount: number;
	readonly rack: Rack;
	/** Its whole row, or its cell. */
	readonly box: Box;
	readonly gutters: Gutters;
}

/** The parts of a machine's row. */
export interface RowPlace extends MachinePlace {
	readonly symbol: Box;
	readonly name: Box;
	readonly cores: Box;
	readonly copies: Box;
}

/** The strip above the racks. */
export interface Header {
	readonly heading: Box;
	readonly fileCard: Box;
	readonly nameServers: Box | undefined;
	/** By name server: the name under its bead. Empty unless they are folded, and their names have room. */
	readonly beadNames: ReadonlyMap<number, string>;
	readonly laptop: Box | undefined;
	/** For the labels of the latest command's steps. The third one's arrow runs along the top of its label. */
	readonly firstStep: Box;
	readonly secondStep: Box;
	readonly thirdStep: Box;
	/** The line between the strip and the racks, on which arrows and links spread out. */
	readonly busY: number;
}

export type RackView = {
	readonly header: Header;
	readonly racks: readonly Rack[];
} & (
	| { readonly form: "beside" | "stacked"; readonly machines: ReadonlyMap<number, RowPlace> }
	| { readonly form: "cells"; readonly machines: ReadonlyMap<number, MachinePlace> }
);

/** The room that belongs to no item and no frame's heading. */
export function reservedBoxes({ header, racks }: RackView): readonly Box[] {
	return [header.fileCard, header.firstStep, header.secondStep, header.thirdStep, ...racks.map(({ note }) => note)];
}
