/**
 * The state of a dry run of a scenario: which line's fault is in force in which slot. It follows the kernel's
 * `ActiveFaults`, but also holds faults that only the run decides, such as those of the leader. Pure.
 */
import { acceptedStatusesOf, type Command, descriptors, inverseOf } from "../../shared/command/command.ts";
import { nodeSlot, type SlotSetting, settingsOf, slotsEndedBy } from "../../shared/command/fault-slots.ts";
import type { NodeStatusView } from "../../shared/events/snapshot.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { sparesOf } from "../../shared/plan/spares.ts";

export type HoldState = "on" | "maybe" | "off";

/** One firing of a line, which the ledger keeps informed. */
export interface Holder {
	readonly line: number;
	onChange(change: { readonly from: HoldState; readonly to: HoldState }): void;
	/** Another line has ended or replaced the fault in one slot. */
	onEnded(byLine: number): void;
}

/** A fault in one slot. */
export interface Hold extends SlotSetting {
	readonly holder: Holder;
	/** Infinite if the fault has no duration. */
	readonly endUs: number;
	isCertain: boolean;
	state: HoldState;
}

/** Whether a node accepts a command. */
export type Acceptance = "yes" | "maybe" | "no";

export const isSameCommand = (a: Command | null, b: Command): boolean => JSON.stringify(a) === JSON.stringify(b);

const isTimed = ({ endUs }: Hold): boolean => Number.isFinite(endUs);

export class FaultLedger {
	nowUs = 0;
	/** Grows with the work done, so that the caller can bound it. */
	stepCount = 0;
	readonly #plan: Plan;
	/** Oldest first. */
	readonly #holds = new Map<string, Hold[]>();
	/** Commands that can come at any time from now on. */
	readonly #pending: Command[] = [];
	/** Nodes that a pending command can stop or start. */
	readonly #unpredictableNodes = new Set<number>();
	readonly #boots = new Map<number, { readonly readyUs: number; readonly isCertain: boolean }>();
	/** The spares that no command can have switched on yet, and those that none has for certain. */
	readonly #off: Set<number>;
	readonly #mayBeOff: Set<number>;

	constructor(plan: Plan) {
		this.#plan = plan;
		this.#off = new Set(sparesOf(plan));
		this.#mayBeOff = new Set(this.#off);
	}

	isOff(node: number): boolean {
		return this.#off.has(node);
	}

