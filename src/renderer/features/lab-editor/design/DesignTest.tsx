/** The progress of a design's test, and its report. */
import type { ReactElement } from "react";
import { isSameDesign } from "../../../../shared/design/same-design.ts";
import { useApp } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { LevelList } from "../../workbench/LevelList.tsx";
import { shownLevelOf, type TestReport } from "../../workbench/state/code-test.ts";
import { Heading, Refusal } from "../../workbench/TestPanel.tsx";
import { useEditingState } from "../context.ts";
import { type DesignController, designIn } from "../state/design-controller.ts";

const labels = strings.design;
const testLabels = strings.workbench.test;

export function DesignTest({ design }: { readonly design: DesignController }): ReactElement {
	const test = useStore(design.test.store, (state) => state.test);
	const progress = test.kind === "running" ? test.progress : null;
	const runs = progress?.phase === "searching" ? progress : undefined;
	const otherPhase = progress === null ? testLabels.starting : testLabels.shrinking;
	return (
		<>
			{test.kind === "none" && <p className="soft">{labels.untested}</p>}
			<div role="status">
				{test.kind === "cancelled" && <h2>{testLabels.cancelled}</h2>}
				{test.kind === "refused" && <Refusal {...test} onRetry={() => design.runTest()} />}
				{test.kind === "finished" && <Report design={design} report={test} />}
			</div>
			{test.kind === "running" && (
				<label className="number">
					{runs === undefined ? otherPhase : labels.progress(runs.done, runs.total)}
					<progress max={runs?.total} value={runs?.done} />
				</label>
			)}
		</>
	);
}

function Report({ design, report }: { readonly design: DesignController; readonly report: TestReport }): ReactElement {
	const app = useApp();
	const isOutdated = useEditingState(({ text }) => !isSameDesign(text, designIn(report.inputs.files)));
	const remedies = useStore(design.store, (state) => state.remedies);
	const { verdict } = report;
	const level = shownLevelOf(report);
	return (
		<>
			<Heading status={verdict.status} isOutdated={isOutdated} />
			{isOutdated && <p className="tone-warning">{labels.outdated}</p>}
			{verdict.design?.diagnosis && <p className="workbench-explanation">{verdict.design.diagnosis}</p>}
			<p>{verdict.summary}</p>
			{report.result.failure !== null && (
				<button type="button" className="button primary" onClick={() => void app.attempt(design.openFailure(report))}>
					{testLabels.open}
				</button>
			)}
			{/* They arrive later, and must not move the button. */}
			{remedies.length > 0 && <p>{remedies.join(" ")}</p>}
			{verdict.explanation !== verdict.design?.diagnosis && <p className="soft">{verdict.explanation}</p>}
			<LevelList test={report} running={undefined} onSelect={(id) => design.test.showLevel(id)} />
			{verdict.status !== "passed" && level !== undefined && level.summary !== verdict.summary && (
				<p className="soft">
					{level.title}: {level.summary}
				</p>
			)}
		</>
	);
}
