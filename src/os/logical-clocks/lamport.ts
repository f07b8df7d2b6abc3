/**
 * Lamport's clock: a number that increases with every event and is larger than the time of every received message. An
 * effect has a larger number than its cause; but a larger number does not prove an effect. Pure.
 *
 * @source Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (CACM 1978), rules IR1 and IR2
 */
export class LamportClock {
	#time = 0;

	get time(): number {
		return this.#time;
	}

	/** IR1: an own event. @returns its time */
	tick(): number {
		return ++this.#time;
	}

	/** IR2: a message with this time has arrived, which is an event too. @returns the time of that event */
	receive(time: number): number {
		this.#time = Math.max(this.#time, time) + 1;
		return this.#time;
	}
}
