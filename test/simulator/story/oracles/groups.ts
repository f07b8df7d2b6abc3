/** The oracles of elections, failure detection, gossip and broadcast. */
import { messageDelivered, messagePosted } from "../../../../src/os/broadcast/fact-names.ts";
import { readElectionConfig } from "../../../../src/os/elections/config.ts";
import { electionWon, leaderFollowed } from "../../../../src/os/elections/fact-names.ts";
import { rumourKnown, rumourLearned } from "../../../../src/os/gossip/fact-names.ts";
import { opinionChanged } from "../../../../src/os/membership/fact-names.ts";
import { arrivalUs } from "../run-truth.ts";
import { clocksDiffer, clocksDifferPattern, takesToArrive } from "./clocks.ts";
import {
	arrived,
	blames,
	currentFact,
	drawn,
	facts,
	isLost,
	isSet,
	isUp,
	itemsOf,
	sent,
	settingOf,
} from "./history.ts";
import { type Claims, counts, isDuration, numberOf, type Oracles, speaks, type Told } from "./oracle.ts";

const winOf = (told: Told, node: string, round: string) =>
	facts(told, electionWon, node).find(({ body }) => body === numberOf(round));

const twoWinners = (told: Told, node: string, round: string, other: string): Claims => ({
	...speaks(told, node),
	"both won that round": node !== other && [node, other].every((one) => winOf(told, one, round) !== undefined),
});

function hasNoLeader(told: Told, node: string, round: string): Claims {
	const state = currentFact(told, leaderFollowed, node)?.body;
	return {
		...speaks(told, node),
		[`it is electing in round ${state?.round}`]: state?.isElecting === true && state.round === numberOf(round),
	};
}

const opinionOf = (told: Told, node: string, other: string) =>
	facts(told, opinionChanged, node).findLast(({ body }) => body.key === other);

const drawnHeartbeat = (told: Told) => drawn(told, { name: "membership.heartbeat", to: told.node }).at(-1);
const ignoredHeartbeats = "NODE (?:considers NODE dead|suspects NODE): its heartbeats look too old, because";

function accuses(told: Told, node: string, dead: string, suspected: string): Claims {
	const state = opinionOf(told, node, dead || suspected)?.body.state;
	return { ...speaks(told, node), [`its opinion is ${state}`]: state === (dead === "" ? "suspected" : "dead") };
}

/** The running nodes that know the rumour that the node with the bubble lacks; with several, the oldest such. */
function knowersOf(told: Told): readonly (readonly string[])[] {
	const running = told.truth.nodesOf("gossip").filter((node) => isUp(told, node));
	const stream = facts(told, rumourKnown);
	if (stream.length === 0) {
		const knowers = running.filter((node) => currentFact(told, rumourLearned, node) !== undefined);
		return knowers.includes(told.node) ? [] : [knowers];
	}
	const knows = (node: string, key: string): boolean => {
		const bootUs = told.truth.events("nodeBooted").findLast((one) => one.node === node && one.atUs <= told.atUs)?.atUs;
		return stream.some((fact) => fact.node === node && fact.body.key === key && fact.atUs >= (bootUs ?? 0));
	};
	const keys = [...new Set(stream.map(({ body }) => body.key))].filter((key) => !knows(told.node, key));
	return keys.map((key) => running.filter((node) => knows(node, key)));
}

const lacksRumour = (told: Told, node: string, holds: (knowers: readonly string[]) => boolean): Claims => ({
	...speaks(told, node),
	"it lacks a rumour": knowersOf(told).length > 0,
	"it has that reason": knowersOf(told).some(holds),
});

const ordinals = ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];

/** @param words "node-2's third message", or "node-2's message number 11" */
function postNamed(told: Told, words: string) {
	const [, sender = "", ordinal = "", digits] = /^(.+)'s (?:(\w+) message|message number ([\d,]+))$/.exec(words) ?? [];
	const number = digits === undefined ? ordinals.indexOf(ordinal) + 1 : numberOf(digits);
	return facts(told, messagePosted, sender).findLast(({ body }) => body.number === number);
}

