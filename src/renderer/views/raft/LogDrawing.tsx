/** Lesson drawing of a replicated log: one row per server with its latest entries. */
import { type ReactElement, useMemo } from "react";
import type { RunController } from "../../features/explore/state/run-controller.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { NodeIcon } from "../drawing/NodeIcon.tsx";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../view.ts";
import { buildLogModel, type EntryState, type LogRow, logFacts } from "./drawing-model.ts";
import { lessonLogStrings as labels } from "./lesson-strings.ts";
import "./log-drawing.css";

const entriesMax = 10;
const shownStates = ["confirmed", "open", "missing"] as const;

export function LogDrawing({ run, isInteractive }: DrawingProps): ReactElement {
	const viewProps = useViewProps(run, logFacts);
	const model = useMemo(() => buildLogModel(viewProps, entriesMax), [viewProps]);
	const failed = useRunTotal(run, "errors of store-load.request");
	const running = labels.running(model.runningCount, model.rows.length);
	return (
		<section className="log-drawing" aria-label={labels.label}>
			<p className="log-summary number">
				{model.hasMajority && model.hasQuorum ? (
					<Badge tone="good" icon="check" text={labels.majority(running)} />
				) : (
					<Badge tone="bad" icon="warning" text={(model.hasMajority ? labels.noQuorum : labels.noMajority)(running)} />
				)}
				{failed > 0 && <Badge tone="bad" icon="cross" text={labels.failed(failed)} />}
			</p>
			<ol className="log-rows">
				{model.rows.map((row) => (
					<Server key={row.node} row={row} logIndexes={model.logIndexes} run={run} isInteractive={isInteractive} />
				))}
			</ol>
			<ul className="lesson-legend">
				{shownStates
					.filter((state) => model.rows.some(({ entries }) => entries.includes(state)))
					.map((state) => (
						<li key={state}>
							<span className={`log-entry is-${state}`} aria-hidden="true" /> {labels.states[state]}
						</li>
					))}
			</ul>
		</section>
	);
}

interface ServerProps {
	readonly row: LogRow;
	readonly logIndexes: readonly number[];
	readonly run: RunController;
	readonly isInteractive: boolean;
}

function Server({
	row: { node, name, status, isLeader, isOldLeader, term, entries, missingCount },
	logIndexes,
	run,
	isInteractive,
}: ServerProps): ReactElement {
	const isSelected = useStore(run.store, ({ selection }) => selection?.kind === "node" && selection.node === node);
	const leaderLabel = labels.inTerm(isOldLeader ? labels.oldLeader : labels.leader, term);
	const state = status === "up" && isLeader && !isOldLeader ? "leader" : status;
	const role = [isLeader ? leaderLabel : "", status === "up" ? "" : strings.nodeStates[status]]
		.filter((part) => part !== "")
		.join(", ");
	const head = (
		<>
			<svg viewBox="0 0 64 64" className="lesson-drawing log-face" aria-hidden="true">
				<NodeIcon x={29} y={35} radius={25} nodeRole="server" state={state} />
			</svg>
			<span>
				<strong>{name}</strong>
				{role !== "" && <span className={status === "up" ? "log-role" : "log-role tone-bad"}>{role}</span>}
			</span>
		</>
	);
	return (
		<li className={status === "up" ? "log-row" : "log-row is-down"}>
			{isInteractive ? (
				<button
					type="button"
					className="log-head"
					aria-pressed={isSelected}
					onClick={() => void run.selection.select({ kind: "node", node })}
				>
					{head}
				</button>
			) : (
				<p className="log-head">{head}</p>
			)}
			<ol className="log-entries" aria-label={labels.entries(name, missingCount)}>
				{logIndexes.map((logIndex, position) => (
					<Entry key={logIndex} logIndex={logIndex} state={entries[position] ?? "none"} />
				))}
			</ol>
		</li>
	);
}

function Entry({ logIndex, state }: { readonly logIndex: number; readonly state: EntryState }): ReactElement {
	return <li className={`log-entry number is-${state}`}>{state === "none" || state === "missing" ? "" : logIndex}</li>;
}
