/** The cluster above the film and its timeline, which keeps past stalls and switches in view. */
import { X } from "lucide-react";
import type { CSSProperties, ReactElement } from "react";
import { drawSources } from "../../../os/edge/view/film-source.ts";
import { captionParts, outlineSites } from "../../../os/edge/view/lesson.ts";
import { readPlayers, streamingFacts } from "../../../os/edge/view/model.ts";
import { filmTimelineStrings as labels } from "../../../os/edge/view/strings.ts";
import { shownUs } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useConcealed } from "../drawing/use-concealed.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { type FilmPart, readFilm } from "./drawing-model.ts";
import { Film } from "./Film.tsx";
import "./film-drawing.css";

/** Visible range before and after the playhead. */
const beforeUs = 16_000_000;
const afterUs = 8_000_000;
/** Shortest part that fits a label. */
const labelledPartUsMin = 2_600_000;
/** The first piece of a film. */
const startUs = 1_000_000;

/** An arrow follows the player's film. Flows would mostly show the requests of other viewers. */
export function FilmDrawing(props: DrawingProps): ReactElement {
	// A lesson hides the player to leave out its buffer, which would answer a prediction.
	const { hide, isConcealed } = useConcealed(props, "player");
	const viewProps = useViewProps(props.run, streamingFacts);
	const players = readPlayers(viewProps);
	const [player] = players;
	// A walkthrough of the first request has no film to show yet, and needs the room.
	const isStarting = (player?.positionUs ?? 0) < startUs;
	const hasFilm = player !== undefined && !(props.isWalkthrough && isStarting);
	return (
		<div className={hasFilm ? "film-drawing has-film" : "film-drawing"}>
			<SummarisedCluster
				{...props}
				hide={hide}
				hidesLoad
				captions={{ byNode: captionParts(viewProps), arrows: drawSources(viewProps, players) }}
				outlineForLesson={outlineSites}
			/>
			{hasFilm && (
				<div className="film-row" data-solid>
					<Film run={props.run} hasBuffer={false} />
					{!isConcealed && <Timeline run={props.run} />}
				</div>
			)}
		</div>
	);
}

/** Cities differ by name as well as colour. */
const cityClass = (position: number): string => `film-look-${position % 2}`;

function Timeline({ run }: Pick<DrawingProps, "run">): ReactElement | null {
	const facts = useRunFacts(run, streamingFacts);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const atUs = useStore(run.store, (state) => Math.floor(shownUs(state) / 100_000) * 100_000);
	if (facts.length === 0) return null;
	const { plan } = run;
	const model = readFilm({ plan, facts, atUs, nameOf: ({ name }) => plan.names[name] ?? "" }, view);
	const { parts, playheadUs, crashUs, bufferedUs, stalledUs, cities } = model;
	const fromUs = Math.max(0, playheadUs - beforeUs);
	const lengthUs = beforeUs + afterUs;
	const ratioAt = (us: number): number => Math.min(1, Math.max(0, (us - fromUs) / lengthUs));
	const visibleParts = parts.filter((part) => ratioAt(part.toUs) > ratioAt(part.fromUs));
	const hasBuffer = bufferedUs >= 100_000;
	const style = { "--now": ratioAt(playheadUs), "--ahead": ratioAt(playheadUs + bufferedUs) } as CSSProperties;
	return (
		<div className="film-line" style={style}>
			<p className="film-ahead">{hasBuffer ? labels.buffer(bufferedUs) : labels.empty}</p>
			<ol className="film-parts" aria-label={labels.timelineLabel}>
				{visibleParts.map((part) => (
					<Part
						key={part.fromUs}
						part={part}
						className={cityClass(cities.findIndex(({ name }) => name === part.city))}
						from={ratioAt(part.fromUs)}
						to={ratioAt(part.toUs)}
						lengthUs={lengthUs}
					/>
				))}
			</ol>
			{crashUs !== null && crashUs >= fromUs && (
				<p className="film-crash tone-bad" style={{ "--crash": ratioAt(crashUs) } as CSSProperties}>
					{labels.crash}
				</p>
			)}
			<p className="film-now">{labels.playhead}</p>
			{stalledUs > 0 && <p className="film-lost tone-bad">{labels.stall(stalledUs)}</p>}
		</div>
	);
}

interface PartProps {
	readonly part: FilmPart;
	readonly className: string;
	/** Fractions of the timeline's width. */
	readonly from: number;
	readonly to: number;
	readonly lengthUs: number;
}

function Part({ part: { fromUs, toUs, city, isPlayed }, className, from, to, lengthUs }: PartProps): ReactElement {
	const text = city === null ? labels.stall(toUs - fromUs) : labels.part(city, isPlayed);
	const hasRoom = (to - from) * lengthUs >= labelledPartUsMin;
	return (
		<li
			className={`film-part ${city === null ? "is-gap" : className} ${isPlayed ? "is-seen" : ""}`}
			style={{ "--from": from, "--to": to } as CSSProperties}
			title={text}
		>
			{city === null ? <X aria-hidden="true" /> : hasRoom && <span aria-hidden="true">{city}</span>}
			<span className="hidden-visually">{text}</span>
		</li>
	);
}
