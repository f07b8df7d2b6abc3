/** The requests view: recent requests, and the spans of the selected one as a waterfall, as of the time shown. */

import { CircleCheck, CircleDashed, CircleX } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { traceOrders } from "../../../../contract/log-calls.ts";
import { messageLabel } from "../../../../shared/events/program-messages.ts";
import type { ConeSide } from "../../../../shared/projection/causal-cone.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import { ConeSign } from "../../../parts/ConeSign.tsx";
import { useRun, useRunState } from "../../../parts/context.ts";
import type { ArrowView, SpanView, TraceSummary } from "../../../state/contract-types.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { coneSideOfWork, isPlaying, shownUs } from "../state/run-state.ts";
import { type Extent, layOutRequest } from "./span-tree.ts";

const labels = strings.requests;
const windowUs = 2_000_000;
const windowText = formatShortDuration(windowUs);
const tracesMax = 200;
const refreshStepUs = 500_000;

type TraceOrder = (typeof traceOrders)[number];

interface TraceDetail {
	readonly spans: readonly SpanView[];
	readonly messages: readonly ArrowView[];
	readonly asOfUs: number;
}

interface TraceList {
	readonly order: TraceOrder;
	readonly traces: readonly TraceSummary[];
	/** Total number of matches, including those beyond the limit. */
	readonly count: number;
}

/** The request that the cluster shows, which keeps its row selected while the user is in another tab. */
function followedTrace({ story }: RunController): Pick<TraceSummary, "traceNode" | "traceSequence"> | null {
	const subject = story.store.get().open?.subject;
	return subject?.kind === "span" ? { traceNode: subject.node, traceSequence: subject.sequence } : null;
}

export function Requests(): ReactElement {
	const run = useRun();
	// During play, round down to half a second of simulation time, so that not every snapshot triggers a query.
	const endUs = useRunState((state) =>
		isPlaying(state) ? Math.floor(shownUs(state) / refreshStepUs) * refreshStepUs : Math.floor(shownUs(state)),
	);
	const [order, setOrder] = useState<TraceOrder>("latest");
	const [list, setList] = useState<TraceList>({ order, traces: [], count: 0 });
	const { traces } = list;
	const [selected, setSelected] = useState(() => followedTrace(run));
	const [detail, setDetail] = useState<TraceDetail | null>(null);
	useEffect(() => {
		const abortController = new AbortController();
		void run
			.queryLog(
				"log.traces",
				{ fromUs: Math.max(0, endUs - windowUs), toUs: endUs, order, limit: tracesMax, asOfUs: endUs },
				abortController.signal,
			)
			.then((reply) => reply !== undefined && !abortController.signal.aborted && setList({ order, ...reply }));
		return () => abortController.abort();
	}, [run, endUs, order]);
	useEffect(() => {
		if (selected === null) return;
		const abortController = new AbortController();
		const { traceNode, traceSequence } = selected;
		void run
			.queryLog("log.spans", { traceNode, traceSequence, asOfUs: endUs }, abortController.signal)
			.then(
				(reply) => reply !== undefined && !abortController.signal.aborted && setDetail({ ...reply, asOfUs: endUs }),
			);
		return () => abortController.abort();
	}, [run, endUs, selected]);
	const select = (trace: TraceSummary): void => {
		setSelected(trace);
		void run.story.follow({ kind: "span", node: trace.traceNode, sequence: trace.traceSequence });
	};
	return (
		<section className="requests" aria-label={labels.label}>
			<div className="request-side">
				<div className="request-head">
					<fieldset className="segmented" aria-label={labels.order}>
						{traceOrders.map((option) => (
							<button key={option} type="button" aria-pressed={order === option} onClick={() => setOrder(option)}>
								{labels.orders[option]}
							</button>
						))}
					</fieldset>
					<p className="soft">{formatRequestCount(list)}</p>
				</div>
				<ul className="request-list scroll" aria-label={labels.list}>
					{traces.map((trace) => {
						const Icon = trace.status === "ok" ? CircleCheck : trace.status === "error" ? CircleX : CircleDashed;
						const isSelected =
							selected?.traceNode === trace.traceNode && selected.traceSequence === trace.traceSequence;
						return (
							<li key={`${trace.traceNode} ${trace.traceSequence}`}>
								<button type="button" className="request" aria-pressed={isSelected} onClick={() => select(trace)}>
									<Icon
										size={16}
										className={
											trace.status === "ok" ? "tone-good" : trace.status === "error" ? "tone-bad" : "tone-quiet"
										}
										aria-label={trace.status}
									/>
									<span>
										{run.plan.names[trace.name]} #{trace.traceSequence}
									</span>
									<span className="number soft">
										{trace.finishedUs < 0 ? labels.open : formatShortDuration(trace.finishedUs - trace.startedUs)}
									</span>
								</button>
							</li>
						);
					})}
				</ul>
			</div>
			{detail === null ? <p className="empty">{labels.pick}</p> : <Waterfall {...detail} />}
		</section>
	);
}

function formatRequestCount({ order, traces, count }: TraceList): string {
	if (count === 0) return order === "failed" ? labels.noneFailed : labels.none;
	return (order === "failed" ? labels.failed : labels.count)(count, traces.length, windowText);
}

