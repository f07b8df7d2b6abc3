/**
 * The registry of the commands that a user or a scenario can apply to a running cluster. The types below, the grammar,
 * the menus and all wording derive from it. `parseCommand` and `formatCommand` (command-grammar.ts) convert from and to
 * text; only the canonical line is recorded.
 *
 * Targets are indices into the plan, so a command is meaningless without its plan. Pure.
 */
import { required } from "../errors.ts";
import { type NodeStatusView, nodeStatuses } from "../events/snapshot.ts";
import type { Plan } from "../plan/plan.ts";
import type { CommandDescriptor, ResolvedTargets, TargetKind, TypedTargets } from "./descriptor.ts";
import { ask } from "./descriptors/ask.ts";
import { clockCommands } from "./descriptors/clock.ts";
import { diskCommands } from "./descriptors/disk.ts";
import { halt } from "./descriptors/halt.ts";
import { lifecycleCommands } from "./descriptors/lifecycle.ts";
import { linkCommands } from "./descriptors/link.ts";
import { linkSettingCommands } from "./descriptors/link-settings.ts";
import { messageCommands } from "./descriptors/message.ts";
import { partitionCommands } from "./descriptors/partition.ts";
import { serviceCommands } from "./descriptors/service.ts";
import { skip } from "./descriptors/skip.ts";

/** By command kind. Completion and the sections of the menus follow this order. */
const registry = {
	...lifecycleCommands,
	...diskCommands,
	...serviceCommands,
	...linkCommands,
	...partitionCommands,
	...linkSettingCommands,
	...clockCommands,
	ask,
	...messageCommands,
	skip,
	halt,
};
type Registry = typeof registry;

export type CommandKind = keyof Registry;

type CommandWith<Targets extends { readonly [target in TargetKind]: unknown }> = {
	[Kind in CommandKind]: { readonly kind: Kind } & Targets[Registry[Kind]["target"]] &
		Parameters<Registry[Kind]["grammar"]["format"]>[0];
}[CommandKind];

/** A command for known nodes or one link: the form that the kernel applies. */
export type Command = CommandWith<ResolvedTargets>;

/** A command as typed. `resolveTemplate` turns it into commands when it is due. */
export type CommandTemplate = CommandWith<TypedTargets>;

/** The event kinds whose wording a descriptor provides. */
export type FaultEventKind = { [Kind in CommandKind]: keyof Registry[Kind]["events"] }[CommandKind];

/** A descriptor without the type of its fields. Pass it only commands of its own kind. */
export type AnyDescriptor = CommandDescriptor<TargetKind, object>;

export const descriptors: { readonly [kind in CommandKind]: AnyDescriptor } = registry;
export const commandKinds = Object.keys(registry) as readonly CommandKind[];

const switchedOnStatuses = nodeStatuses.filter((status) => status !== "off");

/** The statuses in which a node accepts the command. A spare that is off accepts only `restart`. */
export function acceptedStatusesOf(kind: CommandKind): readonly NodeStatusView[] {
	return descriptors[kind].precondition?.statuses ?? switchedOnStatuses;
}

/** The command that ends faults of this kind, or null if it has no separate repair. */
export function repairKindOf(kind: CommandKind): CommandKind | null {
	const { inverse } = descriptors[kind];
	if (inverse?.kind !== "repair") return null;
	const repairKind = commandKinds.find((other) => descriptors[other] === inverse.command);
	return required(repairKind, `the repair of ${kind} in the registry`);
}

/**
 * The command that ends a fault, or null if there is none.
 * @param fault for one node or link direction, because the value of the lab may differ between them
 */
export function inverseOf(fault: Command, plan: Plan): Command | null {
	const { inverse } = descriptors[fault.kind];
	if (inverse === null) return null;
	if (inverse.kind !== "repair") return { ...fault, ...inverse.values(fault, plan) };
	return { ...(inverse.command.target === "none" ? {} : fault), kind: repairKindOf(fault.kind) } as Command;
}
