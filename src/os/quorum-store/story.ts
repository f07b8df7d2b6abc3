/** Tells why a request found no quorum, why a read missed a write, and why a write was dropped. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import {
	evidenceFact,
	fieldsOf,
	inspected,
	listIn,
	reasonAt,
	secondsBefore,
	settingsOf,
	upTo,
} from "../common/story.ts";
import { readQuorumConfig } from "./config.ts";
import {
	fetchMessage,
	getMessage,
	isKey,
	putMessage,
	quorumStoreService as service,
	storeMessage,
} from "./contract.ts";
import { itemAdded, itemsDropped, readAnswered, readSent, replicaInspection, versionsStored } from "./fact-names.ts";
import { readVersions } from "./versions.ts";

const lookBackSeconds = 60;
const noQuorum = { label: "no quorum", isRefusal: true };

const isRefusal = (reply: LoggedMessage): boolean => reply.body() === false || fieldsOf(reply).isEnough === false;

/** What the node that got a client's call asked the replicas, and the calls that were answered in time. */
function roundOf(call: LoggedMessage, scene: Scene) {
	const { log } = scene;
	const endUs = call.reply?.atUs ?? 0;
	const config = settingsOf(scene, { node: call.to, service }, readQuorumConfig);
	const span = log
		.spans({ fromUs: call.atUs, toUs: endUs })
		.find((one) => one.node === call.to && one.parentId === call.spanId);
	const name = call.name === getMessage ? fetchMessage : storeMessage;
	const asked = (span ? log.pathOf(span) : []).filter((message) => message.name === name && message.expectsReply);
	const answered = asked.filter(
		({ atUs, reply }) => reply?.fate === "delivered" && (reply.endUs ?? 0) <= Math.min(endUs, atUs + config.timeoutUs),
	);
	const neededCount = call.name === getMessage ? config.read : config.write;
	answered.sort((a, b) => (a.reply?.endUs ?? 0) - (b.reply?.endUs ?? 0));
	return { asked, answered: answered.slice(0, neededCount), neededCount };
}

function* tellNoQuorum(scene: Scene): Telling<Tale | null> {
	const calls = scene.path.filter(({ name, isReply }) => !isReply && [getMessage, putMessage].includes(name));
	const tries = calls.filter(({ name }) => name === calls.at(-1)?.name);
	const call = tries.find(({ reply }) => reply !== null && isRefusal(reply));
	if (!call?.reply) return null;
	const { asked, answered, neededCount } = roundOf(call, scene);
	if (asked.length === 0 || answered.length >= neededCount) return null;
	const key = call.name === getMessage ? call.body() : fieldsOf(call).key;
	if (!isKey(key)) return null;
	const headline = `${call.to} cannot ${call.name === getMessage ? "read" : "write"} ${key}:`;
	const answers =
		answered.length === 0
			? "no replica answers"
			: `only ${pluralise(answered.length, "replica answers", "replicas answer")}`;
	const reasons = [reasonAt(call.to, "quorum.tooFewReplicas", headline, `${answers}, and it needs ${neededCount}.`)];
	const atUs = call.reply.endUs ?? call.reply.atUs;
	const state = yield atUs;
	const wiped = asked.find(
		(one) =>
			!answered.includes(one) && inspected(state, { node: one.to, service }, replicaInspection).isRecovering === true,
	);
	if (wiped?.name === fetchMessage) {
		const why = "it lost its disk, and must first copy its data from all other nodes.";
		reasons.push({ code: "quorum.recovering", node: wiped.to, headline: `${wiped.to} answers no reads:`, detail: why });
	}
	const notes = asked.map((one) => ({ node: one.to, text: answered.includes(one) ? "replica, answers" : "replica" }));
	return { reasons, path: [{ messages: [call, ...asked] }], notes, atUs };
}

/** The client's call whose answer it published in this fact. */
function callBehind({ node, atUs }: LoggedFact<unknown>, name: string, { log }: Scene): LoggedMessage | undefined {
	return log.messages(secondsBefore(atUs, 10), name).find(({ from, reply }) => from === node && reply?.endUs === atUs);
}

