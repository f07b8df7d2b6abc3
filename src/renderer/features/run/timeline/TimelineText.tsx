/** The text below the timeline's canvas: what the picture leaves out, and its content for screen readers. */
import type { ReactElement } from "react";
import type { Band } from "../../../../drawing/bands.ts";
import { bandSentence } from "../../../../drawing/event-timeline/band-labels.ts";
import { stateTimelineStrings } from "../../../../drawing/state-timeline/strings.ts";
import { describeTimeline } from "../../../../drawing/state-timeline/timeline-text.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { isPlaying, isSlowMotion, type RunState } from "../state/run-state.ts";
import type { Diagram } from "./diagram.ts";
import { isForkInRange } from "./state-overlay.ts";
import type { EventSubset, VisibleData } from "./timeline-loader.ts";

const labels = strings.timeline;
const listedBandsMax = 60;

interface NoteProps {
	readonly note: string;
	readonly bandsOmitted?: number;
}

function Note({ note, bandsOmitted = 0 }: NoteProps): ReactElement {
	const hiddenCount = useRunState((state) => state.lanes.hidden.size);
	const playing = useRunState(isPlaying);
	return (
		<>
			<span className="timeline-note soft" role="status" aria-live={playing ? "off" : "polite"} title={note}>
				{note}
			</span>
			{bandsOmitted > 0 && (
				<span className="chip warning" title={labels.bandsOmittedHint}>
					{labels.bandsOmitted(bandsOmitted)}
				</span>
			)}
			{hiddenCount > 0 && <span className="chip">{labels.hidden(hiddenCount)}</span>}
		</>
	);
}

/** Says why the states have no arrows. */
function explainMissingArrows(diagram: Diagram, state: RunState): string {
	if (state.run.virtualUs === 0) return labels.notStarted;
	if (state.run.detail === "summary") return labels.messagesNotSaved;
	if (diagram.zoomMode === "wholeRun") return "";
	if (diagram.states.feed.visible?.isSilent) return labels.noMessages;
	return isSlowMotion(state) ? labels.tooManyMessages : labels.pauseForMessages;
}

export function StateText({ diagram }: { readonly diagram: Diagram }): ReactElement {
	const { state } = useRun();
	const { layout, error, actions } = diagram.states;
	if (layout === null) return <Note note={error === null ? labels.loading : ""} />;
	const hasArrows = layout.arrows.lines.length > 0;
	const actionTexts = actions
		.slice(-listedBandsMax)
		.map(({ text, atUs }) => `${stateTimelineStrings.moment(text, atUs)}.`);
	const sentences = [
		isForkInRange(state, diagram.scale) ? labels.fork(formatAccountTime(state.run.forkUs)) : "",
		layout.note,
		hasArrows ? "" : explainMissingArrows(diagram, state),
	];
	return (
		<>
			<ul className="hidden-visually" aria-label={labels.rows}>
				{[...new Set([...describeTimeline(layout), ...actionTexts])].map((sentence) => (
					<li key={sentence}>{sentence}</li>
				))}
			</ul>
			<Note note={sentences.filter((sentence) => sentence !== "").join(" ")} />
		</>
	);
}

export function EventText({ diagram }: { readonly diagram: Diagram }): ReactElement {
	const playing = useRunState(isPlaying);
	const { model, part, cutDescription } = diagram.events;
	const { visible } = model;
	const bandsOmitted = visible?.bandsOmitted ?? 0;
	return (
		<>
			<p className="hidden-visually">{cutDescription}</p>
			<FaultList bands={visible?.bands ?? []} omitted={bandsOmitted} />
			<Note
				note={visible && model.isCountCurrent ? formatEventCount(visible, part, playing) : ""}
				bandsOmitted={bandsOmitted}
			/>
		</>
	);
}

/** Status text: how many events are in range and how they are drawn. */
function formatEventCount({ level, eventCount }: VisibleData, part: EventSubset | null, playing: boolean): string {
	if (part !== null)
		return labels.part({
			side: part.side,
			count: part.eventCount,
			total: Math.max(part.eventCount, eventCount),
			isPlaying: playing,
		});
	return level === "density" ? labels.density(eventCount, playing) : labels.exact(eventCount);
}

/** The fault bands as text for screen readers. */
function FaultList({
	bands,
	omitted,
}: {
	readonly bands: readonly Band[];
	readonly omitted: number;
}): ReactElement | null {
	const run = useRun();
	const headUs = useRunState((state) => state.listed?.view.virtualUs ?? state.run.virtualUs);
	if (bands.length === 0) return null;
	const unlistedCount = omitted + Math.max(0, bands.length - listedBandsMax);
	return (
		<ul className="hidden-visually" aria-label={labels.lastingFaults}>
			{bands.slice(0, listedBandsMax).map((band) => (
				<li key={`${band.index} ${band.kind} ${band.direction}`}>{bandSentence(band, run.plan, headUs)}</li>
			))}
			{unlistedCount > 0 && <li>{labels.moreFaults(unlistedCount)}</li>}
		</ul>
	);
}
