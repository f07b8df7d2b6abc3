/**
 * Card for a message's send or delivery event: its body, how the receiver handled it and what it sent next. Empty
 * sections are omitted.
 */
import { type ReactElement, useEffect, useState } from "react";
import { type PagedEvent, readEventPage } from "../../../../../application/contract/event-page.ts";
import type { EventKind } from "../../../../../shared/events/event-schema.ts";
import { decodeEventBody, eventText } from "../../../../../shared/projection/event-text.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { RunController } from "../../state/run-controller.ts";
import type { EventDetail } from "../../state/run-state.ts";
import { DataTree } from "./DataTree.tsx";
import { eventTitle } from "./event-title.ts";
import { type RelatedEvent, RelatedEvents } from "./RelatedEvents.tsx";

const labels = strings.inspect;
/** Maximum number of the receiver's events to read after a delivery. */
const eventsMax = 60;
/** Event kinds that end the handling of the message. */
const handlerBoundaryKinds: ReadonlySet<EventKind> = new Set([
	"messageDelivered",
	"timerFired",
	"nodeCrashed",
	"nodeBooted",
	"nodePaused",
	"answered",
]);

export interface MessageCardData {
	readonly sent: PagedEvent | null;
	readonly delivered: PagedEvent | null;
	/** The receiver's events from the delivery until its next input. */
	readonly after: readonly PagedEvent[];
}

/** Null while loading, or if the event is not a send or delivery. */
export function useMessageCard(detail: EventDetail | null): MessageCardData | null {
	const run = useRun();
	const [card, setCard] = useState<MessageCardData | null>(null);
	useEffect(() => {
		let isCancelled = false;
		setCard(null);
		if (detail === null || (detail.event.kind !== "messageSent" && detail.event.kind !== "messageDelivered")) return;
		void loadCard(run, detail).then((loaded) => !isCancelled && setCard(loaded));
		return () => {
			isCancelled = true;
		};
	}, [run, detail]);
	return card;
}

async function loadCard(run: RunController, { event, neighbours }: EventDetail): Promise<MessageCardData> {
	const other = neighbours.find(({ relation }) => relation === (event.kind === "messageSent" ? "delivery" : "sending"));
	const page = other === undefined ? undefined : await run.queryLog("log.event", { index: other.index });
	const counterpart = page === undefined ? null : (readEventPage(page.page)[0] ?? null);
	const [sent, delivered] = event.kind === "messageSent" ? [event, counterpart] : [counterpart, event];
	if (delivered === null) return { sent, delivered, after: [] };
	const filter = { toIndex: null, fromUs: null, toUs: null, kinds: null, text: null, backwards: false };
	const following = await run.queryLog("log.events", {
		...filter,
		fromIndex: delivered.index + 1,
		nodes: [delivered.node],
		limit: eventsMax,
	});
	const events = following === undefined ? [] : readEventPage(following);
	const end = events.findIndex(({ kind }) => handlerBoundaryKinds.has(kind));
	return { sent, delivered, after: end < 0 ? events : events.slice(0, end) };
}

export function MessageCard({
	event,
	card: { sent, delivered, after },
	neighbours,
}: {
	readonly event: PagedEvent;
	readonly card: MessageCardData;
	readonly neighbours: EventDetail["neighbours"];
}): ReactElement {
	const run = useRun();
	const { plan, bodies } = run;
	const toItem = (other: PagedEvent): RelatedEvent => ({
		index: other.index,
		atUs: other.atUs,
		text: eventText(other, plan, bodies),
	});
	const body = sent === null ? null : decodeEventBody(sent, plan, bodies);
	const replies = neighbours.filter(({ relation }) => relation === "reply" || relation === "loss");
	const outgoing = after.filter(({ kind }) => kind === "messageSent");
	const localEvents = after.filter(({ kind }) => kind !== "messageSent");
	const counterparts = [sent, delivered].filter(
		(other): other is PagedEvent => other !== null && other.index !== event.index,
	);
	return (
		<>
			<section className="block">
				<header>
					<h3>{event.kind === "messageSent" ? labels.body : labels.received}</h3>
				</header>
				<div>{body === null ? <p className="soft">{labels.noBody}</p> : <DataTree value={body} />}</div>
			</section>
			{counterparts.length > 0 && (
				<RelatedEvents
					title={event.kind === "messageSent" ? labels.goToDelivery : labels.goToSending}
					items={counterparts.map((other) => ({ ...toItem(other), text: eventTitle(other, plan) }))}
				/>
			)}
			{delivered === null && replies.length === 0 && <p className="soft">{labels.notArrived}</p>}
			{localEvents.length > 0 && <RelatedEvents title={labels.processed} items={localEvents.map(toItem)} />}
			{outgoing.length > 0 && <RelatedEvents title={labels.sent} items={outgoing.map(toItem)} />}
			{replies.length > 0 && <RelatedEvents title={labels.result} items={replies} />}
		</>
	);
}
