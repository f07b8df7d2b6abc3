/**
 * Context menu of a node, link, message, group or partition. Performs the chosen action and shows a rejection where the
 * menu was opened.
 */

import * as Menu from "@radix-ui/react-dropdown-menu";
import { Fragment, type KeyboardEvent, type ReactElement, useRef } from "react";
import { createPortal } from "react-dom";
import type { AppController } from "../../../app/app-controller.ts";
import { returnFocus } from "../../../parts/focus.ts";
import { MenuItem, MenuLine, Submenu } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import type { RunController } from "../state/run-controller.ts";
import { ActionGlyph } from "./ActionGlyph.tsx";
import { type Action, flattenActions } from "./actions.ts";
import { availableActions, type MenuAnchor, performAction } from "./perform-action.ts";
import { targetName } from "./targets.ts";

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
	const actions = menu === null ? [] : (menu.actions ?? availableActions(run, menu.target));
	const choose = (action: Action): void => {
		if (menu?.onChoose !== undefined) menu.onChoose(action);
		else if (menu !== null) void performAction(app, run, menu.target, action, menu);
	};
	/** The window ignores shortcuts while a menu is open, although the items show theirs. */
	const chooseByKey = (event: KeyboardEvent): void => {
		// Enter belongs to the focused item.
		if (event.key.length > 1 || event.ctrlKey || event.metaKey || event.altKey) return;
		const action = flattenActions(actions).find(({ key }) => key === event.key);
		if (action === undefined) return;
		choose(action);
		event.preventDefault();
		onClose();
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
						onKeyDown={chooseByKey}
					>
						<Menu.Label className="menu-label label">{targetName(run, menu.target)}</Menu.Label>
						<ActionItems actions={actions} onChoose={choose} onPoint={aimAtLink} />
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
					{action.items === undefined || action.disabledReason !== undefined ? (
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
