/** Broadcast view: each member's messages in delivery order, with causal-order violations marked. */

import type { ReactElement } from "react";
import { broadcastStrings as labels } from "../../../os/broadcast/view/strings.ts";
import { listTimelineNotes } from "./timeline-notes.ts";
import "./broadcast.css";
import {
	type BroadcastModel,
	broadcastFacts,
	type Delivery,
	type Receiver,
	readBroadcast,
} from "../../../os/broadcast/view/model.ts";
import { parsePost } from "../../../shared/events/recorded-texts.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const deliveriesMax = 6;
const receiversMax = 6;
const hueCount = 6;

function BroadcastView(props: ViewProps): ReactElement {
	const model = readBroadcast(props);
	if (model.postCount === 0) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary model={model} />
			<Section title={labels.deliveryOrder}>
				<div className="broadcast-columns">
					{model.receivers.slice(0, receiversMax).map((receiver) => (
						<Column key={receiver.node} receiver={receiver} />
					))}
				</div>
				<Legend items={legend} />
			</Section>
			<FormulaComparison
				title={labels.deliveriesPerMessage}
				measured={model.deliveryCount / model.postCount}
				formula={labels.formula}
				expected={Math.max(0, model.receivers.length - 1)}
			/>
		</div>
	);
}

function StatusSummary({
	model: { receivers, deliveryCount, expectedDeliveries },
}: {
	readonly model: BroadcastModel;
}): ReactElement {
	const violationCount = receivers.reduce((sum, receiver) => sum + receiver.violationCount, 0);
	return (
		<StatusLine>
			{violationCount > 0 ? (
				<Badge tone="bad" icon="warning" text={labels.tooEarly(violationCount)} />
			) : (
				<Badge tone="good" icon="check" text={labels.allInCausalOrder} />
			)}
			<span className="soft">{labels.deliveryCount(deliveryCount, expectedDeliveries)}</span>
		</StatusLine>
	);
}

const Column = memoRow(function Column({
	receiver: { name, status, deliveries },
}: {
	readonly receiver: Receiver;
}): ReactElement {
	const visible = deliveries.slice(-deliveriesMax);
	const hiddenCount = deliveries.length - visible.length;
	return (
		<section className="broadcast-column" aria-label={name}>
			<h4>
				{name} {status !== "up" && <StatusBadge status={status} />}
			</h4>
			<p className="soft">
				{deliveries.length === 0 ? labels.noMessages : hiddenCount > 0 ? labels.earlier(hiddenCount) : " "}
			</p>
			<ol>
				{visible.map((delivery) => (
					<li key={delivery.id}>
						<Message delivery={delivery} />
					</li>
				))}
			</ol>
		</section>
	);
});

function Message({ delivery }: { readonly delivery: Delivery }): ReactElement {
	const { sender, senderIndex, isOwn, isAnswer, missingCause, eventIndex } = delivery;
	return (
		<FactLink
			sourceEvents={eventIndex}
			className={`broadcast-message hue-${senderIndex % hueCount} ${isOwn ? "is-own" : ""} ${missingCause === null ? "" : "is-early"}`}
		>
			<span>{shortText(delivery)}</span>
			{isAnswer && <span className="broadcast-by">{labels.sentBy(sender)}</span>}
			{isOwn && <span className="hidden-visually">{labels.ownSuffix}</span>}
			{missingCause !== null && (
				<span className="broadcast-early">⚠ {labels.deliveredBefore(shortText(missingCause))}</span>
			)}
		</FactLink>
	);
}

/** Abbreviates `node-2 asks 3` to `? node-2 #3`, and its reply to `↳ node-2 #3`. */
function shortText({ text, isAnswer }: Pick<Delivery, "text" | "isAnswer">): string {
	const { topic, ordinal } = parsePost(text);
	return `${isAnswer ? labels.answerMarker : labels.questionMarker} ${topic}${ordinal === "" ? "" : ` #${ordinal}`}`;
}

const legend: readonly LegendItem[] = [
	{ id: "question", symbol: <strong>{labels.questionMarker}</strong>, text: labels.legend.question },
	{ id: "answer", symbol: <strong>{labels.answerMarker}</strong>, text: labels.legend.answer },
	{ id: "own", symbol: <span className="broadcast-message is-own hue-3">·</span>, text: labels.legend.own },
	{ id: "early", symbol: <span className="broadcast-message is-early">⚠</span>, text: labels.legend.early },
];

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: broadcastFacts,
	Component: BroadcastView,
	listTimelineNotes,
};
