/** The main area of a single run: the topology, and the drawer below it. */
import { ChevronDown, ChevronUp } from "lucide-react";
import { type CSSProperties, type ReactElement, useMemo, useState } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Menu, MenuItem, Submenu } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { type DrawerView, drawerViewOf, showsDetails } from "../state/run-state.ts";
import { Timeline } from "../timeline/Timeline.tsx";
import { Topology } from "../topology/Topology.tsx";
import { DrawerContent } from "./DrawerContent.tsx";
import { DrawerHandle } from "./DrawerHandle.tsx";

const labels = strings.explore;
const viewNames = strings.stage.names;

export function RunStage(): ReactElement {
	const isFull = useRunState((state) => state.isDrawerFull);
	const hasDrawer = useRunState(showsDetails);
	return (
		<div className="stage-board">
			{!isFull && <Topology />}
			{hasDrawer && <Drawer />}
		</div>
	);
}

function viewsOf({ programNodes }: RunController): readonly DrawerView[] {
	const views = ["timeline", "charts", "requests"] as const;
	return programNodes.length > 0 ? [...views, "steps"] : views;
}

function Drawer(): ReactElement {
	const run = useRun();
	const view = useRunState(drawerViewOf);
	const below = useRunState((state) => state.below);
	const ratio = useRunState((state) => (state.isDrawerFull ? 1 : state.drawerRatio));
	const hasBranches = useRunState((state) => state.run.branch > 0 || state.branches.length > 1);
	const [barEnd, setBarEnd] = useState<HTMLElement | null>(null);
	const layoutItems = useMemo(() => <LayoutItems />, []);
	const showsBranches = view === "branches" || (view !== null && hasBranches);
	const tabs: readonly DrawerView[] = showsBranches ? [...viewsOf(run), "branches"] : viewsOf(run);
	return (
		<div className={view === null ? "drawer is-closed" : "drawer"} style={{ "--drawer-ratio": ratio } as CSSProperties}>
			{view !== null && <DrawerHandle ratio={ratio} />}
			<div className="drawer-bar">
				<nav className="line-tabs" aria-label={strings.stage.label}>
					{tabs.map((tab) => (
						<button
							key={tab}
							type="button"
							className="tab"
							aria-expanded={tab === view}
							title={tab === view ? labels.closeDrawer : undefined}
							onClick={() => run.panels.showInDrawer(tab === view ? null : tab)}
						>
							{tab === view && <ChevronDown aria-hidden="true" />}
							{view === null && tab === tabs[0] && <ChevronUp aria-hidden="true" />}
							{viewNames[tab]}
						</button>
					))}
				</nav>
				<div className="drawer-bar-end" ref={setBarEnd}>
					{view !== null && view !== "timeline" && <Menu button={strings.timeline.options}>{layoutItems}</Menu>}
				</div>
			</div>
			{view !== null && (
				<div className="stage-body">
					{view === "timeline" ? (
						<Timeline barPlace={barEnd} layoutItems={layoutItems} />
					) : (
						<DrawerContent view={view} />
					)}
					{below !== null && <DrawerContent view={below} />}
				</div>
			)}
		</div>
	);
}

/** The items of the Options menu that every view of the drawer has. */
function LayoutItems(): ReactElement {
	const run = useRun();
	const view = useRunState(drawerViewOf);
	const below = useRunState((state) => state.below);
	const isFull = useRunState((state) => state.isDrawerFull);
	const otherViews = [...viewsOf(run), "branches" as const].filter((other) => other !== view);
	return (
		<>
			{below === null ? (
				<Submenu label={labels.addBelow}>
					{otherViews.map((other) => (
						<MenuItem key={other} label={viewNames[other]} onSelect={() => run.panels.showBelow(other)} />
					))}
				</Submenu>
			) : (
				<MenuItem label={labels.closeBelow(viewNames[below])} onSelect={() => run.panels.showBelow(null)} />
			)}
			<MenuItem
				label={labels.fillWindow}
				isOn={isFull}
				shortcut={view === "timeline" && !isFull ? "3" : undefined}
				onSelect={() => run.panels.setDrawerFull(!isFull)}
			/>
		</>
	);
}
