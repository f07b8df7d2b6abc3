/** What follows a message: how its receiver handled it, and what that sent next. */
import { type ReactElement, useEffect, useState } from "react";
import { type PagedEvent, readEventPage } from "../../../../../contract/event-page.ts";
import type { EventKind } from "../../../../../shared/events/event-schema.ts";
import { eventText } from "../../../../../shared/projection/event-text.ts";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { RunController } from "../../state/run-controller.ts";
import type { EventDetail } from "../../state/run-state.ts";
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

const cardKinds: ReadonlySet<EventKind> = new Set(["messageSent", "messageDelivered", "messageDropped"]);

export interface MessageCardData {
	readonly sent: PagedEvent | null;
	readonly delivered: PagedEvent | null;
	/** The receiver's events from the delivery until its next input. */
	readonly after: readonly PagedEvent[];
}

/** Null while loading, or if the event is not a send, a delivery or a loss. */
export function useMessageCard(detail: EventDetail | null): MessageCardData | null {
	const run = useRun();
	const [card, setCard] = useState<MessageCardData | null>(null);
	useEffect(() => {
		let isCancelled = false;
		setCard(null);
		if (detail === null || !cardKinds.has(detail.event.kind)) return;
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
	if (event.kind === "messageDropped") return { sent: counterpart, delivered: null, after: [] };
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

export function MessageHandling({ after }: Pick<MessageCardData, "after">): ReactElement {
	const { plan, bodies } = useRun();
	const toItem = (event: PagedEvent): RelatedEvent => ({
		index: event.index,
		atUs: event.atUs,
		text: eventText(event, plan, bodies),
	});
	return (
		<>
			<RelatedEvents title={labels.processed} items={after.filter(({ kind }) => kind !== "messageSent").map(toItem)} />
			<RelatedEvents title={labels.sent} items={after.filter(({ kind }) => kind === "messageSent").map(toItem)} />
		</>
	);
}
