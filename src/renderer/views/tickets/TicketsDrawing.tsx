/** Lesson drawing of tickets: those handed out before and after the server's restart, above the cluster. */
import type { ReactElement } from "react";
import { captionTickets, readTicketRows, type TicketRow } from "../../../os/tickets/view/lesson-captions.ts";
import { lessonTicketsStrings as labels } from "../../../os/tickets/view/lesson-strings.ts";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { useFactHistory } from "../drawing/use-fact-history.ts";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";

const noFactNames: readonly string[] = [];

export function TicketsDrawing(props: DrawingProps): ReactElement {
	const { run } = props;
	const history = { ...useViewProps(run, noFactNames), ...useFactHistory(run) };
	const failed = useRunTotal(run, "errors of ticket");
	return (
		<SummarisedCluster {...props} captions={captionTickets(history)}>
			<div className="ticket-rows" data-solid>
				{readTicketRows(history).map((row) => (
					<Row key={row.title} {...row} />
				))}
				{failed > 0 && <Badge tone="bad" icon="clock" text={labels.timeouts(failed)} />}
			</div>
		</SummarisedCluster>
	);
}

function Row({ title, tickets }: TicketRow): ReactElement {
	return (
		<div>
			<p className="soft">{title}</p>
			<ol className="ticket-row" aria-label={title}>
				{tickets.map(({ text, eventIndex, isDuplicate }) => (
					<li key={eventIndex} className={isDuplicate ? "ticket is-repeated" : "ticket"}>
						{text}
					</li>
				))}
			</ol>
		</div>
	);
}
