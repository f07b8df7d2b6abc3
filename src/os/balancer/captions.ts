/** Captions for a balancer and its servers: which of them it believes to be up. Pure. */

import type { ServerBelief } from "../../shared/events/snapshot.ts";
import { bad, plain, warning } from "../../shared/view/captions.ts";
import type { Caption, CaptionSource } from "../../shared/view/view.ts";

export { profiles } from "./profile.ts";

const labels = {
	believedUp: "believed up",
	believedDown: "believed down",
	noneUp: "believes none is up",
	someUp: (count: number) => `believes ${count} ${count === 1 ? "is" : "are"} up`,
} as const;

const uncaptionedServices = new Set(["web-server", "balancer"]);

export const captions: CaptionSource = {
	services: ["balancer"],
	factNames: [],
	read({ plan, cluster }) {
		const nodes = cluster?.nodes ?? [];
		const allBeliefs = nodes.flatMap(({ beliefs = [] }) => beliefs);
		const byNode = new Map<number, Caption>();
		const whileStopped = new Map<number, Caption>();
		for (const [server, beliefs] of Map.groupBy(allBeliefs, (belief) => belief.server)) {
			const caption = describeServer(beliefs);
			const { status, drain } = nodes[server] ?? {};
			// A caption would replace the word "draining", and has no room after "starting".
			if (caption === null || drain !== undefined || status === "booting") continue;
			// A warning would replace the caption of the server's own service, such as its number of carts.
			const mayWarn = plan.nodes[server]?.services.every(({ service }) => uncaptionedServices.has(service));
			if (status === "up") byNode.set(server, mayWarn ? caption : plain(caption.text));
			else whileStopped.set(server, bad(caption.text));
		}
		// A balancer in a lower tier is also a server.
		for (const [node, { beliefs }] of nodes.entries())
			if (beliefs !== undefined && byNode.get(node)?.tone !== "warning") byNode.set(node, describeBalancer(beliefs));
		return { byNode, whileStopped };
	},
};

/** Null if its balancers disagree, or drain it. */
function describeServer(beliefs: readonly ServerBelief[]): Caption | null {
	if (beliefs.every(({ state }) => state === "up")) return plain(labels.believedUp);
	return beliefs.every(({ state }) => state === "down") ? warning(labels.believedDown) : null;
}

function describeBalancer(beliefs: readonly ServerBelief[]): Caption {
	const upCount = beliefs.filter(({ state }) => state === "up").length;
	return upCount === 0 ? warning(labels.noneUp) : plain(labels.someUp(upCount));
}
