/** Fault actions for the selected node or link, limited to those that lessons use. */

import { Hourglass } from "lucide-react";
import type { ReactElement } from "react";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ActionGlyph } from "../run/actions/ActionGlyph.tsx";
import { availableActions } from "../run/actions/ActionMenu.tsx";
import type { Action } from "../run/actions/actions.ts";
import { targetName } from "../run/actions/targets.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { useLesson } from "./context.ts";
import { focusSelected } from "./input-focus.ts";
import { singleClick } from "./single-click.ts";

const offeredActionIds = ["crash", "restart", "switchOn", "pause", "resume", "cut", "heal"];

export function ActionBar({ run }: { readonly run: RunController }): ReactElement {
	const lesson = useLesson();
	const selection = useStore(run.store, (state) => state.selection);
	useStore(run.store, (state) => state.listed);
	const target = selection?.kind === "node" || selection?.kind === "link" ? selection : null;
	const actions: readonly Action[] =
		target === null ? [] : availableActions(run, target).filter(({ id }) => offeredActionIds.includes(id));
	const act = (line: string): void => {
		// The action replaces its own button: "Crash" becomes "Restart".
		focusSelected();
		void lesson.command(line);
	};
	return (
		<p className="lesson-acts" role="status">
			{target === null ? (
				<span className="soft">{strings.lesson.selectToAct}</span>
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
