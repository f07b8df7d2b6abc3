/** Helpers for outlines: finds the nodes of a plan by their services and settings. Pure. */
import type { PlainValue } from "../codec.ts";
import type { Plan } from "../plan/plan.ts";
import { selectsNode } from "../plan/plan-index.ts";
import type { NodeGroup } from "./outline.ts";

export interface Instance {
	readonly node: number;
	/** As written in the lab, so without defaults. */
	readonly config: PlainValue;
}

export function instancesOf({ nodes }: Plan, service: string): readonly Instance[] {
	return nodes.flatMap(({ services }, node) => {
		const used = services.find((each) => each.service === service);
		return used === undefined ? [] : [{ node, config: used.config }];
	});
}

/** The nodes that run any of the services, ascending. */
export function nodesWith({ nodes }: Plan, ...wanted: readonly string[]): readonly number[] {
	return nodes.flatMap(({ services }, node) =>
		services.some(({ service }) => wanted.includes(service)) ? [node] : [],
	);
}

export const runsAny = (plan: Plan, ...services: readonly string[]): boolean => nodesWith(plan, ...services).length > 0;

/** @param targets names, patterns or roles, as in a setting such as `servers` */
export function selectNodes({ nodes }: Plan, targets: readonly string[]): readonly number[] {
	return nodes.flatMap((each, node) => (targets.some((target) => selectsNode(target, each)) ? [node] : []));
}

/** Folds the nodes that run nothing but these services. Empty if there are none. */
export function foldServices(
	plan: Plan,
	services: readonly string[],
	words: Pick<NodeGroup, "title" | "name">,
): readonly NodeGroup[] {
	const nodes = nodesWith(plan, ...services).filter((node) =>
		plan.nodes[node]?.services.every(({ service }) => services.includes(service)),
	);
	return nodes.length === 0 ? [] : [{ id: `service:${services[0]}`, ...words, nodes, isFolded: true }];
}
