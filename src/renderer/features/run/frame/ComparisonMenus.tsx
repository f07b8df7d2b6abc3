/** The controls in a comparison's tab row, which stand in for the tools and the side column of a single run. */
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuItem, MenuLine, Submenu } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { barTools } from "../state/commands/tool.ts";
import { MoreItems } from "../tools/ToolBar.tsx";
import { useTool } from "../tools/use-tool.ts";
import type { DrawingPair } from "../topology/drawing-pair.ts";
import { DrawingItems } from "../topology/ViewMenu.tsx";
import { TabRowMenu } from "./TabRowMenu.tsx";
import { ActionButton } from "./TryThis.tsx";
import { WindowActionItem } from "./WindowActionItem.tsx";

export function ComparisonViewMenu({ pair: { store } }: { readonly pair: DrawingPair }): ReactElement {
	const { leading, hasLegend } = useStore(store, (state) => state);
	return (
		<TabRowMenu>
			<Menu button={strings.topology.view}>
				{leading !== null && (
					<DrawingItems {...leading} hasLegend={hasLegend} setHasLegend={(isOn) => store.set({ hasLegend: isOn })} />
				)}
			</Menu>
		</TabRowMenu>
	);
}

export function ComparisonControls(): ReactElement {
	const { plan } = useRun();
	return (
		<>
			{plan.freePlay?.actions.map((action) => (
				<ActionButton key={action.title} action={action} />
			))}
			<Menu button={strings.explore.tools}>
				<ToolItems />
			</Menu>
		</>
	);
}

function ToolItems(): ReactElement {
	const { selection } = useRun();
	const armed = useTool();
	const canRedo = useRunState((state) => state.undone.length > 0);
	return (
		<>
			{barTools.map((tool) => (
				<MenuItem
					key={tool.label}
					label={tool.label}
					icon={<ActionGlyph icon={tool.icon} />}
					isChosen={tool === armed}
					onSelect={() => selection.arm(tool)}
				/>
			))}
			<Submenu label={strings.faultTools.moreLabel}>
				<MoreItems />
			</Submenu>
			<MenuLine />
			<WindowActionItem id="undo" label={strings.run.undo} />
			{canRedo && <WindowActionItem id="redo" label={strings.run.redo} />}
		</>
	);
}
