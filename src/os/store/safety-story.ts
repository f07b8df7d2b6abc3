/** Why one of the store's or Raft's invariants was violated. Pure. */
import { asMap } from "../../shared/encoding/plain-value.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { NodeReason, Passage, Scene, Tale, Telling } from "../../shared/story/storyteller.ts";
import { fieldsOf, hasArrived, listIn, reasonAt, secondsBefore, settingsOf } from "../common/story.ts";
import { entriesAppended, leaderElected, logRecovered } from "../raft/fact-names.ts";
import { majorityOf } from "../raft/safety.ts";
import { latestRound, raftServers } from "../raft/story.ts";
import { readStoreConfig } from "./config.ts";
import { readMessage, runMessage } from "./contract.ts";

/** How far back the election and the restart of a server are sought. */
const historySeconds = 30;

/** The rule of Raft that a server has broken, or that its settings let it break. */
export function brokenRule(scene: Scene, node: string, atUs: number): readonly Passage[] {
	const { log } = scene;
	const { options } = settingsOf(scene, { node, service: "store" }, readStoreConfig).raft;
	const range = secondsBefore(atUs, historySeconds);
	const restart = log.facts(range, logRecovered).findLast((fact) => fact.node === node);
	const before =
		restart && log.facts({ ...range, toUs: restart.atUs - 1 }, entriesAppended).findLast((fact) => fact.node === node);
	const hadCount = before ? before.value.after + before.value.links.length : 0;
	const foundCount = restart ? restart.value.index + restart.value.links.length : 0;
	const majority = majorityOf(scene.nodesOf("store").length);
	if (foundCount < hadCount) {
		const had = pluralise(hadCount, "log entry", "log entries");
		return [{ text: `${node} had ${had} before its crash, and found ${foundCount} on its disk afterwards.` }];
	}
	if (options.quorum > 0 && options.quorum < majority)
		return [
			{
				text: `The quorum is set to ${options.quorum} instead of a majority of ${majority}, so two groups can decide without each other.`,
			},
		];
	const text = "Leaders here commit entries of older terms by counting their copies, which Raft forbids.";
	return options.commitOldTerms ? [{ text }] : [];
}

const raftViolations: ReadonlyMap<string, readonly [headline: string, detail: string]> = new Map([
	["raft.electionSafety", ["becomes leader,", "although this term already has one."]],
	["raft.leaderCompleteness", ["becomes leader,", "although its log lacks an entry that was already committed."]],
	["raft.stateMachineSafety", ["commits an entry,", "although a different one was already committed in its place."]],
	["raft.logMatching", ["stores an entry", "with the same index and term as another server, but their logs differ."]],
]);

/** Shows the latest election, which let the server with the wrong log lead. */
export function explainRaftViolation(scene: Scene): Tale | null {
	const { invariant, evidence } = scene.check ?? {};
	const words = raftViolations.get(invariant ?? "");
	if (!invariant || !evidence || words === undefined) return null;
	const { node, atUs } = evidence;
	const leader = scene.log.facts(secondsBefore(atUs, historySeconds), leaderElected).at(-1);
	const round = leader && latestRound(scene, leader.node, leader.atUs);
	const messages = round?.passage.messages?.filter((one) => one.to !== leader?.node || hasArrived(one, atUs));
	const election = messages && {
		text: `${leader?.node} asks for votes and wins term ${leader?.value.term}.`,
		messages,
	};
	return {
		reasons: [{ code: invariant, node, headline: `${node} ${words[0]}`, detail: words[1] }],
		path: [...(election ? [election] : []), ...brokenRule(scene, leader?.node ?? node, atUs)],
		atUs,
	};
}

/** The result of a call that the store has served; a read has the same `results` as a transaction. */
function resultOf({ reply }: LoggedMessage): ReturnType<typeof asMap> {
	const answer = fieldsOf(reply);
	return answer.kind === "read" ? answer : asMap(answer.result);
}

/** An acknowledged write, and a later request that found an older version of its key. */
export function* explainStaleAnswer(scene: Scene): Telling<Tale | null> {
	const clients = scene.nodesOf("store-load");
	const served = scene.path.filter(
		(call) =>
			[runMessage, readMessage].includes(call.name) && clients.includes(call.from) && "results" in resultOf(call),
	);
	const [write, read] = served.toSorted((a, b) => a.index - b.index);
	if (!write?.reply || !read?.reply || resultOf(write).held !== true || write.reply.atUs > read.atUs) return null;
	const [found] = listIn(listIn(resultOf(read).results)[0]);
	if (!(Number(asMap(found).version ?? 0) < Number(resultOf(write).version))) return null;
	const { to: node, reply } = read;
	const servers = raftServers(scene, yield reply.atUs);
	const own = servers.find(({ name }) => name === node);
	const successor = servers.find(({ role, term }) => role === "leader" && own?.role === "leader" && term > own.term);
	const headline = `${node} answers without the acknowledged write:`;
	const reason: NodeReason = successor
		? reasonAt(node, "store.deposedLeader", headline, `it does not know that ${successor.name} is the leader now.`)
		: reasonAt(node, "store.lostWrite", headline, "its copy of the data does not have it.");
	const value = found === undefined ? "no value" : "an older value";
	return {
		reasons: [reason],
		path: [
			{ text: `${write.from} writes a value, and ${write.to} acknowledges it.`, messages: [write] },
			{ text: `Later, ${read.from} asks ${node} and finds ${value}.`, messages: [read], strand: 1 },
			...brokenRule(scene, node, reply.atUs),
		],
	};
}
