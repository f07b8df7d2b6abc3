/** The stories of the file system: why a file cannot be read, or is not as safe as it should be. Pure. */

import { asMap } from "../../shared/encoding/plain-value.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { nodeNounOf } from "../../shared/plan/node-noun.ts";
import type { Logged, LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale } from "../../shared/story/storyteller.ts";
import {
	evidenceFact,
	fieldsOf,
	listIn,
	reasonAt,
	settingsOf,
	silenceClause,
	upTo,
	whichClause,
} from "../common/story.ts";
import { blockStated, changeEnded, copiesFound, copyHarmed, copyHeld } from "./fact-names.ts";
import * as protocol from "./protocol.ts";
import { keys, parsePart } from "./records.ts";

const partOf = (message: LoggedMessage): string => String(fieldsOf(message).part);

/** The records of blocks in an answer of the store, with the nodes that have each shard. */
function blocksIn(reply: LoggedMessage | null) {
	const entries = listIn(fieldsOf(reply).results).flatMap(listIn).map(asMap);
	return entries.flatMap(({ key, value }) => {
		if (typeof key !== "string" || !key.startsWith(keys.blocks)) return [];
		const { needed, shards } = asMap(value);
		const holders = listIn(shards).map((shard) => listIn(asMap(shard).at).map((place) => String(listIn(place)[0])));
		return { name: key.slice(keys.blocks.length), needed: Number(needed), holders };
	});
}

interface Fate {
	readonly node: string;
	readonly text: string;
	readonly destroyedBy?: Logged | undefined;
}

/** What became of the replicas of a block that the record no longer lists, one for each node. */
function fatesOf(block: string, { log, stuckUs }: Scene): readonly Fate[] {
	const range = upTo(stuckUs);
	const harms = log.facts(range, copyHarmed);
	const boots = log.facts(range, copiesFound);
	const fates = new Map<string, Fate>();
	for (const { node, index, atUs, value } of log.facts(range, copyHeld)) {
		if ("gone" in value || parsePart(value.key)?.block !== block) continue;
		const { key, copy, drive, isSynced } = value;
		const lacksIt = ({ copies }: (typeof boots)[number]["value"]): boolean => !copies.some(([part]) => part === key);
		const boot = boots.find((one) => one.node === node && one.index > index && lacksIt(one.value));
		const harm = harms.find((one) => one.node === node && one.value.key === key && one.value.copy === copy);
		const beforeBoot = (kind: "diskWiped" | "nodeCrashed"): Logged | undefined =>
			log.events({ fromUs: atUs, toUs: boot?.atUs ?? atUs }, kind).find((event) => event.node === node);
		const settle = (text: string, destroyedBy?: Logged): void => void fates.set(node, { node, text, destroyedBy });
		if (harm !== undefined) settle("a fault destroyed it", harm);
		else if (boot?.value.wiped[drive] === true) settle("the disk was wiped", beforeBoot("diskWiped"));
		else if (boot !== undefined && !isSynced) settle("a crash came before the sync", beforeBoot("nodeCrashed"));
		else settle(log.stopOf(node, stuckUs) === null ? "it is no longer listed" : "it is out of reach");
	}
	return [...fates.values()];
}

/** @param file how sentences name it */
export function explainOpening(
	{ node, file }: { readonly node: string; readonly file: string },
	scene: Scene,
): Tale | null {
	const { log, path, stuckUs: atUs } = scene;
	const isAnswered = ({ reply }: LoggedMessage): boolean => reply?.fate === "delivered" && reply.atUs <= atUs;
	const isLookup = (message: LoggedMessage): boolean => isAnswered(message) && blocksIn(message.reply).length > 0;
	const lookup = path.findLast(isLookup);
	if (lookup === undefined) return null;

	const { many } = nodeNounOf(scene.plan);
	const asking = { text: `${node} asks ${lookup.to} where the blocks of ${file} are stored.`, messages: [lookup] };
	const reads = path.filter(({ name, isReply }) => name === protocol.readMessage && !isReply);
	for (const { name, needed, holders } of blocksIn(lookup.reply)) {
		const listedCount = holders.filter(({ length }) => length > 0).length;
		if (listedCount < needed) {
			const fates = fatesOf(name, scene);
			const sinceUs = lookup.reply?.endUs ?? atUs;
			const waits = fates.map(({ node: to, destroyedBy }) => ({
				from: node,
				to,
				label: "block",
				sinceUs,
				destroyedBy,
			}));
			const clauses = [...Map.groupBy(fates, ({ text }) => text)].map(
				([fate, nodes]) =>
					`${listText(
						nodes.map((holder) => holder.node),
						many,
					)}, where ${fate}`,
			);
			const left = needed === 1 ? "has no replica left" : `needs ${needed} shards and has ${listedCount}`;
			return {
				reasons: [reasonAt(node, "files.lost", `${node} cannot open ${file}:`, `a block ${left}.`)],
				path: [asking, { text: `That block was stored on ${clauses.join(", and on ")}.`, waits }],
				notes: fates.map((fate) => ({ node: fate.node, text: "had the block" })),
			};
		}
		const isSilent = (to: string): boolean => silenceClause(scene, { from: node, to }, atUs) !== null;
		const reachedCount = holders.filter((nodes) => !nodes.every(isSilent)).length;
		const tries = reads.filter((read) => parsePart(partOf(read))?.block === name);
		if (reachedCount >= needed || tries.length === 0 || new Set(tries.filter(isAnswered).map(partOf)).size >= needed)
			continue;
		const nodes = holders.flat();
		const detail =
			needed === 1
				? `a block is stored only on ${listText(nodes, many)}, ${whichClause(scene, nodes, atUs)}.`
				: `a block needs ${needed} shards, and only ${reachedCount} can be reached.`;
		const reasons = [reasonAt(node, "files.outOfReach", `${node} cannot open ${file}:`, detail)];
		return {
			reasons,
			path: [{ ...asking, messages: path.filter((one) => one.to === lookup.to && isLookup(one)) }, { messages: tries }],
			atUs,
		};
	}
	const harms = log.facts(upTo(reads.at(-1)?.atUs ?? 0), copyHarmed);
	const isHarmed = (read: LoggedMessage): boolean =>
		harms.some(
			({ node: holder, value }) =>
				holder === read.to && value.key === partOf(read) && value.copy === fieldsOf(read.reply).copy,
		);
	const corrupted = reads.filter(isAnswered).find(isHarmed);
	if (corrupted === undefined || path.some(({ name }) => name === protocol.doubtMessage)) return null;
	const headline = `${node} gets wrong bytes:`;
	const detail = `${corrupted.to}'s replica is corrupted, and no checksum of the block is compared.`;
	const reading = { text: `It reads a block from ${corrupted.to}, and accepts it.`, messages: [corrupted] };
	return { reasons: [reasonAt(node, "files.corrupted", headline, detail)], path: [asking, reading] };
}

