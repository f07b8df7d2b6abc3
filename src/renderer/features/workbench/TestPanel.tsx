/** The progress of the workbench's test, and its result. */

import type { ReactElement } from "react";
import { causeLines } from "../../../shared/batch/cause-text.ts";
import type { TestVerdict } from "../../../shared/batch/test-verdict.ts";
import { programErrorsCheck } from "../../../shared/check/check.ts";
import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { splitExplanation } from "../../../shared/program/judge-report.ts";
import type { SearchProgress } from "../../../shared/search/search-spec.ts";
import { useApp } from "../../parts/context.ts";
import { Evidence } from "../../parts/Evidence.tsx";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useIsOutdated, useWorkbench } from "./context.ts";
import { FailedRequests } from "./FailedRequests.tsx";
import { FailureButton } from "./FailureButton.tsx";
import { LevelList, statusLooks } from "./LevelList.tsx";
import {
	type RunningTest,
	reportOf,
	shownLevelOf,
	shownOutcome,
	type TestOutcome,
	type TestReport,
} from "./state/code-test.ts";
import { asSentence, causeText, isRestart } from "./state/fault-text.ts";

const labels = strings.workbench.test;

/** The progress is below the report, which therefore stays in place when the test ends. */
export function TestPanel(): ReactElement {
	const workbench = useWorkbench();
	const test = useStore(workbench.test.store, (state) => state.test);
	const report = reportOf(test);
	const running = test.kind === "running" ? test : undefined;
	return (
		<Scroll className="scroll workbench-test" label={labels.outcome}>
			{test.kind === "none" && <p className="soft">{labels.none}</p>}
			<div role="status">
				{test.kind === "cancelled" && <h2>{labels.cancelled}</h2>}
				{test.kind === "refused" && <Refusal {...test} onRetry={() => workbench.runTest()} />}
				{report !== undefined && <Result test={report} running={running} />}
			</div>
			{running !== undefined && <Progress progress={running.progress} />}
		</Scroll>
	);
}

function Progress({ progress }: { readonly progress: SearchProgress | null }): ReactElement {
	const text = progress === null ? labels.starting : strings.search[progress.phase](progress.done, progress.total);
	// The number of runs for the cause is not known beforehand.
	const done = progress?.phase === "explaining" ? undefined : (progress?.done ?? 0);
	return (
		<>
			<p className="number">{text}</p>
			<progress max={Math.max(1, progress?.total ?? 1)} value={done} aria-label={text} />
		</>
	);
}

export function Heading({
	status,
	isOutdated,
}: Pick<TestVerdict, "status"> & { readonly isOutdated: boolean }): ReactElement {
	const [Icon, tone] = statusLooks[status];
	return (
		<h2 className={isOutdated ? "soft" : `tone-${tone}`}>
			<Icon aria-hidden="true" /> {labels.headings[status]}
		</h2>
	);
}

interface RefusalProps {
	readonly reason: string;
	readonly isBusy: boolean;
	onRetry(): Promise<void>;
}

export function Refusal({ reason, isBusy, onRetry }: RefusalProps): ReactElement {
	const app = useApp();
	const otherJob = useStore(
		app.store,
		({ jobs }) =>
			jobs.find(({ kind, state }) => state === "running" && ["sweep", "measurement", "search", "test"].includes(kind))
				?.id,
	);
	const replace = async (jobId: string): Promise<void> => {
		await app.client.call("jobs.cancel", { jobId });
		await onRetry();
	};
	return (
		<>
			<h2 className="tone-warning">{labels.refused}</h2>
			<p>{reason}</p>
			{isBusy && otherJob !== undefined && (
				<button type="button" className="button" onClick={() => void app.attempt(replace(otherJob))}>
					{labels.cancelOther}
				</button>
			)}
		</>
	);
}

function Result({
	test,
	running,
}: {
	readonly test: TestReport;
	readonly running: RunningTest | undefined;
}): ReactElement {
	const workbench = useWorkbench();
	const isOutdated = useIsOutdated(test.inputs);
	const outcome = shownOutcome(test);
	return (
		<>
			<div className="workbench-verdict">
				<Heading status={test.verdict.status} isOutdated={isOutdated} />
				<FailureButton test={test} />
			</div>
			{isOutdated && <p className="tone-warning">{labels.earlierCode}</p>}
			{running !== undefined && running.level === undefined && test.verdict.status === "failed" && (
				<p>{labels.shrinking}</p>
			)}
			<LevelList test={test} running={running} onSelect={(level) => void workbench.showLevel(level)} />
			{outcome === null ? (
				<p>{shownLevelOf(test)?.summary}</p>
			) : (
				<Details outcome={outcome} plan={required(test.plan, "the plan of a tested program")} />
			)}
		</>
	);
}

function Details({
	outcome: { verdict, result, level },
	plan,
}: {
	readonly outcome: TestOutcome;
	readonly plan: Plan;
}): ReactElement {
	const { status, summary, explanation } = verdict;
	const { failure } = result;
	const faults = failure === null ? [] : causeLines(failure, (fault) => causeText(fault, plan));
	const isUntested = failure?.cause.isUntested === true;
	const hasWholeScenario = failure?.reducedScenario === undefined && (level ?? plan).story.length > 0;
	// The further lines of a program's error belong to its sentence.
	const isError = failure?.check === programErrorsCheck.id;
	// No fault comes before the start, where a syntax error shows.
	const isAtStart = isError && failure.atUs === 0;
	const mayOmitFaults = !isUntested && !isAtStart && failure?.cause.hasHiddenFault === false && hasWholeScenario;
	const reason = isError ? explanation : splitExplanation(explanation).reason;
	return (
		<>
			<p>{summary}</p>
			{mayOmitFaults && <p className="soft">{labels.unlisted}</p>}
			{reason !== "" && <p className="workbench-explanation">{asSentence(reason, plan)}</p>}
			{!isError && <Evidence explanation={explanation} />}
			{failure !== null && <FailedRequests failure={failure} />}
			{verdict.cause?.notes.map((note) => (
				<p key={note} className="soft">
					{note}
				</p>
			))}
			<FaultList title={isUntested ? labels.untested : labels.needed} faults={faults} />
			{failure?.cause.faults.some((fault) => isRestart(fault, plan)) === true && <p>{labels.restart}</p>}
			{failure !== null && !isAtStart && failure.drawnFaults > failure.commands.length && (
				<p className="soft">{labels.shrunk(failure.drawnFaults, failure.drawnFaults - failure.commands.length)}</p>
			)}
			{status === "undecided" && <p>{labels.undecided}</p>}
			{status === "passed" && (
				<>
					{result.kinds.length > 0 && <p className="soft">{labels.targets(result.nodes)}</p>}
					<p>{plan.checks.length === 0 ? labels.noChecks : strings.search.noProof}</p>
				</>
			)}
		</>
	);
}

function FaultList({
	title,
	faults,
}: {
	readonly title: (count: number) => string;
	readonly faults: readonly string[];
}): ReactElement | null {
	if (faults.length === 0) return null;
	return (
		<div>
			<p className="workbench-fault-title">{title(faults.length)}</p>
			<ul>
				{faults.map((text, index) => (
					// biome-ignore lint/suspicious/noArrayIndexKey: a line can occur twice
					<li key={index}>
						<NoWrapUnits text={text} />
					</li>
				))}
			</ul>
		</div>
	);
}
