/** Handlers that open a row's context menu: right click, the menu key or Shift+F10, and a button. */
import { MoreHorizontal } from "lucide-react";
import type { KeyboardEvent, MouseEvent, ReactElement } from "react";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import { IconButton } from "../../../../parts/IconButton.tsx";
import { strings } from "../../../../strings.ts";
import type { DrawnTarget } from "../../state/commands/tool.ts";

export type OpenMenu = (target: DrawnTarget, at: Point) => void;

interface RowMenu {
	onContextMenu(event: MouseEvent): void;
	onKeyDown(event: KeyboardEvent): void;
	readonly button: ReactElement;
}

/** @param name the target's name, for the button's accessible label */
export function rowMenu(target: DrawnTarget, name: string, onMenu: OpenMenu): RowMenu {
	const openUnder = ({ currentTarget }: { readonly currentTarget: Element }): void => {
		const { x, bottom } = currentTarget.getBoundingClientRect();
		onMenu(target, { x, y: bottom });
	};
	return {
		onContextMenu(event) {
			onMenu(target, { x: event.clientX, y: event.clientY });
			event.preventDefault();
		},
		// Not every platform fires `contextmenu` for these keys.
		onKeyDown(event) {
			if (event.key !== "ContextMenu" && !(event.key === "F10" && event.shiftKey)) return;
			openUnder(event);
			event.preventDefault();
		},
		button: (
			<IconButton
				icon={MoreHorizontal}
				label={strings.workspace.actions(name)}
				className="row-more"
				aria-haspopup="menu"
				onClick={openUnder}
			/>
		),
	};
}
