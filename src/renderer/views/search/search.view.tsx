/** A search engine: which servers delayed the latest query, and how many queries were slow. */
import type { ReactElement } from "react";
import { queriesCounted, queryAnswered } from "../../../os/search/fact-names.ts";
import { readSearch } from "../../../os/search/view/model.ts";
import { searchStrings as labels } from "../../../os/search/view/strings.ts";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { ServerGrid } from "../parts/ServerGrid.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";
import { SearchDrawing } from "./SearchDrawing.tsx";

function SearchView(props: ViewProps): ReactElement {
	const search = readSearch(props);
	if (search === null) return <EmptyView />;
	const { cells, durationUs, isSlow, eventIndex, totals } = search;
	const resentPercent = totals?.value.repeatedPercent ?? 0;
	return (
		<div className="view">
			<StatusLine>
				<FactLink sourceEvents={eventIndex}>
					<Badge
						tone={isSlow ? "bad" : "good"}
						icon={isSlow ? "wait" : "check"}
						text={labels.latestDuration(formatCoarseTime(durationUs, 2))}
					/>
				</FactLink>
				{totals !== undefined && (
					<FactLink sourceEvents={totals.index}>
						<span>{labels.slowCount(totals.value.slow, totals.value.queries)}</span>
					</FactLink>
				)}
				{resentPercent > 0 && <span className="soft">{labels.resentPercent(resentPercent)}</span>}
			</StatusLine>
			<ServerGrid label={labels.title} cells={cells} />
		</div>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: [queryAnswered, queriesCounted],
	Component: SearchView,
	LessonDrawing: SearchDrawing,
};
