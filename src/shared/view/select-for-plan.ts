/** Chooses and orders the views or captions of a lab. Pure. */
import type { Plan } from "../plan/plan.ts";

/** Services that others are built on or operated with. Each is a lab's subject only without the ones before it. */
const supportingServices = ["files-blocks", "shell", "store", "store-load", "balancer"];

/** Those for services that run on at least one node of the plan, the lab's own subject first. */
export function selectForPlan<Item extends { readonly services: readonly string[] }>(
	plan: Plan,
	items: Iterable<Item>,
): readonly Item[] {
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const rankOf = ({ services }: Item): number => supportingServices.findIndex((service) => services.includes(service));
	return [...items]
		.filter(({ services }) => services.some((service) => usedServices.has(service)))
		.sort((a, b) => rankOf(a) - rankOf(b));
}
