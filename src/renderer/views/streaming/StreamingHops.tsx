/** The routes of the latest segments (front door, edge, origin) with a latency breakdown. */
import { ChevronRight } from "lucide-react";
import { type CSSProperties, Fragment, type ReactElement } from "react";
import { streamingStrings as labels } from "../../strings/views/streaming.ts";
import { litClass, Stated, useLit } from "../parts/FactLink.tsx";
import { Legend } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { type Hop, hopsOf, type Piece, type PlayerState } from "./model.ts";

const latestMax = 3;
const latencyParts = ["road", "here", "origin"] as const;

export function Hops({ player: { name, pieces } }: { readonly player: PlayerState }): ReactElement {
	const latest = [...pieces].sort((a, b) => b.index - a.index).slice(0, latestMax);
	const longestUs = Math.max(1, ...latest.map(({ tryUs }) => tryUs));
	const [newest] = latest;
	return (
		<Section
			title={labels.hops}
			aside={<Legend items={latencyParts.map((id) => ({ id, sign: <span className={`streaming-part is-${id} is-key`} />, text: labels.wayParts[id] }))} />}
		>
			{newest !== undefined && <Route piece={newest} hops={hopsOf(newest, name)} />}
			<ol className="streaming-ways">
				{latest.map((loaded) => (
					<SegmentRow key={loaded.segment} piece={loaded} longestUs={longestUs} />
				))}
			</ol>
		</Section>
	);
}

/** Source and latency of one segment. */
const SegmentRow = memoRow(function SegmentRow({ piece, longestUs }: { readonly piece: Piece; readonly longestUs: number }): ReactElement {
	const { segment, from, edge, did, tries, tryUs, kilobitsPerSecond, rendition, index } = piece;
	return (
		<li className={litClass(useLit(index))}>
			<Stated by={index} className="view-link of-box">
				{labels.piece(segment + 1)}
			</Stated>
			<span>
				{edge === "" ? from : edge} {labels.did[did] ?? did}
				{kilobitsPerSecond > 0 && <span className="soft number">{`, ${labels.picture(kilobitsPerSecond, rendition)}`}</span>}
				{tries > 1 && <strong>{`, ${labels.tries(tries)}`}</strong>}
			</span>
			<LatencyBar piece={piece} longestUs={longestUs} />
			<span className="number">{labels.millis(tryUs)}</span>
		</li>
	);
});

/** The nodes on a segment's route, each with its self time. */
function Route({ piece, hops }: { readonly piece: Piece; readonly hops: readonly Hop[] }): ReactElement {
	return (
		<ol className="streaming-chain" aria-label={labels.chain(piece.segment + 1)}>
			{hops.map(({ at, did, ownUs }, position) => (
				<Fragment key={at}>
					{position > 0 && (
						<li className="streaming-arrow" aria-hidden="true">
							<ChevronRight size={18} />
						</li>
					)}
					<li className="streaming-hop">
						<Stated by={piece.index} className="view-link">
							{at}
						</Stated>
						<span className="soft number">
							{labels.hop[did] ?? did} {ownUs === null ? "" : labels.millis(ownUs)}
						</span>
					</li>
				</Fragment>
			))}
		</ol>
	);
}

/** A stacked bar of a segment's network, edge and origin time. */
function LatencyBar({ piece: { tryUs, edgeUs, originUs }, longestUs }: { readonly piece: Piece; readonly longestUs: number }): ReactElement {
	const all = [
		["road", Math.max(0, tryUs - edgeUs)],
		["here", Math.max(0, edgeUs - originUs)],
		["origin", originUs],
	] as const;
	const parts = all.filter(([, us]) => us > 0);
	return (
		<span className="streaming-way">
			{parts.map(([id, us]) => (
				<span
					key={id}
					className={`streaming-part is-${id} number`}
					style={{ "--share": us / longestUs } as CSSProperties}
					title={`${labels.wayParts[id]} ${labels.millis(us)}`}
				>
					<span className="hidden-visually">{`${labels.wayParts[id]} ${labels.millis(us)}`}</span>
				</span>
			))}
		</span>
	);
}
