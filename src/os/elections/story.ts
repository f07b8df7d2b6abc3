/** Tells why a round has two winners, and why a member has no leader that it can reach. Pure. */
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type { Scene, Storyteller, Tale, Telling } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { inspected, listIn, secondsBefore, settingsOf, silenceClause } from "../common/story.ts";
import { readElectionConfig } from "./config.ts";
import { aliveMessage, messageName, serviceName as service } from "./elections.ts";
import { electionWon, memberInspection } from "./fact-names.ts";
import { searchWorkId } from "./work.ts";

const lookBackSeconds = 10;

function callsOf(round: unknown, { log, stuckUs }: Scene): readonly LoggedMessage[] {
	const calls = log.messages(secondsBefore(stuckUs, lookBackSeconds), messageName("election"));
	return calls.filter((call) => listIn(call.body())[0] === round);
}

function tellTwoWinners(scene: Scene): Tale | null {
	const { log, check, stuckUs } = scene;
	const wins = log
		.facts({ fromUs: 0, toUs: stuckUs }, electionWon)
		.filter(({ index }) => index <= (check?.evidence?.index ?? 0));
	const round = wins.at(-1)?.value;
	const [lower, higher] = scene
		.nodesOf(service)
		.flatMap((node) => wins.find((win) => win.node === node && win.value === round) ?? []);
	if (lower === undefined || higher === undefined) return null;
	const { node } = lower;
	const { algorithm, mistake, answerTimeoutUs } = settingsOf(scene, { node, service }, readElectionConfig);
	const silence = silenceClause(scene, { from: node, to: higher.node }, stuckUs);
	const calls = callsOf(round, scene);
	const isRing = algorithm === "ring";
	// On the ring, a member wins when a message with its id reaches it.
	const [own = [], other = []] = [lower, higher].map((win) =>
		calls.filter(({ from, to, endUs }) => (isRing ? to === win.node && endUs === win.atUs : from === win.node)),
	);
	const [ownId, otherId] = [own, other].map(([call]) => listIn(call?.body())[1]);
	const findCause = (): readonly [code: string, detail: string] | null => {
		if (isRing && ownId !== undefined && ownId === otherId)
			return ["elections.sameId", "both have the same id, and a node wins when its id reaches it."];
		if (isRing && silence === null) return null;
		if (isRing) return ["elections.ringSplit", `the ring skips nodes that do not answer, and ${silence}.`];
		if (mistake === "impatient") return ["elections.impatient", "it does not wait for the higher nodes to answer."];
		const timeout = formatAccountDuration(answerTimeoutUs);
		return ["elections.noAnswerInTime", `no answer from a higher node arrived within ${timeout}.`];
	};
	const [code, detail = ""] = findCause() ?? [];
	if (code === undefined) return null;
	const skipped = calls.filter(({ to, fate }) => isRing && to === higher.node && fate === "lost").slice(0, 1);
	const announcements = log.messages({ fromUs: higher.atUs, toUs: stuckUs }, messageName("coordinator"));
	const announcement = announcements.find(({ from, to }) => from === higher.node && to === node);
	const text = `${higher.node} ${isRing ? "gets a message with its id, and " : ""}declares itself leader.`;
	return {
		title: "Why there are two leaders",
		reasons: [{ code, node, headline: `${node} wins round ${round} as well as ${higher.node}:`, detail }],
		path: [
			{ messages: [...skipped, ...own] },
			{ text, messages: isRing ? other : announcement ? [announcement] : [], strand: 1 },
		],
		notes: [lower, higher].map((win) => ({ node: win.node, text: `won round ${round}` })),
	};
}

function* tellNoLeader(node: string, scene: Scene): Telling<Tale | null> {
	const { log, stuckUs } = scene;
	const { leader, round, electing } = inspected(yield stuckUs, { node, service }, memberInspection);
	if (electing === true) {
		const winner = log.facts(secondsBefore(stuckUs, lookBackSeconds), electionWon).find(({ value }) => value === round);
		const fault = winner && silenceClause(scene, { from: node, to: winner.node }, stuckUs);
		const [code, detail] = fault
			? ["elections.winnerSilent", `${winner.node} has won round ${round}, but ${fault}.`]
			: ["elections.undecided", `it is still waiting for the winner of round ${round} to announce itself.`];
		const messages = callsOf(round, scene).filter(({ from }) => from === node);
		return { reasons: [{ code, node, headline: `${node} has no leader:`, detail }], path: [{ messages }] };
	}
	const silence = typeof leader === "string" ? silenceClause(scene, { from: node, to: leader }, stuckUs) : null;
	if (silence === null) return null;
	const checks = log.messages(secondsBefore(stuckUs, lookBackSeconds), aliveMessage);
	const messages = checks.filter(({ from, to, isReply }) => from === node && to === leader && !isReply).slice(-1);
	const reason = { code: "elections.leaderSilent", node, headline: `${node} still follows ${leader},` };
	return { reasons: [{ ...reason, detail: `but ${silence}.` }], path: [{ messages }] };
}

export const electionsStoryteller: Storyteller = {
	messages: {
		[messageName("election")]: ({ isReply }) => (isReply ? null : { label: "election", phrase: "an election message" }),
		[messageName("answer")]: ({ isReply }) => (isReply ? null : { label: "I take over" }),
		[messageName("coordinator")]: ({ isReply }) =>
			isReply ? null : { label: "new leader", phrase: "the winner's name" },
		[aliveMessage]: ({ isReply }) => ({ label: isReply ? "yes" : "are you there?" }),
	},
	answers: { [messageName("answer")]: messageName("election") },
	explain(scene) {
		const { check, request } = scene;
		if (check?.invariant) return check.invariant === "election.oneLeaderARound" ? tellTwoWinners(scene) : null;
		return request?.asker && request.workId === searchWorkId ? tellNoLeader(request.asker, scene) : null;
	},
};
