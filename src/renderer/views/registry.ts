/** Discovers service views by file name, so adding one needs no registration. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { ServiceView } from "./view.ts";

const modules = import.meta.glob<{ readonly view: ServiceView }>("./*/*.view.tsx", { eager: true });

/** All views by folder name, sorted by path. */
export const viewsByName: ReadonlyMap<string, ServiceView> = new Map(
	Object.entries(modules)
		.sort(([a], [b]) => (a < b ? -1 : 1))
		.map(([path, { view }]) => [path.split("/")[1] ?? "", view]),
);

const allViews = [...viewsByName.values()];

/** The views for services that run on at least one node of the plan. */
export function viewsForPlan(plan: Plan, views: readonly ServiceView[] = allViews): readonly ServiceView[] {
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	return views.filter(({ services }) => services.some((service) => usedServices.has(service)));
}
