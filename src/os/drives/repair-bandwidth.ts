/** The bandwidth of a node that repairs can use. Transfers wait for earlier ones. Pure. */
export class RepairBandwidth {
	/** Time to transfer one piece. */
	readonly pieceUs: number;
	#busyUntilUs = 0;

	constructor({
		megabytesPerSecond,
		pieceGigabytes,
	}: { readonly megabytesPerSecond: number; readonly pieceGigabytes: number }) {
		this.pieceUs = Math.ceil((pieceGigabytes * 1_000 * 1_000_000) / megabytesPerSecond);
	}

	/** @returns the time until a new piece is transferred */
	take(nowUs: number): number {
		return this.turn(nowUs) + this.pieceUs;
	}

	/** @returns the time until a new piece can start */
	turn(nowUs: number): number {
		const beginsUs = Math.max(this.#busyUntilUs, nowUs);
		this.#busyUntilUs = beginsUs + this.pieceUs;
		return beginsUs - nowUs;
	}
}
