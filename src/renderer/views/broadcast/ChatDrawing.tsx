/**
 * Lesson drawing of broadcast as a group chat: each node's messages in delivery order, with causal-order violations
 * marked, and the messages that it holds back.
 */
import { type ReactElement, useMemo } from "react";
import { broadcastFacts, type Delivery } from "../../../os/broadcast/view/model.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import type { DrawingProps } from "../service-view.ts";
import { type Arrival, buildChat, type Chat, type ChatMember } from "./chat-model.ts";
import { lessonChatStrings as labels } from "./lesson-strings.ts";
import "./chat-drawing.css";

/** Only the latest messages fit. */
const messagesMax = 5;
const arrivalsMax = 5_000;

/** Reads facts and arrivals at one time; otherwise a message could seem held back until its delivery is loaded. */
const chatQuery: LogQuery<{ readonly facts: readonly FactEntry[]; readonly arrivals: readonly Arrival[] }> = {
	refreshIntervalMs: 200,
	async read(run, atUs, signal) {
		const names = broadcastFacts.map((name) => run.plan.names.indexOf(name)).filter((name) => name >= 0);
		const facts = await run.queryLog("log.facts", { atUs, names }, signal);
		if (facts === undefined) return undefined;
		const toUs = facts.atUs;
		const sent = await run.queryLog("log.messages", { fromUs: 0, toUs, nodes: null, limit: arrivalsMax }, signal);
		if (sent === undefined) return undefined;
		const arrivals = sent.messages.filter(({ fate, endUs }) => fate === "delivered" && endUs <= toUs);
		return { facts: facts.entries, arrivals };
	},
};

export function ChatDrawing({ run }: Pick<DrawingProps, "run">): ReactElement {
	const log = useLogQuery(run, chatQuery);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const { members, vectors } = useMemo(() => {
		const { plan } = run;
		const statusOf = (node: number) => cluster?.nodes[node]?.status ?? "up";
		const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
		return buildChat({ plan, facts: log?.facts ?? [], cluster, statusOf, nameOf }, log?.arrivals ?? []);
	}, [run, log, cluster]);
	return (
		<ul className="chat-drawing" aria-label={labels.label}>
			{members.map((member) => (
				<Phone key={member.node} member={member} members={members} vectors={vectors} />
			))}
		</ul>
	);
}

function Phone({
	member: { node, name, status, deliveries, heldBack },
	members,
	vectors,
}: { readonly member: ChatMember } & Chat): ReactElement {
	const [firstHeld] = heldBack;
	const seenCounts = members.map((other) => deliveries.filter(({ sender }) => sender === other.name).length);
	return (
		<li className="chat-member">
			<strong className="chat-name" data-nodes={node}>
				{name}
			</strong>
			<div className="chat-phone" data-solid>
				{vectors.size > 0 && <span className="chat-by chat-vector chat-seen">{labels.seen(seenCounts)}</span>}
				{(status === "down" || status === "paused") && <span className="tone-bad">{strings.nodeStates[status]}</span>}
				{deliveries.length === 0 && <p className="soft">{labels.noMessages}</p>}
				<ol>
					{deliveries.slice(-messagesMax).map((delivery) => (
						<Message key={delivery.id} delivery={delivery} vector={vectors.get(delivery.id)} />
					))}
				</ol>
				{firstHeld !== undefined && (
					<p className="chat-message is-held">
						<strong>{labels.heldBack(heldBack.length)}</strong>
						{heldBack.length === 1 && (
							<>
								{firstHeld.text}
								<Vector vector={vectors.get(firstHeld.id)} />
							</>
						)}
						<span className="chat-by">{labels.waitsFor(firstHeld.waitsFor)}</span>
					</p>
				)}
			</div>
		</li>
	);
}

interface VectorProps {
	readonly vector: readonly number[] | undefined;
}

function Message({
	delivery: { sender, text, isOwn, missingCause },
	vector,
}: { readonly delivery: Delivery } & VectorProps): ReactElement {
	return (
		<li className={`chat-message ${isOwn ? "is-own" : ""} ${missingCause === null ? "" : "is-early"}`}>
			<span className="chat-by">{isOwn ? labels.ownMessage : sender}</span>
			{text}
			<Vector vector={vector} />
			{missingCause !== null && <strong className="chat-early">{labels.early}</strong>}
		</li>
	);
}

function Vector({ vector }: VectorProps): ReactElement | null {
	return vector === undefined ? null : <span className="chat-by chat-vector">{labels.vector(vector)}</span>;
}
