/**
 * The nodes panel, an accessible equivalent of the topology: all nodes, links and messages, and their actions, for
 * keyboard and screen reader.
 */
import { type KeyboardEvent, type ReactElement, useCallback, useRef, useState } from "react";
import { useApp, useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { ActionMenu } from "../../actions/ActionMenu.tsx";
import type { MenuAnchor } from "../../actions/perform-action.ts";
import { PartitionPrompt } from "../../tools/ToolHint.tsx";
import { useDraft } from "../use-draft.ts";
import { GroupTable } from "./GroupTable.tsx";
import { LinkTable } from "./LinkTable.tsx";
import { MessageTable } from "./MessageTable.tsx";
import { NodeTable } from "./NodeTable.tsx";
import type { OpenMenu } from "./RowMenu.tsx";
import type { TableProps } from "./TargetRow.tsx";

const labels = strings.workspace;

/** Moves the focus between rows with the arrow keys, across tables. */
function moveFocus(event: KeyboardEvent): void {
	if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
	const nameButtons = [...event.currentTarget.querySelectorAll<HTMLElement>(".row-name")];
	const row = (event.target as HTMLElement).closest("tr")?.querySelector<HTMLElement>(".row-name");
	const index = row ? nameButtons.indexOf(row) : -1;
	const button = index < 0 ? undefined : nameButtons[index + (event.key === "ArrowDown" ? 1 : -1)];
	if (button === undefined) return;
	button.focus();
	event.preventDefault();
	event.stopPropagation();
}

export function NodesPanel(): ReactElement {
	const app = useApp();
	const run = useRun();
	const [draft, setFilter] = useDraft("node filter");
	const filter = draft ?? "";
	const [menu, setMenu] = useState<MenuAnchor | null>(null);
	const filterRef = useRef<HTMLInputElement>(null);
	const onMenu = useCallback<OpenMenu>((target, at) => setMenu({ target, ...at }), []);
	const tableProps: TableProps = { filter: filter.trim(), onMenu };
	return (
		<div className="workspace panel">
			<div className="workspace-tools">
				<input
					ref={filterRef}
					className="input"
					type="search"
					aria-label={labels.filter}
					placeholder={labels.filter}
					value={filter}
					onChange={(event) => setFilter(event.target.value)}
				/>
				<PartitionPrompt onDone={() => filterRef.current?.focus()} />
			</div>
			{/* biome-ignore lint/a11y/noStaticElementInteractions: handles the arrow keys of the rows inside */}
			<div className="scroll" onKeyDown={moveFocus}>
				<NodeTable {...tableProps} />
				<LinkTable {...tableProps} />
				<MessageTable {...tableProps} />
				<GroupTable {...tableProps} />
			</div>
			<ActionMenu app={app} run={run} menu={menu} onClose={() => setMenu(null)} />
		</div>
	);
}
