/** List of live runs, including those that no window shows, with buttons to show or end each. */
import { CirclePause, CirclePlay, Eye, Square } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { useApp } from "../../parts/context.ts";
import type { RunView } from "../../state/contract-types.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { canAdvance } from "../run/state/commands/run-commands.ts";

const labels = strings.start;
const pollIntervalMs = 2_000;

export function LiveRunList(): ReactElement | null {
	const app = useApp();
	const runs = useStore(app.store, (state) => state.runs);
	const liveRuns = runs.filter(canAdvance);
	const hasLiveRuns = liveRuns.length > 0;
	useEffect(() => {
		if (!hasLiveRuns) return;
		const timer = setInterval(() => void app.listings.refreshRuns(), pollIntervalMs);
		return () => clearInterval(timer);
	}, [app, hasLiveRuns]);
	if (!hasLiveRuns) return null;
	return (
		<section aria-labelledby="running-title" className="running">
			<div className="section-head">
				<h2 id="running-title">{labels.runningTitle}</h2>
				<p>{labels.runningHint}</p>
			</div>
			<ul>
				{liveRuns.map((run) => (
					<RunRow key={run.id} run={run} />
				))}
			</ul>
		</section>
	);
}

function RunRow({ run }: { readonly run: RunView }): ReactElement {
	const app = useApp();
	const isPaused = run.mode === "paused";
	const Icon = isPaused ? CirclePause : CirclePlay;
	return (
		<li className="running-row">
			<span className="session-text">
				<span className="session-name">{run.session}</span>
				<span className="session-facts">
					<span className={isPaused ? "state" : "state tone-good"}>
						<Icon size={15} aria-hidden="true" /> {isPaused ? labels.paused : labels.running}
					</span>
					<span>{labels.at(formatShortDuration(run.virtualUs))}</span>
					{run.branch > 0 && <span>{strings.run.branch(run.branch)}</span>}
				</span>
			</span>
			<button
				type="button"
				className="button"
				aria-label={labels.showRun(run.session)}
				onClick={() => void app.openSession(run.session, run.branch)}
			>
				<Eye size={16} aria-hidden="true" /> {labels.show}
			</button>
			<button
				type="button"
				className="button"
				aria-label={labels.endRun(run.session)}
				title={labels.endRun(run.session)}
				onClick={() => void app.endRun(run).then(() => app.listings.refreshRuns())}
			>
				<Square size={14} fill="currentColor" aria-hidden="true" /> {labels.end}
			</button>
		</li>
	);
}
