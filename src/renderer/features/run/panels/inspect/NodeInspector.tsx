/** Inspector for a node: its summary and thread, then memory and drives with changes marked, timers and inbox. */

import { type ReactElement, useEffect, useRef, useState } from "react";
import { factorText } from "../../../../../drawing/band-amounts.ts";
import { nodeStateOf } from "../../../../../drawing/node-state.ts";
import { describeFaults } from "../../../../../shared/command/fault-events.ts";
import { messageLabel } from "../../../../../shared/events/program-messages.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { isConsideredDead, isSuspectedByMost } from "../../../../../shared/projection/node-roles.ts";
import { formatAccountTime, formatShortDuration, formatStopwatch } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { NodeInspection } from "../../../../state/contract-types.ts";
import { ignoreRejection } from "../../../../state/ignore-rejection.ts";
import { strings } from "../../../../strings.ts";
import { KeyValue, type KeyValueItem } from "../../../../views/parts/KeyValue.tsx";
import { isOutdatedError } from "../../state/outdated-session.ts";
import type { RunController } from "../../state/run-controller.ts";
import { areMessagesKnown, isLoadKnown, isPlaying, shownUs } from "../../state/run-state.ts";
import { ratePeriodText } from "../cluster-texts.ts";
import { NodeStateText } from "../Icons.tsx";
import { RunAgainNote } from "../RunAgainNote.tsx";
import { ActionButtons } from "./ActionButtons.tsx";
import { DataTree } from "./DataTree.tsx";
import { Drives } from "./Drives.tsx";
import { buildDataRows, countChanges } from "./data-rows.ts";
import { FoldedBlock } from "./FoldedBlock.tsx";
import { Holdings } from "./Holdings.tsx";
import { NodeThread } from "./NodeThread.tsx";
import { ReplyOrder } from "./reply-order.ts";
import { LoadSlider } from "./ValueSliders.tsx";

const labels = strings.inspect;
const refreshIntervalMs = 500;
const rowsMax = 50;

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

interface ActivityScope {
	/** The second that the load and the rates cover; null during the first. */
	readonly period: string | null;
	/** Whether the session has the events from which the numbers follow. */
	readonly hasLoad: boolean;
	readonly hasMessages: boolean;
}

function activityItems(view: NodeView, { period, hasLoad, hasMessages }: ActivityScope): readonly KeyValueItem[] {
	const totals = labels.inAndOut(view.messagesIn, view.messagesOut);
	const totalsItem = { key: labels.messages, value: hasMessages ? totals : labels.notSaved };
	if (!view.hasRates || period === null) return [{ key: labels.load, value: labels.noRates[view.status] }, totalsItem];
	const rateItem = (key: string, value: string, isKnown: boolean): KeyValueItem => ({
		key,
		value: isKnown ? labels.inPeriod(value, period) : labels.notSaved,
	});
	return [
		rateItem(labels.load, `${Math.round(view.utilisationRatio * 100)}%`, hasLoad),
		rateItem(labels.wait, formatShortDuration(view.cpuWaitUs), hasLoad),
		rateItem(labels.messageRates, labels.inAndOut(view.messagesInPerSecond, view.messagesOutPerSecond), hasMessages),
		totalsItem,
	];
}

