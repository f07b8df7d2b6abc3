/** Tells why a transaction was aborted or is blocked, and why two members decided differently. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import type { ValidatedFactName } from "../../shared/fact.ts";
import type { LoggedFact, LoggedMessage, TimeRange } from "../../shared/story/story-log.ts";
import type {
	MessageWords,
	NodeReason,
	Passage,
	Scene,
	Storyteller,
	Tale,
	Telling,
} from "../../shared/story/storyteller.ts";
import {
	evidenceFact,
	hasArrived,
	inspected,
	listIn,
	reasonAt,
	secondsBefore,
	settingsOf,
	silenceClause,
	tellStoppedServer,
} from "../common/story.ts";
import { type CommitConfig, readCommitConfig } from "./config.ts";
import { decideMessage, precommitMessage, prepareMessage, stateMessage } from "./coordinator.ts";
import {
	memberInspection,
	transactionBegun,
	transactionDecided,
	transactionPrecommitted,
	transactionVoted,
} from "./fact-names.ts";
import { inDoubtMeasure, inDoubtSpan } from "./participant.ts";
import { acceptedMessage, ballotMessage, proposeMessage, voteMessage } from "./paxos.ts";
import { transactionWorkId } from "./work.ts";

const service = "commit";
const lookBackSeconds = 60;

/** What the log has about one transaction by a time. */
class Transaction {
	readonly scene: Scene;
	readonly number: number;
	readonly atUs: number;
	readonly coordinator: string;

	constructor(scene: Scene, { number, atUs }: { readonly number: number; readonly atUs: number }) {
		this.scene = scene;
		this.number = number;
		this.atUs = atUs;
		this.coordinator = scene.nodesOf(service)[0] ?? "";
	}

	get config(): CommitConfig {
		return settingsOf(this.scene, { node: this.coordinator, service }, readCommitConfig);
	}

	calls(name: string): readonly LoggedMessage[] {
		const isOwn = (call: LoggedMessage): boolean => !call.isReply && [call.body()].flat()[0] === this.number;
		return this.scene.log.messages(secondsBefore(this.atUs, lookBackSeconds), name).filter(isOwn);
	}

	facts<Value extends { readonly transaction: number }>(name: ValidatedFactName<Value>): readonly LoggedFact<Value>[] {
		const facts = this.scene.log.facts(secondsBefore(this.atUs, lookBackSeconds), name);
		return facts.filter(({ value }) => value.transaction === this.number);
	}

	/** The latest calls of a node whose answers are no longer awaited. */
	lastRound(name: string, node: string): readonly LoggedMessage[] {
		const { timeoutUs } = this.config;
		const calls = this.calls(name).filter(({ from, atUs }) => from === node && atUs + timeoutUs <= this.atUs);
		return calls.filter(({ atUs }) => atUs === calls.at(-1)?.atUs);
	}

	hasCrashed(node: string, range: TimeRange): boolean {
		return this.scene.log.events(range, "nodeCrashed").some((event) => event.node === node);
	}

	get voting(): Passage {
		return { messages: this.calls(prepareMessage) };
	}
}

