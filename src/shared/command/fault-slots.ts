/**
 * Which commands end or replace which faults. A slot is one setting of one node or link direction, such as the speed of
 * a CPU. The kernel and the lab editor's time track share these rules. Pure.
 */
import { type Command, type CommandKind, repairKindOf } from "./command.ts";
import { linkProperties } from "./link-properties.ts";

/** The part of a command that concerns one slot. */
export interface SlotSetting {
	readonly slot: string;
	readonly command: Command;
}

/** A repair shares its slots with the faults that it ends, so these are named after the repair. */
const slotName = (kind: CommandKind): string => repairKindOf(kind) ?? kind;

export const nodeSlot = (kind: CommandKind, node: number): string => `${slotName(kind)} ${node}`;

const linkSlot = (name: string, { link, direction }: { readonly link: number; readonly direction: string }): string =>
	`link ${link} ${direction} ${name}`;

export function settingsOf(command: Command): readonly SlotSetting[] {
	if ("nodes" in command)
		return command.nodes.map((node) => ({
			slot: nodeSlot(command.kind, node),
			command: { ...command, nodes: [node] },
		}));
	const name = command.kind === "setLink" ? command.property : slotName(command.kind);
	if (!("link" in command)) return [{ slot: name, command }];
	const directions = command.direction === "both" ? (["forward", "backward"] as const) : [command.direction];
	return directions.map((direction) => ({
		slot: linkSlot(name, { ...command, direction }),
		command: { ...command, direction },
	}));
}

/**
 * The slots besides its own whose faults a command ends.
 * @param slotsInUse only read for a command that concerns the whole network
 */
export function slotsEndedBy(command: Command, slotsInUse: Iterable<string> = []): readonly string[] {
	switch (command.kind) {
		case "crash":
		case "restart":
			return command.nodes.map((node) => nodeSlot("pause", node));
		case "heal":
			return settingsOf(command).flatMap(({ command: oneWay }) =>
				linkProperties.map((property) => linkSlot(property, oneWay as typeof command)),
			);
		case "healAll":
			return [...slotsInUse].filter((slot) => slot.startsWith("link ") || slot === slotName("partition"));
		default:
			return [];
	}
}
