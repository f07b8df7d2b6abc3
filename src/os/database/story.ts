/** The database's part in a story: words for its messages, and why a request is stuck, whichever service sent it. Pure. */
import { capitalise } from "../../shared/check/check-sentence.ts";
import { asMap } from "../../shared/encoding/plain-value.ts";
import { keyHash } from "../../shared/hashing/key-placement.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { MessageWording, Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { evidenceFact, fieldsOf, hasArrived, listIn, reasonAt, settingsOf, upTo } from "../common/story.ts";
import { readServerConfig } from "./config.ts";
import { keyArrived, keysHeld, mapStored, roleChanged, serverService, viewStored } from "./fact-names.ts";
import {
	layoutOf,
	type Obstacle,
	primariesOf,
	type Situation,
	whyNoPrimary,
	whyOutOfReach,
	whyWaiting,
} from "./obstacles.ts";
import * as protocol from "./protocol.ts";
import { tellLostWrite, tellStaleRead } from "./safety-story.ts";

const answerLabels = new Map([
	["written", "done"],
	["read", "answer"],
	["batch", "keys"],
]);
const refusalLabels = new Map([
	["notLeader", "not the primary"],
	["tooFewReplicas", "too few replicas"],
	["behind", "not up to date"],
	["oldMap", "old shard map"],
	["moved", "key not here"],
	["unknown", "result unknown"],
]);

const callWords =
	(label: string, phrase: string): MessageWording =>
	(message) => {
		if (!message.isReply) return { label, phrase };
		const { kind, why, leader } = fieldsOf(message);
		const answer = answerLabels.get(String(kind));
		if (answer !== undefined) return { label: answer };
		const refusal = refusalLabels.get(String(why ?? kind)) ?? "refused";
		return { label: typeof leader === "string" ? `ask ${leader}` : refusal, isRefusal: true };
	};

const messages: { readonly [name: string]: MessageWording } = {
	[protocol.writeMessage]: callWords("write", "a write"),
	[protocol.readMessage]: callWords("read", "a read"),
	[protocol.pullMessage]: callWords("next keys?", "a request for keys"),
	[protocol.appendMessage]: (message) =>
		listIn(fieldsOf(message).entries).length > 0
			? { label: "new entry", phrase: "the new entry", isRoutine: true, isReplication: true }
			: { label: "heartbeat", phrase: "a heartbeat", isRoutine: true },
	[protocol.ackMessage]: (message) => ({ label: fieldsOf(message).kind === "stored" ? "ok" : "no", isRoutine: true }),
	[protocol.mapMessage]: ({ isReply }) => ({ label: isReply ? "shard map" : "new shard map?", isRoutine: true }),
	[protocol.copyMessage]: ({ isReply }) => (isReply ? null : { label: "full copy", phrase: "a part of a full copy" }),
	[protocol.inSyncMessage]: ({ isReply }) => ({ label: isReply ? "stored set" : "new in-sync set", isRoutine: true }),
	[protocol.probeMessage]: (message) =>
		message.isReply ? null : { label: asMap(fieldsOf(message).view).primary === message.to ? "be primary" : "probe" },
};

function situationAt({ plan, log }: Scene, atUs: number): Situation {
	const roles = new Map(log.facts(upTo(atUs), roleChanged).map(({ node, value }) => [node, value]));
	const views = new Map(log.facts(upTo(atUs), viewStored).map(({ value }) => [value.key, value]));
	return { plan, log, layout: layoutOf(plan), atUs, roles, views };
}

/** @param call one that a primary has refused, or has not answered */
function whyHeldUp(scene: Scene, now: Situation, call: LoggedMessage): readonly (Obstacle | null)[] {
	const { to: node, reply } = call;
	const config = settingsOf(scene, { node, service: serverService }, readServerConfig);
	const { kind, why, map } = fieldsOf(reply !== null && reply.atUs <= now.atUs ? reply : null);
	const own = (code: string, lack: string, detail: string): Obstacle => ({ code, node, subject: node, lack, detail });
	if (why === "tooFewReplicas") {
		const need = `${pluralise(config.replicasMin, "replica")} to have answered`;
		const detail = `it needs ${need} in the last ${formatAccountDuration(config.replicaTimeoutUs)}`;
		return [own("db.tooFewReplicas", "too few replicas to accept writes", detail)];
	}
	const waits = kind === undefined && (call.name === protocol.writeMessage || config.confirmReads);
	const oldMap = own("db.oldMap", "an old shard map", `it has not heard of the change that ${call.from} knows`);
	if (why === "oldMap") return [oldMap];
	if (kind !== "moved") return waits ? [whyWaiting(now, node)] : [];
	const lead = Number(asMap(map).version) - Number(fieldsOf(call).mapVersion);
	if (lead < 0) return [oldMap];
	const held = scene.log.facts(upTo(now.atUs), keysHeld).findLast((fact) => fact.node === node);
	const sources = now.layout.shards.filter((shard) => held?.value.awaited.includes(shard));
	if (lead > 0 || sources.length === 0) return [];
	const detail = `it still expects keys from ${sources.map((shard) => `shard ${shard}`).join(" and ")}`;
	return [own("db.keyMoving", "to wait for this key", detail), ...sources.map((shard) => whyNoPrimary(now, shard))];
}

