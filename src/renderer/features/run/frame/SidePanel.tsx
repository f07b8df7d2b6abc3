/** The side panel: the summary, a story or one other panel; with the details, tabs and a menu for all panels. */
import * as Tabs from "@radix-ui/react-tabs";
import { X } from "lucide-react";
import { type ComponentType, lazy, type ReactElement, Suspense, useMemo } from "react";
import { required } from "../../../../shared/errors.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { focusWorkplace } from "../../../parts/focus.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Menu, MenuItem, MenuLine } from "../../../parts/Menu.tsx";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { Checks } from "../panels/Checks.tsx";
import { Events } from "../panels/Events.tsx";
import { Inspector } from "../panels/inspect/Inspector.tsx";
import { Notes } from "../panels/notes/Notes.tsx";
import { WatchPanel } from "../panels/notes/WatchPanel.tsx";
import { Overview } from "../panels/overview/Overview.tsx";
import { ServiceViewHost } from "../panels/ServiceViewHost.tsx";
import { ClockSummary, Summary, SummaryFoot } from "../panels/summary/Summary.tsx";
import { NodesPanel } from "../panels/workspace/NodesPanel.tsx";
import { type SidePanelTab, showsDetails } from "../state/run-state.ts";
import { useClockNode } from "../tools/use-tool.ts";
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

/** The others need more than the narrow column, and lie over the edge of the drawing instead of resizing it. */
const narrowPanels: readonly SidePanelTab[] = ["overview", "inspect", "guide", "notes"];

export function SidePanel(): ReactElement {
	const { plan, panels, story, causes, terminal } = useRun();
	const services = useMemo(() => viewsForPlan(plan), [plan]);
	const serviceTitle = useRunState((state) => state.serviceView);
	const hasTabs = useRunState(showsDetails);
	// The previous run may have left a service tab that this lab does not have.
	const side = useRunState((state) => (state.side === "service" && services.length === 0 ? "overview" : state.side));
	// The evidence of a check has a chart.
	const isCheckInspected = useRunState((state) => state.side === "inspect" && state.selection?.kind === "check");
	const hasStory = useStore(story.store, ({ open }) => open !== null);
	const isInChain = useStore(causes.store, ({ held }) => held !== null);
	const showsCauses = hasStory || isInChain;
	const hasTerminal = useStore(terminal.store, ({ isOpen }) => isOpen);
	const clockNode = useClockNode();
	const clock = clockNode !== null && side === "overview" && !showsCauses ? <ClockSummary node={clockNode} /> : null;
	const isWatching = useRunState((state) => state.mode === "watching");
	if (isWatching && !hasTabs && side === "overview" && !showsCauses) return <WatchPanel />;
	if (!hasTabs && side === "overview" && !showsCauses && hasTerminal && clock === null)
		return (
			<div className="side is-brief">
				<SummaryFoot />
			</div>
		);
	if (!hasTabs && side === "overview")
		return (
			<div className={showsCauses || hasTerminal ? "side" : "side is-summary"}>
				<div className="panel" data-state="active">
					{showsCauses ? <Overview isCausesOnly /> : (clock ?? <Summary />)}
				</div>
			</div>
		);
	const service = services.find(({ title }) => title === serviceTitle) ?? services[0];
	const fitsColumn = hasTabs || hasTerminal || (narrowPanels.includes(side) && !isCheckInspected);
	const Panel = side === "service" ? null : components[side];
	return (
		<Tabs.Root
			className={fitsColumn ? "side has-bar" : "side has-bar is-overlay"}
			value={side}
			onValueChange={(tab) => panels.setSide(tab as SidePanelTab)}
			activationMode="manual"
		>
			{hasTabs ? (
				<AllTabs side={side} serviceTitle={service?.title} serviceTitles={services.map(({ title }) => title)} />
			) : (
				<SingleTab value={side} name={side === "service" ? required(service, "a service view").title : names[side]} />
			)}
			{Panel !== null && (
				<Tabs.Content key={side} value={side} className="panel" tabIndex={-1}>
					<Suspense fallback={null}>{clock ?? <Panel />}</Suspense>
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

function SingleTab(tab: TabProps): ReactElement {
	const { panels } = useRun();
	const close = (): void => {
		focusWorkplace();
		panels.closePanel();
	};
	return (
		<div className="side-bar">
			<Tabs.List className="line-tabs" aria-label={names.label}>
				<Tab {...tab} />
			</Tabs.List>
			<IconButton icon={X} label={strings.explore.closePanel} hasTooltip onClick={close} />
		</div>
	);
}

interface AllTabsProps {
	readonly side: SidePanelTab;
	readonly serviceTitle: string | undefined;
	readonly serviceTitles: readonly string[];
}

function AllTabs({ side, serviceTitle, serviceTitles }: AllTabsProps): ReactElement {
	const { panels, terminal } = useRun();
	const isWide = useRunState((state) => state.isSideWide);
	const isFromMenu = !["overview", "service", "inspect", "whatIf"].includes(side);
	// The bar has room for three tabs, and Inspect has nothing to show without a selection.
	const hasInspect = useRunState((state) => state.selection !== null || state.side === "inspect");
	const isCrowded = hasInspect && serviceTitle !== undefined && !isWide;
	return (
		<div className="side-bar">
			<Tabs.List className="line-tabs" aria-label={names.label}>
				<Tab value="overview" name={names.overview} />
				{serviceTitle !== undefined && <Tab value="service" name={serviceTitle} />}
				{hasInspect && <Tab value="inspect" name={names.inspect} />}
				{isFromMenu && side !== "service" ? (
					<Tab value={side} name={names[side]} />
				) : (
					<Tab value="whatIf" name={names.whatIf} />
				)}
			</Tabs.List>
			<Menu button={!isCrowded && strings.explore.morePanels} label={strings.explore.morePanelsLabel}>
				{serviceTitles.length > 1 && (
					<>
						{serviceTitles.map((title) => (
							<MenuItem key={title} label={title} onSelect={() => panels.showService(title)} />
						))}
						<MenuLine />
					</>
				)}
				{terminal.isAvailable && <MenuItem label={strings.explore.openTerminal} onSelect={() => terminal.open()} />}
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
		</div>
	);
}

interface TabProps {
	readonly value: SidePanelTab;
	readonly name: string;
}

function Tab({ value, name }: TabProps): ReactElement {
	return (
		<Tabs.Trigger value={value} className={value === "service" ? "tab is-service" : "tab"} title={name}>
			<span>{name}</span>
		</Tabs.Trigger>
	);
}
