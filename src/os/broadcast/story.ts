/** The stories of a broadcast: a message overtakes its cause, or never arrives. Pure. */
import { parsePost } from "../../shared/events/recorded-texts.ts";
import type { FactValue } from "../../shared/fact.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { MessageWords, Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { numberedAction } from "../common/group/member-names.ts";
import { evidenceFact, hasArrived, inspected, listIn, reasonAt, upTo } from "../common/story.ts";
import { broadcastMessage, heldBackMeasure, statusMessage } from "./broadcast.ts";
import { memberInspection, messageDelivered, messagePosted } from "./fact-names.ts";
import { deliveryWorkId } from "./work.ts";

type Post = LoggedFact<FactValue<typeof messagePosted>>;

const nameOf = ({ node, value }: Post): string => numberedAction(node, value.number, "message");

/** A node can post several messages at one time, and sends each right after its fact. */
const sendOf = ({ node, atUs, index }: Post, to: string, { log }: Scene): readonly LoggedMessage[] =>
	log
		.messages(upTo(atUs, 0), broadcastMessage)
		.filter((message) => message.from === node && message.to === to && message.index > index)
		.slice(0, 1);

/** The posts of the others that a node has not delivered, oldest first. */
function undeliveredAt(
	node: string,
	{ atUs, index }: { atUs: number; index: number },
	{ log }: Scene,
): readonly Post[] {
	const deliveries = log.facts(upTo(atUs), messageDelivered).filter((fact) => fact.node === node && fact.index < index);
	const keys = new Set(deliveries.map(({ value }) => value.key));
	return log.facts(upTo(atUs), messagePosted).filter((post) => post.node !== node && !keys.has(post.value.key));
}

function explainOvertaking(scene: Scene): Tale | null {
	const delivery = evidenceFact(scene, messageDelivered);
	if (delivery === undefined) return null;
	const { node, atUs } = delivery;
	const posts = undeliveredAt(node, delivery, scene);
	const effect = posts.find(({ value }) => value.key === delivery.value.key);
	const isCause = ({ value }: Post): boolean => value.number <= (effect?.value.vector[value.sender] ?? 0);
	const cause = posts.find((post) => post !== effect && isCause(post));
	if (effect === undefined || cause === undefined) return null;
	const detail = `it does not wait for ${nameOf(cause)}, which came before it.`;
	const isSeen = sendOf(cause, effect.node, scene).some((message) => hasArrived(message, effect.atUs));
	const seen = isSeen ? ` ${effect.node} gets it, but ${node} does not yet.` : "";
	const messages = [effect.node, node].flatMap((to) => sendOf(cause, to, scene));
	return {
		reasons: [reasonAt(node, "broadcast.overtaken", `${node} delivers ${nameOf(effect)} too early:`, detail)],
		path: [
			{ text: `${cause.node} sends a message to everyone.${seen}`, messages },
			{
				text: `Then ${effect.node} sends one, which reaches ${node} first.`,
				messages: sendOf(effect, node, scene),
				strand: 1,
			},
		],
		atUs,
	};
}

function* explainMissing(node: string, scene: Scene): Telling<Tale | null> {
	const { stuckUs: atUs } = scene;
	for (const post of undeliveredAt(node, { atUs, index: Number.POSITIVE_INFINITY }, scene)) {
		const [message] = sendOf(post, node, scene);
		if (message === undefined || hasArrived(message, atUs)) continue;
		const isLost = message.fate === "lost" && (message.endUs ?? atUs) <= atUs;
		if (!isLost && scene.log.obstacleOf(message, atUs) !== "clogged") continue;
		if (scene.log.stopOf(node, atUs) !== null) return null;
		const { heldBack = 0 } = inspected(yield atUs, { node, service: "broadcast" }, memberInspection);
		const fate = isLost ? "it was lost on its way" : "a link holds it";
		const waiting =
			heldBack > 0
				? [{ text: `${node} holds back ${pluralise(heldBack, "other message")}, whose causes are missing.` }]
				: [];
		const reason = reasonAt(node, "broadcast.missing", `${node} cannot deliver ${nameOf(post)}:`, `${fate}.`);
		return { reasons: [reason], path: [{ messages: [message] }, ...waiting], atUs };
	}
	return null;
}

/** With its vector timestamp. */
function describePost({ body }: LoggedMessage): MessageWords {
	const [vector, text] = listIn(body());
	const noun = typeof text === "string" && parsePost(text).isAnswer ? "answer" : "question";
	const counts = listIn(vector).filter((count) => typeof count === "number");
	return { label: "message", phrase: "a message", stampedLabel: `${noun} [${counts.join()}]` };
}

export const broadcastStoryteller: Storyteller = {
	messages: {
		[broadcastMessage]: describePost,
		[statusMessage]: () => ({ label: "what I have" }),
	},
	explain(scene) {
		const { check, request } = scene;
		if (check?.invariant === "broadcast.causalOrder") return explainOvertaking(scene);
		const asker = request?.workId === deliveryWorkId ? request.asker : null;
		const node = check?.subject === heldBackMeasure ? check.evidence?.node : asker;
		return node ? explainMissing(node, scene) : null;
	},
};