const deliveryIndexOf = (told: Told, key: string | undefined): number =>
	facts(told, messageDelivered, told.node).find(({ body }) => body.key === key)?.index ?? Number.POSITIVE_INFINITY;

export const groupOracles: Oracles = {
	"elections.impatient": {
		"NODE wins round NUMBER as well as NODE: it does not wait for the higher nodes to answer.": (
			told,
			node,
			round,
			other,
		) => ({ ...twoWinners(told, node, round, other), ...isSet(told, "elections", "mistake", "impatient") }),
	},
	"elections.noAnswerInTime": {
		"NODE wins round NUMBER as well as NODE: no answer from a higher node arrived within DURATION.": (
			told,
			node,
			round,
			other,
			timeout,
		) => {
			const { answerTimeoutUs } = readElectionConfig(told.truth.settingsOf(node, "elections"));
			const wonUs = winOf(told, node, round)?.atUs ?? 0;
			return {
				...twoWinners(told, node, round, other),
				[`its timeout is ${answerTimeoutUs} µs`]: isDuration(timeout, answerTimeoutUs),
				"no answer arrived in that time": arrived(told, { name: "election.answer", to: node }).every(
					(answer) => arrivalUs(answer) > wonUs || arrivalUs(answer) < wonUs - answerTimeoutUs,
				),
			};
		},
	},
	"elections.sameId": {
		"NODE wins round NUMBER as well as NODE: both have the same id, and a node wins when its id reaches it.": (
			told,
			node,
			round,
			other,
		) => {
			const idOf = (to: string): unknown =>
				itemsOf(
					arrived(told, { name: "election.election", to }).find(
						(one) => arrivalUs(one) === winOf(told, to, round)?.atUs,
					),
				)[1];
			return {
				...twoWinners(told, node, round, other),
				"they won with one id": idOf(node) !== undefined && idOf(node) === idOf(other),
			};
		},
	},
	"elections.ringSplit": {
		"NODE wins round NUMBER as well as NODE: the ring skips nodes that do not answer, and SILENCE.": (
			told,
			node,
			round,
			other,
			silence,
		) => ({
			...twoWinners(told, node, round, other),
			...blames(silence, other),
			...isSet(told, "elections", "algorithm", "ring"),
		}),
	},
	"elections.winnerSilent": {
		"NODE has no leader: NODE has won round NUMBER, but SILENCE.": (told, node, winner, round, silence) => ({
			...blames(silence, winner),
			...hasNoLeader(told, node, round),
			"that node has won": winOf(told, winner, round) !== undefined,
		}),
	},
	"elections.undecided": {
		"NODE has no leader: it is still waiting for the winner of round NUMBER to announce itself.": hasNoLeader,
	},
	"elections.leaderSilent": {
		"NODE still follows NODE, but SILENCE.": (told, node, leader, silence) => ({
			...speaks(told, node),
			...blames(silence, leader),
			"it follows that node": currentFact(told, leaderFollowed, node)?.body.leader === leader,
		}),
	},
	"membership.noHeartbeat": {
		"NODE (?:considers NODE dead|suspects NODE): no heartbeat has arrived for DURATION.": (
			told,
			node,
			dead,
			suspected,
			duration,
		) => {
			const beats = arrived(told, { name: "membership.heartbeat", from: dead || suspected, to: node });
			const silentUs = told.atUs - Math.max(0, ...beats.map(arrivalUs));
			return { ...accuses(told, node, dead, suspected), [`it is ${silentUs} µs`]: isDuration(duration, silentUs) };
		},
	},
	"membership.heartbeatsIgnored": {
		[`${ignoredHeartbeats} ${clocksDifferPattern}.`]: (told, node, dead, suspected, ...parts) => ({
			...accuses(told, node, dead, suspected),
			...clocksDiffer(told, drawnHeartbeat(told), parts),
		}),
		[`${ignoredHeartbeats} they take DURATION to arrive.`]: (told, node, dead, suspected, duration) => ({
			...accuses(told, node, dead, suspected),
			...takesToArrive(drawnHeartbeat(told), duration),
		}),
	},
	"membership.noAck": {
		"NODE (?:considers NODE dead|suspects NODE): a ping from NODE got no answer in time.": (
			told,
			node,
			dead,
			suspected,
			prober,
		) => ({
			...accuses(told, node, dead, suspected),
			"the prober pinged it, and then accused it": sent(told, {
				name: "membership.ping",
				from: prober,
				to: dead || suspected,
			}).some((ping) =>
				facts(told, opinionChanged, prober).some(
					({ atUs, body }) => atUs > ping.atUs && body.key === ping.to && body.state !== "alive",
				),
			),
		}),
	},
	"membership.notNoticed": {
		"NODE still considers NODE alive: NODE is (?:down|paused), but (no failed ping has told it so yet|the timeout for its heartbeats has not run out).":
			(told, node, other, stopped, why) => ({
				...speaks(told, node),
				"it considers the stopped node alive":
					stopped === other && opinionOf(told, node, other)?.body.state === "alive",
				"it has that detector": (settingOf(told, node, "membership", "detector") === "swim") === why.includes("ping"),
			}),
	},
	"gossip.nobodyKnows": {
		"NODE has not heard the rumour: no running node knows it.": (told, node) =>
			lacksRumour(told, node, ({ length }) => length === 0),
	},
	"gossip.cutOff": {
		"NODE has not heard the rumour: it is cut off from the NUMBER running nodes? that knows? it.": (
			told,
			node,
			count,
		) =>
			lacksRumour(
				told,
				node,
				(knowers) =>
					knowers.length === numberOf(count) && knowers.every((one) => told.truth.isCutOff([node, one], told.atUs)),
			),
	},
	"gossip.lostInterest": {
		"NODE has not heard the rumour: no running node that knows it still spreads it.": (told, node) => ({
			...lacksRumour(told, node, ({ length }) => length > 0),
			"nobody spreads it later": told.truth.messages.every(
				({ name, atUs }) => name !== "gossip.rumour" || atUs <= told.atUs,
			),
		}),
	},
	"gossip.lost": {
		"NODE has not heard the rumour: NUMBER messages? carried it there, and (?:was|were) lost.": (told, node, count) => {
			const lost = sent(told, { name: "gossip.rumour", to: node }).filter((one) => isLost(one, told.atUs));
			return { ...lacksRumour(told, node, () => true), ...counts("the number of lost messages", count, lost.length) };
		},
	},
	"broadcast.overtaken": {
		"NODE delivers TEXT too early: it does not wait for TEXT, which came before it.": (told, node, later, earlier) => {
			const [effect, cause] = [later, earlier].map((words) => postNamed(told, words)?.body);
			return {
				...speaks(told, node),
				"the one came before the other": (effect?.vector[cause?.sender ?? -1] ?? -1) >= (cause?.number ?? 0),
				"it delivered the later one first": deliveryIndexOf(told, effect?.key) < deliveryIndexOf(told, cause?.key),
			};
		},
	},
	"broadcast.missing": {
		"NODE cannot deliver TEXT: (it was lost on its way|a link holds it).": (told, node, words, fate) => {
			const post = postNamed(told, words);
			const message = sent(told, { from: post?.node ?? "", to: node, sinceUs: post?.atUs ?? 0 })[0];
			return {
				...speaks(told, node),
				"it has not delivered it": deliveryIndexOf(told, post?.body.key) === Number.POSITIVE_INFINITY,
				[fate]:
					message !== undefined && (fate.includes("lost") ? isLost(message, told.atUs) : message.holds.length > 0),
			};
		},
	},
};
