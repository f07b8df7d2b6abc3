/** The controls in a comparison's tab row, which stand in for the tools and the side column of a single run. */
import type { ReactElement } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuEntries, MenuItem, MenuLine, Submenu } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { actionEntry } from "../actions/run-menus.ts";
import { TabRowMenu } from "../actions/TabRowMenu.tsx";
import { barTools } from "../state/commands/tool.ts";
import { MoreItems } from "../tools/ToolBar.tsx";
import { useTool } from "../tools/use-tool.ts";
import type { DrawingPair } from "../topology/drawing-pair.ts";
import { DrawingItems } from "../topology/ViewMenu.tsx";
import { ActionButton } from "./TryThis.tsx";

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
	const app = useApp();
	const { selection } = useRun();
	const armed = useTool();
	const canRedo = useRunState((state) => state.undone.length > 0);
	const redo = canRedo ? actionEntry(app, "redo", strings.run.redo) : [];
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
			<MenuEntries entries={[[...actionEntry(app, "undo", strings.run.undo), ...redo]]} />
		</>
	);
}
