/** The clocks that a module reads: those of its node, in nanoseconds. Time stands still during a step. */

export const clockIds = { wall: 0, monotonic: 1, processCpu: 2, threadCpu: 3 } as const;

const nsPerUs = 1_000n;
/** Go's runtime does not start if the monotonic clock reads 0. */
const monotonicOriginNs = 1_000_000_000n;
/** 2026-01-01 UTC. WASI has no time before 1970, to which a clock fault could lead, and ID libraries reject old dates. */
const wallOriginNs = 1_767_225_600_000_000_000n;
/** Coprime to 1,000, so that neighbouring process ids get different offsets. */
const offsetStrideNs = 389n;

export class VirtualClocks {
	readonly #wallOffsetNs: bigint;
	#monoUs = 0;
	#wallUs = 0;
	#monoNs = 0n;
	#wallNs = 0n;
	#lastWallNs = 0n;

	/** @param pid differs between nodes and between starts */
	constructor(pid: number) {
		this.#wallOffsetNs = (BigInt(pid) * offsetStrideNs) % nsPerUs;
	}

	get monoUs(): number {
		return this.#monoUs;
	}

	set({ monoUs, wallUs }: { readonly monoUs: number; readonly wallUs: number }): void {
		if (wallUs < this.#wallUs) this.#lastWallNs = 0n;
		this.#monoUs = monoUs;
		this.#wallUs = wallUs;
		this.#monoNs = monotonicOriginNs + BigInt(monoUs) * nsPerUs;
		this.#wallNs = wallOriginNs + BigInt(wallUs) * nsPerUs + this.#wallOffsetNs;
	}

	/** Returns null for an unknown clock. Steps take no time, so the CPU clocks stay at 0. */
	read(clockId: number): bigint | null {
		switch (clockId) {
			case clockIds.wall:
				return this.#readWall();
			case clockIds.monotonic:
				return this.#monoNs;
			case clockIds.processCpu:
			case clockIds.threadCpu:
				return 0n;
			default:
				return null;
		}
	}

	/** The reading of the node's monotonic clock after `delayNs`, rounded up. */
	monoUsAfter(delayNs: bigint): number {
		return this.#monoUs + Number((delayNs + nsPerUs - 1n) / nsPerUs);
	}

	/**
	 * Programs seed generators and make IDs from the nanoseconds. As on real computers, those differ between nodes that
	 * start together, and between two readings.
	 */
	#readWall(): bigint {
		this.#lastWallNs = BigInt.asUintN(64, this.#wallNs > this.#lastWallNs ? this.#wallNs : this.#lastWallNs + 1n);
		return this.#lastWallNs;
	}
}
