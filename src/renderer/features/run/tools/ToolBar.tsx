/** The buttons that arm a tool, and the menu of further tools. */

import { Ellipsis } from "lucide-react";
import type { ReactElement } from "react";
import { useRun } from "../../../parts/context.ts";
import { Menu, MenuLine, MenuNote } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { RunMenu } from "../actions/RunMenu.tsx";
import { moreMenu } from "../actions/run-menus.ts";
import { barTools, selectTool } from "../state/commands/tool.ts";
import { useTool } from "./use-tool.ts";
import "./tools.css";

const labels = strings.faultTools;

export function ToolBar(): ReactElement {
	const { selection } = useRun();
	const current = useTool();
	const more = (
		<>
			<Ellipsis aria-hidden="true" /> <span>{labels.more}</span>
		</>
	);
	return (
		<fieldset className="topology-tools" aria-label={labels.label}>
			{barTools.map((tool) => (
				<button
					key={tool.label}
					type="button"
					className={tool === current ? "tool-button is-armed" : "tool-button"}
					aria-label={tool.label}
					aria-pressed={tool === current}
					title={tool.label}
					onClick={() => selection.arm(tool === current ? selectTool : tool)}
				>
					<ActionGlyph icon={tool.icon} /> <span>{tool.label}</span>
				</button>
			))}
			<Menu
				button={more}
				label={labels.moreLabel}
				className={barTools.includes(current) ? "tool-button" : "tool-button is-armed"}
				side="right"
				align="start"
				hasChevron={false}
			>
				<MoreItems />
			</Menu>
			<Announcement />
		</fieldset>
	);
}

/** The key makes a screen reader repeat the same text after another click. */
export function Announcement(): ReactElement {
	const { text, count } = useStore(useRun().commands.announcement, (state) => state);
	return (
		<div className="hidden-visually" role="log">
			<span key={count}>{text}</span>
		</div>
	);
}

export function MoreItems(): ReactElement {
	return (
		<>
			<RunMenu menu={moreMenu} />
			<MenuLine />
			<MenuNote>{labels.allFaults}</MenuNote>
		</>
	);
}
