/** Explains why a proposer cannot finish, and how a second value came to be chosen. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { MessageWords, NodeReason, Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { evidenceFact, fieldsOf, hasArrived, reasonAt, silenceClause, upTo } from "../common/story.ts";
import { Choices } from "./choices.ts";
import { excerptBallots } from "./excerpt.ts";
import { acceptorService, acceptorState, majorityOf, proposalAccepted, proposerState } from "./fact-names.ts";
import { agreementInvariant } from "./invariants.ts";
import { proposalSpan } from "./proposer.ts";
import { acceptMessage, prepareMessage } from "./protocol.ts";

function findIgnoredValue({ log }: Scene, untilUs: number): NodeReason | undefined {
	const fact = log
		.facts(upTo(untilUs), proposerState)
		.findLast(({ value: { phase, heard, value } }) => phase === "accept" && heard !== null && heard !== value);
	if (fact === undefined) return undefined;
	const { ballot, value, heard } = fact.value;
	const headline = `${fact.node} proposes “${value}” in ballot ${ballot},`;
	return reasonAt(fact.node, "paxos.ownValue", headline, `although a promise reported “${heard}”.`);
}

/** The latest acceptor whose promised or accepted ballot went down. */
function findForgetting({ log }: Scene, untilUs: number): NodeReason | undefined {
	const previous = new Map<string, { readonly promised: number; readonly ballot: number; readonly atUs: number }>();
	let reason: NodeReason | undefined;
	for (const { node, value, atUs } of log.facts(upTo(untilUs), acceptorState)) {
		const before = previous.get(node);
		previous.set(node, { ...value, atUs });
		if (before === undefined || value.promised >= before.promised) continue;
		const isWiped = log.events({ fromUs: before.atUs, toUs: atUs }, "diskWiped").some((wipe) => wipe.node === node);
		const lost = value.ballot < before.ballot ? "what it accepted in" : "its promise for";
		const headline = `${node} forgets ${lost} ballot ${value.ballot < before.ballot ? before.ballot : before.promised}:`;
		const detail = isWiped ? "its disk was wiped." : "it crashed, and had not saved it.";
		reason = reasonAt(node, "paxos.forgotten", headline, detail);
	}
	return reason;
}

function tellTwoValues(scene: Scene): Tale | null {
	const { log } = scene;
	const untilUs = evidenceFact(scene, proposalAccepted)?.atUs;
	if (untilUs === undefined) return null;
	const choices = new Choices(scene.nodesOf(acceptorService).length);
	for (const { node, value } of log.facts(upTo(untilUs), proposalAccepted)) choices.add(node, value);
	const requests = log.messages(upTo(untilUs), acceptMessage).filter((message) => !message.isReply);
	const path = choices.chosen.slice(0, 2).map(({ ballot, value }, index) => ({
		text: `A majority accepts “${value}” in ballot ${ballot}.`,
		messages: requests.filter(
			(request) => fieldsOf(request).ballot === ballot && fieldsOf(request.reply).granted === true,
		),
		strand: index === 0 ? (0 as const) : (1 as const),
	}));
	const reason = findIgnoredValue(scene, untilUs) ?? findForgetting(scene, untilUs);
	return { reasons: reason === undefined ? [] : [reason], path };
}

function tellNoMajority(scene: Scene, proposer: string): Tale | null {
	const acceptors = scene.nodesOf(acceptorService);
	const majority = majorityOf(acceptors.length);
	const reachable = acceptors.filter((to) => silenceClause(scene, { from: proposer, to }, scene.stuckUs) === null);
	if (reachable.length >= majority) return null;
	const detail = `it can reach ${reachable.length} of the ${acceptors.length} acceptors, and needs ${majority}.`;
	return {
		reasons: [reasonAt(proposer, "paxos.noMajority", `${proposer} cannot finish:`, detail)],
		atUs: scene.stuckUs,
	};
}

function tellInterruption(scene: Scene, proposer: string): Tale | null {
	const refused = scene.path.findLast(
		({ name, reply }) =>
			name === acceptMessage && hasArrived(reply, scene.stuckUs) && fieldsOf(reply).granted === false,
	);
	if (refused === undefined) return null;
	const { ballot } = fieldsOf(refused);
	const { promised } = fieldsOf(refused.reply);
	const rival = scene.log
		.messages(upTo(refused.endUs ?? 0), prepareMessage)
		.findLast((call) => !call.isReply && call.to === refused.to && fieldsOf(call).ballot === promised);
	if (rival === undefined || rival.from === proposer) return null;
	const detail = `${refused.to} has promised ballot ${promised} to ${rival.from} in the meantime.`;
	const own = scene.path.filter((call) => call.to === refused.to && fieldsOf(call).ballot === ballot);
	return {
		reasons: [reasonAt(proposer, "paxos.interrupted", `${proposer}'s ballot ${ballot} is refused:`, detail)],
		path: [
			{ text: `${proposer} prepares ballot ${ballot}.`, messages: own.filter(({ name }) => name === prepareMessage) },
			{ text: `${rival.from} prepares ballot ${promised}, which is higher.`, messages: [rival], strand: 1 },
			{ text: `So ${refused.to} refuses ${proposer}'s accept.`, messages: [refused] },
		],
	};
}

function describeMessage(message: LoggedMessage): MessageWords {
	const { granted, promised, ballot, value } = fieldsOf(message);
	const isPrepare = message.name === prepareMessage;
	if (!message.isReply)
		return isPrepare
			? { label: `prepare ${ballot}`, phrase: "a prepare" }
			: { label: `accept ${ballot}: ${value}`, phrase: `an accept for “${value}”` };
	if (granted !== true) return { label: `no, promised ${promised}`, isRefusal: true };
	if (!isPrepare) return { label: "accepted" };
	return { label: value === null ? "promise" : `promise, has ${ballot}: ${value}` };
}

export const paxosStoryteller: Storyteller = {
	messages: { [prepareMessage]: describeMessage, [acceptMessage]: describeMessage },
	excerpt: excerptBallots,
	explain(scene) {
		const invariant = scene.check?.invariant ?? null;
		if (invariant !== null) return invariant === agreementInvariant ? tellTwoValues(scene) : null;
		const span = scene.request?.span;
		if (span?.name !== proposalSpan || scene.log.stopOf(span.node, scene.stuckUs) !== null) return null;
		return tellNoMajority(scene, span.node) ?? tellInterruption(scene, span.node);
	},
};
