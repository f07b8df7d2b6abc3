/** The store's part in a story: why a request is stuck at its Raft group, whichever service sent it. Pure. */
import { asMap, type PlainValue } from "../../shared/encoding/plain-value.ts";
import type { LoggedMessage, LoggedSpan, StoryLog } from "../../shared/story/story-log.ts";
import type {
	MessageWording,
	MessageWords,
	Passage,
	Scene,
	Storyteller,
	Tale,
	Telling,
} from "../../shared/story/storyteller.ts";
import { fieldsOf, hasArrived, listIn, reasonAt, secondsBefore } from "../common/story.ts";
import { lostElection, raftAnswers, raftServers, raftWords, whyNoService } from "../raft/story.ts";
import { openMessage, readMessage, runMessage } from "./contract.ts";
import { openSpan } from "./raft-connection.ts";
import { brokenRule, explainRaftViolation, explainStaleAnswer } from "./safety-story.ts";

const callWords: { readonly [name: string]: MessageWords } = {
	[openMessage]: { label: "open session", phrase: "a request for a session" },
	[runMessage]: { label: "write", phrase: "a write" },
	[readMessage]: { label: "read", phrase: "a read" },
};

/** A store that has lost its log can give a session's number to another client, and then ignores the first one. */
function isSessionLost(reply: LoggedMessage | null): boolean {
	const { kind, result } = fieldsOf(reply);
	return kind === "expired" || (kind === "ran" && result === null);
}

const storeWords: MessageWording = (message) => {
	if (!message.isReply) return callWords[message.name] ?? null;
	const { kind, leader, result } = fieldsOf(message);
	if (kind === "notLeader")
		return { label: typeof leader === "string" ? `ask ${leader}` : "no leader", isRefusal: true };
	if (isSessionLost(message)) return { label: "unknown session", isRefusal: true };
	if (kind === "read") return { label: "value" };
	if (kind === "opened") return { label: "session" };
	if (kind === "ran") return { label: asMap(result).held === false ? "not changed" : "done" };
	return { label: kind === "unknown" ? "result unknown" : "refused", isRefusal: true };
};

const isStoreCall = ({ name, isReply }: LoggedMessage): boolean => Object.hasOwn(callWords, name) && !isReply;

/** The last call to each node on the way from the asker to the store's client. */
function approachTo(call: LoggedMessage, scene: Scene): readonly LoggedMessage[] {
	const { path, request } = scene;
	if (call.from === request?.asker) return [];
	const earlier = path.findLast(({ to, isReply, index }) => to === call.from && !isReply && index < call.index);
	return earlier === undefined ? [] : [...approachTo(earlier, scene), earlier];
}

/** Of the many tries, the first and the last one that reached the server with the reason. */
function pathTo(
	speaker: string,
	{ calls, atUs }: { calls: readonly LoggedMessage[]; atUs: number },
	scene: Scene,
): readonly Passage[] {
	const { log } = scene;
	const isOutdated = ({ to, loss }: LoggedMessage): boolean =>
		loss === "nodeDown" && [null, "paused"].includes(log.stopOf(to, atUs));
	const sent = calls.filter((call) => call.atUs <= atUs && !isOutdated(call));
	const settled = sent.filter(({ reply, fate }) => (reply === null ? fate !== "inTransit" : hasArrived(reply, atUs)));
	const last = settled.findLast(({ to }) => to === speaker) ?? settled.at(-1) ?? sent.at(-1);
	if (last === undefined) return [];
	const first = sent.find(({ to, from }) => to !== last.to && from === last.from);
	const tries = first === undefined || first.index > last.index ? [last] : [first, last];
	const approach = approachTo(tries[0] ?? last, scene);
	if (approach.length === 0) return tries.map((call) => ({ messages: [call] }));
	return [
		{ text: `The request reaches ${last.from}, which needs the store.`, messages: approach },
		{ messages: tries },
	];
}

