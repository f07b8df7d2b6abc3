/** The card of a node: its state, actions and holdings, and then its memory, disk and details, folded. */

import { type ReactElement, useEffect, useRef, useState } from "react";
import { nodeStateOf } from "../../../../../drawing/node-state.ts";
import { isConsideredDead, isSuspectedByMost } from "../../../../../shared/projection/node-roles.ts";
import { formatTenths } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { NodeInspection } from "../../../../state/contract-types.ts";
import { ignoreRejection } from "../../../../state/ignore-rejection.ts";
import { strings } from "../../../../strings.ts";
import { isOutdatedError } from "../../state/outdated-session.ts";
import type { RunController } from "../../state/run-controller.ts";
import { isPlaying, shownUs } from "../../state/run-state.ts";
import { NodeStateText } from "../Icons.tsx";
import { RunAgainNote } from "../RunAgainNote.tsx";
import { ActionButtons } from "./ActionButtons.tsx";
import { DataTree } from "./DataTree.tsx";
import { Drives } from "./Drives.tsx";
import { buildDataRows, countChanges } from "./data-rows.ts";
import { FoldedBlock } from "./FoldedBlock.tsx";
import { Holdings } from "./Holdings.tsx";
import { NodeDetails } from "./NodeDetails.tsx";
import { NodeThread } from "./NodeThread.tsx";
import { ReplyOrder } from "./reply-order.ts";
import { LoadSlider } from "./ValueSliders.tsx";

const labels = strings.inspect;
const refreshIntervalMs = 500;

interface InspectionPair {
	readonly current: NodeInspection;
	readonly before: NodeInspection | undefined;
	/** Whether `current` is of the present, not of a replay. */
	readonly isPresent: boolean;
}

/** Last inspection per run and node, the baseline for marking changes. */
const lastInspections = new WeakMap<RunController, Map<number, NodeInspection>>();

function swapLastInspection(run: RunController, node: number, current: NodeInspection): NodeInspection | undefined {
	const byNode = lastInspections.get(run) ?? new Map<number, NodeInspection>();
	lastInspections.set(run, byNode);
	const before = byNode.get(node);
	byNode.set(node, current);
	return before;
}

/** Inspects the node again when the displayed state changes, at most twice a second. */
export function useInspection(node: number): {
	readonly inspections: InspectionPair | null;
	/** Why the latest request failed. `outdated`: this version cannot repeat the run up to the displayed time. */
	readonly failure: "outdated" | "other" | null;
} {
	const run = useRun();
	const [inspections, setInspections] = useState<InspectionPair | null>(null);
	const [failure, setFailure] = useState<"outdated" | "other" | null>(null);
	const atUs = useRunState((state) => Math.floor(shownUs(state)));
	const isPresent = useRunState(
		({ cursorUs, run: { mode } }) => cursorUs === null && (mode === "running" || mode === "paused"),
	);
	const eventCount = useRunState(({ cursorUs, shown }) => (cursorUs === null ? (shown?.view.events ?? 0) : 0));
	const lastRequestAtMs = useRef(Number.NEGATIVE_INFINITY);
	// The past needs a replay, so its reply can arrive long after a later one about the present.
	const [replyOrder] = useState(() => new ReplyOrder());
	// biome-ignore lint/correctness/useExhaustiveDependencies: an event can change a node without advancing the time
	useEffect(() => {
		const waitMs = Math.max(0, lastRequestAtMs.current + refreshIntervalMs - performance.now());
		const timer = setTimeout(() => {
			lastRequestAtMs.current = performance.now();
			const acceptReply = replyOrder.begin();
			run.client.call("nodes.inspect", { runId: run.id, node, atUs: isPresent ? null : atUs }).then(
				(current) => {
					if (!acceptReply()) return;
					setFailure(null);
					setInspections({ current, before: swapLastInspection(run, node, current), isPresent });
				},
				(error: unknown) => {
					ignoreRejection(error);
					const isOutdated = isOutdatedError(error);
					if (isOutdated && !acceptReply()) return;
					setFailure(isOutdated ? "outdated" : "other");
					// After any other failure, the last result stays until the next request succeeds.
					if (isOutdated) setInspections(null);
				},
			);
		}, waitMs);
		return () => clearTimeout(timer);
	}, [run, node, atUs, isPresent, eventCount, replyOrder]);
	return { inspections, failure };
}

export function NodeInspector({ node }: { readonly node: number }): ReactElement | null {
	const view = useRunState((state) => state.listed?.view.nodes[node]);
	const isLeader = useRunState((state) => state.nodeRoles.leaders.has(node));
	const isSuspected = useRunState((state) => isSuspectedByMost(state.nodeRoles, node));
	const isDead = useRunState((state) => isConsideredDead(state.nodeRoles, node));
	const suspecterCount = useRunState((state) => state.nodeRoles.suspicionCounts.get(node) ?? 0);
	const playing = useRunState(isPlaying);
	const { inspections, failure } = useInspection(node);
	if (view === undefined) return null;
	const services = inspections?.current.services;
	// No diff during play, when nearly everything changes.
	const before = playing ? undefined : inspections?.before;
	const changeCount =
		before === undefined || services == null ? 0 : countChanges(buildDataRows(services, before.services ?? {}).rows);
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<div className="inspect-head">
					<h2>{view.name}</h2>
					<NodeStateText state={nodeStateOf(view, { isLeader, isSuspected, isDead })}>
						{view.downSinceUs !== undefined && labels.since(formatTenths(view.downSinceUs))}
					</NodeStateText>
					{suspecterCount > 0 && (
						<span className="chip warning">{strings.topology.suspectedBy(suspecterCount, isDead)}</span>
					)}
				</div>
				<ActionButtons target={{ kind: "node", node }} />
				<LoadSlider node={node} />
				<div>
					<Holdings node={node} view={view} />
					{failure === "outdated" ? (
						<RunAgainNote className="soft" text={labels.outdated} />
					) : (
						<>
							<FoldedBlock
								flag="isMemoryOpen"
								className="ram"
								title={labels.ram}
								hint={labels.ramHint}
								mark={changeCount > 0 && <span className="tree-mark">{labels.changes(changeCount)}</span>}
							>
								{services === null || view.status === "down" ? (
									<p className="soft">{labels.down}</p>
								) : services === undefined ? (
									<p className="soft" role="status">
										{failure === null ? labels.loading : labels.failed}
									</p>
								) : (
									Object.entries(services ?? {}).map(([service, value]) => (
										<div key={service}>
											<p className="label">{service}</p>
											<DataTree
												value={value}
												before={before === undefined ? undefined : (before.services?.[service] ?? {})}
											/>
										</div>
									))
								)}
							</FoldedBlock>
							<FoldedBlock flag="isDiskOpen" className="disk" title={labels.disk} hint={labels.diskHint}>
								{inspections !== null && <Drives disks={inspections.current.disks} before={before?.disks} />}
							</FoldedBlock>
						</>
					)}
					<FoldedBlock flag="isDetailsOpen" title={labels.details} hint={labels.detailsHint}>
						<NodeDetails node={node} view={view} inspection={inspections?.current} />
						<NodeThread usage={inspections?.isPresent === true ? inspections.current.thread : undefined} />
					</FoldedBlock>
				</div>
			</div>
		</Scroll>
	);
}
