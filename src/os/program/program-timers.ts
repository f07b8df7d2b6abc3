/** A program's timers, as timers of its node. */
import type { NodeContext, Timer } from "../../core/node-api.ts";
import { type Backlog, itemBytes } from "./backlog.ts";
import { type GuestPort, timerName } from "./guest-port.ts";
import type { TimerEffect } from "./protocol.ts";

export class ProgramTimers {
	readonly #ctx: NodeContext;
	readonly #guest: GuestPort;
	readonly #backlog: Backlog;
	readonly #timers = new Map<number, Timer>();

	constructor(ctx: NodeContext, guest: GuestPort, backlog: Backlog) {
		this.#ctx = ctx;
		this.#guest = guest;
		this.#backlog = backlog;
	}

	get isIdle(): boolean {
		return this.#timers.size === 0;
	}

	apply(effect: TimerEffect): void {
		const id = effect[1];
		this.#timers.get(id)?.cancel();
		this.#forget(id);
		if (effect[0] === "cancel") return;
		this.#backlog.add("timers", itemBytes);
		const [kind, , delayUs] = effect;
		// A sleep continues its handler, whereas the others start something new.
		const cause = kind === "sleep" ? this.#guest.cause : { ...this.#guest.cause, isTimer: true };
		const fire = (): void => {
			if (kind !== "every") this.#forget(id);
			this.#guest.step(kind === "sleep" ? ["result", id] : ["timer", id], cause);
		};
		this.#timers.set(
			id,
			kind === "every" ? this.#ctx.every(delayUs, timerName, fire) : this.#ctx.after(delayUs, timerName, fire),
		);
	}

	#forget(id: number): void {
		if (this.#timers.delete(id)) this.#backlog.remove("timers", itemBytes);
	}
}
