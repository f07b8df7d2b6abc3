/** The View of Cluster: the legend, the wiring, the table, zoom and arrangement. Without a tab row, it is in the corner. */
import { Scan } from "lucide-react";
import { type ReactElement, use, useState } from "react";
import { toggleExpanded } from "../../../../drawing/topology/topology-model.ts";
import { findUnusedNodes } from "../../../../drawing/topology/unused-nodes.ts";
import { useApp, useRunState } from "../../../parts/context.ts";
import { Menu, MenuEntries, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { actionEntry } from "../actions/run-menus.ts";
import { TabRowEnd, TabRowMenu } from "../actions/TabRowMenu.tsx";
import { zoomStepRatio } from "./keyboard-input.ts";
import { Legend } from "./Legend.tsx";
import type { Overlay } from "./scene.ts";
import type { TopologyView } from "./topology-view.ts";

const labels = strings.topology;

interface ViewMenuProps {
	readonly view: TopologyView;
	readonly overlay: Overlay;
}

export function ViewMenu({ view, overlay }: ViewMenuProps): ReactElement {
	const [hasLegend, setHasLegend] = useState(false);
	const closeLegend = (): void => {
		setHasLegend(false);
		view.container.focus();
	};
	const isInTabRow = use(TabRowEnd) !== undefined;
	const items = <DrawingItems view={view} overlay={overlay} hasLegend={hasLegend} setHasLegend={setHasLegend} />;
	return (
		<>
			{hasLegend && <Legend legend={overlay.legend} showsWiring={overlay.showsWiring} onClose={closeLegend} />}
			{isInTabRow ? (
				<TabRowMenu>
					<Menu button={labels.view}>{items}</Menu>
				</TabRowMenu>
			) : (
				<Menu button={cornerButton} label={labels.view} className="button quiet topology-view-button" side="top">
					{items}
				</Menu>
			)}
		</>
	);
}

const cornerButton = (
	<>
		<Scan size={17} aria-hidden="true" /> <span>{labels.view}</span>
	</>
);

/** Takes the place of the drawing's menu while Cluster is a table. */
export function TableViewMenu(): ReactElement {
	return (
		<TabRowMenu>
			<Menu button={labels.view}>
				<TableItem />
			</Menu>
		</TabRowMenu>
	);
}

function TableItem(): ReactElement {
	const isOn = useRunState((state) => state.isTableShown);
	const entries = actionEntry(useApp(), "showNodes").map((entry) => ({ ...entry, isOn }));
	return <MenuEntries entries={[entries]} />;
}

interface DrawingItemsProps extends ViewMenuProps {
	readonly hasLegend: boolean;
	setHasLegend(hasLegend: boolean): void;
}

export function DrawingItems({
	view: { graph, run },
	overlay,
	hasLegend,
	setHasLegend,
}: DrawingItemsProps): ReactElement {
	const { groups, hasHiddenNodes, showsWiring } = overlay;
	const unusedNodes = [...findUnusedNodes(run.plan)];
	const expandGroups = (isExpanded: boolean): void => {
		const isShown = (node: number): boolean => (unusedNodes.includes(node) ? !hasHiddenNodes : isExpanded);
		graph.expand(new Set([...run.plan.nodes.keys()].filter(isShown)));
	};
	return (
		<>
			<MenuItem label={labels.showLegend} isOn={hasLegend} onSelect={() => setHasLegend(!hasLegend)} />
			<MenuItem label={labels.showWiring} isOn={showsWiring} onSelect={() => graph.showWiring(!showsWiring)} />
			{unusedNodes.length > 0 && (
				<MenuItem
					label={labels.showUnused}
					isOn={!hasHiddenNodes}
					onSelect={() => graph.expand(toggleExpanded(graph.view.expanded, unusedNodes))}
				/>
			)}
			<TableItem />
			<MenuLine />
			<MenuItem label={labels.zoomIn} shortcut="+" onSelect={() => graph.zoomBy(zoomStepRatio)} />
			<MenuItem label={labels.zoomOut} shortcut="-" onSelect={() => graph.zoomBy(1 / zoomStepRatio)} />
			<MenuItem label={labels.fit} onSelect={() => graph.fit()} />
			<MenuItem label={labels.layOut} onSelect={() => graph.arrange()} />
			{groups !== "none" && (
				<MenuItem
					label={groups === "expanded" ? labels.collapseGroups : labels.expandGroups}
					onSelect={() => expandGroups(groups !== "expanded")}
				/>
			)}
		</>
	);
}
