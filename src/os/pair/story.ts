/** Why neither server of the pair takes an order, and the words for its messages. Pure. */

import type { PlainValue } from "../../shared/codec.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type {
	MessageWording,
	NodeReason,
	Passage,
	Scene,
	Storyteller,
	Tale,
	Telling,
} from "../../shared/story/storyteller.ts";
import {
	fieldsOf,
	hasArrived,
	haveSameFaults,
	inspected,
	reasonAt,
	secondsBefore,
	settingsOf,
	silenceClause,
	upTo,
} from "../common/story.ts";
import { ignoresHeartbeats } from "./clock-story.ts";
import { readPairConfig } from "./config.ts";
import {
	cutPowerMessage,
	databaseService,
	heartbeatMessage,
	leaseMessage,
	offMessage,
	openMessage,
	orderMessage,
	pairService,
	powerOffMessage,
	renewMessage,
	voteMessage,
	writeMessage,
} from "./contract.ts";
import { roleChanged, serverInspection } from "./fact-names.ts";
import { explainViolation } from "./safety-story.ts";
import { takeOverSpan } from "./server.ts";

/** How far back the latest heartbeat or takeover is sought. */
const recentSeconds = 5;
/** Of the two servers and the witness. */
const majority = 2;

const agrees = (body: PlainValue | undefined): boolean => {
	const { kind, granted } = asMap(body);
	const isAccepted = kind === "accepted" || kind === "written" || kind === "opened";
	return isAccepted || granted === true || body === true || (typeof body === "number" && body > 0);
};

const wording =
	([label, phrase]: readonly [string, string], [yes, no]: readonly [string, string]): MessageWording =>
	(message) => {
		if (!message.isReply) return { label, phrase };
		if (agrees(message.body())) return { label: yes };
		return { label: fieldsOf(message).kind === "unknown" ? "result unknown" : no, isRefusal: true };
	};

interface Finding {
	readonly reason: NodeReason;
	readonly evidence?: Passage;
	/** The other server's reason comes first. */
	readonly isMinor?: boolean;
}

/** The step at which the server's latest attempt to take over is blocked, under the present faults. */
function blockedTakeOver(scene: Scene, { node, peer }: { node: string; peer: string }, atUs: number): Finding | null {
	const { log, plan } = scene;
	const attempts = log.spans(secondsBefore(atUs, recentSeconds), takeOverSpan).filter((span) => span.node === node);
	const isOver = (call: LoggedMessage): boolean =>
		hasArrived(call.reply, atUs) || silenceClause(scene, call, atUs) !== null;
	const isGranted = ({ reply }: LoggedMessage): boolean => hasArrived(reply, atUs) && agrees(reply?.body());
	for (const attempt of attempts.slice(-2).toReversed()) {
		if (attempt.status === "ok" && (attempt.endUs ?? atUs) <= atUs) return null;
		const sent = log.pathOf(attempt, atUs).filter(({ isReply, name }) => !isReply && name !== heartbeatMessage);
		const last = sent.findLast(({ from }) => from === node);
		const calls = sent.filter(({ from, name }) => from === node && name === last?.name);
		const hasFailed = attempt.status === "error" && (attempt.endUs ?? atUs) <= atUs;
		if (last === undefined || !(hasFailed || calls.every(isOver))) continue;
		const blocked = (code: string, detail: string, evidence: Passage = { messages: calls }): Finding => ({
			reason: {
				code,
				node,
				headline: `${node} cannot take over${last.name === offMessage && isGranted(last) ? " yet" : ""}:`,
				detail,
			},
			evidence,
		});
		const switchOff = { text: `${node} asks for ${peer} to be switched off.`, messages: sent };
		if (last.name === offMessage && isGranted(last))
			return blocked("pair.drains", `it first waits for any last writes of ${peer} to arrive.`, switchOff);
		const names = plan.nodes.map(({ name }) => name);
		if (!haveSameFaults(scene, names, { fromUs: last.atUs, toUs: atUs })) return null;
		if (last.name === voteMessage) {
			const needed = settingsOf(scene, { node, service: pairService }, readPairConfig).votes || majority;
			const voteCount = 1 + calls.filter(isGranted).length;
			return voteCount < needed
				? blocked("pair.tooFewVotes", `it has ${pluralise(voteCount, "vote")} and needs ${needed}.`)
				: null;
		}
		if (isGranted(last)) return null;
		const silence = silenceClause(scene, last, atUs);
		const refusal = silence ?? `${last.to} ${hasArrived(last.reply, atUs) ? "refuses" : "does not answer"}`;
		if (last.name === leaseMessage) return blocked("pair.noLease", `it needs the lease, and ${refusal}.`);
		if (last.name === openMessage) return blocked("pair.cannotOpen", `it must open the database, and ${refusal}.`);
		return blocked("pair.notSwitchedOff", `it has no confirmation that ${peer} is switched off.`, switchOff);
	}
	return null;
}

