/**
 * The `Action` model behind the menus, buttons and shortcuts of nodes, links, messages and groups. An action is a
 * command, a command prefix, a submenu or a pure UI action such as inspect. Pure.
 */
import type { RunMode } from "../../../../contract/window-actions.ts";
import type { CommandKind } from "../../../../shared/command/command.ts";
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import type { FaultState } from "../../../../shared/health/active-faults.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { ActionIcon } from "../state/commands/tool.ts";
import type { RunState } from "../state/run-state.ts";
import { cutOff } from "./partition-sides.ts";

export interface Action {
	readonly id: string;
	readonly label: string;
	readonly icon: ActionIcon;
	/** Keyboard shortcut. */
	readonly key?: string;
	/** The command line to send; unset for the other kinds of action. */
	readonly line?: string;
	/** Instead of `line`: commands that one Undo takes back. */
	readonly lines?: readonly string[];
	/** In a list of links: the one that this item acts on, and highlights in the drawing. */
	readonly link?: number;
	/** At the end of the row, such as a latency. */
	readonly detail?: string;
	/** The kind of command that the action sends or begins; unset for the window's own actions and submenus. */
	readonly commandKind?: CommandKind;
	/** Why the action is not possible in the current state; unset if it is. */
	readonly disabledReason?: string | undefined;
	/** Start of a command that the user completes in the palette. */
	readonly commandPrefix?: string;
	/** A submenu; the first item is its default. */
	readonly items?: readonly Action[];
	/** Draw a separator before this item. */
	readonly hasSeparator?: boolean;
	/** In other modes, the action is in no menu. Default: all. */
	readonly modes?: readonly RunMode[];
}

/** No menu of the run screen is longer. */
export const menuEntriesMax = 9;

/** Moves the end of a menu that is too long into a submenu. */
export function fitMenu(actions: readonly Action[]): readonly Action[] {
	if (actions.length <= menuEntriesMax) return actions;
	const items = fitMenu(actions.slice(menuEntriesMax - 1));
	const rest: Action = { id: "restMenu", label: strings.actions.rest, icon: "rest", items };
	return [...actions.slice(0, menuEntriesMax - 1), ...separated(rest)];
}

/** Leaves out what the mode does not allow. */
export function actionsInMode(actions: readonly Action[], mode: RunMode): readonly Action[] {
	return actions.filter(({ modes }) => modes?.includes(mode) ?? true);
}

/** Replaces each submenu by its items. */
export function flattenActions(actions: readonly Action[]): readonly Action[] {
	return actions.flatMap((action) => (action.items === undefined ? [action] : action.items));
}

/** Draws a separator before the first action. */
export function separated(...actions: readonly Action[]): readonly Action[] {
	return actions.map((action, index) => (index === 0 ? { ...action, hasSeparator: true } : action));
}

/** The cluster at the displayed time. */
export interface ClusterState {
	readonly plan: Plan;
	readonly view: FaultState;
	readonly picked: ReadonlySet<number>;
}

/** Until the first snapshot arrives. */
export const unknownView: FaultState = { nodes: [], links: [], partition: null };

export function clusterStateOf({ plan, shown, picked }: RunState): ClusterState {
	return { plan, view: shown?.view ?? unknownView, picked };
}

/** The partition that separates these nodes from the rest, and keeps apart what is apart now. @param nodes not empty */
export function cutOffCommand(
	nodes: readonly number[],
	{ plan, view }: ClusterState,
): { readonly line: string } | { readonly disabledReason: string } {
	const groups = cutOff(nodes, view.partition ?? [], plan.nodes.length);
	if (typeof groups === "string") return { disabledReason: strings.faultTools.refusals.cutOff[groups] };
	return { line: formatCommand({ kind: "partition", groups }, plan) };
}
