/** A bar above a website's drawing: the visitors of the last second, split into answers and errors. */
import type { ReactElement } from "react";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { shownUs } from "../../features/explore/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { Badge } from "../parts/Badge.tsx";
import { viewStrings } from "../parts/strings.ts";
import { visitorsStrings as labels } from "./lesson-strings.ts";
import { type LogQuery, useLogQuery } from "./use-log-query.ts";
import { noVisitors, readVisitors, type Visitors } from "./visitors.ts";
import "./visitors.css";

const visitorsQuery: LogQuery<Visitors> = {
	refreshIntervalMs: 500,
	isExactWhilePaused: true,
	read: (run, atUs, signal, previous) =>
		readVisitors((request) => run.queryLog("log.chart", request, signal), atUs, previous),
};

export function VisitorsPanel({ run }: { readonly run: RunController }): ReactElement {
	const visitors = useLogQuery(run, visitorsQuery) ?? noVisitors;
	const { answered, errors, errorsTotal, queuing, isRefusing } = visitors;
	const isHidden = visitors.untilUs === 0;
	const hasStarted = useStore(run.store, (state) => shownUs(state) > 0);
	return (
		<section className={`visitors number ${isHidden ? "is-hidden" : ""}`} aria-label={labels.title}>
			{isHidden && hasStarted && <span className="soft visitors-loading">{viewStrings.loading}</span>}
			<p>
				<span>{labels.lastSecond}</span>
				<Badge tone="good" icon="check" text={labels.answered(answered)} />
				<Badge tone={errors > 0 ? "bad" : "quiet"} icon="cross" text={labels.errors(errors)} />
			</p>
			<div className="visitors-bar" aria-hidden="true">
				<span className="visitors-answered" style={{ flexGrow: answered }} />
				<span className="visitors-errors" style={{ flexGrow: errors }} />
			</div>
			<p>
				<span className="soft">{labels.errorsTotal(errorsTotal)}</span>
				{queuing > 0 && <span className="soft">{labels.queuing(queuing)}</span>}
				{isRefusing && <Badge tone="bad" icon="ban" text={labels.refusing} />}
			</p>
		</section>
	);
}
