/** Merges the outlines of a lab's services with its regions and its own hints. Pure. */
import type { Plan } from "../../shared/plan/plan.ts";
import type { LabOutline, NodeGroup } from "../../shared/view/outline.ts";
import { selectForPlan } from "../../shared/view/select-for-plan.ts";
import type { CaptionSource } from "../../shared/view/view.ts";

function regionGroups({ regions, nodes }: Plan): readonly NodeGroup[] {
	return regions.flatMap((name, region) => {
		const members = [...nodes.keys()].filter((node) => nodes[node]?.region === region);
		const title = name.charAt(0).toUpperCase() + name.slice(1);
		const group = { id: `region:${name}`, title, name: title, nodes: members, isFolded: false, region };
		return members.length === 0 ? [] : [group];
	});
}

export function outlineLab(plan: Plan, sources: ReadonlyMap<string, CaptionSource>): LabOutline {
	const parts = selectForPlan(plan, sources.values()).flatMap((source) => source.outline?.(plan) ?? []);
	return {
		groups: [...parts.flatMap(({ groups = [] }) => groups), ...regionGroups(plan)],
		places: parts.flatMap(({ places = [] }) => places),
		calls: parts.flatMap(({ calls = [] }) => calls),
		peers: parts.flatMap(({ peers = [] }) => peers),
		routineNames: parts.flatMap(({ routineNames = [] }) => routineNames),
		usualRate: Math.max(0, ...parts.map(({ usualRate = 0 }) => usualRate)),
	};
}
