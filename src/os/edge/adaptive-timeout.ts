/**
 * How long a player waits for a server. It starts with the setting of the lab. A server behind a full link is slow but
 * not dead, and repeated requests would only add load. So the timeout follows the duration of the answers, and grows
 * with each timeout after the second. Pure.
 *
 * @source RFC 6298, Computing TCP's Retransmission Timer: sections 2 (it follows what is measured) and 5.5 (it backs
 * off)
 */

/** Maximum timeout, as a multiple of the setting. */
const growthMax = 8;
/** The timeout is this many times the duration of the last answer. */
const margin = 2;

export class AdaptiveTimeout {
	readonly #leastUs: number;
	#server = "";
	#patienceUs: number;
	#silences = 0;

	constructor(leastUs: number) {
		this.#leastUs = leastUs;
		this.#patienceUs = leastUs;
	}

	/** The present timeout for this server. For another server than before it starts again. */
	timeoutUs(server: string): number {
		if (server !== this.#server) {
			this.#server = server;
			this.#patienceUs = this.#leastUs;
			this.#silences = 0;
		}
		return this.#patienceUs;
	}

	answered(server: string, tookUs: number): void {
		if (server !== this.#server) return;
		this.#silences = 0;
		this.#patienceUs = this.#within(margin * tookUs);
	}

	/** After the first timeout the server may have crashed, and the next request may go to another server. */
	fell(server: string): void {
		if (server !== this.#server) return;
		this.#silences++;
		if (this.#silences > 1) this.#patienceUs = this.#within(margin * this.#patienceUs);
	}

	#within(us: number): number {
		return Math.min(growthMax * this.#leastUs, Math.max(this.#leastUs, us));
	}
}
