/** The sliders of the inspector: a crowd's load, and the latency of links. */
import type { ReactElement } from "react";
import { visitorRateText } from "../../../../../shared/plan/visitor-rate.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { isAtEnd } from "../../state/run-state.ts";
import { Slider } from "../slider/Slider.tsx";
import { type LatencySlider, latencySliders, loadSlider } from "./slider-values.ts";

const labels = strings.inspect.sliders;
const slidersMax = 12;

export function LoadSlider({ node }: { readonly node: number }): ReactElement | null {
	const run = useRun();
	const view = useRunState((state) => state.listed?.view);
	const hasEnded = useRunState(isAtEnd);
	const slider = view === undefined ? null : loadSlider(node, run.plan, view);
	if (slider === null) return null;
	const { lineFor, ...values } = slider;
	const status = view?.nodes[node]?.status;
	const isRunning = status === "up" || status === "paused";
	return (
		<div className="inspect-sliders">
			<Slider
				{...values}
				label={labels.visitors}
				help={isRunning ? undefined : labels.startsWith(visitorRateText(slider.normal))}
				isDisabled={hasEnded || !isRunning}
				format={labels.perSecond}
				onCommit={(rate) => run.command(lineFor(rate))}
			/>
		</div>
	);
}

export function LatencySliders({ links }: { readonly links: readonly number[] }): ReactElement | null {
	const run = useRun();
	const view = useRunState((state) => state.listed?.view);
	const hasEnded = useRunState(isAtEnd);
	if (view === undefined) return null;
	const sliders = latencySliders(links, run.plan, view);
	const nameOf = ({ ends: [from, to], isOneWay }: LatencySlider): string =>
		isOneWay ? strings.inspect.oneWay(from, to) : labels.between(from, to);
	const isSingle = sliders.length === 1;
	return (
		<div className="inspect-sliders">
			{!isSingle && <h3>{labels.latency}</h3>}
			{sliders.slice(0, slidersMax).map((slider) => (
				<Slider
					key={nameOf(slider)}
					label={isSingle ? labels.latency : nameOf(slider)}
					value={slider.value}
					normal={slider.normal}
					scale={slider.scale}
					help={isSingle && links.length > 1 ? labels.allLinks(links.length, slider.isMixed) : undefined}
					isDisabled={hasEnded}
					format={formatShortDuration}
					onCommit={(us) => run.command(slider.lineFor(us))}
				/>
			))}
			{sliders.length > slidersMax && <p className="soft">{labels.moreLinks}</p>}
		</div>
	);
}
