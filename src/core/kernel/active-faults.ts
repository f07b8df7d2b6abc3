/**
 * Tracks which faults are in force, to compute the commands that end a fault with a duration.
 *
 * Of overlapping faults in a slot (fault-slots.ts), the latest one that has not ended applies; after the last, the slot
 * returns to its earlier setting. A command without a duration replaces them all.
 */
import { type Command, descriptors, inverseOf } from "../../shared/command/command.ts";
import { nodeSlot, type SlotSetting, settingsOf, slotsEndedBy } from "../../shared/command/fault-slots.ts";
import { required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";

interface Slot {
	/** From the latest command without a duration. */
	readonly base: Command | null;
	/** Oldest first. */
	readonly timed: SlotSetting[];
}

/** An applied command with a duration. */
export interface TimedFault {
	readonly command: Command;
	/** Null for a fault that adds to others instead of replacing them. */
	readonly settings: readonly SlotSetting[] | null;
}

/** Joins commands that differ only in their node or direction. */
function merge(commands: readonly Command[]): readonly Command[] {
	const merged = new Map<string, Command>();
	for (const command of commands) {
		const key = JSON.stringify({ ...command, nodes: null, direction: null });
		const earlier = merged.get(key);
		if (earlier === undefined) merged.set(key, command);
		else if ("nodes" in earlier && "nodes" in command)
			merged.set(key, { ...earlier, nodes: [...earlier.nodes, ...command.nodes] });
		else if ("link" in earlier) merged.set(key, { ...earlier, direction: "both" });
	}
	return [...merged.values()];
}

export class ActiveFaults {
	readonly #plan: Plan;
	readonly #slots = new Map<string, Slot>();

	constructor(plan: Plan) {
		this.#plan = plan;
	}

	/** An independent copy, which can end the faults that began in this one. */
	copy(): ActiveFaults {
		const copy = new ActiveFaults(this.#plan);
		for (const [name, { base, timed }] of this.#slots) copy.#slots.set(name, { base, timed: [...timed] });
		return copy;
	}

	/**
	 * Whether the node is down (`crash`) or paused (`pause`) only until a duration ends. A further such command extends
	 * that.
	 */
	isTemporary(kind: "crash" | "pause", node: number): boolean {
		return (this.#slots.get(nodeSlot(kind, node))?.timed.length ?? 0) > 0;
	}

	/** Records an applied command without a duration. */
	set(command: Command): void {
		this.#forgetEndedBy(command);
		// A node that accepts a later crash or pause is running, and returns to that state.
		const isLifecycle = ["crash", "restart", "pause", "resume"].includes(command.kind);
		for (const setting of settingsOf(command))
			this.#slots.set(setting.slot, { base: isLifecycle ? null : setting.command, timed: [] });
	}

	/** Records an applied command with a duration. */
	begin(command: Command): TimedFault {
		if (descriptors[command.kind].inverse?.kind === "opposite") return { command, settings: null };
		this.#forgetEndedBy(command);
		const settings = settingsOf(command);
		for (const setting of settings) {
			const slot = this.#slots.get(setting.slot) ?? { base: null, timed: [] };
			slot.timed.push(setting);
			this.#slots.set(setting.slot, slot);
		}
		return { command, settings };
	}

	/** Records the end of a duration. @returns the commands to apply now */
	end({ command, settings }: TimedFault): readonly Command[] {
		return settings === null ? [this.#inverse(command)] : merge(settings.flatMap((setting) => this.#end(setting)));
	}

	#end(setting: SlotSetting): readonly Command[] {
		const timed = this.#slots.get(setting.slot)?.timed ?? [];
		const index = timed.indexOf(setting);
		if (index < 0) return [];
		timed.splice(index, 1);
		if (index < timed.length) return [];
		const next = this.#current(setting.slot) ?? this.#inverse(setting.command);
		if (JSON.stringify(next) === JSON.stringify(setting.command)) return [];
		// `heal` also resets the link's properties, so those that are still in force are set again.
		const resetSlots = next.kind === "heal" ? slotsEndedBy(next) : [];
		return [next, ...resetSlots.flatMap((slot) => this.#current(slot) ?? [])];
	}

	#inverse(fault: Command): Command {
		return required(inverseOf(fault, this.#plan), `the inverse of ${fault.kind}`);
	}

	#current(name: string): Command | null {
		const slot = this.#slots.get(name);
		return slot?.timed.at(-1)?.command ?? slot?.base ?? null;
	}

	#forgetEndedBy(command: Command): void {
		for (const slot of slotsEndedBy(command, this.#slots.keys())) this.#slots.delete(slot);
	}
}
