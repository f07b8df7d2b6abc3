/** The topology's legend, with entries for the symbols currently in use. */
import { type ReactElement, useMemo } from "react";
import { isCopy, type MessageForm } from "../../../../shared/drawing/flights.ts";
import { estimateQueueLength } from "../../../../shared/drawing/node-state.ts";
import { pagePalette } from "../../../../shared/drawing/palette.ts";
import type { Surface } from "../../../../shared/drawing/surface.ts";
import { commonLinkLabel } from "../../../../shared/drawing/topology/link-labels.ts";
import {
	paintClock,
	paintLoadBar,
	paintMessage,
	paintQueueBadge,
} from "../../../../shared/drawing/topology/small-symbols.ts";
import { skewText } from "../../../../shared/drawing/topology/topology-scene.ts";
import { Painted } from "../../../drawing/Painted.tsx";
import { useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";

const labels = strings.topology;

/** Paints a symbol around the origin. */
type PaintSymbol = (surface: Surface) => void;

const centre = { x: 0, y: 0 };
const message =
	(form: MessageForm, isDuplicate = false): PaintSymbol =>
	(surface) =>
		paintMessage(surface, { form, isCopy: isDuplicate }, { ...centre, sizePx: 7 }, pagePalette);
const loadBar: PaintSymbol = (surface) =>
	paintLoadBar(surface, { x: -8, y: -4, width: 16, height: 8 }, 0.5, pagePalette);
const queue: PaintSymbol = (surface) => paintQueueBadge(surface, "3", { ...centre, sizePx: 11 }, pagePalette);
const clock: PaintSymbol = (surface) => paintClock(surface, { ...centre, sizePx: 14 }, pagePalette);
const boundary: PaintSymbol = (surface) =>
	surface.lines([[-9, 0, 9, 0]], { stroke: pagePalette.bad, widthPx: 3, dash: [7, 4] });
const cause: PaintSymbol = (surface) =>
	surface.circle(0, 0, 6, { stroke: pagePalette.past, widthPx: 2.8, dash: [3.2, 2.6] });
const effect: PaintSymbol = (surface) => surface.circle(0, 0, 6, { stroke: pagePalette.future, widthPx: 2.8 });

function Entry({ symbol, text }: { readonly symbol: PaintSymbol; readonly text: string }): ReactElement {
	return (
		<span>
			<svg width="16" height="14" viewBox="-8 -7 16 14" aria-hidden="true">
				<Painted paint={symbol} />
			</svg>
			{text}
		</span>
	);
}

export function Legend(): ReactElement {
	const { plan } = useRun();
	const commonLatency = useMemo(() => commonLinkLabel(plan), [plan]);
	const hasHighlight = useRunState((state) => state.causality !== null);
	const isNarrowed = useRunState((state) => state.causality?.rings.isNarrowed ?? false);
	const isPartitioned = useRunState((state) => (state.listed?.view.partition ?? null) !== null);
	const hasQueues = useRunState(
		(state) => state.listed?.view.nodes.some((node) => estimateQueueLength(node) > 0) ?? false,
	);
	const isClogged = useRunState(
		(state) =>
			state.listed?.view.links.some(({ forward, backward }) => forward === "clogged" || backward === "clogged") ??
			false,
	);
	const hasCopies = useRunState((state) => state.listed?.flights.some(isCopy) ?? false);
	const hasSkew = useRunState((state) => state.listed?.clocks.some(({ skewUs }) => skewText(skewUs) !== "") ?? false);
	const omitted = useRunState((state) => state.listed?.flightsOmitted ?? 0);
	return (
		<div className="legend">
			<Entry symbol={message("message")} text={labels.request} />
			<Entry symbol={message("reply")} text={labels.reply} />
			<Entry symbol={message("lost")} text={labels.lost} />
			{isClogged && <Entry symbol={message("held")} text={labels.held} />}
			{hasCopies && <Entry symbol={message("message", true)} text={labels.copy} />}
			<Entry symbol={loadBar} text={labels.loadLimit} />
			{hasQueues && <Entry symbol={queue} text={labels.waiting} />}
			{hasSkew && <Entry symbol={clock} text={labels.clockOffset} />}
			{isPartitioned && <Entry symbol={boundary} text={labels.boundary} />}
			{hasHighlight && <Entry symbol={cause} text={isNarrowed ? labels.pastNear : labels.past} />}
			{hasHighlight && <Entry symbol={effect} text={isNarrowed ? labels.futureNear : labels.future} />}
			{commonLatency !== "" && <span>{labels.commonDelay(commonLatency)}</span>}
			{omitted > 0 && <span>{labels.omitted(omitted)}</span>}
		</div>
	);
}
