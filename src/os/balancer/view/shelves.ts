/** The verdict of a balancer's health checks on each server, if those checks also test the server's dependencies. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { instancesOf, selectNodes } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readNames, readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { balancerDefaults } from "../fact-names.ts";

const labels = {
	title: "Health checks",
	noun: ["checked server", "checked servers"],
	legends: { up: "counts as healthy", down: "failed its health checks", draining: "is draining" },
} as const;

const slotsMax = 4;
const states = { up: "held", down: "bad", draining: "moved" } as const;

/** Only a deep check fails on a server that is running and in reach, which nothing else in the drawing would explain. */
function listBalancers(plan: Plan): readonly { readonly node: number; readonly servers: readonly number[] }[] {
	const deep = instancesOf(plan, "web-server").filter(({ config }) => readString(config, "healthCheck") === "deep");
	return instancesOf(plan, "balancer").flatMap(({ node, config }) => {
		const servers = selectNodes(plan, readNames(config, "servers", balancerDefaults.servers));
		return deep.some((server) => servers.includes(server.node)) ? [{ node, servers }] : [];
	});
}

export function placeChecks(plan: Plan): readonly ShelfPlace[] {
	return listBalancers(plan).map(({ node, servers }) => ({
		id: placeId("health", node),
		owner: "node",
		nodes: [node],
		slots: Math.min(slotsMax, servers.length),
		sample: servers.map((server) => plan.nodes[server]?.name ?? "").reduce((a, b) => (b.length >= a.length ? b : a)),
		title: labels.title,
		noun: labels.noun,
		countsMissing: true,
	}));
}

export function readChecks({ plan, cluster }: CaptionProps): readonly Shelf[] {
	return listBalancers(plan).map(({ node, servers }) => {
		const beliefs = new Map(cluster?.nodes[node]?.beliefs?.map(({ server, state }) => [server, state]));
		const tokens = servers.flatMap((server, slot): readonly Token[] => {
			const belief = beliefs.get(server);
			if (belief === undefined) return [];
			const text = plan.nodes[server]?.name ?? "";
			const legend = labels.legends[belief];
			return [{ slot, text, state: states[belief], legend, description: `${text} ${legend}`, event: undefined }];
		});
		return { place: placeId("health", node), tokens };
	});
}
