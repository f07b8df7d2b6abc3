/** Why an acknowledged write was lost, or a read found an old value. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { asMap, type PlainMap, type PlainValue } from "../../shared/encoding/plain-value.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Passage, Scene, Tale } from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import {
	fieldsOf,
	hasArrived,
	listIn,
	reasonAt,
	secondsBefore,
	settingsOf,
	silenceClause,
	upTo,
} from "../common/story.ts";
import { readMonitorConfig, readServerConfig, type ServerConfig } from "./config.ts";
import * as facts from "./fact-names.ts";
import { layoutOf } from "./obstacles.ts";
import { ackMessage, appendMessage, clientMessages, probeMessage, readMessage, writeMessage } from "./protocol.ts";

/** How long before a violation its entries and messages are sought. */
const historySeconds = 60;
const lossTitle = "Why this write was lost";

const settingsAt = (scene: Scene, node: string): ServerConfig =>
	settingsOf(scene, { node, service: facts.serverService }, readServerConfig);

/** `stuckUs` is earlier if the request that showed the violation was late. */
const failedUsOf = ({ check, stuckUs }: Scene): number => check?.evidence?.atUs ?? stuckUs;

/** The entry of a write, or the end of the log that a read has seen. */
function positionOf({ reply }: LoggedMessage): facts.Position {
	const { answer, at } = fieldsOf(reply);
	const { epoch, index } = asMap(asMap(answer).entry ?? at);
	return { epoch: Number(epoch), index: Number(index) };
}

function operationOf(call: LoggedMessage): PlainMap {
	const { operations, transaction } = fieldsOf(call);
	return asMap(listIn(operations ?? asMap(transaction).run)[0]);
}

const valueIn = (reply: LoggedMessage | null): PlainValue | undefined =>
	asMap(listIn(listIn(fieldsOf(reply).results)[0])[0]).value;

/** The entry that a client has written or read, and the primary's attempts to send it to the replicas. */
interface Origin {
	readonly passage: Passage;
	readonly entry: facts.Position;
	readonly key: string;
	/** The servers that are known to have had the entry when the call was answered. */
	readonly holders: readonly string[];
	readonly appends: readonly LoggedMessage[];
}

function originOf(scene: Scene, call: LoggedMessage): Origin {
	const { log } = scene;
	const { from, to, reply } = call;
	const [key, seen, answeredUs] = [String(operationOf(call).key), positionOf(call), reply?.atUs ?? call.atUs];
	const shown = String(valueIn(reply) ?? operationOf(call).value);
	const written = log
		.facts(secondsBefore(answeredUs, historySeconds), facts.entryAppended)
		.filter(({ value }) => value.about === key && shown.startsWith(value.value ?? ""))
		.findLast(({ value }) => facts.comparePositions(value, seen) <= 0);
	const entry = written?.value ?? seen;
	const range = { fromUs: written?.atUs ?? call.atUs, toUs: answeredUs };
	const appends = log.messages({ ...range, toUs: range.fromUs + usPerSecond }, appendMessage).filter((append) => {
		const { after, entries } = fieldsOf(append);
		const offset = entry.index - Number(asMap(after).index) - 1;
		return append.from === written?.node && asMap(listIn(entries)[offset]).epoch === entry.epoch;
	});
	const acks = log
		.messages(range, ackMessage)
		.filter((ack) => ack.to === to && hasArrived(ack, answeredUs) && Number(fieldsOf(ack).index) >= entry.index);
	const confirmers = [...new Set(acks.map((ack) => ack.from))];
	const isAlone = settingsAt(scene, to).acknowledge === "primary";
	const alone = isAlone ? "without waiting for a replica" : "alone, as it has no replica in sync";
	const manner = confirmers.length === 0 ? alone : `after ${joinWithAnd(confirmers)} confirmed it`;
	const text =
		call.name === readMessage
			? `${from} reads ${key} from ${to}, and gets the new value.`
			: `${from} writes the key ${key}, and ${to} acknowledges the write ${manner}.`;
	return { passage: { text, messages: [call] }, entry, key, holders: [to, ...confirmers], appends };
}

