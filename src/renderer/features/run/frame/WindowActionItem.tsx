/** A menu item that performs a window action and shows its key. It is left out where the action is not available. */
import type { ReactElement } from "react";
import {
	type WindowActionEntry,
	type WindowActionId,
	windowActions,
} from "../../../../application/contract/window-actions.ts";
import { useApp } from "../../../parts/context.ts";
import { MenuItem } from "../../../parts/Menu.tsx";
import { isWindowActionAvailable, runWindowAction } from "../actions/window-actions.ts";

interface WindowActionItemProps {
	readonly id: WindowActionId;
	/** Default: the action's text in the list of shortcuts. */
	readonly label?: string | undefined;
}

export function WindowActionItem({ id, label }: WindowActionItemProps): ReactElement | null {
	const app = useApp();
	const action: WindowActionEntry | undefined = windowActions.find((candidate) => candidate.id === id);
	if (action === undefined) throw new Error(`no window action ${id}`);
	if (!isWindowActionAvailable(app, id)) return null;
	return (
		<MenuItem label={label ?? action.text} shortcut={action.keys?.[0]} onSelect={() => runWindowAction(app, id)} />
	);
}
