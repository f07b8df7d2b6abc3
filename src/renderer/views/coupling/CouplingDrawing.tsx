/** Lesson drawing that compares threads sharing memory with nodes sending messages on the same workloads. */
import { type CSSProperties, type ReactElement, useMemo } from "react";
import { timeText } from "../../parts/time-text.ts";
import { MessageIcon } from "../drawing/NodeIcon.tsx";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../view.ts";
import { buildCouplingModel, type WorkloadTimes } from "./drawing-model.ts";
import { lessonCouplingStrings as labels } from "./lesson-strings.ts";
import { couplingFacts } from "./model.ts";
import "./coupling-drawing.css";

export function CouplingDrawing({ run }: Pick<DrawingProps, "run">): ReactElement {
	const facts = useRunFacts(run, couplingFacts);
	const { workers, workloads } = useMemo(() => buildCouplingModel({ plan: run.plan, facts }), [run, facts]);
	return (
		<div className="coupling-drawing">
			<ul className="coupling-teams" aria-label={labels.teams}>
				{(["box", "many"] as const).map((architecture) => (
					<li key={architecture} className={`team-${architecture}`}>
						<strong>{labels.team[architecture](workers[architecture])}</strong>
						{architecture === "box" ? (
							<SharedMemory workers={workers.box} />
						) : (
							<SeparateMemories workers={workers.many} />
						)}
					</li>
				))}
			</ul>
			<dl className="coupling-works" aria-label={labels.durationsTitle}>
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
						{state === "notBegun" ? labels.notStarted : state === "working" ? labels.running : shortTime(durationUs)}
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

/** Workloads usually take less than a second. */
function shortTime(us: number): string {
	return us >= 1_000_000 ? timeText(us, 2) : `${Number((us / 1_000).toPrecision(us < 10_000 ? 1 : 3))} ms`;
}

const drawnWorkersMax = 10;
const width = 300;
const height = 104;

const workerXs = (workers: number): readonly number[] => {
	const count = Math.min(drawnWorkersMax, Math.max(1, workers));
	return Array.from({ length: count }, (_, index) => ((index + 0.5) / count) * width);
};

/** One computer whose threads share its memory. */
function SharedMemory({ workers }: { readonly workers: number }): ReactElement {
	return (
		<svg viewBox={`0 0 ${width} ${height}`} className="lesson-drawing" aria-hidden="true">
			<rect className="coupling-computer" x={2} y={2} width={width - 4} height={height - 4} rx={12} />
			{workerXs(workers).map((x) => (
				<g key={x}>
					<path className="coupling-wire" d={`M${x} 42V70`} />
					<circle className="coupling-worker" cx={x} cy={28} r={14} />
				</g>
			))}
			<rect className="coupling-memory" x={18} y={64} width={width - 36} height={28} rx={5} />
			<text className="coupling-word" x={width / 2} y={84} textAnchor="middle">
				{labels.memory}
			</text>
		</svg>
	);
}

/** One computer per worker, connected only by messages. */
function SeparateMemories({ workers }: { readonly workers: number }): ReactElement {
	const xs = workerXs(workers);
	const slotWidth = width / xs.length;
	const computerWidth = slotWidth * 0.56;
	return (
		<svg viewBox={`0 0 ${width} ${height}`} className="lesson-drawing" aria-hidden="true">
			<path className="coupling-wire" d={`M${slotWidth / 2} 50H${width - slotWidth / 2}`} />
			{xs.map((x, index) => (
				<g key={x}>
					<rect
						className="coupling-computer"
						x={x - computerWidth / 2}
						y={2}
						width={computerWidth}
						height={height - 4}
						rx={10}
					/>
					<circle className="coupling-worker" cx={x} cy={28} r={Math.min(14, computerWidth / 3)} />
					<path className="coupling-wire" d={`M${x} 42V70`} />
					<rect
						className="coupling-memory"
						x={x - computerWidth * 0.36}
						y={64}
						width={computerWidth * 0.72}
						height={28}
						rx={5}
					/>
					{index > 0 && (
						<g transform={`translate(${x - slotWidth / 2} 50) scale(${Math.min(1, slotWidth / 56)})`}>
							<MessageIcon kind="request" />
						</g>
					)}
				</g>
			))}
		</svg>
	);
}
