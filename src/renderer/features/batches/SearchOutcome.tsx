/** The progress of a search, the failure that it found, or what it tried. */

import type { ReactElement } from "react";
import type { SearchView } from "../../../contract/batch-calls.ts";
import { causeLines, causeNotes, failsUnchanged, failureHeadline } from "../../../shared/batch/cause-text.ts";
import { failureSentence } from "../../../shared/failure-text/failure-text.ts";
import { faultKindInfo } from "../../../shared/search/fault-kinds.ts";
import type { SearchFailure, SearchResult } from "../../../shared/search/search-spec.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import { useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import { BatchProgress } from "./BatchFrame.tsx";

const labels = strings.search;

export function SearchOutcome({ search: { job, progress, result } }: { readonly search: SearchView }): ReactElement {
	const { phase, done, total, found } = progress;
	const isShrinking = result === null && job.state === "running" && found !== undefined;
	return (
		<Scroll className="scroll search-outcome" label={labels.outcome}>
			<div role="status">
				{(isShrinking || result?.failure != null) && <h3>{labels.found}</h3>}
				{result?.failure === null && <h3>{labels.notFound}</h3>}
				{result === null && job.state === "cancelled" && <h3>{labels.cancelled}</h3>}
			</div>
			{isShrinking && <FailedCheck {...found} />}
			{result === null && job.state !== "failed" && (
				<BatchProgress text={labels[phase](done, total)} done={done} total={total} />
			)}
			{result !== null && (result.failure === null ? <Tried result={result} /> : <Failure failure={result.failure} />)}
			{result !== null && result.alreadyViolated.length > 0 && (
				<p className="tone-warning">{labels.alreadyViolated(result.alreadyViolated.join(", "))}</p>
			)}
		</Scroll>
	);
}

function FailedCheck({ check, shows, happened }: Pick<SearchFailure, "check" | "shows" | "happened">): ReactElement {
	return (
		<p>
			<strong className="tone-bad">{failureSentence(happened, { shows, expression: check })}</strong>{" "}
			<code>{check}</code>
		</p>
	);
}

function Failure({ failure }: { readonly failure: SearchFailure }): ReactElement {
	const { batches } = useApp();
	const { observed, evidence, atUs, commands, drawnFaults } = failure;
	const time = formatAccountTime(atUs);
	const faults = causeLines(failure);
	return (
		<>
			<FailedCheck {...failure} />
			<p>
				{evidence === undefined ? labels.observed(time, observed) : labels.observedInRun({ time, evidence, observed })}
			</p>
			<p>
				{failureHeadline(failure)}. {commands.length > 0 && drawnFaults > commands.length && labels.shrunk(drawnFaults)}
			</p>
			{faults.length > 0 && <pre className="mono">{faults.join("\n")}</pre>}
			{causeNotes(failure).map((note) => (
				<p key={note} className="tone-warning">
					{note}
				</p>
			))}
			{commands.length === 0 && <p>{failsUnchanged(failure) ? labels.noFaultsAdvice : labels.userCommandsAdvice}</p>}
			<button type="button" className="button" onClick={() => void batches.openFailure()}>
				{labels.open}
			</button>
		</>
	);
}

function Tried({ result }: { readonly result: SearchResult }): ReactElement {
	const { tried, checks, nodes, withoutFaultsOnly = [], soleNodes = [] } = result;
	const faults = tried.faults.map(({ kind, count }) => `${faultKindInfo[kind].word} ${formatThousands(count)}`);
	const unfinished = tried.overLimit + tried.errors;
	return (
		<>
			<p>
				{labels.tried(tried.runs, tried.seeds)} {labels.noProof}
			</p>
			<dl>
				<dt>{labels.triedChecks}</dt>
				<dd>{checks.join(", ")}</dd>
				<dt>{labels.triedFaults}</dt>
				<dd>{faults.join(", ") || labels.noneDrawn}</dd>
				<dt>{labels.triedNodes}</dt>
				<dd>{nodes.join(", ")}</dd>
			</dl>
			{withoutFaultsOnly.length > 0 && <p>{labels.withoutFaultsOnly(withoutFaultsOnly.join(", "))}</p>}
			{soleNodes.length > 0 && <p>{labels.soleNodes(soleNodes.join(", "))}</p>}
			{tried.undecidedRuns > 0 && <p>{labels.undecided(tried.undecidedRuns)}</p>}
			{tried.neverDecided.length > 0 && (
				<p className="tone-warning">{labels.neverDecided(tried.neverDecided.join(", "))}</p>
			)}
			{unfinished > 0 && <p className="tone-warning">{labels.givenUp(unfinished, tried.firstProblem)}</p>}
		</>
	);
}
