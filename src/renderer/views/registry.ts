/** Discovers service views and captions by file name, so adding one needs no registration. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { CaptionSource, ServiceView } from "./view.ts";

/** Sorted by path. */
function byFolder<Value>(modules: Readonly<Record<string, Value>>): ReadonlyMap<string, Value> {
	const sorted = Object.entries(modules).sort(([a], [b]) => (a < b ? -1 : 1));
	return new Map(sorted.map(([path, value]) => [path.split("/")[1] ?? "", value]));
}

export const viewsByName = byFolder(import.meta.glob<ServiceView>("./*/*.view.tsx", { eager: true, import: "view" }));

export const captionsByName = byFolder(
	import.meta.glob<CaptionSource>("./*/*.captions.ts", { eager: true, import: "captions" }),
);

const allViews = [...viewsByName.values()];

/** The views for services that run on at least one node of the plan. */
export function viewsForPlan(plan: Plan, views: readonly ServiceView[] = allViews): readonly ServiceView[] {
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	return views.filter(({ services }) => services.some((service) => usedServices.has(service)));
}

/** The caption sources for services that run on at least one node of the plan. */
export function captionsForPlan(plan: Plan): readonly CaptionSource[] {
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	return [...captionsByName.values()].filter(({ services }) => services.some((service) => usedServices.has(service)));
}
