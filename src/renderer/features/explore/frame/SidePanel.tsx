/** The side panel: tabs for the Overview, the lab's subject, Inspect and What if, and a menu with the others. */
import * as Tabs from "@radix-ui/react-tabs";
import { type ComponentType, lazy, type ReactElement, Suspense, useMemo } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { FoldButton } from "../../../parts/FoldButton.tsx";
import { Menu, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { Checks } from "../panels/Checks.tsx";
import { Events } from "../panels/Events.tsx";
import { Inspector } from "../panels/inspect/Inspector.tsx";
import { Notes } from "../panels/Notes.tsx";
import { Overview } from "../panels/overview/Overview.tsx";
import { ServiceViewHost } from "../panels/ServiceViewHost.tsx";
import { NodesPanel } from "../panels/workspace/NodesPanel.tsx";
import type { SidePanelTab } from "../state/run-state.ts";
import { WhatIfPanel } from "./WhatIfPanel.tsx";
import { WindowActionItem } from "./WindowActionItem.tsx";

// A panel with which a run can open is not lazy, because React delays the end of a suspension by up to 300 ms.
const Guide = lazy(async () => ({ default: (await import("../panels/guide/Guide.tsx")).Guide }));

const names = strings.side;
const components: { readonly [tab in Exclude<SidePanelTab, "service">]: ComponentType } = {
	overview: Overview,
	nodes: NodesPanel,
	events: Events,
	inspect: Inspector,
	checks: Checks,
	notes: Notes,
	guide: Guide,
	whatIf: WhatIfPanel,
};

export function SidePanel(): ReactElement {
	const { plan, panels } = useRun();
	const services = useMemo(() => viewsForPlan(plan), [plan]);
	const serviceTitle = useRunState((state) => state.serviceView);
	const isWide = useRunState((state) => state.isSideWide);
	// The previous run may have left a service tab that this lab does not have.
	const side = useRunState((state) => (state.side === "service" && services.length === 0 ? "overview" : state.side));
	const service = services.find(({ title }) => title === serviceTitle) ?? services[0];
	const isFromMenu = !["overview", "service", "inspect", "whatIf"].includes(side);
	// The bar has room for three tabs, and Inspect has nothing to show without a selection.
	const hasInspect = useRunState((state) => state.selection !== null || state.side === "inspect");
	const isCrowded = hasInspect && service !== undefined && !isWide;
	const Panel = side === "service" ? null : components[side];
	return (
		<Tabs.Root
			className="side"
			value={side}
			onValueChange={(tab) => panels.setSide(tab as SidePanelTab)}
			activationMode="manual"
		>
			<div className="side-bar">
				<Tabs.List className="line-tabs" aria-label={names.label}>
					<Tab value="overview" name={names.overview} />
					{service !== undefined && <Tab value="service" name={service.title} />}
					{hasInspect && <Tab value="inspect" name={names.inspect} />}
					{isFromMenu && side !== "service" ? (
						<Tab value={side} name={names[side]} />
					) : (
						<Tab value="whatIf" name={names.whatIf} />
					)}
				</Tabs.List>
				<Menu button={!isCrowded && strings.explore.morePanels} label={strings.explore.morePanelsLabel}>
					{services.length > 1 && (
						<>
							{services.map(({ title }) => (
								<MenuItem key={title} label={title} onSelect={() => panels.showService(title)} />
							))}
							<MenuLine />
						</>
					)}
					<WindowActionItem id="showInspector" label={names.inspect} />
					<WindowActionItem id="showWhatIf" label={names.whatIf} />
					<WindowActionItem id="showChecks" label={names.checks} />
					<WindowActionItem id="showNodes" label={names.nodes} />
					<WindowActionItem id="showEvents" label={names.events} />
					<WindowActionItem id="showNotes" label={names.notes} />
					<WindowActionItem id="showGuide" label={names.guide} />
					<MenuLine />
					<MenuItem label={strings.explore.widenPanel} isOn={isWide} onSelect={() => panels.setSideWide(!isWide)} />
				</Menu>
				<FoldButton key={side} />
			</div>
			{Panel !== null && (
				<Tabs.Content key={side} value={side} className="panel" tabIndex={-1}>
					<Suspense fallback={null}>
						<Panel />
					</Suspense>
				</Tabs.Content>
			)}
			{side === "service" && service !== undefined && (
				<Tabs.Content key={service.title} value="service" className="service-view scroll">
					<ServiceViewHost view={service} />
				</Tabs.Content>
			)}
		</Tabs.Root>
	);
}

function Tab({ value, name }: { readonly value: SidePanelTab; readonly name: string }): ReactElement {
	return (
		<Tabs.Trigger value={value} className={value === "service" ? "tab is-service" : "tab"} title={name}>
			<span>{name}</span>
		</Tabs.Trigger>
	);
}
