/** Tells a view which nodes the network lets talk to each other. Pure. */
import { planIndexOf } from "../plan/plan-index.ts";
import { Routes } from "../projection/routes.ts";
import type { ViewProps } from "./view.ts";

/** Whether the network keeps a request or its reply from passing between two nodes. Ignores their status. */
export type IsSeparated = (a: number, b: number) => boolean;

export function findSeparations({ plan, cluster }: Pick<ViewProps, "plan" | "cluster">): IsSeparated {
	const isIntact =
		cluster?.partition === null &&
		cluster.links.every(({ forward, backward }) => forward === "up" && backward === "up");
	if (cluster === undefined || isIntact) return () => false;
	const routes = new Routes(plan, cluster);
	const { linkBetween } = planIndexOf(plan);
	const isOpen = (from: number, to: number): boolean => {
		const link = linkBetween(from, to) ?? -1;
		return cluster.links[link]?.[plan.links[link]?.a === from ? "forward" : "backward"] === "up";
	};
	const delivers = (from: number, to: number): boolean => {
		const route = routes.between(from, to);
		return route.length > 0 && route.slice(1).every((vertex, hop) => isOpen(route[hop] as number, vertex));
	};
	return (a, b) => a !== b && !(delivers(a, b) && delivers(b, a));
}
