/** Tells why a member has a wrong opinion of another one. Pure. */
import type { FactValue } from "../../shared/fact.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { findDatedHeartbeat } from "../common/dated-heartbeats.ts";
import { listIn, reasonAt, secondsBefore, settingsOf, silenceClause, upTo } from "../common/story.ts";
import { readMembershipConfig } from "./config.ts";
import { opinionChanged } from "./fact-names.ts";
import { heartbeatMessage, readHeartbeat } from "./heartbeats.ts";
import { serviceName as service } from "./membership.ts";
import { aliveMeasure, suspectedMeasure } from "./roster.ts";
import { ackMessage, pingMessage, pingRequestMessage } from "./swim.ts";
import { opinionWorkId } from "./work.ts";

type OpinionFact = LoggedFact<FactValue<typeof opinionChanged>>;

const lookBackSeconds = 30;
const checkSubjects = ["membership.noFalseDeath", "membership.agreement", aliveMeasure, suspectedMeasure];

/** @returns null unless a heartbeat has arrived that is newer than the last one that the observer accepted */
function tellIgnoredHeartbeat({ node, value }: OpinionFact, headline: string, scene: Scene): Tale | null {
	const { key, life, incarnation } = value;
	const dated = findDatedHeartbeat(scene, { name: heartbeatMessage, from: key, to: node }, scene.stuckUs);
	const heartbeat = dated && readHeartbeat(dated.message.body());
	if (!dated || !heartbeat || (heartbeat.life - life || heartbeat.number - incarnation) <= 0) return null;
	const { message, appearance, cause } = dated;
	const text = `A heartbeat of ${key} arrives, but it looks ${appearance}, so ${node} ignores it.`;
	return {
		reasons: [
			reasonAt(node, "membership.heartbeatsIgnored", headline, `its heartbeats look too old, because ${cause}.`),
		],
		path: [{ text, messages: [message] }],
		atUs: scene.stuckUs,
	};
}

function tellFalseSuspicion(opinion: OpinionFact, all: readonly OpinionFact[], scene: Scene): Tale | null {
	const { node, value } = opinion;
	const { log, stuckUs } = scene;
	const { key, state, life, incarnation } = value;
	const { detector, periodUs } = settingsOf(scene, { node, service }, readMembershipConfig);
	const headline = `${node} ${state === "dead" ? `considers ${key} dead` : `suspects ${key}`}:`;
	// In SWIM, a suspicion spreads from the first member that had it.
	const doubts = all.filter((one) => one.value.key === key && one.value.state !== "alive");
	const origin = doubts.find((one) => one.value.life === life && one.value.incarnation === incarnation);
	const prober = detector === "swim" ? (origin?.node ?? node) : node;
	const silence = silenceClause(scene, { from: prober, to: key }, stuckUs);
	const evidence = [
		{ text: `${silence === null ? `${key} is running, but` : `${silence}, and`} silence looks the same as a crash.` },
	];
	if (detector !== "swim") {
		const ignored = tellIgnoredHeartbeat(opinion, headline, scene);
		if (ignored !== null) return ignored;
		const beats = log
			.messages(secondsBefore(stuckUs, lookBackSeconds), heartbeatMessage)
			.filter(({ from, to }) => from === key && to === node);
		const last = beats.findLast(({ fate, endUs }) => fate === "delivered" && (endUs ?? 0) <= stuckUs);
		if (!last?.endUs) return null;
		const detail = `no heartbeat has arrived for ${formatAccountDuration(stuckUs - last.endUs)}.`;
		const reasons = [reasonAt(node, "membership.noHeartbeat", headline, detail)];
		const later = beats.filter(({ index }) => index > last.index);
		const path = [{ text: `This is the last heartbeat that reaches ${node}.`, messages: [last] }, { messages: later }];
		return { reasons, path, evidence, atUs: stuckUs };
	}
	if (origin === undefined) return null;
	const period = log.messages({ fromUs: origin.atUs - periodUs, toUs: origin.atUs - 1 });
	const ping = period.find(({ name, from, to }) => name === pingMessage && from === prober && to === key);
	if (ping === undefined) return null;
	const isOfProbe = ({ name, from, to }: LoggedMessage): boolean =>
		(name === pingRequestMessage && from === prober) || (name === ackMessage && from === key && to === prober);
	const others = period.filter((one) => isOfProbe(one) && listIn(one.body())[0] === listIn(ping.body())[0]);
	const reasons = [reasonAt(node, "membership.noAck", headline, `a ping from ${prober} got no answer in time.`)];
	return { reasons, path: [{ messages: [ping, ...others] }], evidence, atUs: stuckUs };
}

function explain(scene: Scene): Tale | null {
	const { log, check, request, stuckUs } = scene;
	if (check === null ? request?.workId !== opinionWorkId : !checkSubjects.includes(check.subject)) return null;
	const observer = check === null ? request?.asker : check.evidence?.node;
	const all = log.facts(upTo(stuckUs), opinionChanged);
	const latest = [...new Map(all.map((fact) => [`${fact.node} ${fact.value.key}`, fact])).values()];
	const isAsked = ({ node, index, value }: OpinionFact): boolean => {
		if (check?.invariant && check.evidence) return index === check.evidence.index;
		return (
			node === (observer ?? node) &&
			(check !== null || value.key === request?.key) &&
			log.stopOf(node, stuckUs) === null
		);
	};
	const isWrong = ({ value }: OpinionFact): boolean => {
		const stop = log.stopOf(value.key, stuckUs);
		return value.state === "alive" ? stop !== null : stop === null || stop === "paused";
	};
	const wrong = latest.find((fact) => isAsked(fact) && isWrong(fact));
	if (wrong === undefined) return null;
	if (wrong.value.state !== "alive") return tellFalseSuspicion(wrong, all, scene);
	const { node, value } = wrong;
	const { detector } = settingsOf(scene, { node, service }, readMembershipConfig);
	const cause =
		detector === "swim" ? "no failed ping has told it so yet" : "the timeout for its heartbeats has not run out";
	const detail = `${value.key} is ${log.stopOf(value.key, stuckUs)}, but ${cause}.`;
	const reasons = [reasonAt(node, "membership.notNoticed", `${node} still considers ${value.key} alive:`, detail)];
	const last = log
		.messages(secondsBefore(stuckUs, lookBackSeconds))
		.findLast(({ from, to }) => from === value.key && to === node);
	if (last === undefined) return { reasons, atUs: stuckUs };
	const text = `${value.key} sent its last message to ${node} ${formatAccountDuration(stuckUs - last.atUs)} ago.`;
	return { reasons, path: [{ text, messages: [last] }], atUs: stuckUs };
}

export const membershipStoryteller: Storyteller = {
	messages: {
		[heartbeatMessage]: () => ({ label: "heartbeat", phrase: "a heartbeat" }),
		[pingMessage]: () => ({ label: "ping", phrase: "a ping" }),
		[ackMessage]: () => ({ label: "ack", phrase: "an answer" }),
		[pingRequestMessage]: () => ({ label: "ping it for me", phrase: "a request for a second opinion" }),
	},
	answers: { [ackMessage]: pingMessage },
	explain,
};
