/**
 * Context menu of a node, link, message or group. Performs the chosen action and shows a rejection where the menu was
 * opened.
 */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronRight } from "lucide-react";
import { Fragment, type ReactElement } from "react";
import { createPortal } from "react-dom";
import { messageLabel } from "../../../../shared/events/program-messages.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { returnFocus } from "../../../parts/focus.ts";
import { useStore } from "../../../state/store.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { Point, Target } from "../state/run-state.ts";
import { ActionGlyph } from "./ActionGlyph.tsx";
import type { Action } from "./actions.ts";
import { groupActions, linkActions, messageActions, nodeActions } from "./menus.ts";

export interface GroupTarget {
	readonly kind: "group";
	readonly name: string;
	readonly nodes: readonly number[];
}

export type ActionTarget = Target | GroupTarget;

/** The target of an open menu and the menu's screen position. */
export interface MenuAnchor {
	readonly target: ActionTarget;
	readonly x: number;
	readonly y: number;
}

export function regionTarget({ plan }: RunController, region: number): GroupTarget {
	const nodes = plan.nodes.flatMap((node, index) => (node.region === region ? [index] : []));
	return { kind: "group", name: strings.groups.region(plan.regions[region] ?? ""), nodes };
}

export function availableActions(run: RunController, target: ActionTarget): readonly Action[] {
	const { shown, picked } = run.state;
	switch (target.kind) {
		case "node":
			return nodeActions(run.plan, target.node, shown?.view.nodes[target.node], picked.has(target.node));
		case "link":
			return linkActions(run.plan, target.link, shown?.view.links[target.link]);
		case "message":
			return messageActions(run.plan, target.flight);
		case "group":
			return groupActions(run.plan, target.nodes, shown?.view.nodes ?? {});
	}
}

export function targetName(run: RunController, target: ActionTarget): string {
	const { plan } = run;
	switch (target.kind) {
		case "node":
			return plan.nodes[target.node]?.name ?? "";
		case "link": {
			const link = plan.links[target.link];
			const names = planIndexOf(plan).vertexNames;
			return link === undefined ? "" : `${names[link.a]} — ${names[link.b]}`;
		}
		case "message": {
			const { from, to, sequence, copy } = target.flight;
			const labels = strings.topology;
			return labels.messageName(
				labels.messageNumber(messageLabel(target.flight, plan) ?? "?", sequence, copy),
				plan.nodes[from]?.name ?? "?",
				plan.nodes[to]?.name ?? "?",
			);
		}
		case "group":
			return target.name;
	}
}

/** Search query for the target's events. */
function searchQueryFor(run: RunController, target: ActionTarget): string {
	if (target.kind !== "message") return `node=${targetName(run, target)} `;
	const message = `${run.plan.nodes[target.flight.from]?.name}#${target.flight.sequence}`;
	return `${message} text~/${message}\\b/`;
}

/** Sends the action's command, or performs its UI effect. @param at screen position for a rejection */
export function performAction(
	app: AppController,
	run: RunController,
	target: ActionTarget,
	action: Action,
	at?: Point,
): void {
	if (action.disabledReason !== undefined) {
		app.showRejection(sentence(action.disabledReason), at);
		return;
	}
	if (action.line !== undefined) {
		void run.command(action.line, at);
		return;
	}
	switch (action.id) {
		case "inspect":
			if (target.kind !== "group") run.selection.inspect(target);
			return;
		case "trace":
			run.panels.setSearch(searchQueryFor(run, target));
			run.panels.setSide("events");
			return;
		case "pick":
			if (target.kind === "node") run.selection.togglePicked(target.node);
			return;
		case "pickAll":
			if (target.kind === "group") run.selection.pick(target.nodes);
			return;
		default:
			app.openDialog({ kind: "palette", line: action.commandPrefix ?? "" });
	}
}

interface ActionMenuProps {
	readonly app: AppController;
	readonly run: RunController;
	readonly menu: MenuAnchor | null;
	readonly onClose: () => void;
}

/** Stays mounted while closed, so that opening it by keyboard focuses the first item. */
export function ActionMenu({ app, run, menu, onClose }: ActionMenuProps): ReactElement {
	// Re-render while open: a state change can enable or disable actions.
	useStore(run.store, (state) => (menu === null ? null : state.listed));
	const restoreFocus = (event: Event): void => {
		event.preventDefault();
		// If the action opened a dialog, the dialog keeps the focus.
		if (app.state.dialog === null) returnFocus();
	};
	return (
		<Menu.Root open={menu !== null} modal={false} onOpenChange={(isOpen) => !isOpen && onClose()}>
			{createPortal(
				<Menu.Trigger asChild>
					<span
						aria-hidden="true"
						style={{ position: "fixed", left: menu?.x ?? 0, top: menu?.y ?? 0, width: 1, height: 1 }}
					/>
				</Menu.Trigger>,
				document.body, // a panel may be a containing block for fixed elements
			)}
			{menu !== null && (
				<Menu.Portal>
					<Menu.Content
						className="menu"
						side="right"
						align="start"
						collisionPadding={8}
						aria-label={targetName(run, menu.target)}
						onCloseAutoFocus={restoreFocus}
					>
						<Menu.Label className="menu-label label">{targetName(run, menu.target)}</Menu.Label>
						<Items
							actions={availableActions(run, menu.target)}
							onChoose={(action) => performAction(app, run, menu.target, action, menu)}
						/>
					</Menu.Content>
				</Menu.Portal>
			)}
		</Menu.Root>
	);
}

/** A disabled action stays focusable and shows its reason; selecting it does nothing. */
function Item({
	action,
	onChoose,
}: {
	readonly action: Action;
	readonly onChoose: (action: Action) => void;
}): ReactElement {
	const { icon, label, key, disabledReason } = action;
	const onSelect = (event: Event): void => {
		if (disabledReason === undefined) onChoose(action);
		else event.preventDefault();
	};
	return (
		<Menu.Item className="menu-item" aria-disabled={disabledReason !== undefined} onSelect={onSelect}>
			<ActionGlyph icon={icon} />
			<span>
				{label}
				{disabledReason !== undefined && <small className="menu-why">{disabledReason}</small>}
			</span>
			{key && disabledReason === undefined && <kbd>{key}</kbd>}
		</Menu.Item>
	);
}

function Items({
	actions,
	onChoose,
}: {
	readonly actions: readonly Action[];
	readonly onChoose: (action: Action) => void;
}): ReactElement {
	return (
		<>
			{actions.map((action) => (
				<Fragment key={action.id}>
					{action.hasSeparator && <Menu.Separator className="menu-line" />}
					{action.items === undefined ? (
						<Item action={action} onChoose={onChoose} />
					) : (
						<Menu.Sub>
							<Menu.SubTrigger className="menu-item">
								<ActionGlyph icon={action.icon} />
								{action.label}
								<ChevronRight className="menu-more" size={16} aria-hidden="true" />
							</Menu.SubTrigger>
							<Menu.Portal>
								<Menu.SubContent className="menu" collisionPadding={8} aria-label={action.label}>
									<Items actions={action.items} onChoose={onChoose} />
								</Menu.SubContent>
							</Menu.Portal>
						</Menu.Sub>
					)}
				</Fragment>
			))}
		</>
	);
}
