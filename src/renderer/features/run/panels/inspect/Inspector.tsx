/** The inspector panel: renders the inspector for the kind of the selection. */
import type { ReactElement } from "react";
import { useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { CheckInspector } from "./CheckInspector.tsx";
import { EventInspector } from "./EventInspector.tsx";
import { LinkInspector } from "./LinkInspector.tsx";
import { LinksInspector } from "./LinksInspector.tsx";
import { MessageInspector } from "./MessageInspector.tsx";
import { NodeInspector } from "./NodeInspector.tsx";

const labels = strings.inspect;

export function Inspector(): ReactElement {
	const selection = useRunState((state) => state.selection);
	switch (selection?.kind) {
		case "node":
			return <NodeInspector key={selection.node} node={selection.node} />;
		case "link":
			return <LinkInspector key={selection.link} link={selection.link} />;
		case "links":
			return <LinksInspector key={selection.name} target={selection} />;
		case "message":
			return (
				<MessageInspector
					key={`${selection.flight.from} ${selection.flight.sequence} ${selection.flight.copy}`}
					picked={selection.flight}
				/>
			);
		case "check":
			return <CheckInspector id={selection.id} />;
		case "event":
			return <EventInspector key={selection.index} />;
		default:
			return (
				<div className="empty">
					<p>
						<strong>{labels.nothing}</strong>
					</p>
					<p>{labels.nothingHint}</p>
				</div>
			);
	}
}
