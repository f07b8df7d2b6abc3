/** Chooses and orders the views or captions of a lab. Pure. */
import type { Plan } from "../plan/plan.ts";

/** Services that others are built on or operated with. Each is a lab's subject only without the ones before it. */
const supportingServices = ["db-server", "files-blocks", "shell", "store", "store-load", "balancer"];

/** For a view or captions that depend on settings, and not only on the services of a lab. */
export interface LabCondition {
	/** These labs have it, and open on it. */
	isSubjectOf?(plan: Plan): boolean;
	/** With `isSubjectOf`: the only other labs that have it, in the last place. */
	isExtraIn?(plan: Plan): boolean;
	/** With `isSubjectOf`: in those labs, it stands in for the other items of its services. */
	readonly isReplacement?: boolean;
}

type ServiceItem = LabCondition & { readonly services: readonly string[] };

/** Without those that the lab's subject replaces. */
export function withoutReplaced<Item extends ServiceItem>(plan: Plan, items: Iterable<Item>): readonly Item[] {
	const all = [...items];
	const replaced = all.flatMap((item) => (item.isReplacement && item.isSubjectOf?.(plan) ? item.services : []));
	return all.filter(
		({ isReplacement, services }) => isReplacement || !services.some((each) => replaced.includes(each)),
	);
}

/** Those for services that run on at least one node of the plan, the lab's own subject first. */
export function selectForPlan<Item extends ServiceItem>(plan: Plan, items: Iterable<Item>): readonly Item[] {
	const all = withoutReplaced(plan, items);
	const usedServices = new Set(plan.nodes.flatMap(({ services }) => services.map(({ service }) => service)));
	const rankOf = ({ services }: Item): number => supportingServices.findIndex((service) => services.includes(service));
	const ofServices = all
		.filter(({ isSubjectOf }) => isSubjectOf === undefined)
		.filter(({ services }) => services.some((service) => usedServices.has(service)))
		.sort((a, b) => rankOf(a) - rankOf(b));
	const subjects = all.filter((item) => item.isSubjectOf?.(plan));
	const extras = all.filter((item) => !subjects.includes(item) && item.isExtraIn?.(plan));
	return [...subjects, ...ofServices, ...extras];
}
