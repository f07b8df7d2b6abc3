/** The two requests behind a violated invariant of the pair. Pure. */
import type { LoggedFact, LoggedMessage } from "../../shared/story/story-log.ts";
import type { NodeReason, Passage, Scene, Tale, Telling } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { fieldsOf, hasArrived, inspected, reasonAt, secondsBefore } from "../common/story.ts";
import { explainIgnoredHeartbeats } from "./clock-story.ts";
import {
	cutPowerMessage,
	databaseService,
	heartbeatMessage,
	offMessage,
	orderMessage,
	pairService,
	voteMessage,
	writeMessage,
} from "./contract.ts";
import { type Content, databaseInspection, recordWritten, serverInspection } from "./fact-names.ts";

/** How long before the violation the first of the two requests is sought. */
const historySeconds = 30;

type Written = LoggedFact<Content & { readonly key: string }>;

/** The order as it reached the server, and the server's write. */
function messagesOf({ log }: Scene, { value: { order, by }, atUs }: Written): readonly LoggedMessage[] {
	const range = secondsBefore(atUs, historySeconds);
	const write = log
		.messages(range, writeMessage)
		.findLast((one) => one.from === by && hasArrived(one, atUs) && fieldsOf(one).order === order);
	const call = log
		.messages(range, orderMessage)
		.findLast((one) => one.to === by && hasArrived(one, write?.atUs ?? atUs) && one.body() === order);
	return [call ?? [], write ?? []].flat();
}

/** The takeover before this write was allowed although the request to cut the old server's power was lost. */
function findLostPowerCut({ log }: Scene, recent: Written): Passage | null {
	const { by } = recent.value;
	const asked = log
		.messages(secondsBefore(recent.atUs, historySeconds), offMessage)
		.findLast(({ from, isReply, reply }) => from === by && !isReply && hasArrived(reply, recent.atUs));
	if (asked?.reply?.body() !== true) return null;
	const cut = log
		.messages({ fromUs: asked.atUs, toUs: asked.reply.atUs }, cutPowerMessage)
		.find(({ from, isReply }) => from === asked.to && !isReply);
	if (cut?.fate !== "lost") return null;
	const text = `${by} asks for a power cut, and ${asked.to} confirms it although ${cut.to} never gets the request.`;
	return { text, messages: [asked, cut] };
}

interface WriterCause {
	readonly reason: NodeReason;
	/** Told before the two writes. */
	readonly prelude?: readonly Passage[];
	/** Told after them. */
	readonly evidence?: readonly Passage[];
}

/** Why the server with the older token still wrote. */
function* whyStillWriting(
	scene: Scene,
	{ old, recent }: { old: Written; recent: Written },
	atUs: number,
): Telling<WriterCause | null> {
	const { log } = scene;
	const [node, other] = [old.value.by, recent.value.by];
	const sentUs = messagesOf(scene, old).at(-1)?.atUs ?? old.atUs;
	if (log.stopOf(node, recent.atUs) === "paused") {
		const detail = `and did not notice that ${other} took over.`;
		return { reason: reasonAt(node, "pair.wasPaused", `${node} was paused,`, detail) };
	}
	if (sentUs < recent.atUs && log.obstacleOf({ from: node, to: old.node }, recent.atUs) === "clogged") {
		const detail = `a link held it for ${formatAccountDuration(old.atUs - sentUs)}, and ${other} took over.`;
		return { reason: reasonAt(node, "pair.lateWrite", `${node}'s write arrives late:`, detail) };
	}
	const ignored = explainIgnoredHeartbeats(scene, { node, successor: other }, recent.atUs);
	if (ignored !== null) return ignored;
	const state = yield atUs;
	const isActive = (name: string): boolean =>
		inspected(state, { node: name, service: pairService }, serverInspection).role === "active";
	if (!isActive(node) || !isActive(other)) return null;
	const powerCut = findLostPowerCut(scene, recent);
	if (powerCut !== null) {
		const detail = `the request to cut ${node}'s power was lost, and ${other} took over anyway.`;
		return { reason: reasonAt(node, "pair.stillOn", "Both servers are active:", detail), evidence: [powerCut] };
	}
	if (log.obstacleOf({ from: other, to: node }, atUs) === null) return null;
	const lost = log
		.messages(secondsBefore(atUs, 1), heartbeatMessage)
		.findLast(({ from, fate, endUs }) => from === other && fate === "lost" && (endUs ?? atUs) <= atUs);
	const detail = `and ${other}'s heartbeats do not reach ${node}.`;
	return {
		reason: reasonAt(node, "pair.bothActive", "Both servers are active,", detail),
		...(lost && {
			evidence: [{ text: `A heartbeat would tell ${node} to step down, but it is lost.`, messages: [lost] }],
		}),
	};
}

