/**
 * Edge chasing. A member that waits too long sends a probe to the member that holds the resource. A member that is also
 * waiting forwards the probe. If a probe returns to its sender, there is a cycle of waiting members. A probe names a
 * resource and is valid only while that resource is still held, so every edge that it passed still exists. Only the
 * member with the highest number detects the cycle, because a waiting member does not forward probes of lower members.
 * Pure: probes in, probes out.
 *
 * @source Chandy, Misra and Haas, Distributed Deadlock Detection (TOCS 1983), section 4, the resource model; the order
 * of members as in Mitchell and Merritt (PODC 1984)
 */
export interface Probe {
	readonly initiator: number;
	/** Number of the initiator's wait; probes of earlier waits are ignored. */
	readonly wait: number;
	/** The resource that the sender waits for and the receiver should hold. */
	readonly resource: number;
	/** Number of edges passed so far, including this one. */
	readonly hops: number;
}

/** What a member waits for at present. */
export interface Waiting {
	readonly wait: number;
	readonly resource: number;
	/** The holder, as far as it is known; null before the first message about it. */
	readonly holder: number | null;
}

export interface ChaserPort {
	send(to: number, probe: Probe): void;
	/** There is a cycle of `length` members, this one included. */
	found(length: number): void;
}

export class EdgeChaser {
	readonly #me: number;
	readonly #port: ChaserPort;

	constructor(me: number, port: ChaserPort) {
		this.#me = me;
		this.#port = port;
	}

	/** The member has waited too long: it sends a probe to the holder. */
	begin({ wait, resource, holder }: Waiting): void {
		if (holder !== null) this.#port.send(holder, { initiator: this.#me, wait, resource, hops: 1 });
	}

	/**
	 * @param holds what the member holds now
	 * @param waiting what it waits for now, if it does
	 */
	receive(
		probe: Probe,
		{ holds, waiting }: { readonly holds: ReadonlySet<number>; readonly waiting: Waiting | null },
	): void {
		if (waiting === null || !holds.has(probe.resource)) return;
		if (probe.initiator === this.#me) {
			if (probe.wait === waiting.wait) this.#port.found(probe.hops);
			return;
		}
		if (probe.initiator < this.#me || waiting.holder === null) return;
		this.#port.send(waiting.holder, { ...probe, resource: waiting.resource, hops: probe.hops + 1 });
	}
}

/** A probe passes every edge of the cycle that it finds. */
export function probesPerCycle(length: number): number {
	return length;
}
