/** Lesson drawing that compares threads sharing memory with nodes sending messages on the same workloads. */
import { type CSSProperties, type ReactElement, useMemo } from "react";
import { couplingFacts } from "../../../os/coupling/view/model.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { formatMeasuredDuration } from "../../../shared/time-text.ts";
import { MessageIcon } from "../drawing/NodeIcon.tsx";
import { nodesRunning } from "../drawing/node-models.ts";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { buildCouplingModel, readCounter, type WorkloadTimes } from "./drawing-model.ts";
import { lessonCouplingStrings as labels } from "./lesson-strings.ts";
import "./coupling-drawing.css";

const messagesMax = 5_000;

const counterQuery: LogQuery<number | null> = {
	refreshIntervalMs: 250,
	async read(run, toUs, signal) {
		const reply = await run.queryLog("log.messages", { fromUs: 0, toUs, nodes: null, limit: messagesMax }, signal);
		return reply && (reply.truncated ? null : readCounter(run.plan, reply.messages, toUs));
	},
};

export function CouplingDrawing({ run, isWalkthrough = false }: DrawingProps): ReactElement {
	const props = useViewProps(run, couplingFacts);
	const { workers, latencyUs, workloads } = useMemo(() => buildCouplingModel(props), [props]);
	const counter = useLogQuery(run, counterQuery) ?? null;
	return (
		<div className="coupling-drawing">
			<ul className="coupling-teams" aria-label={labels.teams}>
				{(["box", "many"] as const).map((architecture) => (
					<li key={architecture} className={`team-${architecture}`}>
						<strong>{labels.team[architecture](workers[architecture])}</strong>
						<span className="coupling-kind">{labels.coupling[architecture]}</span>
						{architecture === "box" ? (
							<SharedMemory workers={workers.box} />
						) : (
							<SeparateMemories plan={run.plan} counter={counter} hasMessages={!isWalkthrough} />
						)}
						<span className="coupling-kind">
							{architecture === "box" ? labels.multiprocessor : labels.latency(formatMeasuredDuration(latencyUs))}
						</span>
					</li>
				))}
			</ul>
			<dl className="coupling-works" aria-label={labels.durationsTitle} data-solid>
				{workloads.map((workload) => (
					<Workload key={workload.workload} {...workload} />
				))}
			</dl>
		</div>
	);
}

function Workload({ workload, rows, slowdown }: WorkloadTimes): ReactElement {
	return (
		<div className="coupling-work">
			<dt>
				{labels.workloadNames[workload]}{" "}
				{slowdown !== null && <span className="tone-bad">{labels.slowdown(slowdown)}</span>}
			</dt>
			{rows.map(({ architecture, state, durationUs, ratio, accessCount }) => (
				<dd key={architecture} className={`team-${architecture}`}>
					<span>{labels.row[architecture]}</span>
					<span className="coupling-bar" style={{ "--ratio": ratio } as CSSProperties} aria-hidden="true" />
					<strong className="number">
						{state === "right" || state === "wrong" ? formatMeasuredDuration(durationUs) : labels.unfinished[state]}
					</strong>
					<span className="soft">
						{state === "wrong"
							? labels.wrong
							: architecture === "many" && state === "right"
								? labels.messages(accessCount)
								: ""}
					</span>
				</dd>
			))}
		</div>
	);
}

/** With more nodes, their memories are too narrow for a label. */
const labelledWorkersMax = 4;
const width = 300;
const height = 240;

const workerXs = (workers: number): readonly number[] => {
	return Array.from({ length: workers }, (_, index) => ((index + 0.5) / workers) * width);
};

/** One computer whose threads share its memory. */
function SharedMemory({ workers }: { readonly workers: number }): ReactElement {
	return (
		<svg viewBox={`0 0 ${width} ${height}`} className="lesson-drawing" aria-hidden="true">
			<rect className="coupling-computer" x={2} y={2} width={width - 4} height={height - 4} rx={12} data-solid />
			{workerXs(workers).map((x) => (
				<g key={x}>
					<path className="coupling-wire" d={`M${x} 42V194`} />
					<circle className="coupling-worker" cx={x} cy={28} r={14} />
				</g>
			))}
			<rect className="coupling-memory" x={18} y={190} width={width - 36} height={36} rx={5} />
			<text className="coupling-word" x={width / 2} y={214} textAnchor="middle">
				{labels.sharedMemory}
			</text>
		</svg>
	);
}

interface SeparateMemoriesProps {
	readonly plan: Plan;
	readonly counter: number | null;
	readonly hasMessages: boolean;
}

/** One computer per worker. Each exchanges messages with the coordinator, which keeps the result. */
function SeparateMemories({ plan, counter, hasMessages }: SeparateMemoriesProps): ReactElement {
	const workerNodes = nodesRunning("coupling-worker", plan, undefined);
	const [lead] = nodesRunning("coupling-lead", plan, undefined);
	const workers = workerNodes.length;
	const slotWidth = width / workers;
	const computerWidth = slotWidth * 0.9;
	const memoryWidth = slotWidth * 0.78;
	return (
		<svg viewBox={`0 0 ${width} ${height}`} className="lesson-drawing" aria-hidden="true">
			{workerXs(workers).map((x, position) => {
				const coordinatorX = (x + width) / 3;
				return (
					<g key={x}>
						<path className="coupling-wire" d={`M${x} 92L${coordinatorX} 184`} />
						<rect
							className="coupling-computer"
							data-nodes={workerNodes[position]?.node}
							x={x - computerWidth / 2}
							y={2}
							width={computerWidth}
							height={90}
							rx={8}
						/>
						<path className="coupling-wire" d={`M${x} 28V58`} />
						<circle className="coupling-worker" cx={x} cy={28} r={Math.min(14, computerWidth / 3)} />
						<rect className="coupling-memory" x={x - memoryWidth / 2} y={56} width={memoryWidth} height={28} rx={5} />
						{workers <= labelledWorkersMax && (
							<text className="coupling-word is-small" x={x} y={75} textAnchor="middle">
								{labels.ownMemory}
							</text>
						)}
						<g transform={`translate(${(x + coordinatorX) / 2} 138) scale(${Math.min(1, slotWidth / 44)})`}>
							{hasMessages && <MessageIcon kind="request" />}
						</g>
					</g>
				);
			})}
			<rect
				className="coupling-computer"
				data-nodes={lead?.node}
				x={width / 4}
				y={184}
				width={width / 2}
				height={54}
				rx={8}
			/>
			<text className="coupling-word" x={width / 2} y={206} textAnchor="middle">
				{labels.coordinator}
			</text>
			<text className="coupling-word" x={width / 2} y={228} textAnchor="middle">
				{counter !== null && labels.counter(counter)}
			</text>
		</svg>
	);
}
