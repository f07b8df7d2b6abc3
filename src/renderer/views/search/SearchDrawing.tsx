/** Lesson drawing of a search engine: its servers during the latest search, and the duration of every search. */
import type { ReactElement } from "react";
import { idleCell, listSearches, readSearch, type SearchDuration } from "../../../os/search/view/model.ts";
import { searchStrings as labels } from "../../../os/search/view/strings.ts";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import { useStore } from "../../state/store.ts";
import { nodesRunning } from "../drawing/node-models.ts";
import { exactHistoryQuery, useFactHistory } from "../drawing/use-fact-history.ts";
import { Badge } from "../parts/Badge.tsx";
import { ServerGrid } from "../parts/ServerGrid.tsx";
import { viewStrings } from "../parts/strings.ts";
import type { DrawingProps } from "../service-view.ts";
import "./search-drawing.css";

export function SearchDrawing({ run }: DrawingProps): ReactElement {
	const history = useFactHistory(run, exactHistoryQuery);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const { plan } = run;
	const latest = history && readSearch({ ...history, plan, statusOf: (node) => cluster?.nodes[node]?.status ?? "up" });
	if (!history || !latest) {
		const servers = nodesRunning("search-server", plan, cluster);
		return (
			<div className="search-drawing" aria-busy={history === undefined}>
				<p>{history === undefined ? viewStrings.loading : labels.servers(servers.length)}</p>
				<ServerGrid label={labels.title} cells={servers.map(({ name }) => idleCell(name))} />
			</div>
		);
	}
	const { cells, durationUs, isSlow, totals } = latest;
	const lateCount = cells.filter(({ icon }) => icon === "late").length;
	return (
		<div className="search-drawing number">
			<p>
				<Badge
					tone={isSlow ? "bad" : "good"}
					icon={isSlow ? "wait" : "check"}
					text={labels.latestDuration(formatCoarseTime(durationUs, 2))}
				/>
				{lateCount > 0 && <span>{labels.waitedFor(lateCount, cells.length)}</span>}
			</p>
			<ServerGrid label={labels.title} cells={cells} />
			<Durations searches={listSearches(history)} resentPercent={totals?.value.repeatedPercent ?? 0} />
		</div>
	);
}

/** A run without a slow search must not look like one with only slow searches. */
const axisUsMin = 1_000_000;
/** Without a margin, a tall first bar looks like an axis. */
const marginBars = 4;

function Durations({
	searches,
	resentPercent,
}: {
	readonly searches: readonly SearchDuration[];
	readonly resentPercent: number;
}): ReactElement {
	const axisUs = searches.reduce((longest, { durationUs }) => Math.max(longest, durationUs), axisUsMin);
	return (
		<>
			<p>
				<strong>{labels.slowCount(searches.filter(({ isSlow }) => isSlow).length, searches.length)}</strong>
				{resentPercent > 0 && <span>{labels.resentPercent(resentPercent)}</span>}
			</p>
			<div className="search-durations" aria-hidden="true">
				<span className="soft">{formatCoarseTime(axisUs, 2)}</span>
				<svg
					viewBox={`${-marginBars} 0 ${searches.length + 2 * marginBars} 1`}
					preserveAspectRatio="none"
					aria-hidden="true"
				>
					{searches.map(({ durationUs, isSlow }, position) => (
						<rect
							// biome-ignore lint/suspicious/noArrayIndexKey: bars have no state
							key={position}
							className={isSlow ? "tone-bad" : "tone-good"}
							x={position}
							y={1 - durationUs / axisUs}
							width={0.7}
							height={durationUs / axisUs}
						/>
					))}
				</svg>
				<span className="soft search-key">{labels.durationsKey}</span>
			</div>
		</>
	);
}
