/** The main area while two runs are compared: one menu selects the view of both. */
import { type ReactElement, useEffect, useMemo } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { terminalStrings } from "../../../views/shell/strings.ts";
import { Terminal } from "../../../views/shell/Terminal.tsx";
import { ServiceViewHost } from "../panels/ServiceViewHost.tsx";
import { SideBySide } from "../SideBySide.tsx";
import type { RunComparison } from "../state/comparison/run-comparison.ts";
import { drawerViewOf, type StageView } from "../state/run-state.ts";
import { drawingPairOf } from "../topology/drawing-pair.ts";
import { Topology } from "../topology/Topology.tsx";
import { ViewButton } from "../topology/ViewMenu.tsx";
import { ComparisonViewItems, type ViewChoice } from "./ComparisonMenus.tsx";
import { DrawerContent } from "./DrawerContent.tsx";
import { useKeptDraft } from "./use-kept-draft.ts";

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
	const pair = drawingPairOf(comparison);
	const stageChoice = (view: StageView): ViewChoice => ({
		name: strings.stage.names[view],
		isShown: view === stage,
		show: () => panels.setStage(view),
	});
	const serviceChoice = (name: string, isShown: boolean): ViewChoice => ({
		name,
		isShown,
		show: () => {
			panels.setServiceView(name);
			panels.setStage("services");
		},
	});
	const choices = [
		...(["topology", "split", "timeline"] as const).map(stageChoice),
		...(terminal.isAvailable ? [serviceChoice(terminalStrings.tab, showsTerminal)] : []),
		...services.map(({ title }) => serviceChoice(title, title === service?.title)),
		...(["charts", "changes"] as const).map(stageChoice),
	];
	return (
		<div className={stage === "topology" ? "comparison" : "comparison has-foot"}>
			<SideBySide comparison={comparison}>
				<div className="stage-body">
					{(stage === "topology" || stage === "split") && <Topology pair={pair} />}
					{drawerView !== null && <DrawerContent view={drawerView} />}
					{showsTerminal && <ComparedTerminal />}
					{service !== undefined && (
						<Scroll key={service.title} label={service.title} className="service-view scroll">
							<ServiceViewHost view={service} />
						</Scroll>
					)}
				</div>
			</SideBySide>
			<ViewButton>
				<ComparisonViewItems choices={choices} pair={pair} />
			</ViewButton>
		</div>
	);
}

/** Rendered once for each of the two runs. The user's actions apply to the leading one. */
function ComparedTerminal(): ReactElement {
	const run = useRun();
	useEffect(() => run.terminal.showInComparison(), [run]);
	useKeptDraft(run);
	const send = run.sharedRange?.isLeading === true ? (lines: readonly string[]) => run.commands.enter(lines) : null;
	return <Terminal run={run} input={run.terminal.input} send={send} />;
}
