/** The routes of the latest segments (front door, edge, origin) with a latency breakdown. */
import { ChevronRight } from "lucide-react";
import { type CSSProperties, Fragment, type ReactElement } from "react";
import {
	buildRoute,
	type Hop,
	type LoadedSegment,
	networkUsOf,
	type PlayerState,
} from "../../../os/edge/view/model.ts";
import { streamingStrings as labels } from "../../../os/edge/view/strings.ts";
import { formatMilliseconds } from "../../../shared/time-text.ts";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Legend } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";

const latestMax = 3;
const latencyParts = ["road", "here", "origin"] as const;

export function Hops({ player: { name, segments } }: { readonly player: PlayerState }): ReactElement {
	const latest = [...segments].sort((a, b) => b.eventIndex - a.eventIndex).slice(0, latestMax);
	const longestUs = Math.max(1, ...latest.map(({ attemptUs }) => attemptUs));
	const [newest] = latest;
	return (
		<Section
			title={labels.hops}
			aside={
				<Legend
					items={latencyParts.map((id) => ({
						id,
						symbol: <span className={`streaming-part is-${id} is-key`} />,
						text: labels.latencyParts[id],
					}))}
				/>
			}
		>
			{newest !== undefined && <Route loaded={newest} hops={buildRoute(newest, name)} />}
			<ol className="streaming-ways">
				{latest.map((loaded) => (
					<SegmentRow key={loaded.segment} loaded={loaded} longestUs={longestUs} />
				))}
			</ol>
		</Section>
	);
}

/** Source and latency of one segment. */
const SegmentRow = memoRow(function SegmentRow({
	loaded,
	longestUs,
}: {
	readonly loaded: LoadedSegment;
	readonly longestUs: number;
}): ReactElement {
	const { segment, from, edge, cacheResult, attempts, attemptUs, kilobitsPerSecond, rendition, eventIndex } = loaded;
	return (
		<li className={highlightClass(useHighlight(eventIndex))}>
			<FactLink sourceEvents={eventIndex} className="view-link of-box">
				{labels.segment(segment + 1)}
			</FactLink>
			<span>
				{edge === "" ? from : edge} {labels.cacheResults[cacheResult] ?? cacheResult}
				{kilobitsPerSecond > 0 && (
					<span className="soft number">{`, ${labels.bitRate(kilobitsPerSecond, rendition)}`}</span>
				)}
				{attempts > 1 && <strong>{`, ${labels.attempts(attempts)}`}</strong>}
			</span>
			<LatencyBar loaded={loaded} longestUs={longestUs} />
			<span className="number">{formatMilliseconds(attemptUs)}</span>
		</li>
	);
});

/** The nodes on a segment's route, each with its self time. */
function Route({ loaded, hops }: { readonly loaded: LoadedSegment; readonly hops: readonly Hop[] }): ReactElement {
	return (
		<ol className="streaming-chain" aria-label={labels.route(loaded.segment + 1)}>
			{hops.map(({ nodeName, action, selfUs }, position) => (
				<Fragment key={nodeName}>
					{position > 0 && (
						<li className="streaming-arrow" aria-hidden="true">
							<ChevronRight size={18} />
						</li>
					)}
					<li className="streaming-hop">
						<FactLink sourceEvents={loaded.eventIndex} className="view-link">
							{nodeName}
						</FactLink>
						<span className="soft number">
							{labels.hop[action] ?? action} {selfUs === null ? "" : formatMilliseconds(selfUs)}
						</span>
					</li>
				</Fragment>
			))}
		</ol>
	);
}

/** A stacked bar of a segment's network, edge and origin time. */
function LatencyBar({
	loaded,
	longestUs,
}: {
	readonly loaded: LoadedSegment;
	readonly longestUs: number;
}): ReactElement {
	const { edgeUs, originUs } = loaded;
	const allParts = [
		["road", networkUsOf(loaded)],
		["here", Math.max(0, edgeUs - originUs)],
		["origin", originUs],
	] as const;
	const parts = allParts.filter(([, us]) => us > 0);
	return (
		<span className="streaming-way">
			{parts.map(([id, us]) => (
				<span
					key={id}
					className={`streaming-part is-${id} number`}
					style={{ "--share": us / longestUs } as CSSProperties}
					title={`${labels.latencyParts[id]} ${formatMilliseconds(us)}`}
				>
					<span className="hidden-visually">{`${labels.latencyParts[id]} ${formatMilliseconds(us)}`}</span>
				</span>
			))}
		</span>
	);
}
