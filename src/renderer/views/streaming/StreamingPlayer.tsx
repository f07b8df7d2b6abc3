/** A video player: its phase, its buffer, the film's segments coloured by server, and the latest routes. */
import type { CSSProperties, ReactElement } from "react";
import type { LoadedSegment, PlayerState, Stall } from "../../../os/edge/view/model.ts";
import { streamingStrings as labels } from "../../../os/edge/view/strings.ts";
import { Badge, type BadgeProps } from "../parts/Badge.tsx";
import { Bar } from "../parts/Bar.tsx";
import { FactLink, highlightClass, useHighlight } from "../parts/FactLink.tsx";
import { Legend } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import { Hops } from "./StreamingHops.tsx";

/** Longer films are grouped into this many cells. */
const cellsMax = 80;
/** Number of hue and hatching styles that distinguish servers. */
const serverStyles = 4;

const phaseBadges: { readonly [phase: string]: Pick<BadgeProps, "tone" | "icon"> } = {
	starting: { tone: "quiet", icon: "wait" },
	playing: { tone: "good", icon: "play" },
	stalled: { tone: "bad", icon: "pause" },
	finished: { tone: "good", icon: "check" },
	failed: { tone: "bad", icon: "cross" },
};

export function Player({ player }: { readonly player: PlayerState }): ReactElement {
	const {
		name,
		film,
		phase,
		positionUs,
		lengthUs,
		bufferedUs,
		bufferMaxUs,
		stalls,
		stalledUs,
		server,
		eventIndex,
		segments,
	} = player;
	const lowQualityCount = segments.filter(({ rendition }) => rendition > 0).length;
	const badge = phaseBadges[phase] ?? { tone: "quiet", icon: "pause" };
	const isBufferLow =
		phase === "stalled" || (phase === "playing" && bufferedUs < bufferMaxUs / 3 && positionUs + bufferedUs < lengthUs);
	return (
		<>
			<StatusLine isHeldUp={badge.tone !== "good"}>
				<FactLink sourceEvents={eventIndex} className="view-link">
					<Badge {...badge} text={labels.phases[phase] ?? phase} />
				</FactLink>
				<span className="streaming-clock number">{labels.position(positionUs, lengthUs)}</span>
				<FactLink sourceEvents={player.stallHistory.map((stall) => stall.eventIndex)} className="view-link">
					<Badge
						tone={stalls === 0 ? "good" : "warning"}
						icon={stalls === 0 ? "check" : "warning"}
						text={stalls === 0 ? labels.neverStalled : labels.stalled(stalledUs, stalls)}
					/>
				</FactLink>
				{lowQualityCount > 0 && <Badge tone="warning" icon="copy" text={labels.lowQualityCount(lowQualityCount)} />}
			</StatusLine>
			<Section
				title={labels.filmTitle(name, film)}
				aside={server !== "" && <span className="soft">{labels.from(server)}</span>}
			>
				<div className="streaming-buffer">
					<span>{labels.buffer}</span>
					<Bar
						label={labels.buffer}
						ratio={bufferMaxUs === 0 ? 0 : bufferedUs / bufferMaxUs}
						text={labels.bufferText(bufferedUs)}
						tone={isBufferLow ? "bad" : "good"}
					/>
				</div>
				<Strip player={player} />
			</Section>
			{segments.length > 0 && <Hops player={player} />}
		</>
	);
}

interface Cell {
	readonly segment: number;
	readonly loaded: LoadedSegment | undefined;
	readonly isPlayed: boolean;
	readonly stall: Stall | undefined;
}

function buildCells({ segments, positionUs, lengthUs, stallHistory }: PlayerState): readonly Cell[] {
	const loadedCount = Math.max(1, ...segments.map(({ segment }) => segment + 1));
	// Segments have equal length: one second by default, or shorter if more segments have been loaded than that implies.
	const count = lengthUs === 0 ? loadedCount : Math.max(loadedCount, Math.round(lengthUs / 1_000_000));
	const segmentsPerCell = Math.max(1, Math.ceil(count / cellsMax));
	const segmentUs = lengthUs / count;
	return Array.from({ length: Math.ceil(count / segmentsPerCell) }, (_, cell): Cell => {
		const segment = cell * segmentsPerCell;
		const fromUs = segment * segmentUs;
		const toUs = (segment + segmentsPerCell) * segmentUs;
		return {
			segment,
			loaded: segments.find((loaded) => loaded.segment >= segment && loaded.segment < segment + segmentsPerCell),
			isPlayed: positionUs >= toUs,
			stall: stallHistory.find((stall) => stall.positionUs >= fromUs && stall.positionUs < toUs),
		};
	});
}

function Strip({ player }: { readonly player: PlayerState }): ReactElement {
	const { servers, segments, positionUs, lengthUs } = player;
	const style = { "--at": lengthUs === 0 ? 0 : Math.min(1, positionUs / lengthUs) } as CSSProperties;
	return (
		<div className="streaming-film">
			<ol className="streaming-strip" aria-label={`${labels.strip}: ${labels.stripSummary(servers)}`} style={style}>
				{buildCells(player).map((cell) => (
					<FilmCell key={cell.segment} cell={cell} servers={servers} />
				))}
			</ol>
			<Legend
				items={[
					...servers.map((server) => ({
						id: server,
						symbol: <span className={`streaming-cell is-seen ${serverStyleClass(servers, server)}`} />,
						text: labels.servedBy(server, segments.filter(({ from }) => from === server).length),
					})),
					{ id: "waiting", symbol: <span className="streaming-cell look-0" />, text: labels.buffered },
					...(segments.some(({ rendition }) => rendition > 0)
						? [
								{
									id: "poorer",
									symbol: <span className="streaming-cell is-seen is-poorer look-0" />,
									text: labels.lowQuality,
								},
							]
						: []),
					{ id: "missing", symbol: <span className="streaming-cell is-missing" />, text: labels.notLoaded },
				]}
			/>
		</div>
	);
}

const noEvents: readonly number[] = [];

/** One segment, or a group of them in a long film. Drawn shorter at lower quality. */
const FilmCell = memoRow(function FilmCell({
	cell: { loaded, isPlayed, stall },
	servers,
}: {
	readonly cell: Cell;
	readonly servers: readonly string[];
}): ReactElement {
	const highlight = useHighlight(
		loaded === undefined ? noEvents : stall === undefined ? loaded.eventIndex : [loaded.eventIndex, stall.eventIndex],
	);
	const serverClass = loaded === undefined ? "is-missing" : serverStyleClass(servers, loaded.from);
	const qualityClass = (loaded?.rendition ?? 0) > 0 ? "is-poorer" : "";
	const text =
		loaded === undefined ? labels.notLoaded : labels.source(loaded.from, loaded.kilobitsPerSecond, loaded.rendition);
	return (
		<li
			className={`streaming-cell ${serverClass} ${qualityClass} ${isPlayed ? "is-seen" : ""} ${stall === undefined ? "" : "has-stall"} ${highlightClass(highlight)}`}
			title={stall === undefined ? text : `${text}; ${labels.stallAt(stall.durationUs)}`}
		/>
	);
});

function serverStyleClass(servers: readonly string[], server: string): string {
	return `look-${Math.max(0, servers.indexOf(server)) % serverStyles}`;
}
