/** The folded details of a node: its clock, load and messages, its timers and its inbox. */

import type { ReactElement } from "react";
import { messageLabel } from "../../../../../shared/events/program-messages.ts";
import type { NodeView } from "../../../../../shared/events/snapshot.ts";
import { formatAccountTime, formatShortDuration, formatStopwatch } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import type { NodeInspection } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { KeyValue, type KeyValueItem } from "../../../../views/parts/KeyValue.tsx";
import { areMessagesKnown, isLoadKnown } from "../../state/run-state.ts";
import { ratePeriodText } from "../cluster-texts.ts";

const labels = strings.inspect;
const rowsMax = 50;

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

interface NodeDetailsProps {
	readonly node: number;
	readonly view: NodeView;
	readonly inspection: NodeInspection | undefined;
}

export function NodeDetails({ node, view, inspection }: NodeDetailsProps): ReactElement {
	const clock = useRunState((state) => state.listed?.clocks[node]);
	const period = useRunState((state) => ratePeriodText(state.listed?.view.virtualUs ?? 0));
	const hasLoad = useRunState(isLoadKnown);
	const hasMessages = useRunState(areMessagesKnown);
	const localTime = clock === undefined ? "" : formatStopwatch(clock.wallUs).main;
	const skew = clock === undefined || clock.skewUs === 0 ? "" : ` (${labels.skew(formatShortDuration(clock.skewUs))})`;
	const lastErrorText = `${formatAccountTime(view.lastErrorUs)}, ${view.lastError === "command" ? labels.byCommand : view.lastError}`;
	const items: readonly KeyValueItem[] = [
		{ key: labels.role, value: view.role },
		{ key: labels.nodeClock, value: localTime + skew },
		...activityItems(view, { period, hasLoad, hasMessages }),
		{ key: labels.boots, value: `${view.incarnation}` },
		...(view.lastError === "" ? [] : [{ key: labels.lastError, value: lastErrorText }]),
	];
	return (
		<>
			<KeyValue items={items} />
			{inspection !== undefined && <TimersAndInbox inspection={inspection} />}
		</>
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
