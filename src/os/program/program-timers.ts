/** A program's timers, as timers of its node. */
import type { NodeContext, Timer } from "../../core/node-api.ts";
import { formatThousands } from "../../shared/units.ts";
import { type GuestPort, timerName } from "./guest-port.ts";
import type { TimerEffect } from "./protocol.ts";

const timersMax = 100_000;

export class ProgramTimers {
	readonly #ctx: NodeContext;
	readonly #guest: GuestPort;
	readonly #timers = new Map<number, Timer>();

	constructor(ctx: NodeContext, guest: GuestPort) {
		this.#ctx = ctx;
		this.#guest = guest;
	}

	get isIdle(): boolean {
		return this.#timers.size === 0;
	}

	apply(effect: TimerEffect): void {
		const id = effect[1];
		this.#timers.get(id)?.cancel();
		this.#timers.delete(id);
		if (effect[0] === "cancel") return;
		if (this.#timers.size === timersMax) this.#guest.fail({ message: `the program has more than ${formatThousands(timersMax)} timers at once` });
		const [kind, , delayUs] = effect;
		// A sleep continues its handler, whereas the others start something new.
		const cause = kind === "sleep" ? this.#guest.cause : { ...this.#guest.cause, isTimer: true };
		const fire = (): void => {
			if (kind !== "every") this.#timers.delete(id);
			this.#guest.step(kind === "sleep" ? ["result", id] : ["timer", id], cause);
		};
		this.#timers.set(id, kind === "every" ? this.#ctx.every(delayUs, timerName, fire) : this.#ctx.after(delayUs, timerName, fire));
	}
}
