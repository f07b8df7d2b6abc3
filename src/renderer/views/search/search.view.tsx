/** A search engine: which servers delayed the latest query, and how many queries were slow. */
import type { ReactElement } from "react";
import { queriesCounted, queryAnswered } from "../../../os/search/fact-names.ts";
import { timeText } from "../../lesson/time-text.ts";
import { searchStrings as labels } from "../../strings/views/search.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { Stated } from "../parts/FactLink.tsx";
import { ServerGrid } from "../parts/ServerGrid.tsx";
import { Verdicts } from "../parts/Verdicts.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { searchOf } from "./model.ts";

function SearchView(props: ViewProps): ReactElement {
	const search = searchOf(props);
	if (search === null) return <EmptyView />;
	const { cells, durationUs, isSlow, index, countedIndex, queries, slow, repeatedPercent } = search;
	return (
		<div className="view">
			<Verdicts>
				<Stated by={index}>
					<Badge tone={isSlow ? "bad" : "good"} icon={isSlow ? "wait" : "check"} text={labels.took(timeText(durationUs, 2))} />
				</Stated>
				{countedIndex !== null && (
					<Stated by={countedIndex}>
						<span>{labels.slow(slow, queries)}</span>
					</Stated>
				)}
				{repeatedPercent > 0 && <span className="soft">{labels.repeated(repeatedPercent)}</span>}
			</Verdicts>
			<ServerGrid label={labels.title} cells={cells} />
		</div>
	);
}

export const view: ServiceView = {
	services: ["search", "search-server"],
	title: labels.title,
	explains: labels.explains,
	facts: [queryAnswered, queriesCounted],
	Component: SearchView,
};
