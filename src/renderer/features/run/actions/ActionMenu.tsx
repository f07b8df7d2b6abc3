/**
 * Context menu of a node, link, message, group or partition. Performs the chosen action and shows a rejection where the
 * menu was opened.
 */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { MessageSquarePlus } from "lucide-react";
import { Fragment, type ReactElement, useRef } from "react";
import { createPortal } from "react-dom";
import type { AppController } from "../../../app/app-controller.ts";
import { returnFocus } from "../../../parts/focus.ts";
import { MenuItem, MenuLine, Submenu } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import { type DrawnTarget, isSelectable } from "../state/commands/tool.ts";
import type { RunController } from "../state/run-controller.ts";
import type { Point } from "../state/run-state.ts";
import { ActionGlyph } from "./ActionGlyph.tsx";
import { type Action, clusterStateOf } from "./actions.ts";
import { commandOrOffer } from "./free-play-actions.ts";
import { menuOf } from "./target-menus.ts";
import { targetName } from "./targets.ts";
import { writeNote } from "./write-note.ts";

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
	const actions = menuOf(target, clusterStateOf(run.state));
	return run.sharedRange === null ? actions : withoutPanels(run, actions);
}

/** A comparison has no side panel. An item that would inspect a link lists that link's actions instead. */
function withoutPanels(run: RunController, actions: readonly Action[]): readonly Action[] {
	return actions.flatMap((action) => {
		const { id, link, items } = action;
		if (id === "inspect" && link !== undefined)
			return { ...action, items: availableActions(run, { kind: "link", link }) };
		if (id === "inspect" || id === "trace") return [];
		return items === undefined ? action : { ...action, items: withoutPanels(run, items) };
	});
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
			run.panels.setSide("events");
			return;
		case "pick":
			if (target.kind === "node") run.selection.togglePicked(target.node);
			return;
		case "pickAll":
			if (target.kind === "group") run.selection.pick(target.group.nodes);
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
	// A lesson, the workbench and a comparison have no panel for notes.
	const noteTarget = app.state.current === run && run.sharedRange === null ? menu?.target : undefined;
	const hasAimed = useRef(false);
	const aimAtLink = (link: number | undefined): void => {
		if (link === undefined && !hasAimed.current) return;
		hasAimed.current = link !== undefined;
		run.selection.tools.set({ aim: link === undefined ? null : { kind: "link", link } });
	};
	const restoreFocus = (event: Event): void => {
		event.preventDefault();
		aimAtLink(undefined);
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
						<ActionItems
							actions={menu.actions ?? availableActions(run, menu.target)}
							onChoose={menu.onChoose ?? ((action) => void performAction(app, run, menu.target, action, menu))}
							onPoint={aimAtLink}
						/>
						{noteTarget?.kind === "node" && (
							<MenuItem
								label={strings.notes.newHere}
								icon={<MessageSquarePlus size={16} aria-hidden="true" />}
								shortcut="o"
								onSelect={() => {
									void run.selection.select(noteTarget);
									writeNote(run);
								}}
							/>
						)}
					</Menu.Content>
				</Menu.Portal>
			)}
		</Menu.Root>
	);
}

interface ActionItemsProps {
	readonly actions: readonly Action[];
	readonly onChoose: (action: Action) => void;
	/** An item has the pointer or the focus. */
	readonly onPoint: (link: number | undefined) => void;
}

function ActionItems({ actions, onChoose, onPoint }: ActionItemsProps): ReactElement {
	return (
		<>
			{actions.map((action, index) => (
				<Fragment key={action.link ?? action.id}>
					{action.hasSeparator && index > 0 && <MenuLine />}
					{action.items === undefined ? (
						<MenuItem
							label={action.label}
							icon={<ActionGlyph icon={action.icon} />}
							shortcut={action.key}
							detail={action.detail}
							onFocus={() => onPoint(action.link)}
							disabledReason={action.disabledReason}
							onSelect={() => onChoose(action)}
						/>
					) : (
						<Submenu
							label={action.label}
							detail={action.detail}
							onFocus={() => onPoint(action.link)}
							icon={<ActionGlyph icon={action.icon} />}
						>
							<ActionItems
								actions={action.items}
								onChoose={onChoose}
								onPoint={(link) => onPoint(link ?? action.link)}
							/>
						</Submenu>
					)}
				</Fragment>
			))}
		</>
	);
}