function standbyFinding(
	scene: Scene,
	servers: { node: string; peer: string; isPeerActive: boolean },
	atUs: number,
): Finding | null {
	const { node, peer, isPeerActive } = servers;
	const heartbeats = scene.log
		.messages(secondsBefore(atUs, recentSeconds), heartbeatMessage)
		.filter(({ from }) => from === peer);
	const latest = heartbeats.findLast(({ endUs }) => endUs !== null && endUs <= atUs);
	const isSilent =
		scene.log.stopOf(peer, atUs) !== null || scene.log.obstacleOf({ from: peer, to: node }, atUs) !== null;
	if (isSilent) {
		const detail = `${peer}'s heartbeats have stopped, but it first waits for its timeout.`;
		return {
			reason: reasonAt(node, "pair.awaitsTimeout", `${node} has not taken over yet:`, detail),
			isMinor: true,
		};
	}
	if (!isPeerActive || latest === undefined || !hasArrived(latest, atUs)) return null;
	if (ignoresHeartbeats(scene, node, atUs)) return null;
	const detail = `because ${peer}'s heartbeats still arrive.`;
	return {
		reason: reasonAt(node, "pair.heartbeatsArrive", `${node} stays standby,`, detail),
		evidence: { text: `${peer} keeps telling ${node} that it is alive.`, messages: [latest] },
	};
}

/** How the silent `peer` had come to be the active server, if it was not so from the start. */
function earlierTakeOver({ log }: Scene, { node, peer }: { node: string; peer: string }, atUs: number): Passage | null {
	const actives = log.facts(upTo(atUs), roleChanged).filter(({ value }) => value.role === "active");
	const takeOver = actives[actives.findLastIndex((fact) => fact.node === node) + 1];
	if (takeOver === undefined || actives[0]?.node !== node) return null;
	const lost = [heartbeatMessage, renewMessage]
		.flatMap((name) => log.messages(secondsBefore(takeOver.atUs, recentSeconds), name))
		.filter(({ fate, isReply }) => fate === "lost" && !isReply);
	const own = lost.filter(({ from }) => from === node);
	// A server that is down sends nothing that could be lost.
	const shown = own.length > 0 ? own : lost.filter(({ to }) => to === node);
	const messages = [...new Map(shown.map((message) => [message.to, message])).values()];
	const text = `Earlier, ${peer} hears nothing from ${node}, and becomes the active server.`;
	return messages.length === 0 ? null : { text, messages };
}

function activeFinding(scene: Scene, node: string, atUs: number): Finding | null {
	const [database = ""] = scene.nodesOf(databaseService);
	const customer = scene.request?.asker ?? node;
	const toCustomer = silenceClause(scene, { from: customer, to: node }, atUs);
	if (toCustomer !== null && scene.log.stopOf(customer, atUs) === null)
		return {
			reason: reasonAt(node, "pair.activeOutOfReach", `${node} is the active server,`, `but ${toCustomer}.`),
		};
	if (silenceClause(scene, { from: node, to: database }, atUs) === null) return null;
	const stop = scene.log.stopOf(database, atUs);
	const detail = stop === null ? "it is cut off from the database." : `the database is ${stop}.`;
	return { reason: reasonAt(node, "pair.noDatabase", `${node} cannot confirm the order:`, detail) };
}

