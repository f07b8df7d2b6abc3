/** The oracles of the active and the standby server. */

import { readPairConfig } from "../../../../src/os/pair/config.ts";
import { recordWritten, roleChanged } from "../../../../src/os/pair/fact-names.ts";
import { arrivalUs, isAnswered } from "../run-truth.ts";
import { clocksDiffer, clocksDifferPattern, takesToArrive } from "./clocks.ts";
import {
	arrived,
	blames,
	bodyOf,
	canAnswer,
	currentFact,
	drawn,
	facts,
	hasCrashed,
	isLost,
	isSet,
	isUp,
	majorityOf,
	roundOf,
	sent,
	wasWiped,
} from "./history.ts";
import { type Claims, counts, isDuration, numberOf, type Oracles, speaks, type Told } from "./oracle.ts";

const peerOf = ({ truth, node }: Told): string => truth.nodesOf("pair").find((other) => other !== node) ?? "";
const databaseOf = ({ truth }: Told): string => truth.nodesOf("pair-database")[0] ?? "";

function hasRole(told: Told, node: string, role: string): Claims {
	const actual = isUp(told, node) ? currentFact(told, roleChanged, node)?.body.role : "stopped";
	return { ...speaks(told, node), [`it is ${role}, not ${actual}`]: actual === role };
}

const takesOver = (told: Told, node: string, peer = peerOf(told)): Claims => ({
	...speaks(told, node),
	"it runs, and is not active": isUp(told, node) && currentFact(told, roleChanged, node)?.body.role !== "active",
	[`its peer is ${peerOf(told)}`]: peer === peerOf(told),
});

/** That the node has not been given what it asks for. */
function isDenied(told: Told, name: string, clause: string): Claims {
	const call = drawn(told, { name, from: told.node }).at(-1);
	const hasAnswer = call !== undefined && isAnswered(call, told.atUs);
	return {
		...takesOver(told, told.node),
		...blames(clause, call?.to),
		"the clause fits the answer": hasAnswer === clause.endsWith("refuses"),
		"it was not granted": !hasAnswer || !call.replies[0]?.body || bodyOf(call.replies[0]).kind === "fenced",
	};
}

const isSwitchedOff = (told: Told): boolean =>
	sent(told, {
		name: "pair.switchOff",
		from: told.node,
		sinceUs: told.drawn.findLast(({ name, call }) => name === "pair.switchOff" && call === null)?.atUs ?? 0,
	})
		.flatMap(({ replies }) => replies)
		.some((reply) => reply.body === true && arrivalUs(reply) <= told.atUs);

function silenceUsOf(told: Told): number {
	const last = arrived(told, { name: "pair.heartbeat", from: peerOf(told), to: told.node }).at(-1);
	return told.atUs - (last === undefined ? 0 : arrivalUs(last));
}

/** Two drawn writes by different servers that the database accepted, in the order of their arrival. */
function rivalWrites(told: Told) {
	const writes = drawn(told, { name: "pair.write" }).toSorted((a, b) => arrivalUs(a) - arrivalUs(b));
	const accepted = writes.filter(({ replies }) => bodyOf(replies[0]).kind === "written");
	return new Set(accepted.map(({ from }) => from)).size === 2 ? accepted : [];
}

const tokensOf = (told: Told): string => String(rivalWrites(told).map((write) => bodyOf(write).token));

const tookOver = (told: Told, node: string, sinceUs: number): boolean =>
	facts(told, roleChanged, node).some(({ atUs, body }) => atUs >= sinceUs && body.role === "active");

const drawnHeartbeat = (told: Told) => drawn(told, { name: "pair.heartbeat", to: told.node }).at(-1);

const ignoresPeer = (told: Told, node: string, peer: string): Claims => ({
	...speaks(told, node),
	...isSet(told, "pair", "clock", "time-of-day"),
	"the heartbeat is its peer's": drawnHeartbeat(told)?.from === peer,
	"it took over after the drawn heartbeat": tookOver(told, node, drawnHeartbeat(told)?.atUs ?? told.atUs),
});

