/**
 * The sampled states of a cluster, in bounded memory. A long list is thinned by dropping states of the whole cluster,
 * never those of single nodes, so that two nodes lead at once only if they really did.
 */
import { type ClusterState, commandOf, isSameLaneState } from "./cluster-state.ts";

export const statesMax = 2_400;
/** Each keeps at most five states. */
const thinnedPeriods = 300;

/** The latest states in which a command begins or ends survive thinning, so that its bar keeps its length. */
const commandEdgesMax = 8_000;

const leaderCount = ({ nodes }: ClusterState): number => nodes.filter(({ isLeading }) => isLeading).length;

/** The state with the most leaders and the first problem, each with the state that ends it, and the last state. */
function notableStates(period: readonly ClusterState[]): readonly ClusterState[] {
	const counts = period.map(leaderCount);
	const mostLed = counts.indexOf(Math.max(...counts));
	const troubled = period.findIndex(({ problem }) => problem !== "");
	const kept = [mostLed, mostLed + 1, troubled, troubled + 1, period.length - 1];
	return period.filter((_, position) => kept.includes(position));
}

export class StateList {
	#items: ClusterState[] = [];
	#lengthMax = statesMax;

	/** Ascending. */
	get items(): readonly ClusterState[] {
		return this.#items;
	}

	add(state: ClusterState): void {
		const last = this.#items.at(-1);
		// Unchanged nodes share their objects with the previous state.
		const nodes = state.nodes.map((lane, node) => {
			const previous = last?.nodes[node];
			return previous !== undefined && isSameLaneState(lane, previous) ? previous : lane;
		});
		if (last?.problem === state.problem && nodes.every((lane, node) => lane === last.nodes[node])) return;
		this.#items.push({ ...state, nodes });
		if (this.#items.length > this.#lengthMax) this.#thin(state.atUs);
	}

	#thin(lastUs: number): void {
		const [first, ...others] = this.#items;
		if (first === undefined) return;
		const periodUs = Math.max(1, lastUs - first.atUs) / thinnedPeriods;
		const periods = Map.groupBy(others, ({ atUs }) => Math.floor((atUs - first.atUs) / periodUs));
		const edges = others
			.filter(({ nodes }, before) =>
				nodes.some((lane, node) => commandOf(lane) !== commandOf(this.#items[before]?.nodes[node])),
			)
			.slice(-commandEdgesMax);
		const kept = new Set([...edges, ...[...periods.values()].flatMap(notableStates)]);
		this.#items = [first, ...others.filter((state) => kept.has(state))];
		this.#lengthMax = statesMax + edges.length;
	}
}
