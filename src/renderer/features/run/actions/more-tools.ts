/** The tools under "More": the common faults that have no button. The menus of nodes and links have all. Pure. */
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { ActionTool } from "../state/commands/tool.ts";
import type { Action } from "./actions.ts";
import { linkActions, nodeActions } from "./menus.ts";

type ToolTarget = ActionTool["target"];

const actionIds = { node: ["pause", "slowMenu", "isolate"], link: ["hold", "latencyMenu", "lossMenu"] };

function toTools(target: ToolTarget, actions: readonly Action[]): readonly ActionTool[] {
	return actionIds[target]
		.flatMap((wanted) => actions.filter(({ id }) => id === wanted))
		.map(({ id, label, icon, key, items }) => ({
			kind: "action",
			target,
			actionId: id,
			label: items === undefined ? label : strings.faultTools.withChoices(label),
			icon,
			key: key ?? items?.[0]?.key,
		}));
}

export function moreTools(plan: Plan): { readonly [target in ToolTarget]: readonly ActionTool[] } {
	return {
		node: toTools("node", nodeActions(plan, 0, undefined)),
		link: plan.links.length === 0 ? [] : toTools("link", linkActions(plan, 0, undefined)),
	};
}
