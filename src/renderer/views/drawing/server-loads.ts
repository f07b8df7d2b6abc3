/** View model for many web servers: the load and the queue of each, and their totals. Pure. */
import type { NodeStatusView, NodeView } from "../../../shared/events/snapshot.ts";
import type { Backlog } from "../../../shared/events/traffic.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { readNumber } from "../../../shared/view/values.ts";

/** Smaller clusters are drawn as individual nodes. */
const manyServersMin = 12;

export const hasManyServers = (plan: Plan): boolean => nodesWith(plan, "web-server").length >= manyServersMin;

export interface ServerLoad {
	readonly node: number;
	readonly name: string;
	readonly status: NodeStatusView;
	/** Null while it is unknown, or the server is not up. */
	readonly loadRatio: number | null;
	/** The requests that no worker has taken yet. */
	readonly waitingCount: number;
}

export interface ServerLoads {
	readonly servers: readonly ServerLoad[];
	readonly upCount: number;
	/** Mean over the servers that have a load; null if none has. */
	readonly loadPercent: number | null;
	readonly waitingCount: number;
}

export function computeServerLoads(
	plan: Plan,
	nodes: readonly Pick<NodeView, "status" | "hasRates" | "utilisationRatio">[],
	backlogs: readonly Pick<Backlog, "node" | "length">[] = [],
): ServerLoads {
	const backlogByNode = new Map(backlogs.map(({ node, length }) => [node, length]));
	const servers = instancesOf(plan, "web-server").flatMap(({ node, config }): readonly ServerLoad[] => {
		const [planned, view] = [plan.nodes[node], nodes[node]];
		if (planned === undefined || view === undefined) return [];
		const { status, hasRates, utilisationRatio } = view;
		const workerCount = readNumber(config, "concurrency") || planned.cores;
		// The backlogs can be a little older than the nodes.
		const backlog = isRunning(view) ? (backlogByNode.get(node) ?? 0) : 0;
		const waitingCount = Math.max(0, backlog - workerCount);
		return [{ node, name: planned.name, status, loadRatio: hasRates ? utilisationRatio : null, waitingCount }];
	});
	const loads = servers.flatMap(({ loadRatio }) => loadRatio ?? []);
	return {
		servers,
		upCount: servers.filter(isRunning).length,
		loadPercent: loads.length === 0 ? null : Math.round((100 * sumOf(loads)) / loads.length),
		waitingCount: sumOf(servers.map(({ waitingCount }) => waitingCount)),
	};
}

const isRunning = ({ status }: Pick<NodeView, "status">): boolean => status === "up" || status === "paused";
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