function toTale({ log, request }: Scene, found: readonly (Obstacle | null)[], atUs: number): Tale | null {
	const obstacles = found.filter((obstacle) => obstacle !== null);
	if (obstacles[0] === undefined) return null;
	const reasons = obstacles.map(({ node, code, subject, lack, detail }) =>
		reasonAt(node, code, `${subject === node ? node : capitalise(subject)} has ${lack}:`, `${detail}.`),
	);
	const { node, awaited = [] } = obstacles[0];
	const sent = log.messages({ fromUs: request?.beganUs ?? atUs, toUs: atUs }, protocol.appendMessage);
	const own = sent.filter(({ from, to }) => from === node && awaited.includes(to));
	const first = own.find((append) => listIn(fieldsOf(append).entries).length > 0) ?? own[0];
	const unanswered = own.filter((append) => append.atUs === first?.atUs);
	return { reasons, atUs, ...(unanswered.length > 0 && { evidence: [{ messages: unanswered }] }) };
}

function tellStuckRequest(scene: Scene): Tale | null {
	const { path, stuckUs } = scene;
	const calls = path.filter(({ name, isReply }) => protocol.clientMessages.includes(name) && !isReply);
	const isServedBy = (atUs: number, { reply }: LoggedMessage): boolean =>
		hasArrived(reply, atUs) && answerLabels.has(String(fieldsOf(reply).kind));
	const tellAt = (atUs: number): Tale | null => {
		const open = calls.filter((call) => (call.endUs ?? call.atUs) < atUs && !isServedBy(atUs, call));
		if (open.length === 0) return null;
		const now = situationAt(scene, atUs);
		const { from = "", to = "" } = open.at(-1) ?? {};
		const shard = now.layout.shards.find((name) => now.layout.serversOf(name).includes(to));
		if (shard === undefined) return null;
		const primaries = primariesOf(now, shard);
		const call = open.findLast((one) => primaries.includes(one.to) && hasArrived(one, atUs));
		const absence = whyNoPrimary(now, shard) ?? whyOutOfReach(now, shard, from);
		return toTale(scene, call === undefined || absence !== null ? [absence] : whyHeldUp(scene, now, call), atUs);
	};
	const secondUs = calls[1]?.atUs ?? stuckUs;
	const [early, middle, last] = [secondUs, Math.floor((secondUs + stuckUs) / 2), stuckUs].map(tellAt);
	const codeOf = (tale: Tale | null | undefined): string | undefined => tale?.reasons[0]?.code;
	// An obstacle that has lasted for the first half of the request matters more than a later one, or none.
	const hasLasted = codeOf(early) === codeOf(middle) && codeOf(middle) !== codeOf(last);
	return (hasLasted ? middle : null) ?? last ?? early ?? null;
}

/** For a reason that the narrator gives while no request suffers. */
function tellInterruption(scene: Scene): Tale | null {
	const now = situationAt(scene, scene.stuckUs);
	const found = now.layout.shards.flatMap((shard) => [
		whyNoPrimary(now, shard),
		...primariesOf(now, shard).map((node) => whyWaiting(now, node)),
	]);
	return toTale(scene, found, now.atUs);
}

/** For a check on the number of keys that move. */
function tellMove(scene: Scene): Tale | null {
	const arrival = evidenceFact(scene, keyArrived);
	const map = scene.log.facts(upTo(scene.stuckUs), mapStored).at(-1)?.value;
	if (arrival === undefined || map === undefined || layoutOf(scene.plan).rule.placement !== "modulo") return null;
	const { key, from, to } = arrival.value;
	const hash = keyHash(key);
	const [old, now] = [map.before, map.shards].map(({ length }) => `${hash} mod ${length} = ${hash % length}`);
	const text = `The key ${key} has the hash ${hash}: ${old} gave it to shard ${from}, but ${now} gives it to shard ${to}.`;
	const pull = scene.log
		.messages(upTo(arrival.atUs), protocol.pullMessage)
		.findLast(
			(call) => call.from === arrival.node && listIn(fieldsOf(call.reply).keys).some((one) => asMap(one).key === key),
		);
	const detail = "a key's shard is its hash modulo the number of shards, and that number has changed.";
	const reasons = [reasonAt(arrival.node, "db.modulo", `${arrival.node} has to fetch ${key}:`, detail)];
	return { title: "Why this key moved", reasons, path: [{ text, messages: pull ? [pull] : [] }], atUs: arrival.atUs };
}

export const databaseStoryteller: Storyteller = {
	messages,
	answers: { [protocol.ackMessage]: protocol.appendMessage },
	explain(scene) {
		const { check, request } = scene;
		if (check?.invariant === "db.noLostWrite") return tellLostWrite(scene);
		if (check?.invariant) return check.invariant.startsWith("db.") ? tellStaleRead(scene) : null;
		if (check?.subject === keyArrived) return tellMove(scene);
		return check === null && request === null ? tellInterruption(scene) : tellStuckRequest(scene);
	},
};