function* explainStuckRequest(scene: Scene): Telling<Tale | null> {
	const { path, stuckUs, nodesOf } = scene;
	const servers = nodesOf("store");
	const all = path.filter(isStoreCall);
	const ofClients = all.filter(({ from }) => !servers.includes(from));
	const calls = ofClients.length > 0 ? ofClients : all;
	const failed = calls.filter(
		({ reply }) => reply === null || !hasArrived(reply, stuckUs) || storeWords(reply)?.isRefusal,
	);
	const [first, last] = [failed[0], failed.at(-1)];
	if (first === undefined || last === undefined) return null;
	const refused = all.findLast(({ reply }) => hasArrived(reply, stuckUs) && isSessionLost(reply));
	if (refused !== undefined && isSessionLost(last.reply)) {
		const { to: node } = refused;
		const detail = `it no longer knows the session of ${last.from}.`;
		return {
			reasons: [reasonAt(node, "store.sessionLost", `${node} does not run the write:`, detail)],
			path: [
				{ text: `The write of ${last.from} reaches ${node}, which refuses it.`, messages: [last, refused] },
				...brokenRule(scene, node, stuckUs),
			],
		};
	}
	const endOf = ({ reply, endUs }: LoggedMessage): number => Math.min(stuckUs, reply?.endUs ?? endUs ?? stuckUs);
	// If there is a leader again by the last try, the first one shows why the request was late.
	const isWaiting = last === calls.at(-1);
	const timesUs = [isWaiting ? stuckUs : endOf(last), endOf(first)].map((atUs) => Math.max(atUs, scene.sinceUs));
	for (const atUs of new Set(timesUs)) {
		const asked = failed.filter((call) => hasArrived(call, atUs)).map(({ to }) => to);
		const tale = yield* whyNoService(scene, { atUs, client: last.from, asked: asked.toReversed() });
		if (tale === null) continue;
		const speaker = tale.reasons[0]?.node ?? "";
		return { ...tale, path: pathTo(speaker, { calls: failed, atUs: tale.atUs }, scene) };
	}
	return null;
}

function* explainRisingTerm(scene: Scene, { node, atUs }: { node: string; atUs: number }): Telling<Tale | null> {
	const servers = raftServers(scene, yield atUs);
	const tale = yield* lostElection(
		{ scene, atUs, servers },
		servers.filter(({ name }) => name === node),
	);
	return tale && { ...tale, path: [{ text: `${node} starts a new term with each election, even if it cannot win.` }] };
}

/** A server that cannot win can still depose the leader with its term. */
function* explainNewLeader(scene: Scene, { node, atUs }: { node: string; atUs: number }): Telling<Tale | null> {
	const requests = scene.log.messages(secondsBefore(atUs, 2), "raft.vote");
	const rival = requests.findLast(({ from }) => from !== node && scene.log.stopOf(from, atUs) === null);
	return rival === undefined ? null : yield* explainRisingTerm(scene, { node: rival.from, atUs: rival.atUs });
}

/** The appends that carry a write, and the answers of the followers. The leader often sends them for another request. */
function replicationOf(call: LoggedMessage, log: StoryLog): readonly LoggedMessage[] {
	const { session, sequence } = fieldsOf(call);
	if (call.endUs === null || fieldsOf(call.reply).kind !== "ran") return [];
	const range = { fromUs: call.endUs, toUs: call.reply?.atUs ?? call.endUs };
	const isOwn = (entry: PlainValue): boolean => {
		const command = asMap(asMap(asMap(entry).body).command);
		return command.session === session && command.sequence === sequence;
	};
	const answers = log.messages(range, "raft.appendReply");
	return log.messages(range, "raft.append").flatMap((append) => {
		const entry = append.from === call.to ? listIn(fieldsOf(append).entries).find(isOwn) : undefined;
		if (entry === undefined) return [];
		const confirms = (answer: LoggedMessage): boolean =>
			answer.from === append.to && Number(fieldsOf(answer).index) >= Number(asMap(entry).index);
		return [append, answers.find(confirms) ?? []].flat();
	});
}

export const storeStoryteller: Storyteller = {
	messages: { ...raftWords, [openMessage]: storeWords, [runMessage]: storeWords, [readMessage]: storeWords },
	answers: raftAnswers,
	explain(scene) {
		const { check, request, stuckUs } = scene;
		if (check?.invariant === "store.linearizable") return explainStaleAnswer(scene);
		if (check?.invariant) return explainRaftViolation(scene);
		if (check?.subject === "raft.term" && check.evidence) return explainRisingTerm(scene, check.evidence);
		if (check?.subject === "raft.leader" && check.evidence) return explainNewLeader(scene, check.evidence);
		if (check === null && request === null) return whyNoService(scene, { atUs: stuckUs, client: null, asked: [] });
		return explainStuckRequest(scene);
	},
	setUpSpan: openSpan,
	untraced: (span: LoggedSpan, log) =>
		log.pathOf(span).flatMap((call) => (call.name === runMessage && !call.isReply ? replicationOf(call, log) : [])),
};
