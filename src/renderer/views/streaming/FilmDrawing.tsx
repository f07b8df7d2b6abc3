/** Lesson drawing of streaming from the viewer's side: the serving city, the screen and the buffer. */
import { Pause, Play, X } from "lucide-react";
import { type CSSProperties, type ReactElement, useMemo } from "react";
import { streamingFacts } from "../../../os/edge/view/model.ts";
import { streamingStrings } from "../../../os/edge/view/strings.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { shownUs } from "../../features/explore/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { NodeIcon } from "../drawing/NodeIcon.tsx";
import { nodesRunning } from "../drawing/node-models.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { type FilmCity, type FilmModel, type FilmPart, readFilm } from "./drawing-model.ts";
import "./film-drawing.css";

const labels = streamingStrings.lesson;
/** Visible range before and after the playhead. */
const beforeUs = 16_000_000;
const afterUs = 8_000_000;
/** Shortest part that fits a label. */
const labelledPartUsMin = 2_600_000;

export function FilmDrawing({ run, hide }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, streamingFacts);
	const view = useStore(run.store, ({ shown }) => shown?.view);
	const nowUs = useStore(run.store, (state) => Math.floor(shownUs(state) / 100_000) * 100_000);
	const { plan } = run;
	const model = useMemo(
		() => readFilm({ plan, facts, atUs: nowUs, nameOf: ({ name }) => plan.names[name] ?? "" }, view),
		[plan, facts, view, nowUs],
	);
	// A lesson hides the player to leave out its buffer, which would answer a prediction.
	const hidesPlayer = hide
		.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern))
		.some((node) => plan.nodes[node]?.services.some(({ service }) => service === "player"));
	return (
		<section className="film-drawing" aria-label={labels.label}>
			<div className="film-scene">
				<ul className="film-cities" aria-label={labels.cities}>
					{model.cities.map((city, position) => (
						<City key={city.name} city={city} position={position} />
					))}
				</ul>
				<Screen model={model} node={nodesRunning("player", plan, view)[0]?.node} />
			</div>
			{!hidesPlayer && <Timeline model={model} />}
		</section>
	);
}

/** Cities differ by name and pattern as well as colour. */
const cityClass = (position: number): string => `film-look-${position % 2}`;

function City({
	city: { name, nodes, isDown, isSource },
	position,
}: {
	readonly city: FilmCity;
	readonly position: number;
}): ReactElement {
	return (
		<li
			className={`film-city ${cityClass(position)} ${isDown ? "is-down" : ""} ${isSource && !isDown ? "is-source" : ""}`}
		>
			<svg viewBox="0 0 64 64" className="lesson-drawing film-face" aria-hidden="true" data-solid>
				<NodeIcon x={29} y={35} radius={25} nodeRole="edge" state={isDown ? "down" : "up"} />
			</svg>
			<span data-nodes={nodes.join(" ")}>
				<strong className="film-name">{name}</strong>
				<span className={isDown ? "tone-bad" : "soft"}>
					{isDown ? labels.down : isSource ? labels.serving : labels.ready}
				</span>
			</span>
			<i className="film-arrow" aria-hidden="true" />
		</li>
	);
}

const icons = { starting: Pause, playing: Play, stopped: X, finished: Pause } as const;

interface ScreenProps {
	readonly model: FilmModel;
	readonly node: number | undefined;
}

function Screen({ model: { screen, positionUs, stalledUs }, node }: ScreenProps): ReactElement {
	const Icon = icons[screen];
	return (
		<div className={`film-screen is-${screen}`} data-nodes={node}>
			<Icon className="film-sign" aria-hidden="true" />
			<strong>{labels.screens[screen]}</strong>
			<span className="number soft">{labels.position(positionUs)}</span>
			{stalledUs > 0 && <span className="film-lost tone-bad">{labels.totalStall(stalledUs)}</span>}
		</div>
	);
}

function Timeline({ model }: { readonly model: FilmModel }): ReactElement {
	const { parts, playheadUs, crashUs, bufferedUs, cities } = model;
	const fromUs = Math.max(0, playheadUs - beforeUs);
	const lengthUs = beforeUs + afterUs;
	const ratioAt = (us: number): number => Math.min(1, Math.max(0, (us - fromUs) / lengthUs));
	const visibleParts = parts.filter((part) => ratioAt(part.toUs) > ratioAt(part.fromUs));
	const hasBuffer = bufferedUs >= 100_000;
	const style = { "--now": ratioAt(playheadUs), "--ahead": ratioAt(playheadUs + bufferedUs) } as CSSProperties;
	return (
		<div className="film-line" style={style} data-solid>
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
