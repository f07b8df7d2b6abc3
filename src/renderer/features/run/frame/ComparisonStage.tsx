/** The main area while two runs are compared: one row of tabs selects the view of both. */
import { type ReactElement, useEffect, useMemo } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { NoteLine } from "../../../parts/Notices.tsx";
import { Scroll } from "../../../parts/Scroll.tsx";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { terminalStrings } from "../../../views/shell/strings.ts";
import { Terminal } from "../../../views/shell/Terminal.tsx";
import { ComparisonButtons } from "../panels/comparison/ComparisonButtons.tsx";
import { ServiceViewHost } from "../panels/ServiceViewHost.tsx";
import { SideBySide } from "../SideBySide.tsx";
import type { RunComparison } from "../state/comparison/run-comparison.ts";
import { drawerViewOf, type StageView } from "../state/run-state.ts";
import { Topology } from "../topology/Topology.tsx";
import { DrawerContent } from "./DrawerContent.tsx";

export function ComparisonStage({ comparison }: { readonly comparison: RunComparison }): ReactElement {
	const { plan, panels, terminal } = useRun();
	const services = useMemo(() => viewsForPlan(plan), [plan]);
	const serviceTitle = useRunState((state) => state.serviceView);
	const stage = useRunState((state) =>
		state.stage === "services" && services.length === 0 ? "topology" : state.stage,
	);
	const drawerView = useRunState(drawerViewOf);
	const showsTerminal = stage === "services" && serviceTitle === terminalStrings.tab && terminal.isAvailable;
	const service =
		stage === "services" && !showsTerminal
			? (services.find(({ title }) => title === serviceTitle) ?? services[0])
			: undefined;
	const renderTab = (name: string, isShown: boolean, onClick: () => void): ReactElement => (
		<button key={name} type="button" className="tab" aria-expanded={isShown} onClick={onClick}>
			{name}
		</button>
	);
	const renderStageTab = (view: StageView): ReactElement =>
		renderTab(strings.stage.names[view], view === stage, () => panels.setStage(view));
	const showService = (title: string): void => {
		panels.setServiceView(title);
		panels.setStage("services");
	};
	return (
		<>
			<div className="stage-bar">
				<nav className="line-tabs" aria-label={strings.stage.label}>
					{(["topology", "split", "timeline"] as const).map(renderStageTab)}
					{terminal.isAvailable &&
						renderTab(terminalStrings.tab, showsTerminal, () => showService(terminalStrings.tab))}
					{services.map(({ title }) => renderTab(title, title === service?.title, () => showService(title)))}
					{(["charts", "changes"] as const).map(renderStageTab)}
				</nav>
				<NoteLine />
				<ComparisonButtons />
			</div>
			<SideBySide comparison={comparison}>
				<div className="stage-body">
					{(stage === "topology" || stage === "split") && <Topology />}
					{drawerView !== null && <DrawerContent view={drawerView} />}
					{showsTerminal && <ComparedTerminal />}
					{service !== undefined && (
						<Scroll key={service.title} label={service.title} className="service-view scroll">
							<ServiceViewHost view={service} />
						</Scroll>
					)}
				</div>
			</SideBySide>
		</>
	);
}

/** Rendered once for each of the two runs. The user's actions apply to the leading one. */
function ComparedTerminal(): ReactElement {
	const run = useRun();
	useEffect(() => run.terminal.showInComparison(), [run]);
	const send = run.sharedRange?.isLeading === true ? (lines: readonly string[]) => run.commands.enter(lines) : null;
	return <Terminal run={run} input={run.terminal.input} send={send} />;
}
