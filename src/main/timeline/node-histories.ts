/** Combines the sampled states, the loads and the words of programs into the history of each node. */

import type {
	ClusterProblem,
	NodeChange,
	StateTimelineData,
	TimeSpan,
} from "../../drawing/state-timeline/timeline-data.ts";
import { countUntil } from "../../shared/health/count-until.ts";
import { clientRoles } from "../../shared/plan/client-roles.ts";
import { isOneComputer, runsUnixShell } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { programNodesOf, runsJudge } from "../../shared/projection/program-nodes.ts";
import { type ClusterState, isSameLaneState } from "./cluster-state.ts";
import { overloadChanges } from "./overloads.ts";
import type { SampledStates } from "./state-sampler.ts";

interface Timed {
	readonly atUs: number;
}

/** What each program shows, by node. Ascending. */
export type ProgramWords = ReadonlyMap<number, readonly Pick<NodeChange, "atUs" | "text" | "shade">[]>;

/**
 * By node, whether it only makes requests. A client has a state to show if it runs a user's program or a Unix
 * shell, or the same service as a server, as in clock synchronisation.
 */
export function findClients(plan: Plan): readonly boolean[] {
	const servers = plan.nodes.filter(({ role }) => !clientRoles.includes(role));
	const serverServices = new Set(servers.flatMap(({ services }) => services.map(({ service }) => service)));
	const programNodes = programNodesOf(plan);
	return plan.nodes.map((node, index) => {
		const isPeer = !runsJudge(node) && node.services.some(({ service }) => serverServices.has(service));
		return clientRoles.includes(node.role) && !isPeer && !programNodes.includes(index) && !runsUnixShell(node);
	});
}

const countBy = (items: readonly Timed[], untilUs: number): number => countUntil(items, untilUs, ({ atUs }) => atUs);

const latestAt = <Item extends Timed>(items: readonly Item[], atUs: number): Item | undefined =>
	items[countBy(items, atUs) - 1];

/** The item that holds at the start of the range, and those that follow it in the range. */
export function inForceDuring<Item extends Timed>(items: readonly Item[], { fromUs, toUs }: TimeSpan): readonly Item[] {
	return items.slice(Math.max(0, countBy(items, fromUs) - 1), countBy(items, toUs));
}

function changesOf(
	node: number,
	sampled: SampledStates & { words: ProgramWords },
	range: TimeSpan,
): readonly NodeChange[] {
	const states = sampled.states.filter(({ nodes }, i, all) => nodes[node] !== all[i - 1]?.nodes[node]);
	const overloads = inForceDuring(overloadChanges(sampled.loads, node), range);
	const words = sampled.words.get(node) ?? [];
	const timesUs = new Set([...states, ...overloads, ...words].map(({ atUs }) => Math.max(atUs, range.fromUs)));
	const changes = [...timesUs]
		.sort((a, b) => a - b)
		.map(
			(atUs): NodeChange => ({
				text: "",
				...latestAt(states, atUs)?.nodes[node],
				...latestAt(words, atUs),
				...(latestAt(overloads, atUs)?.isOverloaded === true && { isOverloaded: true }),
				atUs,
			}),
		);
	return changes.filter((change, position) => !isSameLaneState(change, changes[position - 1]));
}

function problemsOf(states: readonly ClusterState[], range: TimeSpan): readonly ClusterProblem[] {
	const changes = states.filter(({ problem }, position) => problem !== states[position - 1]?.problem);
	const periods = changes.map(({ atUs, problem }, position) => ({
		fromUs: Math.max(atUs, range.fromUs),
		toUs: changes[position + 1]?.atUs ?? range.toUs,
		text: problem,
	}));
	return periods.filter(({ fromUs, toUs, text }) => text !== "" && fromUs < toUs);
}

export function nodeHistories(
	plan: Plan,
	sampled: SampledStates & { readonly words: ProgramWords },
	range: TimeSpan,
): Pick<StateTimelineData, "nodes" | "problems"> {
	const states = inForceDuring(sampled.states, range);
	// The one computer gives each core one task, so a machine whose cores are all busy is not overloaded.
	const loads = isOneComputer(plan) ? [] : sampled.loads;
	const nodes = findClients(plan).map((isClient, node) => ({
		isClient,
		changes: changesOf(node, { ...sampled, states, loads }, range),
	}));
	return { nodes, problems: problemsOf(states, range) };
}