function tellMissedWrite(scene: Scene): Tale | null {
	const { log, stuckUs } = scene;
	const range = secondsBefore(stuckUs, lookBackSeconds);
	const seen = evidenceFact(scene, readAnswered);
	const sent = log.facts(range, readSent).findLast(({ value }) => value.id === seen?.value.id);
	if (seen === undefined || sent === undefined) return null;
	const additions = log.facts(range, itemAdded);
	const replaced = new Set(additions.flatMap(({ value }) => ("gone" in value ? value.key : [])));
	const key = sent.value.about;
	const expected = additions.filter(({ index, value }) => index < sent.index && "to" in value && value.to === key);
	const missed = expected.find(({ value }) => !replaced.has(value.key) && !seen.value.items.includes(value.key));
	if (missed === undefined) return null;
	const [put, get] = [callBehind(missed, putMessage, scene), callBehind(seen, getMessage, scene)];
	if (put === undefined || get === undefined) return null;
	const [stores, fetches] = [roundOf(put, scene).answered, roundOf(get, scene).answered];
	const [writers, readers] = [stores.map(({ to }) => to), fetches.map(({ to }) => to)];
	if (readers.some((node) => writers.includes(node))) return tellDroppedWrite(missed.value.key, scene);
	if (writers.length === 0 || readers.length === 0) return null;
	const detail = `the write was confirmed by ${joinWithAnd(writers)}, and the read is answered by ${joinWithAnd(readers)}.`;
	const writing = `${put.from} adds an item to ${key} through ${put.to}, and the write is acknowledged.`;
	const reading = `Later, ${get.from} reads ${key} through ${get.to}, and the item is missing.`;
	return {
		title: "Why this read missed a write",
		reasons: [reasonAt(get.to, "quorum.noOverlap", `${get.to} returns an old ${key}:`, detail)],
		path: [
			{ text: writing, messages: [put, ...stores] },
			{ text: reading, messages: [get, ...fetches], strand: 1 },
			{ text: "The write quorum and the read quorum have no node in common." },
		],
	};
}

function tellDroppedWrite(item: string, { log, stuckUs }: Scene): Tale | null {
	const drop = log.facts(upTo(stuckUs), itemsDropped).find(({ value }) => value.items.includes(item));
	if (drop === undefined) return null;
	const { node, atUs, value } = drop;
	const range = secondsBefore(atUs, 10);
	const puts = log.messages(range, putMessage).filter((put) => fieldsOf(put).key === value.of);
	const writes = log.messages(range, storeMessage).flatMap((store) => {
		const [key, versions] = listIn(store.body());
		const [version] = readVersions(versions ?? null) ?? [];
		const hasArrived = store.to === node && store.fate === "delivered" && (store.endUs ?? 0) <= atUs;
		if (!hasArrived || key !== value.of || version === undefined || !store.expectsReply) return [];
		const put = puts.findLast(
			(one) => one.to === store.from && one.index < store.index && fieldsOf(one).by === version.by,
		);
		return put === undefined ? [] : { ...version, put, store };
	});
	const loser = writes.find(({ items }) => items.includes(item));
	const winner = writes.findLast(({ by, items }) => by === value.winner && !items.includes(item));
	if (loser === undefined || winner === undefined || winner.stampUs < loser.stampUs) return null;
	const [first, second] = [loser.put, winner.put];
	const skew = `${second.to}'s clock is ahead of ${first.to}'s`;
	const [code, detail] =
		second.to !== first.to && (second.endUs ?? 0) < (first.endUs ?? 0)
			? ["quorum.clockAhead", `an earlier write has a later timestamp, because ${skew}.`]
			: ["quorum.lastWriterWins", "it keeps only the write with the latest timestamp, which lacks this item."];
	const overwriting = `${second.from} writes ${value.of} through ${second.to}, without that item.`;
	return {
		title: "Why this write was lost",
		reasons: [reasonAt(node, code, `${node} drops ${first.from}'s item:`, detail)],
		path: [
			{ text: `${first.from} adds an item to ${value.of} through ${first.to}.`, messages: [first, loser.store] },
			{ text: overwriting, messages: [second, winner.store], strand: 1 },
		],
		atUs,
	};
}

/** The first acknowledged item that a node has dropped, and that none has in the end. */
function tellLostItem(scene: Scene): Tale | null {
	const range = upTo(scene.stuckUs);
	const copies = new Map(
		scene.log.facts(range, versionsStored).map(({ node, value }) => [`${node} ${value.key}`, value]),
	);
	const kept = new Set([...copies.values()].flatMap(({ versions }) => versions.flatMap(({ items }) => items)));
	const additions = new Map(scene.log.facts(range, itemAdded).map(({ value }) => [value.key, value]));
	const lost = [...additions.values()].find((added) => "to" in added && !kept.has(added.key));
	return lost === undefined ? null : tellDroppedWrite(lost.key, scene);
}

export const quorumStoryteller: Storyteller = {
	messages: {
		[getMessage]: (message) =>
			!message.isReply ? { label: "read", phrase: "a read" } : isRefusal(message) ? noQuorum : { label: "value" },
		[putMessage]: (message) =>
			!message.isReply ? { label: "write", phrase: "a write" } : isRefusal(message) ? noQuorum : { label: "done" },
		[fetchMessage]: ({ isReply }) => (isReply ? { label: "my copy" } : { label: "your copy?", phrase: "the read" }),
		[storeMessage]: ({ isReply }) => (isReply ? { label: "stored" } : { label: "store", phrase: "the write" }),
	},
	explain(scene) {
		const invariant = scene.check?.invariant ?? null;
		if (invariant === "quorum.readsSeeWrites") return tellMissedWrite(scene);
		if (invariant === "quorum.nothingLost") return tellLostItem(scene);
		return invariant === null ? tellNoQuorum(scene) : null;
	},
};
