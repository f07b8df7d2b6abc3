/**
 * A bar above a website's drawing: the visitors of the last second, split into answers and errors, and the queue. Once
 * the traffic has ended, it shows the visitors of the whole run.
 */
import { User } from "lucide-react";
import type { ReactElement } from "react";
import { listQueuingBalancers } from "../../../os/balancer/view/queue-gauge.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import { shownUs } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { captionFeedOf } from "../caption-feed.ts";
import { Badge } from "../parts/Badge.tsx";
import { viewStrings } from "../parts/strings.ts";
import { visitorsStrings as labels } from "./lesson-strings.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";
import { hasTrafficEnded, noVisitors, readVisitors, scaleQueue, type Visitors } from "./visitors.ts";
import "./visitors.css";

const visitorsQuery: LogQuery<Visitors> = {
	refreshIntervalMs: 500,
	isExactWhilePaused: true,
	// The cursor includes the events at its time, such as the reply that a walkthrough shows arriving.
	timeOf: (state) => (state.cursorUs ? Math.min(state.cursorUs + 1, state.run.virtualUs) : shownUs(state)),
	read: (run, atUs, signal, previous) =>
		readVisitors((request) => run.queryLog("log.chart", request, signal), atUs, previous),
};

export const useVisitors = (run: RunController): Visitors => useLogQuery(run, visitorsQuery) ?? noVisitors;

export function VisitorsPanel({
	run,
	visitors,
	title = labels.title,
}: {
	readonly run: RunController;
	readonly visitors: Visitors;
	readonly title?: string | undefined;
}): ReactElement {
	const { answeredTotal, errorsTotal, queuing, isRefusing } = visitors;
	const hasEnded = useStore(captionFeedOf(run), ({ flows }) => hasTrafficEnded(run.plan, visitors, flows));
	const { answered, errors } = hasEnded ? { answered: answeredTotal, errors: errorsTotal } : visitors;
	const isHidden = visitors.untilUs === 0;
	const hasStarted = useStore(run.store, (state) => shownUs(state) > 0);
	return (
		<section className={`visitors number ${isHidden ? "is-hidden" : ""}`} aria-label={title} data-solid>
			{isHidden && hasStarted && <span className="soft visitors-loading">{viewStrings.loading}</span>}
			<p>
				<span>{hasEnded ? labels.sinceStart(title) : labels.lastSecond(title)}</span>
				<Badge tone="good" icon="check" text={labels.answered(answered)} />
				<Badge tone={errors > 0 ? "bad" : "quiet"} icon="cross" text={labels.errors(errors)} />
			</p>
			<div className="visitors-bar" aria-hidden="true">
				<span className="visitors-answered" style={{ flexGrow: answered }} />
				<span className="visitors-errors" style={{ flexGrow: errors }} />
			</div>
			<p>
				<span className="soft">{hasEnded ? labels.idle : labels.errorsTotal(errorsTotal)}</span>
				{isRefusing && <Badge tone="bad" icon="ban" text={labels.refusing} />}
			</p>
			{listQueuingBalancers(run.plan).length > 0 && <Queue length={queuing} />}
		</section>
	);
}

function Queue({ length }: { readonly length: number }): ReactElement {
	const { figureCount, visitorsPerFigure } = scaleQueue(length);
	return (
		<p className="visitors-queue">
			<span>{labels.queuing(length)}</span>
			<span className="visitors-figures" aria-hidden="true">
				{[...Array(figureCount).keys()].map((place) => (
					<User key={place} />
				))}
			</span>
			{length > 0 && <span className="soft">{labels.perFigure(visitorsPerFigure)}</span>}
		</p>
	);
}
