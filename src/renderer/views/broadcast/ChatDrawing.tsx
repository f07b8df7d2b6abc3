/**
 * Lesson drawing of broadcast as a group chat: each node's messages in delivery order, with causal-order violations
 * marked.
 */
import { type ReactElement, useMemo } from "react";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useRunFacts } from "../drawing/use-run-facts.ts";
import type { DrawingProps } from "../view.ts";
import { lessonChatStrings as labels } from "./lesson-strings.ts";
import { broadcastFacts, type Delivery, type Receiver, readBroadcast } from "./model.ts";
import "./chat-drawing.css";

/** Only the latest messages fit. */
const messagesMax = 5;

export function ChatDrawing({ run }: Pick<DrawingProps, "run">): ReactElement {
	const facts = useRunFacts(run, broadcastFacts);
	const nodes = useStore(run.store, ({ shown }) => shown?.view.nodes);
	const { receivers } = useMemo(() => {
		const { plan } = run;
		const statusOf = (node: number) => nodes?.[node]?.status ?? "up";
		return readBroadcast({ plan, facts, statusOf, nameOf: ({ name }) => plan.names[name] ?? "" });
	}, [run, facts, nodes]);
	return (
		<ul className="chat-drawing" aria-label={labels.label}>
			{receivers.map((receiver) => (
				<Phone key={receiver.node} receiver={receiver} />
			))}
		</ul>
	);
}

function Phone({ receiver: { name, status, deliveries } }: { readonly receiver: Receiver }): ReactElement {
	return (
		<li className="chat-phone">
			<strong className="chat-name">{name}</strong>
			{status === "down" && <span className="tone-bad">{strings.nodeStates[status]}</span>}
			{deliveries.length === 0 && <p className="soft">{labels.noMessages}</p>}
			<ol>
				{deliveries.slice(-messagesMax).map((delivery) => (
					<Message key={delivery.id} delivery={delivery} />
				))}
			</ol>
		</li>
	);
}

function Message({ delivery: { sender, text, isOwn, missingCause } }: { readonly delivery: Delivery }): ReactElement {
	return (
		<li className={`chat-message ${isOwn ? "is-own" : ""} ${missingCause === null ? "" : "is-early"}`}>
			<span className="chat-by">{isOwn ? labels.ownMessage : sender}</span>
			{text}
			{missingCause !== null && <strong className="chat-early">{labels.early}</strong>}
		</li>
	);
}