/** What had become of the entry on its way to a server, by a time. */
function deliveryTo({ log }: Scene, { appends, key, holders }: Origin, node: string, atUs: number): readonly Passage[] {
	const append = appends.find(({ to }) => to === node);
	if (append === undefined) return [];
	if (append.fate === "lost" && (append.endUs ?? 0) <= atUs) return [{ messages: [append] }];
	const isWiped = log.events({ fromUs: append.atUs, toUs: atUs }, "diskWiped").some((wipe) => wipe.node === node);
	const unapplied = holders.includes(node) ? "stores it, but has not heard that it is committed" : "has not applied it";
	const fate = isWiped ? "whose disk is then wiped" : `which ${unapplied}`;
	const outcome = hasArrived(append, atUs) ? fate : "but it has not arrived yet";
	return [{ text: `${append.from} sends the new value of ${key} to ${node}, ${outcome}.`, messages: [append] }];
}

/** @param node has the call's key now. @returns null unless all servers of its shard were wiped after the call */
function tellWipe(scene: Scene, call: LoggedMessage, node: string): Tale | null {
	const wipes = scene.log.events({ fromUs: call.atUs, toUs: failedUsOf(scene) }, "diskWiped");
	const layout = layoutOf(scene.plan);
	const servers = layout.shards.map((shard) => layout.serversOf(shard)).find((names) => names.includes(node));
	if (!servers?.every((server) => wipes.some((wipe) => wipe.node === server))) return null;
	const deed = call.name === readMessage ? "reads" : "writes";
	const text = `${call.from} ${deed} ${operationOf(call).key}, which is on the disk of ${call.to}.`;
	const others = servers.filter((server) => server !== node);
	const rest =
		others.length === 0
			? "it has no replica"
			: `so ${others.length === 1 ? "was that" : "were those"} of ${joinWithAnd(others)}`;
	const reason = reasonAt(node, "db.onlyCopy", `${node} has lost its keys:`, `its disk was wiped, and ${rest}.`);
	const move = servers.includes(call.to) ? [] : [{ text: `Later, the key moves to ${node}.` }];
	return { title: lossTitle, reasons: [reason], path: [{ text, messages: [call] }, ...move] };
}

/** @returns null unless a later primary or a wipe has lost the entry that the call has written or read */
export function tellLoss(scene: Scene, call: LoggedMessage, home = call.to): Tale | null {
	const { log } = scene;
	const failedUs = failedUsOf(scene);
	const wipe = tellWipe(scene, call, home);
	if (wipe !== null) return wipe;
	const { shard } = settingsAt(scene, call.to);
	const origin = originOf(scene, call);
	const promotion = log.facts(upTo(failedUs), facts.roleChanged).find(({ node, value, atUs: sinceUs }) => {
		if (value.role !== "primary" || value.shard !== shard || value.epoch <= origin.entry.epoch) return false;
		const own = log.facts(secondsBefore(sinceUs, 0), facts.logChanged).findLast((fact) => fact.node === node);
		return own !== undefined && !facts.includes(own.value.history, origin.entry);
	});
	if (promotion === undefined) return null;
	const { node, value } = promotion;
	const order = log.messages(secondsBefore(promotion.atUs, 1), probeMessage).find((probe) => {
		const { epoch, primary } = asMap(fieldsOf(probe).view);
		return !probe.isReply && probe.to === node && primary === node && epoch === value.epoch;
	});
	const views = log.facts(upTo(promotion.atUs), facts.viewStored).map((fact) => fact.value);
	const vacancy = views.findLast(({ key, primary }) => key === shard && primary === null);
	if (order === undefined || vacancy === undefined) return null;
	const silent = origin.holders.filter((to) => silenceClause(scene, { from: order.from, to }, order.atUs) !== null);
	const silence = silent.length === 0 ? "" : `gets no answer from ${joinWithAnd(silent)}, and `;
	const { promote } = settingsOf(scene, { node: order.from, service: facts.monitorService }, readMonitorConfig);
	const flaw = vacancy.inSync.includes(node) ? "" : ", which is not in sync";
	const text = `The monitor ${silence}promotes ${node}${promote === "first" ? ", the first in its list" : flaw}.`;
	const headline = `${node} becomes the primary without the write to ${origin.key},`;
	const atUs = Math.max(promotion.atUs, call.reply?.endUs ?? 0);
	return {
		title: lossTitle,
		reasons: [reasonAt(node, "db.promotedWithout", headline, "and its log replaces the logs of the other servers.")],
		path: [origin.passage, ...deliveryTo(scene, origin, node, atUs), { text, messages: [order], strand: 1 }],
		atUs,
	};
}