function Waterfall({ spans, messages, asOfUs }: TraceDetail): ReactElement {
	const { plan, panels, selection, story, sharedRange } = useRun();
	const inspect = (index: number): void => selection.inspect({ kind: "event", index });
	const isDrawn = useStore(story.store, ({ open }) => open !== null) && sharedRange === null;
	const causality = useRunState((state) => state.causality);
	const [root] = spans;
	if (root === undefined) return <p className="empty">{labels.startsLater}</p>;
	const isOpen = root.status === "open";
	const { rows, steps, fromUs, toUs } = layOutRequest(spans, messages, isOpen ? asOfUs : 0);
	const nameOf = (node: number): string => plan.nodes[node]?.name ?? "";
	return (
		<div className="waterfall">
			<header>
				<p className="soft">
					{isOpen ? labels.openFor : labels.duration}{" "}
					<strong className="number">{formatShortDuration(toUs - fromUs)}</strong>
				</p>
				{isDrawn && (
					<button type="button" className="button" onClick={() => panels.showCluster()}>
						{labels.showInCluster}
					</button>
				)}
			</header>
			{rows.map(({ span, depth, ...extent }) => {
				const name = plan.names[span.name] ?? "";
				return (
					<WaterfallBar
						key={`${span.node} ${span.sequence}`}
						{...extent}
						depth={depth}
						nodeLabel={nameOf(span.node)}
						name={name}
						durationText={span.finishedUs < 0 ? labels.open : formatShortDuration(span.finishedUs - span.startedUs)}
						variant={span.status}
						hasSelectedEvent={causality !== null}
						side={coneSideOfWork(causality, span)}
						onPress={() => inspect(span.finishIndex >= 0 ? span.finishIndex : Math.max(0, span.startIndex))}
					/>
				);
			})}
			{steps.length > 0 && <h3>{labels.steps}</h3>}
			{steps.map((step) => {
				const durationText = formatShortDuration(step.toUs - step.fromUs);
				if (step.kind === "stay")
					return (
						<WaterfallBar
							key={`stay ${step.received.sentIndex}`}
							{...step}
							nodeLabel={nameOf(step.node)}
							name={labels.stay}
							durationText={durationText}
							variant="stay"
							hasSelectedEvent={causality !== null}
							side={coneSideOfWork(causality, {
								startIndex: step.received.endIndex,
								finishIndex: step.received.endIndex,
							})}
							onPress={() => inspect(step.received.endIndex)}
						/>
					);
				const { message } = step;
				return (
					<WaterfallBar
						key={`message ${message.sentIndex}`}
						{...step}
						nodeLabel={`${nameOf(message.from)} \u2192 ${nameOf(message.to)}`}
						name={messageLabel(message, plan) ?? ""}
						durationText={message.fate === "delivered" ? durationText : labels.fates[message.fate]}
						variant={message.fate}
						hasSelectedEvent={causality !== null}
						side={coneSideOfWork(causality, { startIndex: message.sentIndex, finishIndex: message.endIndex })}
						onPress={() => inspect(message.endIndex >= 0 ? message.endIndex : message.sentIndex)}
					/>
				);
			})}
		</div>
	);
}

interface BarProps extends Extent {
	readonly nodeLabel: string;
	readonly name: string;
	readonly durationText: string;
	/**
	 * Selects the bar's style. A `stay` is the time that a node spends between receiving a message and sending the next.
	 */
	readonly variant: SpanView["status"] | ArrowView["fate"] | "stay";
	readonly depth?: number;
	/** Whether an event is selected. If so, bars outside its causal cone (its causes and effects) are dimmed. */
	readonly hasSelectedEvent: boolean;
	/** Position in the causal cone; undefined if outside. */
	readonly side: ConeSide | undefined;
	onPress(): void;
}

function WaterfallBar({
	nodeLabel,
	name,
	durationText,
	variant,
	depth = 0,
	hasSelectedEvent,
	side,
	leftRatio,
	widthRatio,
	onPress,
}: BarProps): ReactElement {
	const isLabelOnLeft = leftRatio + widthRatio > 0.75;
	// An open bar is hollow, and a long one leaves no room beside it.
	const labelEndRatio = variant === "open" && widthRatio > 0.5 ? 1 : leftRatio;
	return (
		<div className={hasSelectedEvent && side === undefined ? "span dim" : "span"}>
			<span style={{ paddingInlineStart: `${depth * 0.9}rem` }}>
				<strong>{nodeLabel}</strong> <span className="soft">{name}</span>
				{side !== undefined && <ConeSign side={side} />}
			</span>
			<span className="span-track">
				<button
					type="button"
					className={`span-bar ${variant}`}
					style={{ left: `${leftRatio * 100}%`, width: `${widthRatio * 100}%` }}
					aria-label={`${nodeLabel} ${name}, ${labels.statusNames[variant]}, ${durationText}`}
					onClick={onPress}
				/>
				<span
					className="span-time"
					style={
						isLabelOnLeft ? { right: `${(1 - labelEndRatio) * 100}%` } : { left: `${(leftRatio + widthRatio) * 100}%` }
					}
				>
					{durationText}
				</span>
			</span>
		</div>
	);
}
