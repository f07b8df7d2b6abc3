/** The tools under "More": every command in the context menus of a healthy cluster that has no button. Pure. */
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "../actions/actions.ts";
import { linkActions, messageActions, nodeActions } from "../actions/menus.ts";
import { type ActionTool, barTools } from "../state/commands/tool.ts";

export type MoreTools = { readonly [section in "node" | "disk" | "link" | "message"]: readonly ActionTool[] };

/** The submenu whose items are tools of their own. */
export const diskMenuId = "diskMenu";

/** One node of each type, because a lab can have thousands and their menus differ only by type. */
function sampleNodes({ nodes }: Plan): readonly number[] {
	const types = nodes.map(({ role, services, disk }) => [role, disk.drives, services.map(({ service }) => service)]);
	return [...new Map(types.map((type, node) => [JSON.stringify(type), node])).values()];
}

function toTools(target: ActionTool["target"], actions: readonly Action[]): readonly ActionTool[] {
	const tools = new Map<string, ActionTool>();
	for (const { id, label, icon, key, items, commandKind } of actions) {
		const isCommand = commandKind !== undefined || items !== undefined;
		const hasButton = barTools.some((tool) => tool.kind === "action" && tool.actionId === id);
		if (!isCommand || hasButton || id === diskMenuId) continue;
		const fullLabel = items === undefined ? label : strings.faultTools.withChoices(label);
		tools.set(id, { kind: "action", target, actionId: id, label: fullLabel, icon, key: key ?? items?.[0]?.key });
	}
	return [...tools.values()];
}

export function moreTools(plan: Plan): MoreTools {
	const ofNodes = sampleNodes(plan).flatMap((node) => nodeActions(plan, node, undefined, false));
	const ofDisks = ofNodes.flatMap(({ id, items = [] }) => (id === diskMenuId ? items : []));
	return {
		node: toTools("node", ofNodes),
		disk: toTools("node", ofDisks),
		link: plan.links.length === 0 ? [] : toTools("link", linkActions(plan, 0, undefined)),
		message: toTools("message", messageActions(plan, { from: 0, sequence: 0, lostUs: null })),
	};
}
