/** The menu items that stand in for the tabs, tools and buttons of the run screen while two runs are compared. */
import type { ReactElement } from "react";
import type { FreePlayAction } from "../../../../shared/plan/free-play.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { MenuColumn, MenuHeading, MenuItem, MenuLine, Submenu } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { performLabAction } from "../actions/free-play-actions.ts";
import { resolveLabAction } from "../actions/lab-actions.ts";
import { barTools } from "../state/commands/tool.ts";
import { MoreItems } from "../tools/ToolBar.tsx";
import { useTool } from "../tools/use-tool.ts";
import type { DrawingPair } from "../topology/drawing-pair.ts";
import { DrawingItems } from "../topology/ViewMenu.tsx";
import { BranchItems } from "./BranchMenu.tsx";
import { WindowActionItem } from "./WindowActionItem.tsx";

export interface ViewChoice {
	readonly name: string;
	readonly isShown: boolean;
	show(): void;
}

interface ViewItemsProps {
	readonly choices: readonly ViewChoice[];
	readonly pair: DrawingPair;
}

export function ComparisonViewItems({ choices, pair: { store } }: ViewItemsProps): ReactElement {
	const { leading, hasLegend } = useStore(store, (state) => state);
	return (
		<>
			<MenuColumn>
				{choices.map(({ name, isShown, show }) => (
					<MenuItem key={name} label={name} isChosen={isShown} onSelect={show} />
				))}
				<MenuLine />
				<Submenu label={strings.stage.names.branches}>
					<BranchItems />
				</Submenu>
			</MenuColumn>
			{leading !== null && (
				<MenuColumn>
					<DrawingItems {...leading} hasLegend={hasLegend} setHasLegend={(isOn) => store.set({ hasLegend: isOn })} />
				</MenuColumn>
			)}
		</>
	);
}

/** The first column of the main menu. */
export function ComparisonActionItems(): ReactElement {
	const { plan, selection } = useRun();
	const armed = useTool();
	const canRedo = useRunState((state) => state.undone.length > 0);
	// Tools need the drawing.
	const hasDrawing = useRunState(({ stage }) => stage === "topology" || stage === "split");
	const actions = plan.freePlay?.actions ?? [];
	return (
		<MenuColumn>
			<WindowActionItem id="undo" label={strings.run.undo} />
			{canRedo && <WindowActionItem id="redo" label={strings.run.redo} />}
			{actions.length > 0 && <MenuLine />}
			{actions.map((action) => (
				<LabActionItem key={action.title} action={action} />
			))}
			{hasDrawing && (
				<>
					<MenuLine />
					<MenuHeading>{strings.faultTools.label}</MenuHeading>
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
				</>
			)}
		</MenuColumn>
	);
}

function LabActionItem({ action }: { readonly action: FreePlayAction }): ReactElement {
	const app = useApp();
	const run = useRun();
	const disabledReason = useRunState((state) => {
		const command = resolveLabAction(action, state);
		return "line" in command ? undefined : sentence(command.disabledReason);
	});
	return (
		<MenuItem
			label={action.title}
			disabledReason={disabledReason}
			onSelect={() => performLabAction(app, run, action)}
		/>
	);
}