export function NodeInspector({ node }: { readonly node: number }): ReactElement | null {
	const view = useRunState((state) => state.listed?.view.nodes[node]);
	const isLeader = useRunState((state) => state.nodeRoles.leaders.has(node));
	const isSuspected = useRunState((state) => isSuspectedByMost(state.nodeRoles, node));
	const isDead = useRunState((state) => isConsideredDead(state.nodeRoles, node));
	const suspecterCount = useRunState((state) => state.nodeRoles.suspicionCounts.get(node) ?? 0);
	const clock = useRunState((state) => state.listed?.clocks[node]);
	const period = useRunState((state) => ratePeriodText(state.listed?.view.virtualUs ?? 0));
	const hasLoad = useRunState(isLoadKnown);
	const hasMessages = useRunState(areMessagesKnown);
	const playing = useRunState(isPlaying);
	const { inspections, failure } = useInspection(node);
	if (view === undefined) return null;
	const localTime = clock === undefined ? "" : formatStopwatch(clock.wallUs).main;
	const lastErrorText = `${formatAccountTime(view.lastErrorUs)}, ${view.lastError === "command" ? labels.byCommand : view.lastError}`;
	const faultTexts = [
		...(view.factorMilli === 1_000 ? [] : [labels.cpuFactor(factorText(view.factorMilli))]),
		...describeFaults(view.faults ?? {}),
	];
	const summaryItems: readonly KeyValueItem[] = [
		...(faultTexts.length === 0 ? [] : [{ key: labels.faults, value: faultTexts.join(", ") }]),
		{
			key: labels.nodeClock,
			value:
				clock === undefined || clock.skewUs === 0
					? localTime
					: `${localTime} (${labels.skew(formatShortDuration(clock.skewUs))})`,
		},
		...activityItems(view, { period, hasLoad, hasMessages }),
		{ key: labels.boots, value: `${view.incarnation}` },
		...(view.lastError === "" ? [] : [{ key: labels.lastError, value: lastErrorText }]),
	];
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
					<NodeStateText state={nodeStateOf(view, { isLeader, isSuspected, isDead })} />
					{suspecterCount > 0 && (
						<span className="chip warning">{strings.topology.suspectedBy(suspecterCount, isDead)}</span>
					)}
					<span className="chip">{view.role}</span>
				</div>
				<LoadSlider node={node} />
				<ActionButtons target={{ kind: "node", node }} />
				<KeyValue items={summaryItems} />
				<NodeThread usage={inspections?.isPresent === true ? inspections.current.thread : undefined} />
				<Holdings node={node} />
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
				{inspections !== null && <TimersAndInbox inspection={inspections.current} />}
			</div>
		</Scroll>
	);
}

/** The node's pending timers and inbox. */
function TimersAndInbox({ inspection }: { readonly inspection: NodeInspection }): ReactElement {
	const { plan } = useRun();
	const { timers, timersOmitted, inbox, inboxOmitted, atUs } = inspection;
	return (
		<>
			{timers !== null && (
				<TitledList
					title={labels.timers}
					omitted={timersOmitted + Math.max(0, timers.length - rowsMax)}
					rows={timers
						.slice(0, rowsMax)
						.map(({ name, dueUs }) => [name, labels.dueIn(formatShortDuration(Math.max(0, dueUs - atUs)))] as const)}
				/>
			)}
			{inbox !== null && (
				<TitledList
					title={labels.inbox}
					omitted={inboxOmitted + Math.max(0, inbox.length - rowsMax)}
					rows={inbox
						.slice(0, rowsMax)
						.map(
							({ from, sequence, ...message }) =>
								[`${messageLabel(message, plan) ?? "?"} #${sequence}`, plan.nodes[from]?.name ?? "?"] as const,
						)}
				/>
			)}
		</>
	);
}

interface TitledListProps {
	readonly title: string;
	readonly rows: readonly (readonly [name: string, text: string])[];
	readonly omitted: number;
}

function TitledList({ title, rows, omitted }: TitledListProps): ReactElement {
	return (
		<section className="block">
			<header>
				<h3>{title}</h3>
				<span className="soft number">{rows.length + omitted}</span>
			</header>
			{rows.length === 0 ? (
				<div>
					<p className="soft">{labels.none}</p>
				</div>
			) : (
				<ul className="inspect-list">
					{rows.map(([name, text], index) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: two timers can have the same name and due time
						<li key={index}>
							<span className="mono">{name}</span>
							<span className="number">{text}</span>
						</li>
					))}
					{omitted > 0 && <li className="soft">{strings.workspace.moreMessages(omitted)}</li>}
				</ul>
			)}
		</section>
	);
}
