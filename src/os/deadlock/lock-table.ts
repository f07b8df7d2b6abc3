/**
 * The resource of one member: who holds it, and who waits for it, first come, first served. Each waiting member learns
 * who holds the resource, and learns it again when this changes, because probes are sent to the holder. Pure.
 */
export interface LockPort {
	grant(member: number, wait: number): void;
	/** Informs a waiting member about the holder. */
	holder(member: number, wait: number, holder: number): void;
}

interface Claim {
	readonly member: number;
	readonly wait: number;
}

export class Lock {
	readonly #port: LockPort;
	#owner: Claim | null = null;
	#queue: Claim[] = [];

	constructor(port: LockPort) {
		this.#port = port;
	}

	get holder(): number | null {
		return this.#owner?.member ?? null;
	}

	get waiting(): readonly number[] {
		return this.#queue.map(({ member }) => member);
	}

	request(member: number, wait: number): void {
		const owner = this.#owner;
		if (owner === null) {
			this.#grant({ member, wait });
			return;
		}
		if (owner.member === member || this.#queue.some((claim) => claim.member === member && claim.wait === wait)) return;
		this.#queue.push({ member, wait });
		this.#port.holder(member, wait, owner.member);
	}

	/** Releases the resource, or removes the member from the queue. */
	release(member: number): void {
		this.#queue = this.#queue.filter((claim) => claim.member !== member);
		if (this.#owner?.member !== member) return;
		this.#owner = null;
		const next = this.#queue.shift();
		if (next === undefined) return;
		this.#grant(next);
		for (const { member: other, wait } of this.#queue) this.#port.holder(other, wait, next.member);
	}

	#grant(claim: Claim): void {
		this.#owner = claim;
		this.#port.grant(claim.member, claim.wait);
	}
}
