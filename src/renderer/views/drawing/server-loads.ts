/** View model for a grid of web servers: individual and mean load. Pure. */
import { loadTone } from "../../../application/drawing/node-state.ts";
import type { NodeView } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServerCell } from "../../../shared/view/server-cell.ts";
import { strings } from "../../strings.ts";
import { lessonServersStrings as labels } from "./lesson-strings.ts";

/** Smaller clusters are drawn as individual nodes. */
const gridServersMin = 12;

const isWebServer = ({ services }: Plan["nodes"][number]): boolean =>
	services.some(({ service }) => service === "web-server");

export const hasManyServers = ({ nodes }: Plan): boolean => nodes.filter(isWebServer).length >= gridServersMin;

export interface ServerLoads {
	readonly cells: readonly ServerCell[];
	readonly upCount: number;
	/** Mean over the servers that have a load. */
	readonly loadPercent: number;
}

export function computeServerLoads(
	plan: Plan,
	nodes: readonly Pick<NodeView, "status" | "hasRates" | "utilisationRatio">[],
): ServerLoads {
	const servers = plan.nodes.flatMap((plannedNode, node) => {
		const view = nodes[node];
		return view !== undefined && isWebServer(plannedNode) ? [{ ...view, name: plannedNode.name }] : [];
	});
	const liveServers = servers.filter(({ status }) => status === "up" || status === "paused");
	const measuredServers = servers.filter(({ hasRates }) => hasRates);
	const meanLoad =
		measuredServers.reduce((sum, { utilisationRatio }) => sum + utilisationRatio, 0) /
		Math.max(1, measuredServers.length);
	return {
		upCount: liveServers.length,
		loadPercent: Math.round(meanLoad * 100),
		cells: servers.map(({ name, status, hasRates, utilisationRatio: ratio }): ServerCell => {
			if (status === "off") return { name, tone: "quiet", fillRatio: 0, icon: null, text: strings.nodeStates.off };
			if (status === "down" || status === "booting")
				return { name, tone: "bad", fillRatio: 0, icon: "down", text: strings.nodeStates[status] };
			return {
				name,
				tone: loadTone(ratio),
				fillRatio: ratio,
				icon: null,
				text: hasRates ? labels.serverLoad(Math.round(ratio * 100)) : strings.nodeStates[status],
			};
		}),
	};
}