	/** Whether the setting lasts, as opposed to a repair, a return to the normal value, or a single event. */
	isLasting({ command }: SlotSetting): boolean {
		const { inverse } = descriptors[command.kind];
		return inverse !== null && inverse.kind !== "opposite" && !isSameCommand(inverseOf(command, this.#plan), command);
	}

	acceptance({ kind }: Command, node: number): Acceptance {
		if (descriptors[kind].precondition === undefined && !this.#mayBeOff.has(node)) return "yes";
		const allowed = acceptedStatusesOf(kind);
		// A further crash or pause extends one that has a duration.
		const isExtension = this.#holdsIn(nodeSlot(kind, node)).some((hold) => isTimed(hold) && hold.isCertain);
		if (isExtension && (kind === "crash" || kind === "pause")) return "yes";
		const answers = new Set(this.#possibleStatuses(node).map((status) => allowed.includes(status)));
		return answers.size > 1 ? "maybe" : answers.has(true) ? "yes" : "no";
	}

	get isPartitioned(): boolean {
		return settingsOf({ kind: "healPartition" }).some(({ slot }) => this.#holdsIn(slot).length > 0);
	}

	/** Whether a fault that this repair ends is in force, or may be. */
	canRepair({ slot, command }: SlotSetting): boolean {
		const pendingSlots = this.#pending.flatMap(settingsOf).map((setting) => setting.slot);
		const ended = [slot, ...slotsEndedBy(command, [...this.#holds.keys(), ...pendingSlots])];
		this.stepCount += pendingSlots.length;
		return ended.some((other) => this.#holdsIn(other).length > 0 || pendingSlots.includes(other));
	}

	/** Whether the same fault is certain to be in force anyway, from now to `endUs`. */
	isInForce({ slot, command }: SlotSetting, endUs: number): boolean {
		const holds = this.#holdsIn(slot);
		const isAlone = holds.every((hold) => isSameCommand(hold.command, command));
		return isAlone && holds.some((hold) => hold.isCertain && hold.endUs >= endUs);
	}

	/** Ends the faults that a command ends. Without a duration it also replaces those of its own slot. */
	endFaults(
		{ slot, command }: SlotSetting,
		{ line, hasEnd }: { readonly line: number; readonly hasEnd: boolean },
	): void {
		for (const ended of [...(hasEnd ? [] : [slot]), ...slotsEndedBy(command, this.#holds.keys())]) {
			for (const hold of this.#holdsIn(ended)) {
				this.#setState(hold, "off");
				hold.holder.onEnded(line);
			}
			this.#holds.delete(ended);
		}
	}

	/** Records a command that may or may not be applied now. */
	doubtFaults(setting: SlotSetting): void {
		const slots = [setting.slot, ...slotsEndedBy(setting.command, this.#holds.keys())];
		for (const slot of slots) {
			for (const hold of this.#holdsIn(slot)) hold.isCertain &&= isSameCommand(hold.command, setting.command);
			this.#update(slot);
		}
	}

	/** Records a command whose time only the run decides. */
	expect(command: Command): void {
		this.#pending.push(command);
		for (const setting of settingsOf(command)) this.doubtFaults(setting);
		if ("nodes" in command && descriptors[command.kind].precondition !== undefined)
			for (const node of command.nodes) this.#unpredictableNodes.add(node);
		if (command.kind === "restart") for (const node of command.nodes) this.#off.delete(node);
	}

	begin(setting: SlotSetting, options: Pick<Hold, "holder" | "endUs" | "isCertain">): Hold {
		const isCertain = options.isCertain && !this.#pending.some((command) => this.#canDisturb(command, setting));
		const hold: Hold = { ...setting, ...options, isCertain, state: "off" };
		this.#holds.set(hold.slot, [...this.#holdsIn(hold.slot), hold]);
		this.#update(hold.slot);
		return hold;
	}

	/** Records the end of a duration. */
	end(hold: Hold): void {
		const holds = this.#holdsIn(hold.slot);
		if (!holds.includes(hold)) return;
		const others = holds.filter((other) => other !== hold);
		this.#holds.set(hold.slot, others);
		this.#setState(hold, "off");
		this.#update(hold.slot);
		if (hold.command.kind === "crash") this.boot(hold.command.nodes, hold.isCertain && others.length === 0);
	}

	boot(nodes: readonly number[], isCertain: boolean): void {
		for (const node of nodes) {
			this.#boots.set(node, { readyUs: this.nowUs + (this.#plan.nodes[node]?.bootDelayUs ?? 0), isCertain });
			this.#off.delete(node);
			if (isCertain) this.#mayBeOff.delete(node);
		}
	}

	#holdsIn(slot: string): readonly Hold[] {
		this.stepCount++;
		return this.#holds.get(slot) ?? [];
	}

	#canDisturb(command: Command, { slot, command: fault }: SlotSetting): boolean {
		const settings = settingsOf(command);
		this.stepCount += settings.length;
		const isReplacing = settings.some((setting) => setting.slot === slot && !isSameCommand(setting.command, fault));
		return isReplacing || slotsEndedBy(command, [slot]).includes(slot);
	}

	#possibleStatuses(node: number): readonly NodeStatusView[] {
		if (this.#off.has(node)) return ["off"];
		return this.#mayBeOff.has(node) ? ["off", ...this.#statusesWhenOn(node)] : this.#statusesWhenOn(node);
	}

	#statusesWhenOn(node: number): readonly NodeStatusView[] {
		const crashes = this.#holdsIn(nodeSlot("crash", node));
		const pauses = this.#holdsIn(nodeSlot("pause", node));
		if (this.#unpredictableNodes.has(node)) return ["up", "booting", "paused", "down"];
		if (crashes.some(({ isCertain }) => isCertain)) return ["down"];
		if (pauses.some(({ isCertain }) => isCertain)) return ["paused"];
		const boot = this.#boots.get(node);
		const isBooting = boot !== undefined && boot.readyUs > this.nowUs;
		const statuses: NodeStatusView[] = !isBooting ? ["up"] : boot.isCertain ? ["booting"] : ["up", "booting"];
		if (crashes.length > 0) statuses.push("down");
		if (pauses.length > 0) statuses.push("paused");
		return statuses;
	}

	/** The latest fault of a slot applies. An earlier one waits, unless it is the same. */
	#update(slot: string): void {
		let latest: Hold | undefined;
		for (const hold of this.#holdsIn(slot).toReversed()) {
			const isWaiting = latest !== undefined && !isSameCommand(latest.command, hold.command);
			this.#setState(hold, isWaiting ? "off" : hold.isCertain ? "on" : "maybe");
			if (hold.isCertain) latest ??= hold;
		}
	}

	#setState(hold: Hold, state: HoldState): void {
		this.stepCount++;
		if (hold.state !== state) hold.holder.onChange({ from: hold.state, to: state });
		hold.state = state;
	}
}
