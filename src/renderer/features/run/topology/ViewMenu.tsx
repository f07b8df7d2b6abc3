/** The menu in the corner of the topology: the legend, the wiring, zoom and arrangement. */
import { Scan } from "lucide-react";
import { type ReactElement, useState } from "react";
import { toggleExpanded } from "../../../../application/drawing/topology/topology-model.ts";
import { findUnusedNodes } from "../../../../application/drawing/topology/unused-nodes.ts";
import { Menu, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { zoomStepRatio } from "./keyboard-input.ts";
import { Legend } from "./Legend.tsx";
import type { Overlay } from "./scene.ts";
import type { TopologyView } from "./topology-view.ts";

const labels = strings.topology;

interface ViewMenuProps {
	readonly view: TopologyView;
	readonly overlay: Overlay;
}

export function ViewMenu({
	view,
	overlay: { legend, groups, hasHiddenNodes, showsWiring },
}: ViewMenuProps): ReactElement {
	const { graph, run, container } = view;
	const [hasLegend, setHasLegend] = useState(false);
	const unusedNodes = [...findUnusedNodes(run.plan)];
	const closeLegend = (): void => {
		setHasLegend(false);
		container.focus();
	};
	const expandGroups = (isExpanded: boolean): void => {
		const isShown = (node: number): boolean => (unusedNodes.includes(node) ? !hasHiddenNodes : isExpanded);
		graph.expand(new Set([...run.plan.nodes.keys()].filter(isShown)));
	};
	const button = (
		<>
			<Scan size={17} aria-hidden="true" /> <span>{labels.view}</span>
		</>
	);
	return (
		<>
			{hasLegend && <Legend legend={legend} showsWiring={showsWiring} onClose={closeLegend} />}
			<Menu button={button} label={labels.view} className="button quiet topology-view-button" side="top">
				<MenuItem label={labels.showLegend} isOn={hasLegend} onSelect={() => setHasLegend(!hasLegend)} />
				<MenuItem label={labels.showWiring} isOn={showsWiring} onSelect={() => graph.showWiring(!showsWiring)} />
				{unusedNodes.length > 0 && (
					<MenuItem
						label={labels.showUnused}
						isOn={!hasHiddenNodes}
						onSelect={() => graph.expand(toggleExpanded(graph.view.expanded, unusedNodes))}
					/>
				)}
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
			</Menu>
		</>
	);
}
