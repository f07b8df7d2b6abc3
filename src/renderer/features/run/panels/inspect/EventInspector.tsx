/** Inspector for an event: what happened, and then its causes, effects and contents, folded. */

import type { ReactElement } from "react";
import type { PagedEvent } from "../../../../../contract/event-page.ts";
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
import { eventHeadline } from "./event-title.ts";
import { FoldedBlock } from "./FoldedBlock.tsx";
import { MessageHandling, useMessageCard } from "./MessageCard.tsx";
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
	const handled = new Set(card?.after.map(({ index }) => index));
	const effects = neighbours.filter(({ relation, index }) => !causeRelations.includes(relation) && !handled.has(index));
	const hasNoEnd = card?.delivered === null && event.kind === "messageSent";
	const { title, note } = eventHeadline(event, run.plan);
	return (
		<Scroll label={strings.side.inspect}>
			<div className="panel-body">
				<p className="soft number inspect-event" data-event={event.index}>
					{formatTimestamp(event.atUs).replace(/s$/, " s")}
				</p>
				<div className="event-headline">
					<h2 className="event-title">{title}</h2>
					{note !== "" && <p className="soft">{note}</p>}
				</div>
				{token?.event === event.index && <p className="inspect-token">{token.description}</p>}
				{token?.event === event.index && token.eventNote !== undefined && <p>{token.eventNote}</p>}
				<CrashError error={error} />
				<div className="inspect-actions">
					<button type="button" className="button" onClick={() => run.seek(event.atUs)}>
						{labels.goToTime}
					</button>
					<button type="button" className="button" onClick={() => run.panels.setSide("notes")}>
						{labels.noteHere}
					</button>
					<button type="button" className="button" onClick={() => void run.fork(event.atUs)}>
						{labels.forkBefore}
					</button>
				</div>
				<div>
					<FoldedBlock flag="areCausesOpen" title={labels.causes}>
						{causality !== null && (
							<p className="chip accent">
								◀ {labels.past(causality.past.size, causality.past.size >= causalEventsMax)}
							</p>
						)}
						<RelatedEvents items={causes} />
					</FoldedBlock>
					<FoldedBlock flag="areEffectsOpen" title={labels.effects}>
						{causality !== null && (
							<p className="chip warning">
								{labels.future(causality.future.size, causality.future.size >= causalEventsMax)} ▶
							</p>
						)}
						{hasNoEnd && <p className="soft">{labels.notArrived}</p>}
						<RelatedEvents items={effects} />
						{card !== null && <MessageHandling after={card.after} />}
					</FoldedBlock>
					<FoldedBlock flag="isContentOpen" title={event.kind.startsWith("message") ? labels.message : labels.details}>
						<EventContents event={event} carrier={error === "" ? (card?.sent ?? event) : null} />
					</FoldedBlock>
				</div>
			</div>
		</Scroll>
	);
}

interface EventContentsProps {
	readonly event: PagedEvent;
	/** The event whose body is shown. Of a message's events, only the send has one. */
	readonly carrier: PagedEvent | null;
}

function EventContents({ event, carrier }: EventContentsProps): ReactElement {
	const run = useRun();
	const fields = Object.entries(new NameResolver(run.plan).fields(event)).filter(([, value]) => value !== null);
	const body = carrier === null ? null : decodeEventBody(carrier, run.plan, run.bodies);
	return (
		<>
			{body !== null && body !== "" && (
				<>
					<p className="label">{labels.body}</p>
					<DataTree value={body} />
				</>
			)}
			<p className="label">{labels.position(event)}</p>
			<DataTree value={{ kind: event.kind, ...Object.fromEntries(fields) }} />
		</>
	);
}
