/** Hook for a drawing in which hiding the nodes of one service conceals only what they hold. */
import { useMemo } from "react";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { DrawingProps } from "../service-view.ts";

/** @returns `hide` without the patterns that match a node with the service, and whether there were any */
export function useConcealed(
	{ run: { plan }, hide }: DrawingProps,
	service: string,
): { readonly hide: readonly string[]; readonly isConcealed: boolean } {
	return useMemo(() => {
		const { nodesMatching } = planIndexOf(plan);
		const kept = nodesWith(plan, service);
		const others = hide.filter((pattern) => !nodesMatching(pattern).some((node) => kept.includes(node)));
		return { hide: others, isConcealed: others.length < hide.length };
	}, [plan, hide, service]);
}
