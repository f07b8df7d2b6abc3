/** The buttons that arm a tool, and the menu of all other faults. */

import { Ellipsis } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { useApp, useRun } from "../../../parts/context.ts";
import { Menu, MenuColumn, MenuHeading, MenuItem } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { networkActions } from "../actions/menus.ts";
import { barTools, selectTool } from "../state/commands/tool.ts";
import { type MoreTools, moreTools } from "./more-tools.ts";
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
	const app = useApp();
	const run = useRun();
	const tools = useMemo(() => moreTools(run.plan), [run]);
	const section = (name: keyof MoreTools): ReactElement => (
		<>
			{tools[name].length > 0 && <MenuHeading>{labels.headings[name]}</MenuHeading>}
			{tools[name].map((tool) => (
				<MenuItem key={tool.actionId} label={tool.label} shortcut={tool.key} onSelect={() => run.selection.arm(tool)} />
			))}
		</>
	);
	return (
		<>
			<MenuColumn>{section("node")}</MenuColumn>
			<MenuColumn>
				{section("disk")}
				<MenuHeading>{labels.headings.other}</MenuHeading>
				{networkActions(run.plan).map(({ id, label, line = "" }) => (
					<MenuItem key={id} label={label} onSelect={() => void run.command(line)} />
				))}
				<MenuItem
					label={labels.typeCommand}
					shortcut="/"
					onSelect={() => app.openDialog({ kind: "palette", line: "" })}
				/>
			</MenuColumn>
			<MenuColumn>
				{section("link")}
				{section("message")}
			</MenuColumn>
		</>
	);
}
