/** Carries out what the armed tool does to a target. */

import type { Point } from "../../../../drawing/geometry/points.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "../actions/actions.ts";
import { rejectAtEnd } from "../actions/free-play-actions.ts";
import { type MenuAnchor, performAction } from "../actions/perform-action.ts";
import { targetName } from "../actions/targets.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { selectTool } from "../state/commands/tool.ts";
import type { RunController } from "../state/run-controller.ts";
import { isAtEnd } from "../state/run-state.ts";
import { effectOf, switchOnAction, toolContextOf } from "./tool-effect.ts";

export interface ToolHost {
	readonly app: AppController;
	readonly run: RunController;
	openMenu(menu: MenuAnchor): void;
}

export interface ToolUse {
	/** Null for a click on nothing. */
	readonly target: DrawnTarget | null;
	/** Screen position for a refusal or a menu. */
	readonly at: Point;
	readonly keepsTool: boolean;
}

/** A refused tool stays armed, so that the user can try another target. */
export async function applyTool({ app, run, openMenu }: ToolHost, { target, at, keepsTool }: ToolUse): Promise<void> {
	const { tool } = run.selection;
	if (tool.kind === "select") return;
	if (isAtEnd(run.state) && tool.kind !== "clock") return rejectAtEnd(app, run, at);
	const effect = effectOf(tool, target, toolContextOf(run.state));
	app.messages.clearRejection();
	const use = async (perform: () => unknown): Promise<void> => {
		if (!keepsTool) run.selection.arm(selectTool);
		run.terminal.setActive(true);
		await perform();
		// The command may have replaced the run: by a branch, or in the workbench by a repetition.
		const shownRun = app.state.current ?? app.state.workbenchRun;
		if (keepsTool && shownRun !== run) shownRun?.selection.arm(tool);
	};
	switch (effect.kind) {
		case "refusal":
			return app.showRejection(sentence(effect.text), at);
		case "pick":
			for (const node of effect.toggled) run.selection.togglePicked(node);
			return;
		case "clock":
			return run.selection.showClock(effect.node);
		case "repair":
			return use(() => run.command(effect.lines, at));
		case "linkMenu": {
			const actions = effect.listActions();
			if (actions.length === 0)
				return app.showRejection(sentence(strings.faultTools.refusals.hasNoLinks(targetName(run, effect.target))), at);
			// The tool stays armed while the menu is open, so that the drawing shows what each item would do.
			const onChoose = (action: Action): void => void use(() => performAction(app, run, effect.target, action, at));
			return openMenu({ target: effect.target, ...at, actions, onChoose });
		}
		case "action": {
			const { items: actions } = effect.action;
			if (actions !== undefined) return use(() => openMenu({ target: effect.target, ...at, actions }));
			return use(() => performAction(app, run, effect.target, effect.action, at));
		}
	}
}

/** What choosing a node does without a tool. @param at where a refusal is shown */
export function switchOnOrInspect({ app, run }: Pick<ToolHost, "app" | "run">, node: number, at: Point): void {
	const target = { kind: "node", node } as const;
	const switchOn = switchOnAction(target, toolContextOf(run.state));
	if (switchOn === undefined) run.selection.inspect(target);
	else void performAction(app, run, target, switchOn, at);
}
