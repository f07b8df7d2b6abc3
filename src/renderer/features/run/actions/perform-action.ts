/** The actions that a target offers now, and their effects. Menus, buttons and tools share them; nothing here renders. */

import type { Point } from "../../../../drawing/geometry/points.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { sentence } from "../../../strings/words.ts";
import { type DrawnTarget, isSelectable } from "../state/commands/tool.ts";
import type { RunController } from "../state/run-controller.ts";
import { type Action, clusterStateOf } from "./actions.ts";
import { commandOrOffer } from "./free-play-actions.ts";
import { menuOf } from "./target-menus.ts";
import { targetName } from "./targets.ts";

/** The target of an open menu and the menu's screen position. */
export interface MenuAnchor {
	readonly target: DrawnTarget;
	readonly x: number;
	readonly y: number;
	/** Replaces the target's own menu. */
	readonly actions?: readonly Action[];
	/** Replaces `performAction`. */
	onChoose?(action: Action): void;
}

export function availableActions(run: RunController, target: DrawnTarget): readonly Action[] {
	return menuOf(target, clusterStateOf(run.state), run.state.mode);
}

/** Search query for the target's events. */
function searchQueryFor(run: RunController, target: DrawnTarget): string {
	if (target.kind !== "message") return `node=${targetName(run, target)} `;
	const message = `${run.plan.nodes[target.flight.from]?.name}#${target.flight.sequence}`;
	return `${message} text~/${message}\\b/`;
}

/** Sends the action's command, or performs its UI effect. @param at screen position for a rejection */
export async function performAction(
	app: AppController,
	run: RunController,
	target: DrawnTarget,
	action: Action,
	at?: Point,
): Promise<void> {
	if (action.disabledReason !== undefined) {
		app.showRejection(sentence(action.disabledReason), at);
		return;
	}
	const lines = action.lines ?? action.line;
	if (lines !== undefined) {
		await commandOrOffer(app, run, lines, at);
		return;
	}
	switch (action.id) {
		case "inspect":
			if (action.link !== undefined) run.selection.inspect({ kind: "link", link: action.link });
			else if (isSelectable(target)) run.selection.inspect(target);
			return;
		case "clockTool":
			if (target.kind === "node") run.selection.showClock(target.node);
			return;
		case "trace":
			run.panels.setSearch(searchQueryFor(run, target));
			run.panels.showEvents("all");
			return;
		case "pickAll":
			if (target.kind === "group") run.selection.pick(target.group.nodes);
			return;
		default:
			app.openDialog({ kind: "palette", line: action.commandPrefix ?? "" });
	}
}
