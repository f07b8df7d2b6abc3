/** Tells which replies to overlapping requests are still worth showing. Pure. */

export class ReplyOrder {
	#sentCount = 0;
	#acceptedNumber = 0;

	/** Call when a request is sent. @returns a function for its reply: false if a later request was answered first */
	begin(): () => boolean {
		const number = ++this.#sentCount;
		return () => {
			this.#acceptedNumber = Math.max(this.#acceptedNumber, number);
			return this.#acceptedNumber === number;
		};
	}
}