export const pairOracles: Oracles = {
	"pair.overwritten": {
		"TEXT overwrites an order: two orders were both given NODE(, and it ignores fencing tokens)?.": (
			told,
			_,
			key,
			isIgnored,
		) => ({
			"that record replaced another order": facts(told, recordWritten, told.node).some(
				({ body }) => body.key === key && body.was !== null && body.was.order !== body.order,
			),
			"both writes are drawn":
				rivalWrites(told).filter((write) => `record-${bodyOf(write).number}` === key).length === 2,
			...(isIgnored !== "" && isSet(told, "pair-database", "tokens", "ignored")),
		}),
	},
	"pair.twoWriters": {
		"TEXT accepts both writers: both have token NUMBER.": (told, _, token) => ({
			[`their tokens are ${tokensOf(told)}`]: tokensOf(told) === `${token},${token}`,
		}),
		"TEXT accepts both writers: it ignores that token NUMBER is older than token NUMBER.": (told, _, older, newer) => ({
			[`their tokens are ${tokensOf(told)}`]: tokensOf(told) === `${newer},${older}`,
			"it is older": numberOf(older) < numberOf(newer),
		}),
	},
	"pair.bothActive": {
		"Both servers are active, and NODE's heartbeats do not reach NODE.": (told, from, to) => ({
			"both are active": [from, to].every((one) => currentFact(told, roleChanged, one)?.body.role === "active"),
			"no heartbeat can travel": !told.truth.hasRoute({ from, to }, told.atUs),
		}),
	},
	"pair.heartbeatsIgnored": {
		[`NODE took over by mistake: ${clocksDifferPattern}, so NODE's heartbeats were ignored.`]: (
			told,
			node,
			...parts
		) => ({
			...clocksDiffer(told, drawnHeartbeat(told), parts),
			...ignoresPeer(told, node, parts[4] ?? ""),
		}),
		"NODE took over by mistake: it ignored NODE's heartbeats, because they take DURATION to arrive.": (
			told,
			node,
			peer,
			duration,
		) => ({ ...ignoresPeer(told, node, peer), ...takesToArrive(drawnHeartbeat(told), duration) }),
	},
	"pair.stillOn": {
		"Both servers are active: the request to cut NODE's power was lost, and NODE took over anyway.": (
			told,
			old,
			other,
		) => ({
			"both are active": [old, other].every((one) => currentFact(told, roleChanged, one)?.body.role === "active"),
			"the other asked for it": drawn(told, { name: "pair.switchOff", from: other }).length > 0,
			"the request is lost": drawn(told, { name: "bmc.cutPower" }).some((cut) => isLost(cut, told.atUs)),
		}),
	},
	"pair.wasPaused": {
		"NODE was paused, and did not notice that NODE took over.": (told, node, other) => ({
			...speaks(told, node),
			"the other took over after the pause began": told.truth
				.events("nodePaused")
				.some((pause) => pause.node === node && tookOver(told, other, pause.atUs)),
		}),
	},
	"pair.lateWrite": {
		"NODE's write arrives late: a link held it for DURATION, and NODE took over.": (told, node, duration, other) => {
			const held = drawn(told, { name: "pair.write", from: node }).find(({ holds }) => holds.length > 0);
			// The log has no event for the release, so this includes the short rest of the way.
			const heldUs = held === undefined ? 0 : arrivalUs(held) - held.atUs;
			return {
				...speaks(told, node),
				[`it took ${heldUs} µs`]: isDuration(duration, heldUs),
				"the other took over meanwhile": held !== undefined && tookOver(told, other, held.atUs),
			};
		},
	},
	"pair.votedTwice": {
		"NODE votes twice in term NUMBER: it forgot its first vote when it crashed.": (told, node, term) => {
			const grants = sent(told, { name: "pair.vote", to: node }).filter(
				({ body, replies }) => body === numberOf(term) && bodyOf(replies[0]).granted === true,
			);
			return {
				...speaks(told, node),
				"it voted for two candidates": new Set(grants.map(({ from }) => from)).size > 1,
				"it crashed after its first vote": hasCrashed(told, node, grants[0]?.atUs),
			};
		},
	},
	"pair.wiped": {
		"NODE has lost confirmed orders: its disk was wiped, and there is no other copy.": (told, node) => ({
			...speaks(told, node),
			"it is the only database, and was wiped":
				String(told.truth.nodesOf("pair-database")) === node && wasWiped(told, node),
		}),
	},
	"pair.heartbeatsArrive": {
		"NODE stays standby, because NODE's heartbeats still arrive.": (told, node, peer) => ({
			...hasRole(told, node, "standby"),
			"its peer can reach it": isUp(told, peer) && told.truth.hasRoute({ from: peer, to: node }, told.atUs),
			"one arrived within its timeout":
				silenceUsOf(told) < readPairConfig(told.truth.settingsOf(node, "pair")).timeoutUs,
		}),
	},
	"pair.awaitsTimeout": {
		"NODE has not taken over yet: NODE's heartbeats have stopped, but it first waits for its timeout.": (
			told,
			node,
			peer,
		) => ({
			...hasRole(told, node, "standby"),
			"no heartbeat can arrive": !canAnswer(told, { from: node, to: peer }),
		}),
	},
	"pair.drains": {
		"NODE cannot take over yet: it first waits for any last writes of NODE to arrive.": (told, node, peer) => ({
			...takesOver(told, node, peer),
			"its peer is switched off": isSwitchedOff(told),
		}),
	},
	"pair.notSwitchedOff": {
		"NODE cannot take over: it has no confirmation that NODE is switched off.": (told, node, peer) => ({
			...takesOver(told, node, peer),
			"it has no confirmation": !isSwitchedOff(told),
		}),
	},
	"pair.tooFewVotes": {
		"NODE cannot take over: it has NUMBER votes? and needs NUMBER.": (told, node, votes, quorum) => {
			const round = roundOf(told, drawn(told, { name: "pair.vote", from: node }).at(-1));
			const grants = round.filter(
				({ to, replies: [reply] }) => to !== node && reply?.deliveries[0] && bodyOf(reply).granted === true,
			);
			const voters = [...told.truth.nodesOf("pair"), ...told.truth.nodesOf("pair-witness")];
			return {
				...takesOver(told, node),
				"its requests for votes are drawn": round.length > 0,
				...counts("its number of votes", votes, 1 + grants.length),
				...counts("a majority", quorum, majorityOf(voters.length)),
			};
		},
	},
	"pair.noLease": {
		"NODE cannot take over: it needs the lease, and TEXT.": (told, _, clause) => isDenied(told, "pair.lease", clause),
	},
	"pair.cannotOpen": {
		"NODE cannot take over: it must open the database, and TEXT.": (told, _, clause) =>
			isDenied(told, "pair.open", clause),
	},
	"pair.activeOutOfReach": {
		"NODE is the active server, but NODE cannot reach NODE.": (told, node) => hasRole(told, node, "active"),
	},
	"pair.noDatabase": {
		"NODE cannot confirm the order: it is cut off from the database.": (told, node) => ({
			...speaks(told, node),
			"it is cut off": told.truth.isCutOff([node, databaseOf(told)], told.atUs),
		}),
		"NODE cannot confirm the order: the database is (down|paused).": (told, node, status) => ({
			...speaks(told, node),
			[`it is ${status}`]: told.truth.statusOf(databaseOf(told), told.atUs) === status,
		}),
	},
	"pair.noneRunning": {
		"NODE gets no answer, because neither server is running.": (told, node) => ({
			...speaks(told, node),
			"neither runs": told.truth.nodesOf("pair").every((server) => !isUp(told, server)),
		}),
	},
};
