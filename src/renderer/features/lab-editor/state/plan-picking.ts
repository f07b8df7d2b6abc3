/** Lets a form ask for nodes and links on the plan, and highlight them there. Pure. */
import type { IdleParts } from "../../../../lab-editor/advice/idle-parts.ts";

export type LinkEnds = readonly [string, string];

export type PickedPart =
	/** One name, or all members if the symbol stands for a large group. */
	| { readonly kind: "node" | "switch" | "region"; readonly names: readonly string[] }
	/** One link, or all links between the members of large groups. An end may be a switch or a region. */
	| { readonly kind: "link"; readonly links: readonly LinkEnds[] };

/** While a picker is set, the plan reports clicks and Enter to it, and neither selects nor edits. */
export interface PlanPicker {
	/** Shown below the plan, such as "Select the nodes to crash." */
	readonly hint: string;
	/** Other parts are dimmed and cannot be picked. */
	readonly accepts: readonly PickedPart["kind"][];
	onPick(part: PickedPart): void;
	/** If present, dragging on the plan draws a box. Receives the nodes inside it, at least one. */
	onEnclose?(names: readonly string[]): void;
	/** Esc or a tool of the plan has ended the picking. The picker is already removed. */
	onCancel(): void;
}

export interface PlanMarks {
	/** Names of nodes, switches and regions. */
	readonly nodes?: readonly string[];
	/** The order of the ends does not matter. */
	readonly links?: readonly LinkEnds[];
	/** The groups of a partition. Each node shows the number and colour of its group. */
	readonly groups?: readonly (readonly string[])[];
}

export const namesOf = (part: PickedPart): readonly string[] => (part.kind === "link" ? [] : part.names);

export function isMarked({ nodes = [], links = [] }: PlanMarks, part: PickedPart): boolean {
	if (part.kind !== "link") return part.names.some((name) => nodes.includes(name));
	return part.links.some(([a, b]) => links.some((ends) => ends.includes(a) && ends.includes(b)));
}

/** The one-based numbers of the groups that contain the part's nodes. */
export function groupNumbersOf({ groups = [] }: PlanMarks, part: PickedPart): readonly number[] {
	return groups.flatMap((group, index) => (namesOf(part).some((name) => group.includes(name)) ? [index + 1] : []));
}

/** Why no request reaches the part. A symbol for many nodes or links counts only if that is true of all. */
export function idleReasonOf(idle: IdleParts | undefined, part: PickedPart): string | undefined {
	const reasons =
		part.kind === "link"
			? part.links.map(([a, b]) => idle?.ofLink(a, b))
			: part.names.map((name) => idle?.ofNode(name));
	return reasons.includes(undefined) ? undefined : reasons[0]?.text;
}
