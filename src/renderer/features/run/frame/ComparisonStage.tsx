/** The main area while two runs are compared: one row of tabs selects the view of both. */
import type { ReactElement } from "react";
import { useRunState } from "../../../parts/context.ts";
import { SideBySide } from "../SideBySide.tsx";
import type { RunComparison } from "../state/comparison/run-comparison.ts";
import { drawingPairOf } from "../topology/drawing-pair.ts";
import { Topology } from "../topology/Topology.tsx";
import { ComparisonControls, ComparisonViewMenu } from "./ComparisonMenus.tsx";
import { TabRow } from "./TabRow.tsx";
import { TabView } from "./TabView.tsx";

export function ComparisonStage({ comparison }: { readonly comparison: RunComparison }): ReactElement {
	const tab = useRunState((state) => state.tab);
	const pair = drawingPairOf(comparison);
	return (
		<TabRow controls={<ComparisonControls />}>
			<SideBySide comparison={comparison}>
				<div className="stage-body">{tab === "cluster" ? <Topology pair={pair} /> : <TabView tab={tab} />}</div>
			</SideBySide>
			{tab === "cluster" && <ComparisonViewMenu pair={pair} />}
		</TabRow>
	);
}