function* explainAt(scene: Scene, atUs: number): Telling<Tale | null> {
	const { log, nodesOf, request } = scene;
	const state = yield atUs;
	const servers = nodesOf(pairService);
	const roleOf = (node: string): string | undefined =>
		log.stopOf(node, atUs) === null
			? inspected(state, { node, service: pairService }, serverInspection).role
			: undefined;
	const active = servers.filter((node) => roleOf(node) === "active");
	const findings = active.flatMap((node) => activeFinding(scene, node, atUs) ?? []);
	if (findings.length < active.length) return null;
	for (const node of servers.filter((name) => roleOf(name) !== undefined && !active.includes(name))) {
		const peer = servers.find((name) => name !== node) ?? node;
		const waiting =
			roleOf(node) === "standby"
				? standbyFinding(scene, { node, peer, isPeerActive: active.includes(peer) }, atUs)
				: null;
		const finding = waiting?.evidence ? waiting : (blockedTakeOver(scene, { node, peer }, atUs) ?? waiting);
		const history = finding?.isMinor === true && active.length === 0 && earlierTakeOver(scene, { node, peer }, atUs);
		if (finding !== null) findings.push({ ...finding, ...(history && { evidence: history }) });
	}
	if (request?.asker && servers.every((node) => log.stopOf(node, atUs) !== null)) {
		const { asker: node } = request;
		findings.push({
			reason: reasonAt(node, "pair.noneRunning", `${node} gets no answer,`, "because neither server is running."),
		});
	}
	if (findings.length === 0) return null;
	findings.sort((a, b) => Number(a.isMinor === true) - Number(b.isMinor === true));
	return {
		reasons: findings.map(({ reason }) => reason),
		path: pathAt(scene, atUs),
		evidence: findings.flatMap(({ evidence }) => evidence ?? []),
		atUs,
	};
}

/** Of the customer's many rounds, one try at each server. */
function pathAt({ path }: Scene, atUs: number): readonly Passage[] {
	const sent = path.filter((message) => !message.isReply && message.atUs <= atUs);
	const isSettled = ({ reply, fate }: LoggedMessage): boolean => fate === "lost" || hasArrived(reply, atUs);
	const tries = Map.groupBy(
		sent.filter(({ name }) => name === orderMessage),
		({ to }) => to,
	);
	const orders = [...tries.values()].flatMap((all) => all.find(isSettled) ?? all.slice(0, 1));
	const write = sent.find(({ name }) => name === writeMessage);
	const taken = tries.get(write?.from ?? "")?.findLast(({ index }) => index < (write?.index ?? 0));
	if (write === undefined || taken === undefined || hasArrived(write.reply, atUs)) return [{ messages: orders }];
	const text = `${taken.to} takes the order of ${taken.from}, but its write gets no answer.`;
	return [{ text, messages: [taken, write] }, { messages: orders.filter(({ to }) => to !== taken.to) }];
}

function* explainOutage(scene: Scene): Telling<Tale | null> {
	const orders = scene.path.filter(({ name, isReply }) => name === orderMessage && !isReply);
	if (orders.length === 0) return null;
	// If a server is active again by now, an earlier try shows why the order was late.
	const failed = orders.filter(({ reply }) => !agrees(reply?.body())).toReversed();
	const endsUs = failed.map(({ reply, endUs }) => Math.min(scene.stuckUs, reply?.endUs ?? endUs ?? scene.stuckUs));
	for (const atUs of new Set([scene.stuckUs, ...endsUs.slice(0, 2), ...endsUs.slice(-1)])) {
		const tale = yield* explainAt(scene, atUs);
		if (tale !== null) return tale;
	}
	return null;
}

export const pairStoryteller: Storyteller = {
	messages: {
		[heartbeatMessage]: () => ({ label: "heartbeat", phrase: "a heartbeat", isRoutine: true }),
		[orderMessage]: wording(["order", "an order"], ["confirmed", "not active"]),
		[writeMessage]: wording(["write", "a write"], ["written", "old token"]),
		[openMessage]: wording(["open", "a request for a token"], ["token", "old token"]),
		[voteMessage]: wording(["vote for me?", "a request for a vote"], ["yes", "no"]),
		[renewMessage]: wording(["still leader?", "a renewal"], ["yes", "no"]),
		[leaseMessage]: wording(["lease?", "a request for the lease"], ["granted", "no"]),
		[offMessage]: wording(["switch it off", "a request to switch the other server off"], ["it is off", "not sure"]),
		[cutPowerMessage]: wording(["cut the power", "a request to cut the power"], ["done", "no"]),
		[powerOffMessage]: () => ({ label: "power off" }),
	},
	explain: (scene) => (scene.check?.invariant ? explainViolation(scene) : explainOutage(scene)),
};