function tellAbort(transaction: Transaction, { node, atUs }: LoggedFact<unknown>): Tale | null {
	const { scene, coordinator, config, voting } = transaction;
	const decisions = transaction.calls(decideMessage);
	const announcing = {
		text: `${node} tells the participants to abort.`,
		messages: decisions.filter((one) => one.atUs === decisions[0]?.atUs),
	};
	const tale = (code: string, detail: string, last: Passage): Tale => ({
		title: "Why this transaction was aborted",
		reasons: [{ code, node, headline: `${node} aborts transaction ${transaction.number}:`, detail }],
		path: last.messages?.length ? [voting, last] : [voting],
	});
	if (node !== coordinator) {
		const silence = silenceClause(scene, { from: node, to: coordinator }, atUs);
		const asking = { messages: transaction.calls(stateMessage).filter(({ from }) => from === node) };
		if (silence === null) return null;
		return tale("commit.abortedAlone", `${silence}, and no answer tells it to commit.`, asking);
	}
	const prepares = transaction.calls(prepareMessage);
	const hasCrashed = transaction.hasCrashed(node, { fromUs: scene.request?.beganUs ?? atUs, toUs: atUs });
	if (hasCrashed && config.protocol === "two-phase")
		return tale("commit.noDecisionOnDisk", "it has crashed, and finds no decision on its disk.", announcing);
	// With Paxos, votes go to the acceptors, and so only a vote that was never asked for is certainly missing.
	const isMissing = (call: LoggedMessage): boolean =>
		config.protocol === "paxos" ? !hasArrived(call, atUs) : !hasArrived(call.reply, call.atUs + config.timeoutUs);
	const missing = prepares.filter(isMissing).map(({ to }) => to);
	if (hasCrashed || missing.length === 0) return null;
	const detail = `it needs a yes from everyone, and no vote came from ${joinWithAnd(missing)} in time.`;
	return tale("commit.voteMissing", detail, announcing);
}

function tellUndecided(transaction: Transaction, node: string): Tale | null {
	const { scene, coordinator, config, voting, number, atUs } = transaction;
	const title = "Why this transaction is blocked";
	const ballot = transaction.lastRound(ballotMessage, node);
	const answerCount = ballot.filter(({ reply }) => hasArrived(reply, atUs)).length;
	if (ballot.length > 0 && answerCount <= config.faults) {
		const detail = `it needs ${config.faults + 1} of the ${ballot.length} acceptors, and hears from ${answerCount}.`;
		const reason = reasonAt(node, "commit.tooFewAcceptors", `${node} cannot decide transaction ${number}:`, detail);
		return { title, reasons: [reason], path: [voting, { messages: ballot }], atUs };
	}
	const silence = silenceClause(scene, { from: node, to: coordinator }, atUs);
	if (silence === null || node === coordinator || config.protocol !== "two-phase") return null;
	const detail = `it voted yes and may not decide alone, but ${silence}.`;
	const reason = { code: "commit.blocked", node, headline: `${node} is blocked in transaction ${number}:`, detail };
	return { title, reasons: [reason], path: [voting, { messages: transaction.lastRound(stateMessage, node) }], atUs };
}

function* tellBlocked(scene: Scene, atUs: number, nodes: readonly string[]): Telling<Tale | null> {
	const state = yield atUs;
	for (const node of nodes) {
		const [number] = inspected(state, { node, service }, memberInspection).inDoubt ?? [];
		if (number === undefined || scene.log.stopOf(node, atUs) !== null) continue;
		const tale = tellUndecided(new Transaction(scene, { number, atUs }), node);
		if (tale !== null) return tale;
	}
	return null;
}

function causeOfLoneAbort(
	transaction: Transaction,
	{ node, atUs, value }: LoggedFact<{ readonly yes: boolean }>,
): Pick<NodeReason, "code" | "detail"> | null {
	const { protocol, mistake } = transaction.config;
	if (!value.yes) return { code: "commit.votedNo", detail: "it voted no, and its vote was ignored." };
	if (mistake === "unsynced-vote" && transaction.hasCrashed(node, { fromUs: atUs, toUs: transaction.atUs }))
		return { code: "commit.voteForgotten", detail: "it sent its yes before saving it, and forgot it in a crash." };
	if (protocol !== "three-phase" || transaction.facts(transactionPrecommitted).some((one) => one.node === node))
		return null;
	return { code: "commit.noPrecommit", detail: "it got no precommit, and decides without the coordinator." };
}

