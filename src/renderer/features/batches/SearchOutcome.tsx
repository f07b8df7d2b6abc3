/** The progress of a search, the failure that it found, or what it tried. */
import type { ReactElement } from "react";
import type { SearchView } from "../../../shared/contract/batch-calls.ts";
import { formatTime } from "../../../shared/projection/event-text.ts";
import { faultKindInfo, faultKindWords } from "../../../shared/search/fault-kinds.ts";
import type { SearchFailure, SearchResult } from "../../../shared/search/search-spec.ts";
import { formatThousands } from "../../../shared/units.ts";
import { useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { strings } from "../../strings.ts";
import { BatchProgress } from "./BatchFrame.tsx";

const labels = strings.search;

export function SearchOutcome({ search: { job, progress, result } }: { readonly search: SearchView }): ReactElement {
	const { phase, done, total } = progress;
	const heading =
		result === null
			? job.state === "cancelled"
				? labels.cancelled
				: ""
			: result.failure === null
				? labels.notFound
				: labels.found;
	return (
		<Scroll className="scroll search-outcome" label={labels.outcome}>
			<div role="status">{heading !== "" && <h3>{heading}</h3>}</div>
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

function Failure({ failure }: { readonly failure: SearchFailure }): ReactElement {
	const { batches } = useApp();
	const { check, shows, observed, seed, atUs, commands, drawnFaults, outsideModel } = failure;
	return (
		<>
			<p>
				<strong className="tone-bad">{labels.opened(shows)}</strong> <code>{check}</code>
			</p>
			<p>{labels.failedAt(seed, formatTime(atUs))}</p>
			<p>{observed}</p>
			<p>
				{commands.length === 0
					? `${labels.noFaults} ${labels.noFaultsAdvice}`
					: labels.faults(commands.length, drawnFaults)}
			</p>
			{commands.length > 0 && <pre className="mono">{commands.join("\n")}</pre>}
			{outsideModel.length > 0 && <p className="tone-warning">{labels.outsideModel(faultKindWords(outsideModel))}</p>}
			<button type="button" className="button" onClick={() => void batches.openFailure()}>
				{labels.open}
			</button>
		</>
	);
}

function Tried({ result: { tried, checks, nodes } }: { readonly result: SearchResult }): ReactElement {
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
			{tried.undecidedRuns > 0 && <p>{labels.undecided(tried.undecidedRuns)}</p>}
			{tried.neverDecided.length > 0 && (
				<p className="tone-warning">{labels.neverDecided(tried.neverDecided.join(", "))}</p>
			)}
			{unfinished > 0 && <p className="tone-warning">{labels.givenUp(unfinished, tried.firstProblem)}</p>}
		</>
	);
}
