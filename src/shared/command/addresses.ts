/** How commands name nodes and links. Indices refer to the plan. */

export type LinkDirection = "both" | "forward" | "backward";

/** A node name, glob, `@region` or `role:NAME`, optionally narrowed by `leader of` or `followers of`. */
export interface Target {
	/** The word as typed. */
	readonly pattern: string;
	/** Ascending. Only the end of a link can include switches. */
	readonly vertices: readonly number[];
	readonly standing: "leader" | "followers" | null;
	/** It leaves out the spares that are off when the command is applied. */
	readonly skipsOffNodes?: true;
}

/** Whether only the state of the run tells which nodes the target stands for. */
export const dependsOnRun = ({ standing, skipsOffNodes }: Target): boolean =>
	standing !== null || skipsOffNodes === true;

export interface LinkAddress {
	readonly link: number;
	readonly direction: LinkDirection;
}

/** All links between a vertex of `from` and a vertex of `to`. */
export interface LinkPattern {
	readonly from: Target;
	readonly to: Target;
	readonly isOneWay: boolean;
}
