/** Why a cache returned an old version, or lets its reads through to the database. Pure. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import type { FactValue } from "../../shared/fact.ts";
import { selectsNode } from "../../shared/plan/plan-index.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type {
	ClusterState,
	MessageWording,
	NodeReason,
	Passage,
	Scene,
	Storyteller,
	Tale,
} from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { formatThousands } from "../../shared/units.ts";
import {
	evidenceFact,
	fieldsOf,
	hasArrived,
	inspected,
	listIn,
	reasonAt,
	secondsBefore,
	settingsOf,
	silenceClause,
	upTo,
} from "../common/story.ts";
import { readMessage, writeMessage } from "../database/protocol.ts";
import { getMessage, invalidateMessage, setMessage } from "./client.ts";
import { readCacheConfig } from "./config.ts";
import { cacheInspection, cacheService, cacheUsed, itemWritten } from "./fact-names.ts";

/** How long before an event the call that led to it is sought. */
const historySeconds = 10;
/** A cache with a smaller share of misses since its start is doing its job. */
const coldMissRatio = 1 / 3;

const messages: { readonly [name: string]: MessageWording } = {
	[getMessage]: (message) => {
		const { kind, version } = fieldsOf(message);
		if (!message.isReply) return { label: "look up", phrase: "a lookup" };
		return { label: kind === "hit" ? `hit: version ${version}` : "miss" };
	},
	[setMessage]: (message) => ({ label: `store version ${fieldsOf(message).version}`, phrase: "the item" }),
	[invalidateMessage]: ({ isReply }) => (isReply ? null : { label: "invalidate", phrase: "an invalidation" }),
};

interface Reader {
	readonly node: string;
	readonly cache?: readonly string[] | undefined;
	readonly items: number;
}

/** @returns null unless one of a web server's caches is out of reach, or has not filled since an empty start */
export function whyMissing(scene: Scene, state: ClusterState, reader: Reader): NodeReason | null {
	const { plan, log, stuckUs } = scene;
	for (const { name } of plan.nodes.filter((node) => reader.cache?.some((pattern) => selectsNode(pattern, node)))) {
		const silence = silenceClause(scene, { from: reader.node, to: name }, stuckUs);
		if (silence !== null)
			return reasonAt(name, "cache.silent", `${silence},`, "so the database gets all reads of its items.");
		const { warm, size } = settingsOf(scene, { node: name, service: cacheService }, readCacheConfig);
		const {
			items = 0,
			hits = 0,
			misses = 0,
		} = inspected(state, { node: name, service: cacheService }, cacheInspection);
		const lookups = hits + misses;
		const isRestarted = log.events(upTo(stuckUs), "nodeBooted").filter(({ node }) => node === name).length > 1;
		const isCold = items < Math.min(size, reader.items) && misses > coldMissRatio * lookups;
		if (!isCold || (warm > 0 && !isRestarted)) continue;
		const detail = `it holds ${pluralise(items, "item")}, and has missed ${formatThousands(misses)} of ${pluralise(lookups, "lookup")}.`;
		return reasonAt(
			name,
			"cache.cold",
			`${name} ${isRestarted ? "restarted" : "started"} empty and has not filled:`,
			detail,
		);
	}
	return null;
}

/** The database has committed a newer version, but its writer never got the answer. */
function tellUnansweredWrite(scene: Scene, hit: LoggedFact<FactValue<typeof cacheUsed>>): Tale | null {
	const { item, version } = hit.value;
	const calls = (name: string): readonly LoggedMessage[] =>
		scene.log.messages(secondsBefore(hit.atUs, historySeconds), name).filter(({ isReply }) => !isReply);
	const write = calls(writeMessage).find((call) => {
		const put = asMap(listIn(asMap(fieldsOf(call).transaction).run)[0]);
		return put.key === item && put.value === Number(version) + 1 && hasArrived(call, hit.atUs);
	});
	const lookup = calls(getMessage).findLast(({ to, reply }) => to === hit.node && reply?.atUs === hit.atUs);
	if (write === undefined || lookup === undefined) return null;
	const detail = `${write.from} never learned that its write was committed, and no invalidation came after it.`;
	return {
		title: "Why this read was out of date",
		reasons: [
			reasonAt(hit.node, "cache.unansweredWrite", `${hit.node} returns version ${version} of ${item}:`, detail),
		],
		path: [
			{
				text: `${write.from} writes version ${Number(version) + 1} of ${item}, but gets no answer.`,
				messages: [write],
			},
			{ text: `Later, ${lookup.from} still gets version ${version}.`, messages: [lookup], strand: 1 },
		],
		atUs: lookup.reply?.endUs ?? hit.atUs,
	};
}

