/** How commands name nodes and links. Indices refer to the plan. */

export type LinkDirection = "both" | "forward" | "backward";

/** A node name, glob, `@region` or `role:NAME`, optionally narrowed by `leader of` or `followers of`. */
export interface Target {
	/** The word as typed. */
	readonly pattern: string;
	/** Ascending. Only the end of a link can include switches. */
	readonly vertices: readonly number[];
	readonly standing: "leader" | "followers" | null;
}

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