function tellDisagreement(transaction: Transaction): Tale | null {
	const decisions = transaction.facts(transactionDecided);
	const [commit, abort] = ["commit", "abort"].map((outcome) =>
		decisions.find(({ value }) => value.outcome === outcome),
	);
	if (commit === undefined || abort === undefined) return null;
	const { node } = abort;
	const vote = transaction.facts(transactionVoted).find((one) => one.node === node);
	const cause = vote && causeOfLoneAbort(transaction, vote);
	if (!cause) return null;
	const calls = [prepareMessage, precommitMessage, decideMessage].flatMap((name) => transaction.calls(name));
	const questions = transaction.calls(stateMessage).filter(({ from }) => from === node);
	const other = commit.node === transaction.coordinator ? calls.find(({ to }) => to !== node)?.to : commit.node;
	return {
		title: "Why the decisions differ",
		reasons: [{ ...cause, node, headline: `${node} aborts, although ${commit.node} commits:` }],
		path: [
			{
				text: `After the vote, ${commit.node} commits transaction ${transaction.number}.`,
				messages: calls.filter(({ to }) => to === other),
			},
			{
				text: `${node} votes ${vote.value.yes ? "yes, but" : "no, and"} aborts.`,
				messages: [...calls.filter(({ to }) => to === node), ...questions],
				strand: 1,
			},
		],
	};
}

function* explain(scene: Scene): Telling<Tale | null> {
	const { log, check, request, stuckUs } = scene;
	const [coordinator = "", ...participants] = scene.nodesOf(service);
	if (check?.invariant === "commit.allDecide") return yield* tellBlocked(scene, stuckUs, participants);
	if (check?.evidence && check.subject === inDoubtMeasure) {
		const { node, atUs } = check.evidence;
		const doubt = log
			.spans(secondsBefore(atUs, lookBackSeconds), inDoubtSpan)
			.find((span) => span.node === node && span.endUs === atUs);
		return doubt === undefined ? null : yield* tellBlocked(scene, Math.floor((doubt.atUs + atUs) / 2), [node]);
	}
	const decision = check?.invariant?.startsWith("commit.") && evidenceFact(scene, transactionDecided);
	if (decision) return tellDisagreement(new Transaction(scene, { number: decision.value.transaction, atUs: stuckUs }));
	if (check?.invariant || request?.asker !== coordinator || request.workId !== transactionWorkId) return null;
	const number = log.facts(secondsBefore(request.beganUs, 0), transactionBegun)[0]?.value.transaction;
	if (number !== undefined) {
		const transaction = new Transaction(scene, { number, atUs: stuckUs });
		const abort = transaction.facts(transactionDecided).find(({ atUs }) => atUs === request.endUs);
		const tale =
			abort?.value.outcome === "abort" ? tellAbort(transaction, abort) : tellUndecided(transaction, coordinator);
		if (tale !== null) return tale;
	}
	return (
		(yield* tellBlocked(scene, stuckUs, participants)) ??
		tellStoppedServer(scene, { code: "commit.noCoordinator", node: coordinator, task: "starts transactions" })
	);
}

const voteWords = (isYes: boolean): MessageWords => (isYes ? { label: "yes" } : { label: "no", isRefusal: true });

export const commitStoryteller: Storyteller = {
	messages: {
		[prepareMessage]: (message) =>
			message.isReply ? voteWords(message.body() === true) : { label: "can you commit?" },
		[precommitMessage]: ({ isReply }) => (isReply ? null : { label: "precommit" }),
		[decideMessage]: (message) =>
			message.isReply ? null : { label: listIn(message.body())[1] === "commit" ? "commit" : "abort" },
		[stateMessage]: (message) => {
			const state = message.body();
			if (!message.isReply) return { label: "outcome?", phrase: "a question about the outcome" };
			return { label: state === "commit" || state === "abort" || state === "precommitted" ? state : "don't know" };
		},
		[voteMessage]: (message) => ({ ...voteWords(listIn(message.body())[1] === true), phrase: "its vote" }),
		[acceptedMessage]: () => ({ label: "votes", phrase: "the votes" }),
		[ballotMessage]: (message) =>
			message.isReply ? voteWords(listIn(message.body())[0] === true) : { label: "new ballot", phrase: "a new ballot" },
		[proposeMessage]: (message) =>
			message.isReply ? voteWords(message.body() === true) : { label: "accept?", phrase: "a proposal" },
	},
	explain,
};
