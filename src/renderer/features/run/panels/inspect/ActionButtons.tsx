/** Buttons for the inspected item's first actions, and a menu button for all of them. */
import { MoreHorizontal } from "lucide-react";
import { type ReactElement, useState } from "react";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import { useApp, useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { ActionGlyph } from "../../actions/ActionGlyph.tsx";
import { ActionMenu } from "../../actions/ActionMenu.tsx";
import { availableActions, type MenuAnchor, performAction } from "../../actions/perform-action.ts";
import { targetName } from "../../actions/targets.ts";
import type { Target } from "../../state/run-state.ts";

const buttonsMax = 3;

function pointBelow(element: HTMLElement): Point {
	const { x, bottom } = element.getBoundingClientRect();
	return { x, y: bottom };
}

export function ActionButtons({ target }: { readonly target: Target }): ReactElement {
	const app = useApp();
	const run = useRun();
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	// Re-render when the target's state, and thus its actions, change.
	useRunState((state) =>
		target.kind === "node"
			? state.listed?.view.nodes[target.node]?.status
			: target.kind === "link"
				? state.listed?.view.links[target.link]
				: null,
	);
	useRunState((state) => (target.kind === "node" ? state.listed?.view.nodes[target.node]?.factorMilli : null));
	useRunState((state) =>
		target.kind === "node" ? JSON.stringify(state.listed?.view.nodes[target.node]?.faults) : null,
	);
	const menuLabel = strings.actions.menu(targetName(run, target));
	return (
		<div className="inspect-actions">
			{availableActions(run, target)
				.map((action) => action.items?.[0] ?? action)
				.filter(({ id }) => id !== "inspect")
				.slice(0, buttonsMax)
				.map((action) => (
					<button
						key={action.id}
						type="button"
						className="button"
						// Stays clickable, so that a click can show the reason.
						aria-disabled={action.disabledReason !== undefined}
						title={action.disabledReason}
						onClick={(event) => void performAction(app, run, target, action, pointBelow(event.currentTarget))}
					>
						<ActionGlyph icon={action.icon} /> {action.label}
						{action.key !== undefined && (
							<span className="tool-key" aria-hidden="true">
								<kbd>{action.key}</kbd>
							</span>
						)}
					</button>
				))}
			<button
				type="button"
				className="button"
				aria-haspopup="menu"
				title={menuLabel}
				onClick={(event) => setMenu({ target, ...pointBelow(event.currentTarget) })}
			>
				<MoreHorizontal aria-hidden="true" /> {strings.explore.more}
			</button>
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</div>
	);
}
