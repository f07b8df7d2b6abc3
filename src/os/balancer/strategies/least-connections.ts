/**
 * Least connections: the server with the fewest unanswered requests for its weight. Slow servers have more unanswered
 * requests and so get fewer new ones. Equal servers take turns; otherwise the first one would get all requests of an
 * idle cluster.
 */
import type { Candidate, Gate, Strategy } from "./strategy.ts";
import { weighted } from "./weighted.ts";

/** Number of unanswered requests including this one, divided by the server's weight. */
export function loadOf(server: Candidate): number {
	return (server.outstanding + 1) / server.weight;
}

export function leastConnections(servers: readonly Candidate[]): Strategy {
	let next = 0;
	return {
		choose(gate: Gate): number {
			let chosen = -1;
			let least = Number.POSITIVE_INFINITY;
			for (let step = 0; step < servers.length; step++) {
				const index = (next + step) % servers.length;
				const server = servers[index] as Candidate;
				const load = loadOf(server);
				if (load < least && gate.admits(server)) {
					chosen = index;
					least = load;
				}
			}
			if (chosen >= 0) next = (chosen + 1) % servers.length;
			return chosen;
		},
		inspect: () => ({ next }),
	};
}

/**
 * Idle servers are equal whatever their weights, and equal servers take turns by weight, as in nginx's `least_conn`.
 */
export function weightedLeastConnections(servers: readonly Candidate[]): Strategy {
	const turns = weighted(servers.map(({ name, weight }) => ({ name, weight, warmRatio: 1, outstanding: 0 })));
	return {
		choose(gate: Gate, key: number): number {
			const admitted = servers.filter((server) => gate.admits(server));
			const least = Math.min(...admitted.map(({ outstanding, weight }) => outstanding / weight));
			const tied = new Set(
				admitted.filter(({ outstanding, weight }) => outstanding / weight === least).map(({ name }) => name),
			);
			return turns.choose({ admits: ({ name }) => tied.has(name) }, key);
		},
		inspect: () => turns.inspect(),
	};
}
