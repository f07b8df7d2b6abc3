/** The tools of the topology: the six on the tool bar, and the type of those under "More". Pure. */

import type { MenuIcon } from "../../../../../shared/command/descriptor.ts";
import type { NodeGroup } from "../../../../../shared/view/outline.ts";
import { strings } from "../../../../strings.ts";
import type { LinksTarget, Target } from "../run-state.ts";

/** One thing on the topology. The wall stands for the current partition. */
export type DrawnTarget =
	Target | { readonly kind: "wall" } | { readonly kind: "group"; readonly group: NodeGroup } | LinksTarget;

export const isSelectable = (target: DrawnTarget): target is Target | LinksTarget =>
	target.kind !== "group" && target.kind !== "wall";

/** Tools and the actions of menus share their icons. */
export type ActionIcon = MenuIcon | "inspect" | "events" | "pick" | "select" | "partition" | "repair" | "rest";

interface ToolLook {
	readonly label: string;
	readonly icon: ActionIcon;
}

/** Performs one action of its target's context menu. */
export interface ActionTool extends ToolLook {
	readonly kind: "action";
	readonly target: "node" | "link";
	readonly actionId: string;
	/** The key that does the same to the selection. */
	readonly key?: string | undefined;
}

/** A tool that changes the cluster. */
export type FaultTool = ActionTool | (ToolLook & { readonly kind: "partition" | "repair" | "clock" });

export type Tool = FaultTool | (ToolLook & { readonly kind: "select" });

export interface ToolState {
	readonly armed: Tool;
	/** The target under the pointer, or the one that the arrow keys have reached. */
	readonly aim: DrawnTarget | null;
}

const labels = strings.faultTools;

export const selectTool: Tool = { kind: "select", label: labels.select, icon: "select" };
export const crashTool: FaultTool = {
	kind: "action",
	target: "node",
	actionId: "crash",
	label: labels.crash,
	icon: "power",
};
export const cutTool: FaultTool = { kind: "action", target: "link", actionId: "cut", label: labels.cut, icon: "cut" };
export const partitionTool: FaultTool = { kind: "partition", label: labels.partition, icon: "partition" };
/** Shows the time of every node, and the sliders for the clock of the selected one. */
export const clockTool: FaultTool = { kind: "clock", label: labels.clock, icon: "clock" };
export const repairTool: FaultTool = { kind: "repair", label: labels.repair, icon: "repair" };

export const barTools: readonly Tool[] = [selectTool, crashTool, cutTool, partitionTool, clockTool, repairTool];

/** A tool for links lists those of the other targets in a menu. */
const acceptedKinds: { readonly [kind in ActionTool["target"]]: readonly DrawnTarget["kind"][] } = {
	node: ["node", "group"],
	link: ["link", "links", "node", "group"],
};

export function acceptsTarget(tool: Tool, { kind }: DrawnTarget): boolean {
	switch (tool.kind) {
		case "select":
			return true;
		case "partition":
			return kind === "node" || kind === "group";
		case "clock":
			return kind === "node";
		case "repair":
			return kind !== "message";
		case "action":
			return acceptedKinds[tool.target].includes(kind);
	}
}
