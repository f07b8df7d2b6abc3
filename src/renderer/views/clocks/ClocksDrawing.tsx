/** Lesson drawing of each node's clock and writes; the write with the latest timestamp wins. */
import { ArrowDown, Check, Clock, X } from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { formatRunningTime, formatTimeOfDay } from "../../../shared/time-text.ts";
import { isPlaying, shownUs } from "../../features/run/state/run-state.ts";
import { useStore } from "../../state/store.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../service-view.ts";
import { buildClocksModel, type ClockModel, clocksModelFacts, type WriteModel } from "./drawing-model.ts";
import { clockErrorText, lessonClocksStrings as labels } from "./lesson-strings.ts";
import { SyncDrawing } from "./SyncDrawing.tsx";
import "./clocks-drawing.css";

const tickUs = 100_000;

export function ClocksDrawing(props: DrawingProps): ReactElement {
	// Clock synchronisation is drawn as a cluster, because the links to the time server matter.
	const hasTimeSync = props.run.plan.nodes.some(({ services }) =>
		services.some(({ service }) => service === "time-sync"),
	);
	return hasTimeSync ? <SyncDrawing {...props} /> : <ClocksWithWrites {...props} />;
}

function ClocksWithWrites({ run, hide }: DrawingProps): ReactElement {
	const facts = useRunFacts(run, clocksModelFacts);
	const { clocks, writes } = useMemo(() => {
		const { plan } = run;
		const hidden = new Set(
			hide.flatMap((pattern) => planIndexOf(plan).nodesMatching(pattern)).map((node) => plan.nodes[node]?.name ?? ""),
		);
		return buildClocksModel({ plan, facts, isHidden: (name) => hidden.has(name) });
	}, [run, facts, hide]);
	return (
		<div className="clocks-drawing">
			<ul className="clocks-row" aria-label={labels.clocks}>
				{clocks.map((clock) => (
					<NodeClock key={clock.node} clock={clock} run={run} />
				))}
			</ul>
			<ol className="clocks-texts" aria-label={labels.writesTitle}>
				{writes.length === 0 && <li className="soft">{labels.noWrites}</li>}
				{writes.map((write) => (
					<WriteRow key={write.eventIndex} {...write} />
				))}
			</ol>
		</div>
	);
}

function NodeClock({
	clock: { node, name, errorUs },
	run,
}: { readonly clock: ClockModel } & Pick<DrawingProps, "run">): ReactElement {
	const atUs = useStore(run.store, (state) =>
		isPlaying(state) ? Math.floor(shownUs(state) / tickUs) * tickUs : shownUs(state),
	);
	return (
		<li className="clocks-node" data-nodes={node}>
			<span>
				<Clock aria-hidden="true" /> {labels.clock(name)}
			</span>
			<strong className="clocks-time number">{formatTimeOfDay(atUs + errorUs)}</strong>
			<span className={errorUs === 0 ? "tone-good" : "tone-bad"}>{clockErrorText(errorUs)}</span>
		</li>
	);
}

const outcomeLooks = {
	kept: { Icon: Check, tone: "tone-good" },
	keptByWriter: { Icon: Check, tone: "tone-good" },
	replaced: { Icon: ArrowDown, tone: "soft" },
	lost: { Icon: X, tone: "tone-bad" },
} as const;

function WriteRow({ text, writer, atUs, readTexts, readNumber, timestamp, outcome }: WriteModel): ReactElement {
	const { Icon, tone } = outcomeLooks[outcome];
	return (
		<li className={`clocks-text is-${outcome}`} data-solid>
			<span>
				<strong className="clocks-words">{text}</strong>
				<span className="clocks-detail">{labels.writtenBy(writer, formatRunningTime(atUs))}</span>
				{readTexts.length > 0 && <span className="clocks-detail">{labels.afterReading(readTexts, readNumber)}</span>}
			</span>
			<span>
				<span className="clocks-detail">{"time" in timestamp ? labels.wallTimestamp : labels.lamportTimestamp}</span>
				<strong className="number">{"time" in timestamp ? timestamp.time : timestamp.number}</strong>
			</span>
			<strong className={tone}>
				<Icon strokeWidth={3} aria-hidden="true" /> {labels.outcome[outcome](writer)}
			</strong>
		</li>
	);
}