/** The evidence is the end of a save, or the start of a node that has lost replicas. */
function explainUnsynced(scene: Scene): Tale | null {
	const { log, stuckUs } = scene;
	const saved = evidenceFact(scene, changeEnded)?.value.blocks.flatMap(({ copies }) => copies);
	const boot = evidenceFact(scene, copiesFound);
	const held = log.facts(upTo(stuckUs), copyHeld).findLast(({ node, value }) => {
		if ("gone" in value || value.isSynced) return false;
		if (saved !== undefined) return saved.some(([machine, part]) => machine === node && part === value.key);
		return boot?.node === node && !boot.value.copies.some(([part]) => part === value.key);
	});
	if (held === undefined) return null;
	const { node, atUs, value } = held;
	const writes = log.messages(upTo(atUs), protocol.writeMessage).filter((one) => partOf(one) === value.key);
	const write = writes.findLast(({ to }) => to === node);
	if (write === undefined) return null;
	const path = [{ text: `${write.from} sends a block to ${node}, which confirms it at once.`, messages: [write] }];
	const reason =
		saved === undefined
			? reasonAt(node, "files.lostInCrash", `${node} has lost a replica:`, "it crashed before it had synced it.")
			: reasonAt(node, "files.notSynced", `${node} confirms too early:`, "it has not synced the replica to its drive.");
	return { reasons: [reason], path, atUs: stuckUs };
}

function explainMissingReplicas(scene: Scene): Tale | null {
	const { node = "", atUs = 0 } = scene.check?.evidence ?? {};
	const stated = scene.log.facts(upTo(atUs), blockStated).filter((fact) => fact.node === node);
	const blocks = [...new Map(stated.map(({ value }) => [value.key, value])).values()];
	const thin = blocks.flatMap((block) => ("state" in block && block.standing < block.wanted ? block : []))[0];
	if (thin === undefined) return null;
	const cause =
		settingsOf(scene, { node, service: "files-steward" }, asMap).repairs === "off"
			? ", and repairs are turned off"
			: "";
	const detail = `a block has ${thin.standing} of ${thin.wanted}${cause}.`;
	return { reasons: [reasonAt(node, "files.thin", `${thin.path} lacks replicas:`, detail)], path: [], atUs };
}

export const filesStoryteller: Storyteller = {
	messages: {
		[protocol.writeMessage]: ({ isReply }) => (isReply ? { label: "got it" } : { label: "block", phrase: "a block" }),
		[protocol.readMessage]: (message) => {
			if (!message.isReply) return { label: "read block", phrase: "a request for a block" };
			const { kind } = fieldsOf(message);
			return kind === "bytes" ? { label: "block" } : { label: `block ${String(kind)}`, isRefusal: true };
		},
		[protocol.haveMessage]: ({ isReply }) => (isReply ? null : { label: "what do you have?", isRoutine: true }),
		[protocol.doubtMessage]: () => ({ label: "bad checksum" }),
		[protocol.beatMessage]: () => ({ label: "heartbeat", phrase: "a heartbeat" }),
		[protocol.tellMessage]: () => ({ label: "list replicas" }),
		[protocol.makeMessage]: ({ isReply }) => ({ label: isReply ? "result" : "make a replica" }),
		[protocol.keepMessage]: ({ isReply }) => (isReply ? null : { label: "keep replica" }),
		[protocol.dropMessage]: ({ isReply }) => (isReply ? null : { label: "delete replicas" }),
	},
	explain(scene) {
		const { check, request, log } = scene;
		if (check?.subject === "files.missingCopies") return explainMissingReplicas(scene);
		if (check?.invariant === "files.acknowledgedStands" || check?.invariant === "files.noneLost")
			return explainUnsynced(scene);
		if (request === null) return null;
		const opening = log.spans(upTo(request.beganUs, 0), "files.open").find(({ node }) => node === request.asker);
		if (opening === undefined) return null;
		const { path } = opening.attributes;
		return explainOpening({ node: opening.node, file: typeof path === "string" ? path : "the file" }, scene);
	},
};
