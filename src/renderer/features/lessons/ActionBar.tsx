/** Fault actions for the selected node or link, limited to those that lessons use. */

import { Hourglass } from "lucide-react";
import type { ReactElement } from "react";
import { computerOf } from "../../../shared/view/computer-parts.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ActionGlyph } from "../run/actions/ActionGlyph.tsx";
import { type Action, clusterStateOf, flattenActions } from "../run/actions/actions.ts";
import { groupActions } from "../run/actions/menus.ts";
import { availableActions } from "../run/actions/perform-action.ts";
import { targetName } from "../run/actions/targets.ts";
import type { DrawnTarget } from "../run/state/commands/tool.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { useLesson } from "./context.ts";
import { focusSelected } from "./input-focus.ts";
import { singleClick } from "./single-click.ts";

const offeredActionIds = ["crash", "restart", "switchOn", "pause", "resume", "cut", "heal"];
const speedActionIds = ["slow10", "fast"];

/** The machines of the one computer can also be slowed down, and its spares are switched on together. */
function offeredActions(run: RunController, target: DrawnTarget): readonly Action[] {
	const { plan, view } = clusterStateOf(run.state);
	const actions = availableActions(run, target);
	const faults = actions.filter(({ id }) => offeredActionIds.includes(id));
	const machines = computerOf(plan)?.machines.map(({ node }) => node) ?? [];
	if (target.kind !== "node" || !machines.includes(target.node)) return faults;
	const spares = machines.filter((node) => view.nodes[node]?.status === "off");
	if (spares.includes(target.node)) return groupActions(plan, spares, view.nodes).filter(({ id }) => id === "switchOn");
	return [...faults, ...flattenActions(actions).filter(({ id }) => speedActionIds.includes(id))];
}

export function ActionBar({ run }: { readonly run: RunController }): ReactElement {
	const lesson = useLesson();
	const selection = useStore(run.store, (state) => state.selection);
	useStore(run.store, (state) => state.listed);
	const target = selection?.kind === "node" || selection?.kind === "link" ? selection : null;
	const actions = target === null ? [] : offeredActions(run, target);
	const act = (line: string): void => {
		// The action replaces its own button: "Crash" becomes "Restart".
		focusSelected();
		void lesson.command(line);
	};
	return (
		<p className="lesson-acts" role="status">
			{target === null ? (
				<span className="soft">
					{computerOf(run.plan) === undefined ? strings.lesson.selectToAct : strings.lesson.selectMachine}
				</span>
			) : (
				<strong>{strings.lesson.drawing.selected(targetName(run, target))}</strong>
			)}
			{actions.map(({ id, label, icon, line, disabledReason }) => (
				<button
					key={id}
					type="button"
					className="button"
					aria-disabled={disabledReason !== undefined}
					title={disabledReason}
					onClick={singleClick(() => line !== undefined && disabledReason === undefined && act(line))}
				>
					<ActionGlyph icon={icon} /> {label}
				</button>
			))}
			<button type="button" className="button lesson-wait" onClick={() => void lesson.command()}>
				<Hourglass aria-hidden="true" /> {strings.lesson.wait}
			</button>
		</p>
	);
}
