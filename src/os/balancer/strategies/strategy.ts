/**
 * The interface of all algorithms that choose a server. An algorithm gets the servers as candidates, asks the gate
 * which of them can take a request now, and chooses one. It stores only its own data (a position, a ring).
 */

export interface Candidate {
	readonly name: string;
	/** Relative capacity, above 0. */
	readonly weight: number;
	/** The part of its share that the server should get now: below 1 during slow start. */
	readonly warmRatio: number;
	/** Requests sent and not answered yet. */
	readonly outstanding: number;
}

/** Decides whether a server can get this request now: it is up, within its budget, and was not tried before. */
export interface Gate {
	admits(server: Candidate): boolean;
}

export interface Strategy {
	/**
	 * @param key hash of the visitor or the path, unsigned 32-bit
	 * @returns index of the chosen server, or -1 if the gate admits none
	 */
	choose(gate: Gate, key: number): number;
	/** State for the inspector. */
	inspect(): { readonly [field: string]: number | string | readonly number[] };
}

/**
 * The first admitted server at or after `start`; after the last one comes the first.
 * @returns its index, or -1
 */
export function nextAdmitted(servers: readonly Candidate[], gate: Gate, start: number): number {
	for (let step = 0; step < servers.length; step++) {
		const index = (start + step) % servers.length;
		if (gate.admits(servers[index] as Candidate)) return index;
	}
	return -1;
}
