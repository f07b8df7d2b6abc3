/**
 * Finds the nodes that a lab has only for another setting: the helpers of a failover pair that its guard never asks.
 * src/os/pair/unused-nodes.test.ts compares it with the runs. Pure.
 */
import { writtenWords } from "../../shared/command/written-line.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { Plan } from "../../shared/plan/plan.ts";

const guardsByHelper: ReadonlyMap<string, readonly string[]> = new Map([
	["pair-witness", ["quorum", "lease"]],
	["power-switch", ["stonith"]],
	["bmc", ["stonith"]],
]);

/** A node that the scenario names counts as used, so that its faults can be seen. */
export function findUnusedNodes({ nodes, story }: Pick<Plan, "nodes" | "story">): ReadonlySet<number> {
	const server = nodes.flatMap(({ services }) => services).find(({ service }) => service === "pair");
	if (server === undefined) return new Set();
	const guard = String(asMap(server.config).guard);
	const named = new Set(story.flatMap(({ line }) => writtenWords(line)));
	const isIdle = ({ service }: { readonly service: string }): boolean =>
		guardsByHelper.get(service)?.includes(guard) === false;
	return new Set(
		nodes.flatMap(({ name, services }, node) =>
			services.length > 0 && services.every(isIdle) && !named.has(name) ? [node] : [],
		),
	);
}