function* explainTwoWrites(scene: Scene, [first, second]: readonly [Written, Written], atUs: number): Telling<Tale> {
	const { node, value } = second;
	const isOverwrite = scene.check?.invariant === "pair.noLostOrder";
	const [old, recent] = value.token < first.value.token ? [second, first] : [first, second];
	const cause = value.by === first.value.by ? null : yield* whyStillWriting(scene, { old, recent }, atUs);
	const isIgnored = inspected(yield atUs, { node, service: databaseService }, databaseInspection).tokens === "ignored";
	const customerOf = (written: Written): string | undefined => {
		const [request] = messagesOf(scene, written);
		return request?.name === orderMessage ? request.from : undefined;
	};
	const passageOf = (written: Written, strand: 0 | 1): Passage => {
		const { by, key, token } = written.value;
		const messages = messagesOf(scene, written);
		const customer = customerOf(written);
		const isAnother = written.value.order !== first.value.order && customer === customerOf(first);
		const order =
			customer === undefined ? "an order" : isAnother ? `another order of ${customer}` : `${customer}'s order`;
		return { text: `${by} writes ${order} to ${key}, with token ${token}.`, messages, strand };
	};
	const subject = node === "database" ? "The database" : node;
	const tokens =
		value.token === first.value.token
			? `both have token ${value.token}.`
			: `it ignores that token ${value.token} is older than token ${first.value.token}.`;
	const reason = isOverwrite
		? {
				code: "pair.overwritten",
				headline: `${subject} overwrites an order:`,
				detail: `two orders were both given ${value.key}${isIgnored ? ", and it ignores fencing tokens" : ""}.`,
			}
		: { code: "pair.twoWriters", headline: `${subject} accepts both writers:`, detail: tokens };
	return {
		reasons: [{ ...reason, node }, ...(cause ? [cause.reason] : [])],
		path: [...(cause?.prelude ?? []), passageOf(first, 0), passageOf(second, 1), ...(cause?.evidence ?? [])],
		atUs,
	};
}

function explainDoubleVote({ log }: Scene, atUs: number): Tale | null {
	const granted = log
		.messages(secondsBefore(atUs, historySeconds), voteMessage)
		.filter(({ reply }) => hasArrived(reply, atUs) && fieldsOf(reply).granted === true);
	const second = granted.at(-1);
	const first = granted.find(
		(one) => one.to === second?.to && one.from !== second.from && one.body() === second.body(),
	);
	if (first === undefined || second === undefined) return null;
	const { to: node } = second;
	if (!log.events({ fromUs: first.atUs, toUs: second.atUs }, "nodeCrashed").some((crash) => crash.node === node))
		return null;
	const term = `term ${Number(second.body())}`;
	return {
		reasons: [
			reasonAt(node, "pair.votedTwice", `${node} votes twice in ${term}:`, "it forgot its first vote when it crashed."),
		],
		path: [
			{ text: `${first.from} gets the vote of ${node} for ${term}.`, messages: [first] },
			{
				text: `After ${node} has restarted, ${second.from} gets its vote for the same term.`,
				messages: [second],
				strand: 1,
			},
		],
		atUs,
	};
}

export function explainViolation(scene: Scene): Telling<Tale> | Tale | null {
	const { invariant, evidence } = scene.check ?? {};
	if (!evidence || !invariant?.startsWith("pair.")) return null;
	const { atUs, index } = evidence;
	if (invariant === "pair.oneLeader") return explainDoubleVote(scene, atUs);
	if (scene.log.events(secondsBefore(atUs, 0), "diskWiped").some((wipe) => wipe.index === index)) {
		const { node } = evidence;
		const detail = "its disk was wiped, and there is no other copy.";
		return {
			reasons: [reasonAt(node, "pair.wiped", `${node} has lost confirmed orders:`, detail)],
			path: [],
		};
	}
	if (scene.log.events(secondsBefore(atUs, 0), "driveFailed").some((failure) => failure.index === index)) return null;
	const writes = scene.log
		.facts(secondsBefore(atUs, historySeconds), recordWritten)
		.filter((fact) => fact.index <= index);
	const isOverwrite = invariant === "pair.noLostOrder";
	const second = writes.findLast(({ value }) => !isOverwrite || value.was !== null);
	const first = writes.findLast(({ value: { key, order, by, token } }) =>
		isOverwrite
			? key === second?.value.key && order === second.value.was?.order
			: by !== second?.value.by && token >= (second?.value.token ?? 0),
	);
	return first && second ? explainTwoWrites(scene, [first, second], atUs) : null;
}
