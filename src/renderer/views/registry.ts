/** Discovers service views by file name, so adding one needs no registration. */
import type { Plan } from "../../shared/plan.ts";
import type { ServiceView } from "./view.ts";

const modules = import.meta.glob<{ readonly view: ServiceView }>("./*/*.view.tsx", { eager: true });

/** Sorted by path. */
const allViews: readonly ServiceView[] = Object.keys(modules)
	.sort()
	.flatMap((path) => modules[path]?.view ?? []);

/** The views for services that run on at least one node of the plan. */
export function viewsOf(plan: Plan, views: readonly ServiceView[] = allViews): readonly ServiceView[] {
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	return views.filter(({ services }) => services.some((service) => usedServices.has(service)));
}
