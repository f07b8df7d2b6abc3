/** The story of a rumour that has not reached a node. Pure. */
import { pluralise } from "../../shared/plural.ts";
import type { Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { inspected, reasonAt, settingsOf, upTo } from "../common/story.ts";
import { readGossipConfig } from "./config.ts";
import { memberInspection, rumourKnown } from "./fact-names.ts";
import { serviceName } from "./gossip.ts";
import { answerMessage, callMessage, learnedMeasure } from "./rumour-stream.ts";
import { spreadRoundsMax } from "./spread-tracker.ts";
import { rumourDeliveryWorkId } from "./work.ts";

const rumourMessage = "gossip.rumour";
const knownMessage = "gossip.known";

/** With endless gossip: the nodes that have learned the latest rumour that is overdue. */
function streamKnowers(atUs: number, roundUs: number, { log }: Scene): readonly string[] {
	const learned = log.facts(upTo(atUs, 2 * spreadRoundsMax * roundUs), rumourKnown);
	const isStart = ({ node, value }: (typeof learned)[number]): boolean =>
		"origin" in value && value.origin === node && value.round === 0;
	const start = learned.findLast((fact) => isStart(fact) && fact.atUs + spreadRoundsMax * roundUs <= atUs);
	return [...new Set(learned.filter(({ value }) => value.key === start?.value.key).map(({ node }) => node))];
}

function* explainIgnorance(asker: string | null | undefined, atUs: number, scene: Scene): Telling<Tale | null> {
	const { log } = scene;
	const members = scene.nodesOf(serviceName).filter((node) => log.stopOf(node, atUs) === null);
	const { endless, roundUs } = settingsOf(scene, { node: members[0] ?? "", service: serviceName }, readGossipConfig);
	const state = yield atUs;
	const stateOf = (node: string) => inspected(state, { node, service: serviceName }, memberInspection);
	const all = endless ? streamKnowers(atUs, roundUs, scene) : [...state.keys()].filter((one) => stateOf(one).knows);
	const knowers = all.filter((one) => members.includes(one));
	const node = [asker ?? "", ...members].find((one) => members.includes(one) && !all.includes(one));
	if (node === undefined || (endless && all.length === 0)) return null;
	const sent = log.messages(upTo(atUs, spreadRoundsMax * roundUs));
	const lost = sent.filter(({ from, to, fate }) => (from === node || to === node) && ["lost", "held"].includes(fate));
	const tale = (code: string, detail: string, ...path: NonNullable<Tale["path"]>): Tale => ({
		reasons: [reasonAt(node, code, `${node} has not heard the rumour:`, detail)],
		path,
		atUs,
	});
	if (knowers.length === 0) return tale("gossip.nobodyKnows", "no running node knows it.");
	const others = `${pluralise(knowers.length, "running node")} that ${knowers.length === 1 ? "knows" : "know"} it`;
	if (knowers.every((from) => log.obstacleOf({ from, to: node }, atUs) !== null))
		return tale("gossip.cutOff", `it is cut off from the ${others}.`, { messages: lost.slice(-2) });
	if (endless) return null;
	if (knowers.every((one) => stateOf(one).interested === false)) {
		const messages = sent.filter(({ name, fate }) => name === knownMessage && fate === "delivered").slice(-1);
		const text = "A node stops spreading the rumour when those that it calls know it already.";
		return tale("gossip.lostInterest", "no running node that knows it still spreads it.", { text, messages });
	}
	const rumours = log
		.messages(upTo(atUs), rumourMessage)
		.filter(({ to, fate, endUs }) => to === node && fate === "lost" && Number(endUs) <= atUs);
	if (rumours.length === 0) return null;
	const detail = `${pluralise(rumours.length, "message")} carried it there, and ${rumours.length === 1 ? "was" : "were"} lost.`;
	return tale("gossip.lost", detail, {
		text: "In each round, a node calls one other node at random.",
		messages: rumours.slice(-3),
	});
}

export const gossipStoryteller: Storyteller = {
	messages: {
		[rumourMessage]: () => ({ label: "rumour", phrase: "the rumour" }),
		[knownMessage]: () => ({ label: "I knew that" }),
		"gossip.news": () => ({ label: "news to me" }),
		"gossip.question": () => ({ label: "any news?" }),
		[callMessage]: () => ({ label: "gossip", phrase: "gossip" }),
		[answerMessage]: () => ({ label: "gossip back" }),
	},
	explain(scene) {
		const { check, request, stuckUs } = scene;
		// The evidence of a late node is the moment at which it learns.
		if (check?.subject === learnedMeasure && check.evidence !== null)
			return explainIgnorance(check.evidence.node, check.evidence.atUs - 1, scene);
		const isOwn = check?.invariant?.startsWith("gossip.") || request?.workId === rumourDeliveryWorkId;
		return isOwn ? explainIgnorance(request?.asker, stuckUs, scene) : null;
	},
};
