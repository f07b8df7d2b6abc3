/** The oracles of atomic commit. */
import { transactionDecided, transactionPrecommitted, transactionVoted } from "../../../../src/os/commit/fact-names.ts";
import { arrivalUs, isAnswered } from "../run-truth.ts";
import { blames, drawn, facts, hasCrashed, isSet, isUp, itemsOf, majorityOf, roundOf, sent } from "./history.ts";
import { type Claims, counts, isExactly, numberOf, type Oracles, speaks, type Told } from "./oracle.ts";

const coordinatorOf = (told: Told): string | undefined => told.truth.nodesOf("commit")[0];

const decisionOf = (told: Told, node: string, transaction: number) =>
	facts(told, transactionDecided, node).find(({ body }) => body.transaction === transaction);

const voteOf = (told: Told, node: string, transaction: number) =>
	facts(told, transactionVoted, node).find(({ body }) => body.transaction === transaction);

const aborts = (told: Told, node: string, transaction: number): Claims => ({
	...speaks(told, node),
	[`it aborts transaction ${transaction}`]: decisionOf(told, node, transaction)?.body.outcome === "abort",
});

const preparesOf = (told: Told, transaction: number) =>
	sent(told, { name: "commit.prepare" }).filter(({ body }) => body === transaction);

function disagreementClaims(told: Told, node: string, other: string, holds: (transaction: number) => boolean): Claims {
	const differing = facts(told, transactionDecided, other).filter(
		({ body }) => body.outcome === "commit" && decisionOf(told, node, body.transaction)?.body.outcome === "abort",
	);
	return {
		...speaks(told, node),
		"their decisions differ": differing.length > 0,
		"it had that cause": differing.some(({ body }) => holds(body.transaction)),
	};
}

export const commitOracles: Oracles = {
	"commit.voteMissing": {
		"NODE aborts transaction NUMBER: it needs a yes from everyone, and no vote came from NODES in time.": (
			told,
			node,
			number,
			missing,
		) => {
			const decidedUs = decisionOf(told, node, numberOf(number))?.atUs ?? 0;
			const votes = sent(told, { name: "commit.vote" }).filter((vote) => itemsOf(vote)[0] === numberOf(number));
			const silent = preparesOf(told, numberOf(number))
				.filter((prepare) => !isAnswered(prepare, decidedUs))
				.map(({ to }) => to)
				.filter((one) => !votes.some((vote) => vote.from === one && arrivalUs(vote) <= decidedUs));
			return {
				...aborts(told, node, numberOf(number)),
				[`the votes of ${silent} are missing`]: isExactly(missing, silent),
			};
		},
	},
	"commit.abortedAlone": {
		"NODE aborts transaction NUMBER: SILENCE, and no answer tells it to commit.": (told, node, number, silence) => ({
			...aborts(told, node, numberOf(number)),
			...blames(silence, coordinatorOf(told)),
		}),
	},
	"commit.noDecisionOnDisk": {
		"NODE aborts transaction NUMBER: it has crashed, and finds no decision on its disk.": (told, node, number) => ({
			...aborts(told, node, numberOf(number)),
			"it crashed during the transaction": hasCrashed(told, node, preparesOf(told, numberOf(number))[0]?.atUs),
		}),
	},
	"commit.blocked": {
		"NODE is blocked in transaction NUMBER: it voted yes and may not decide alone, but SILENCE.": (
			told,
			node,
			number,
			silence,
		) => ({
			...speaks(told, node),
			...blames(silence, coordinatorOf(told)),
			"it voted yes": voteOf(told, node, numberOf(number))?.body.yes === true,
			"it runs and has not decided": isUp(told, node) && decisionOf(told, node, numberOf(number)) === undefined,
		}),
	},
	"commit.tooFewAcceptors": {
		"NODE cannot decide transaction NUMBER: it needs NUMBER of the NUMBER acceptors, and hears from NUMBER.": (
			told,
			node,
			number,
			needed,
			all,
			heard,
		) => {
			const round = roundOf(told, drawn(told, { name: "commit.ballot", from: node }).at(-1));
			return {
				...speaks(told, node),
				"it has not decided": decisionOf(told, node, numberOf(number)) === undefined,
				...counts("the number of acceptors", all, round.length),
				...counts("a majority", needed, majorityOf(round.length)),
				...counts("the number of answers", heard, round.filter((call) => call.replies[0]?.deliveries[0]).length),
			};
		},
	},
	"commit.votedNo": {
		"NODE aborts, although NODE commits: it voted no, and its vote was ignored.": (told, node, other) =>
			disagreementClaims(told, node, other, (number) => voteOf(told, node, number)?.body.yes === false),
	},
	"commit.voteForgotten": {
		"NODE aborts, although NODE commits: it sent its yes before saving it, and forgot it in a crash.": (
			told,
			node,
			other,
		) =>
			disagreementClaims(told, node, other, (number) => {
				const vote = voteOf(told, node, number);
				return vote?.body.yes === true && hasCrashed(told, node, vote.atUs);
			}),
	},
	"commit.noPrecommit": {
		"NODE aborts, although NODE commits: it got no precommit, and decides without the coordinator.": (
			told,
			node,
			other,
		) => ({
			...isSet(told, "commit", "protocol", "three-phase"),
			...disagreementClaims(told, node, other, (number) =>
				facts(told, transactionPrecommitted, node).every(({ body }) => body.transaction !== number),
			),
		}),
	},
	"commit.noCoordinator": {
		"Only NODE starts transactions, and it is (down|paused).": (told, node, status) => ({
			...speaks(told, node),
			"it is the coordinator": node === coordinatorOf(told),
			[`it is ${status}`]: told.truth.statusOf(node, told.atUs) === status,
		}),
	},
};
