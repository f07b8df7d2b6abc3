/** Inspector for an event: its fields, causes and effects. */

import { GitFork, Locate, StickyNote } from "lucide-react";
import type { ReactElement } from "react";
import type { PagedEvent } from "../../../../../application/contract/event-page.ts";
import { decodeEventBody } from "../../../../../shared/projection/event-text.ts";
import { NameResolver } from "../../../../../shared/projection/named-fields.ts";
import { formatTimestamp } from "../../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { EventNeighbour } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { causalEventsMax } from "../../state/feeds/event-detail.ts";
import { CrashError, crashErrorOf } from "../program/CrashError.tsx";
import { DataTree } from "./DataTree.tsx";
import { eventTitle } from "./event-title.ts";
import { MessageCard, useMessageCard } from "./MessageCard.tsx";
import { RelatedEvents } from "./RelatedEvents.tsx";

const labels = strings.inspect;

const causeRelations: readonly EventNeighbour["relation"][] = ["before", "sending", "request", "command"];

export function EventInspector(): ReactElement | null {
	const run = useRun();
	const detail = useRunState((state) => state.detail);
	const card = useMessageCard(detail);
	const causality = useRunState((state) => state.causality);
	const token = useRunState((state) => state.selectedToken);
	if (detail === null) return null;
	const { event, neighbours } = detail;
	const error = run.programNodes.length > 0 ? crashErrorOf(event) : "";
	const causes = neighbours.filter(({ relation }) => causeRelations.includes(relation));
	const effects = neighbours.filter(({ relation }) => !causeRelations.includes(relation));
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				{token?.event === event.index && <p className="inspect-token">{token.description}</p>}
				{token?.event === event.index && token.eventNote !== undefined && <p>{token.eventNote}</p>}
				<div>
					<p className="mono soft inspect-event">
						{formatTimestamp(event.atUs)} · #{event.index} · {labels.lamport} {event.lamport}
					</p>
					<h2 className="event-title">{eventTitle(event, run.plan)}</h2>
				</div>
				<CrashError error={error} />
				<div className="inspect-actions">
					<button type="button" className="button" onClick={() => run.seek(event.atUs)}>
						<Locate size={16} aria-hidden="true" /> {labels.goToTime}
					</button>
					<button type="button" className="button" onClick={() => void run.fork(event.atUs)}>
						<GitFork size={16} aria-hidden="true" /> {labels.forkBefore}
					</button>
					<button type="button" className="button" onClick={() => run.panels.setSide("notes")}>
						<StickyNote size={16} aria-hidden="true" /> {labels.noteHere}
					</button>
				</div>
				{causality !== null && (
					<div className="inspect-cone">
						<span className="chip accent">
							◀ {labels.past(causality.past.size, causality.past.size >= causalEventsMax)}
						</span>
						<span className="chip warning">
							{labels.future(causality.future.size, causality.future.size >= causalEventsMax)} ▶
						</span>
					</div>
				)}
				{card === null ? (
					<>
						{causes.length > 0 && <RelatedEvents title={labels.received} items={causes} />}
						<EventContents event={event} showsBody={error === ""} />
						{effects.length > 0 && <RelatedEvents title={labels.sent} items={effects} />}
					</>
				) : (
					<MessageCard event={event} card={card} neighbours={neighbours} />
				)}
			</div>
		</Scroll>
	);
}

/** The event's fields and body. */
function EventContents({
	event,
	showsBody,
}: {
	readonly event: PagedEvent;
	readonly showsBody: boolean;
}): ReactElement {
	const run = useRun();
	const fields = Object.entries(new NameResolver(run.plan).fields(event)).filter(([, value]) => value !== null);
	const body = decodeEventBody(event, run.plan, run.bodies);
	return (
		<section className="block">
			<header>
				<h3>{labels.fields}</h3>
			</header>
			<div>
				<DataTree value={{ kind: event.kind, ...Object.fromEntries(fields) }} />
				{showsBody && body !== null && body !== "" && (
					<>
						<p className="label">{labels.body}</p>
						<DataTree value={body} />
					</>
				)}
			</div>
		</section>
	);
}
