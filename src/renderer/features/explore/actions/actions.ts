/**
 * The `Action` model behind the menus, buttons and shortcuts of nodes, links, messages and groups. An action is a
 * command, a command prefix, a submenu or a pure UI action such as inspect. Pure.
 */
import type { CommandKind } from "../../../../shared/command/command.ts";
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import { separateFromRest } from "../../../../shared/command/descriptors/partition.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { ActionIcon } from "../state/tool.ts";

export interface Action {
	readonly id: string;
	readonly label: string;
	readonly icon: ActionIcon;
	/** Keyboard shortcut. */
	readonly key?: string;
	/** The command line to send; unset for the other kinds of action. */
	readonly line?: string;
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
}

/** Replaces each submenu by its items. */
export function flattenActions(actions: readonly Action[]): readonly Action[] {
	return actions.flatMap((action) => (action.items === undefined ? [action] : action.items));
}

/** The command that partitions the selected nodes from the rest; undefined if either side is empty. */
export function partitionCommand(plan: Plan, selectedNodes: ReadonlySet<number>): string | undefined {
	const groups = separateFromRest(plan, selectedNodes);
	return groups === null ? undefined : formatCommand({ kind: "partition", ...groups }, plan);
}