function tellStaleHit(scene: Scene): Tale | null {
	const { log } = scene;
	const hit = evidenceFact(scene, cacheUsed);
	if (hit === undefined) return null;
	const {
		node: cache,
		value: { item, version },
	} = hit;
	const isNewer = (value: { key: string; version: number }): boolean =>
		value.key === item && value.version > Number(version);
	const writes = log.facts(upTo(hit.atUs), itemWritten).filter(({ value }) => isNewer(value));
	// A read is stale from the end of a write, and the limit counts from its save.
	const ended =
		scene.check?.invariant === "cache.freshReads" ? writes.find(({ value }) => value.step !== "saved") : writes[0];
	const write = writes.find(({ node, value }) => node === ended?.node && value.version === ended.value.version);
	if (write === undefined) return tellUnansweredWrite(scene, hit);
	const writer = write.node;
	const before = (atUs: number, name: string): readonly LoggedMessage[] =>
		log.messages(secondsBefore(atUs, historySeconds), name).filter(({ isReply }) => !isReply);
	const forItem = (atUs: number, name: string): readonly LoggedMessage[] =>
		before(atUs, name).filter((one) => one.to === cache && fieldsOf(one).item === item);
	const answeredAt = (atUs: number, name: string, node: string): readonly LoggedMessage[] =>
		before(atUs, name)
			.filter(({ from, reply }) => from === node && reply?.endUs === atUs)
			.slice(-1);
	const invalidation = forItem(write.atUs, invalidateMessage).findLast(
		(one) => one.from === writer && one.atUs === write.atUs,
	);
	const writing = [...answeredAt(write.atUs, writeMessage, writer), ...(invalidation ? [invalidation] : [])];
	const lookup = forItem(hit.atUs, getMessage)
		.filter(({ reply }) => reply?.atUs === hit.atUs)
		.slice(-1);
	const tale = (code: string, detail: string, deed: string, filling: readonly Passage[] = []): Tale => ({
		title: "Why this read was out of date",
		reasons: [reasonAt(cache, code, `${cache} returns version ${version} of ${item}:`, detail)],
		path: [
			{ text: `${writer} writes version ${write.value.version} of ${item}${deed}.`, messages: writing },
			...filling,
			{ text: `Later, ${lookup[0]?.from ?? "a server"} still gets version ${version}.`, messages: lookup, strand: 1 },
		],
		atUs: lookup[0]?.reply?.endUs ?? hit.atUs,
	});

	const uses = log
		.facts({ fromUs: write.atUs, toUs: hit.atUs }, cacheUsed)
		.filter((use) => use.node === cache && use.value.item === item && use.index < hit.index);
	const store = uses.findLast(({ value }) => value.did === "store");
	const set =
		store &&
		forItem(store.atUs, setMessage).findLast((one) => hasArrived(one, store.atUs) && fieldsOf(one).version === version);
	const isMiss = ({ reply }: LoggedMessage): boolean =>
		asMap(fieldsOf(reply).miss).atUs === asMap(fieldsOf(set ?? null).miss).atUs;
	const miss = set && forItem(set.atUs, getMessage).findLast(isMiss);
	const [read] = set === undefined ? [] : answeredAt(set.atUs, readMessage, set.from);
	if (set !== undefined && miss !== undefined && read !== undefined) {
		const filling = [
			{
				text: `${set.from} reads version ${version} from ${read.to}, and stores it in ${cache}.`,
				messages: [read, set],
				strand: 1 as const,
			},
		];
		if (Number(miss.reply?.atUs) >= write.atUs)
			return tale("cache.staleSource", `${read.to} still had that version after the write.`, "", filling);
		if (uses.some(({ value, index }) => value.did === "invalidate" && index < Number(store?.index)))
			return tale(
				"cache.staleSet",
				`${set.from} stored it after the invalidation, and leases are off.`,
				", and invalidates the item",
				filling,
			);
	}
	if (uses.some(({ value }) => value.did === "invalidate")) return null;
	const { ttlUs } = settingsOf(scene, { node: cache, service: cacheService }, readCacheConfig);
	const expiry = `and a copy lives for up to ${formatAccountDuration(ttlUs)}.`;
	if (invalidation === undefined)
		return tale("cache.notInvalidated", `${writer} sent it no invalidation, ${expiry}`, "");
	const isLost = invalidation.fate === "lost" && Number(invalidation.endUs) <= hit.atUs;
	const fate = isLost ? "was lost" : "has not been handled yet";
	return tale(
		"cache.lostInvalidation",
		`the invalidation from ${writer} ${fate}, ${expiry}`,
		", and sends an invalidation",
	);
}

export const cacheStoryteller: Storyteller = { messages, explain: tellStaleHit };
