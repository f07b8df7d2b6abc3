/** Advances a kernel, gives it the generated faults as commands, and records them so that the run can be repeated. */

import type { AdvanceLimit, Kernel } from "../../core/kernel.ts";
import { faultLine, type WrittenFault } from "../../shared/search/fault-kinds.ts";
import { searchDefaults } from "../../shared/search/search-spec.ts";
import { Choices } from "./choices.ts";
import { drawFaults, isLastingKind } from "./draw-faults.ts";
import { type Fault, type MessageCommand, messageFaultLine, parseFault } from "./fault.ts";
import {
	durationUsMax,
	type EndFault,
	type FaultSequence,
	type FaultSpace,
	type RunningCluster,
} from "./fault-space.ts";
import { fitDelay } from "./limits.ts";
import { MessageFaults } from "./message-faults.ts";
import { TriggerWatch } from "./triggers.ts";

export class FaultInjector implements RunningCluster {
	readonly space: FaultSpace;
	readonly choices: Choices;
	readonly faultsMax: number;
	/** In the order in which they were drawn. */
	readonly faults: Fault[] = [];
	/** Whether a node lost disk data that others may rely on. If so, other faults after that point are worth trying. */
	hasLostData = false;
	readonly #kernel: Kernel;
	readonly #triggers = new TriggerWatch();
	readonly #wiped = new Set<string>();
	readonly #pendingMessages: MessageCommand[] = [];
	/** Null once it has ended. */
	#sequence: FaultSequence | null;
	#waitUntilUs = 0;

	/** @param variation varies the faults that follow a loss of data */
	constructor(kernel: Kernel, space: FaultSpace, variation = 0) {
		this.space = space;
		this.choices = new Choices(kernel.seed);
		this.faultsMax = space.faultsMax ?? searchDefaults.faultsMax;
		this.#kernel = kernel;
		this.#triggers.onMatch = () => kernel.requestStop();
		this.#triggers.onDataLost = () => {
			this.hasLostData = true;
			this.choices.variation = variation;
		};
		kernel.log.observe(this.#triggers);
		// A quarter of the runs have message faults, and half of those have no others.
		const choices = new Choices(kernel.seed, "messages");
		const hasMessageFaults =
			!space.kinds.every(isLastingKind) && (choices.oneIn(4) || !space.kinds.some(isLastingKind));
		this.#sequence = hasMessageFaults && choices.oneIn(2) ? null : drawFaults(this);
		if (hasMessageFaults)
			kernel.log.observe(new MessageFaults(space, choices, (command) => this.#onMessageFault(command)));
	}

	/** Like `Kernel.advance`. Call it until it returns `until`. */
	advance(limit: AdvanceLimit): ReturnType<Kernel["advance"]> {
		const untilUs = this.#sequence === null ? limit.untilUs : Math.min(limit.untilUs, this.#waitUntilUs);
		const reason = this.#kernel.advance({ ...limit, untilUs });
		for (const command of this.#pendingMessages.splice(0)) this.#injectMessageFault(command);
		if (this.#sequence !== null && (this.#triggers.found !== null || this.#kernel.nowUs >= this.#waitUntilUs)) {
			const next = this.#sequence.next(this.#triggers.found);
			if (next.done === true) this.#sequence = null;
			else this.#waitUntilUs = Math.min(next.value.untilUs, this.space.healUs);
			this.#triggers.waitFor(next.value?.matches ?? null);
			return "stopped";
		}
		return reason;
	}

	nowUs(): number {
		return this.#kernel.commandUs;
	}

	inject(drawn: WrittenFault): void {
		this.#schedule(parseFault(drawn, this.space.plan));
	}

	#injectMessageFault(command: MessageCommand): void {
		const line = messageFaultLine(command, this.space.plan);
		this.#schedule({ kind: command.kind, line, atUs: this.nowUs(), durationUs: 0, command });
	}

	#schedule(drawn: Fault): void {
		const atUs = Math.max(drawn.atUs, this.nowUs());
		if (!this.#isAllowedAt(atUs)) return;
		const timed = { ...drawn, atUs, durationUs: Math.min(drawn.durationUs, this.space.healUs - atUs) };
		const fault = this.space.strict === undefined ? timed : fitDelay(timed, this.space);
		if (fault === null) return;
		this.#kernel.command(faultLine(fault), atUs);
		this.faults.push(fault);
	}

	/**
	 * The run gets two commands, and the record has one with a duration. They can differ in effect where faults overlap.
	 */
	begin({ kind, line, recovery }: Parameters<RunningCluster["begin"]>[0]): EndFault {
		const index = this.faults.length;
		const durationUs = this.space.strict?.boundsAmnesia === true ? durationUsMax(this.space) : 0;
		this.inject({ kind, atUs: this.nowUs(), line, durationUs });
		const fault = this.faults[index];
		return (endUs) => {
			if (fault === undefined || this.faults[index] !== fault) return;
			const atUs = Math.max(fault.atUs + 1, Math.min(endUs, this.space.healUs), this.nowUs());
			const endsByItself = fault.durationUs > 0 && fault.atUs + fault.durationUs <= atUs;
			if (!endsByItself) this.#kernel.command(recovery, atUs);
			this.faults[index] = { ...fault, durationUs: endsByItself ? fault.durationUs : atUs - fault.atUs };
		};
	}

	tryReserveWipe(node: string): boolean {
		const { wipeable, wipesMax = 0 } = this.space;
		if (wipeable?.includes(node) === false) return false;
		if (!this.#wiped.has(node) && this.#wiped.size >= wipesMax) return false;
		this.#wiped.add(node);
		return true;
	}

	#isAllowedAt(atUs: number): boolean {
		return atUs < this.space.healUs && this.faults.length < this.faultsMax;
	}

	/** A window is no longer than the lowest latency, so the message is still in transit at its end. */
	#onMessageFault(command: MessageCommand): void {
		if (!this.#isAllowedAt(this.nowUs())) return;
		this.#pendingMessages.push(command);
		this.#kernel.requestStop();
	}
}