/** The first write of a shard that its new primary lacks, or that was on the disks of its wiped servers. */
export function tellLostWrite(scene: Scene): Tale | null {
	const { log } = scene;
	const failedUs = failedUsOf(scene);
	const { node = "", index: evidence } = scene.check?.evidence ?? {};
	const shard = scene.nodesOf(facts.serverService).includes(node) ? settingsAt(scene, node).shard : null;
	const homes = new Map(log.facts(upTo(failedUs), facts.keyArrived).map(({ value }) => [value.key, value.to]));
	// A promoted server publishes its log, and a wiped one does not.
	const own = log.facts(secondsBefore(failedUs, 0), facts.logChanged).findLast((fact) => fact.node === node)?.value;
	const lost = log.facts(upTo(failedUs), facts.writeAcknowledged).find(({ index, value }) => {
		if ((homes.get(value.about) ?? value.shard) !== shard) return index === evidence;
		return own === undefined || (value.shard === shard && !facts.includes(own.history, value));
	});
	if (lost === undefined) return null;
	const call = log
		.messages(secondsBefore(lost.atUs, historySeconds), writeMessage)
		.filter((one) => one.from === lost.node && operationOf(one).key === lost.value.about)
		.findLast((one) => hasArrived(one.reply, lost.atUs) && facts.comparePositions(positionOf(one), lost.value) === 0);
	return call === undefined ? null : tellLoss(scene, call, node);
}

/** For the two requests that a violation cites, if the later one is a read that misses what the earlier one shows. */
export function tellStaleRead(scene: Scene): Tale | null {
	const { log } = scene;
	const served = scene.path.filter(
		(call) =>
			clientMessages.includes(call.name) && hasArrived(call.reply, scene.untilUs) && positionOf(call).index >= 0,
	);
	const [earlier, read] = [served[0], served.at(-1)];
	if (!earlier?.reply || !read?.reply || read.name !== readMessage || earlier.reply.atUs > read.atUs) return null;
	const { from, to: node, reply } = read;
	const config = settingsAt(scene, node);
	const origin = originOf(scene, earlier);
	const { key, entry } = origin;
	if (operationOf(read).key !== key) return null;
	if (settingsAt(scene, earlier.to).shard !== config.shard) return tellWipe(scene, earlier, node);
	const found = valueIn(reply);
	const text = `Later, ${from} reads ${key} from ${node}, and gets ${found === undefined ? "no" : "an older"} value.`;
	const tale = (code: string, detail: string, between: readonly Passage[]): Tale => ({
		title: "Why this read was out of date",
		reasons: [reasonAt(node, code, `${node} answers without the newer value:`, detail)],
		path: [origin.passage, ...between, { text, messages: [read], strand: 1 }],
		atUs: reply.endUs ?? reply.atUs,
	});
	const at = positionOf(read);
	const entries = log.facts(secondsBefore(reply.atUs, historySeconds), facts.entryAppended);
	if (facts.comparePositions(at, entry) >= 0) {
		const runs = entries.filter(({ value }) => value.about === key && value.value === found);
		if (config.deduplicate || runs.length < 2) return tellLoss(scene, earlier);
		return tale("db.executedTwice", "an older write was repeated, and was executed again after the newer one.", []);
	}
	const role = log.facts(upTo(reply.atUs), facts.roleChanged).findLast((fact) => fact.node === node)?.value;
	const last = entries.findLast(
		(fact) => fact.value.epoch === entry.epoch && settingsAt(scene, fact.node).shard === config.shard,
	);
	if (role === undefined || last === undefined) return null;
	const delivery = deliveryTo(scene, origin, node, reply.atUs);
	const deposed = `it does not know that ${last.node} has replaced it as the primary, and does not ask its replicas.`;
	if (role.role === "primary") return role.epoch < entry.epoch ? tale("db.deposedPrimary", deposed, delivery) : null;
	const count = pluralise(last.value.index - at.index, "entry", "entries");
	const lag = at.epoch === entry.epoch || entry.epoch === 1 ? `${count} behind` : "behind";
	return tale("db.replicaBehind", `it is a replica, and is ${lag} the primary ${last.node}.`, delivery);
}
