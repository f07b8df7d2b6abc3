/** Buttons for the inspected item's first actions, and a menu button for all of them. */
import { MoreHorizontal } from "lucide-react";
import { type ReactElement, useCallback, useState } from "react";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import { useApp, useRun } from "../../../../parts/context.ts";
import { useDerived } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { ActionGlyph } from "../../actions/ActionGlyph.tsx";
import { ActionMenu } from "../../actions/ActionMenu.tsx";
import { type Action, clusterStateOf } from "../../actions/actions.ts";
import { availableActions, type MenuAnchor, performAction } from "../../actions/perform-action.ts";
import { repairLines, repairsAt } from "../../actions/repairs.ts";
import { targetName } from "../../actions/targets.ts";
import type { RunController } from "../../state/run-controller.ts";
import type { Target } from "../../state/run-state.ts";

const buttonsMax = 2;
const traceAction: Action = { id: "trace", label: strings.actions.trace, icon: "events" };

/** A node offers to end its faults, or else its menu's first action. */
function firstActions(run: RunController, target: Target): readonly Action[] {
	const actions = availableActions(run, target)
		.map((action) => action.items?.[0] ?? action)
		.filter(({ id }) => id !== "inspect");
	if (target.kind !== "node") return actions.slice(0, buttonsMax);
	const lines = repairLines(repairsAt(target, clusterStateOf(run.state)), run.plan);
	const repair: Action = { id: "repair", label: strings.faultTools.repair, icon: "repair", lines };
	return [...(lines.length > 0 ? [repair] : actions.slice(0, 1)), traceAction];
}

function pointBelow(element: HTMLElement): Point {
	const { x, bottom } = element.getBoundingClientRect();
	return { x, y: bottom };
}

export function ActionButtons({ target }: { readonly target: Target }): ReactElement {
	const app = useApp();
	const run = useRun();
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const actions = useDerived(
		run.store,
		(state) => state.listed,
		useCallback(() => firstActions(run, target), [run, target]),
	);
	const menuLabel = strings.actions.menu(targetName(run, target));
	return (
		<div className="inspect-actions">
			{actions.map((action, position) => (
				<button
					// biome-ignore lint/suspicious/noArrayIndexKey: the focus stays when Crash becomes Repair
					key={position}
					type="button"
					className="button"
					// Stays clickable, so that a click can show the reason.
					aria-disabled={action.disabledReason !== undefined}
					title={action.disabledReason}
					onClick={(event) => void performAction(app, run, target, action, pointBelow(event.currentTarget))}
				>
					<ActionGlyph icon={action.icon} /> {action.label}
				</button>
			))}
			<button
				type="button"
				className="button"
				aria-haspopup="menu"
				title={menuLabel}
				onClick={(event) => setMenu({ target, ...pointBelow(event.currentTarget) })}
			>
				<MoreHorizontal aria-hidden="true" /> {strings.inspect.moreActions}
			</button>
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</div>
	);
}
