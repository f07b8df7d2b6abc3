/** The oracles of the leaderless store, the bank's snapshots, the ticket server and the clocks. */
import { noteKept, noteWritten } from "../../../../src/os/logical-clocks/fact-names.ts";
import { readQuorumConfig } from "../../../../src/os/quorum-store/config.ts";
import { itemsDropped } from "../../../../src/os/quorum-store/fact-names.ts";
import { accountChanged, partFinished, snapshotBegun } from "../../../../src/os/snapshot/fact-names.ts";
import { ticketGiven } from "../../../../src/os/tickets/fact-names.ts";
import { clockSet } from "../../../../src/os/time-sync/fact-names.ts";
import { parseDurationUs } from "../../../../src/shared/units.ts";
import { arrivalUs, isAnswered, type TrueMessage } from "../run-truth.ts";
import {
	areSilent,
	blames,
	bodyOf,
	crashesOf,
	drawn,
	facts,
	hasCrashed,
	isLost,
	isSet,
	itemsOf,
	sent,
	settingOf,
	wasWiped,
} from "./history.ts";
import {
	type Claims,
	counts,
	isAmong,
	isDuration,
	isExactly,
	namesOf,
	numberOf,
	type Oracles,
	speaks,
	type Told,
} from "./oracle.ts";

/** The replicas that answered the coordinator of a call before it gave its own answer. */
function answerersOf(told: Told, call: TrueMessage | undefined): readonly string[] {
	if (call === undefined) return [];
	const name = call.name === "quorum.get" ? "quorum.fetch" : "quorum.store";
	const endUs = call.replies[0]?.atUs ?? told.atUs;
	return sent(told, { name, from: call.to, sinceUs: arrivalUs(call) })
		.filter((one) => one.trace === call.trace && isAnswered(one, endUs))
		.filter(({ replies: [reply] }) => reply?.body !== null && reply?.body !== false)
		.map(({ to }) => to);
}

const dropsItem = (told: Told, node: string, writer: string): Claims => ({
	...speaks(told, node),
	"it keeps the latest version only": settingOf(told, node, "quorum-store", "versions") !== "vector",
	"it dropped that writer's item": facts(told, itemsDropped, node).some(({ body }) =>
		body.items.some((item) => item.startsWith(`${writer}.`)),
	),
});

const sum = (amounts: readonly number[]): number => amounts.reduce((a, b) => a + b, 0);

/** By how much a snapshot's total exceeds the bank's opening total. */
function surplusOf(told: Told, snapshot: string): number {
	const parts = told.truth
		.facts(partFinished, Number.POSITIVE_INFINITY)
		.filter(({ body }) => body.snapshot === numberOf(snapshot));
	return sum(parts.map(({ body }) => body.balance + body.underway)) - (parts[0]?.body.total ?? 0);
}

function changedMoneyClaims(told: Told, snapshot: string, text: string): Claims {
	const [, lost = "0", receivers = ""] = /lost ([\d,]+) coins? on the way to (.+?)(?:, and |$)/.exec(text) ?? [];
	const [, restarted = "", gained = "0", sign] =
		/(?:^|, and )([^,]+?) restarted with ([\d,]+) coins? too (many|few)/.exec(text) ?? [];
	const losses = sent(told, { name: "snapshot.transfer" }).filter((one) => isLost(one, told.atUs));
	const gains = told.truth.names.flatMap((node) =>
		crashesOf(told, node).map((crashUs) => {
			const account = facts(told, accountChanged, node).findLast(({ atUs }) => atUs <= crashUs)?.body;
			return (account?.opening ?? 0) - (account?.balance ?? 0);
		}),
	);
	const gainedCoins = numberOf(gained) * (sign === "few" ? -1 : 1);
	return {
		...counts("the lost money", lost, sum(losses.map(({ body }) => Number(body)))),
		"it was on the way to these":
			receivers === "" ||
			isAmong(
				receivers,
				losses.map(({ to }) => to),
			),
		[`restarts added ${sum(gains)} coins`]: gainedCoins === sum(gains),
		"these restarted":
			restarted === "" ||
			isAmong(
				restarted,
				told.truth.names.filter((one) => hasCrashed(told, one)),
			),
		[`that explains the difference of ${surplusOf(told, snapshot)}`]:
			surplusOf(told, snapshot) === gainedCoins - numberOf(lost),
	};
}

const miscounts = (told: Told, snapshot: string, amount: string, to: string): Claims => ({
	...speaks(told, to),
	"the snapshot's total is wrong": surplusOf(told, snapshot) !== 0,
	"a transfer of that amount is drawn": drawn(told, { name: "snapshot.transfer", to }).some(
		({ body }) => body === numberOf(amount),
	),
});

const miscount = "Snapshot NUMBER (?:misses|counts) NUMBER coins?(?: twice)?:";

function skewClaims(told: Told, node: string, fast: string, skew: string, slow: string): Claims {
	const offsetUsOf = (one: string): number => {
		const write = facts(told, noteWritten, one).at(-1);
		return (write?.body.wallUs ?? 0) - (write?.atUs ?? 0);
	};
	const skewUs = offsetUsOf(fast) - offsetUsOf(slow);
	return {
		...speaks(told, node),
		"its own clock is behind": slow === node,
		[`the skew is ${skewUs} µs`]: isDuration(skew, skewUs),
	};
}

function setsClock(told: Told, node: string): Claims {
	return { ...speaks(told, node), "it has set its clock": facts(told, clockSet, node).length > 0 };
}

export const replicaOracles: Oracles = {
	"quorum.tooFewReplicas": {
		"NODE cannot (read|write) NODE: (?:only )?NUMBER replicas? answers?, and it needs NUMBER.": (
			told,
			node,
			task,
			key,
			answers,
			needed,
		) => {
			const call = drawn(told, { name: task === "read" ? "quorum.get" : "quorum.put", to: node }).at(-1);
			const config = readQuorumConfig(told.truth.settingsOf(node, "quorum-store"));
			return {
				...speaks(told, node),
				"that request is drawn": (task === "read" ? call?.body : bodyOf(call).key) === key,
				...counts("the number of answers", answers, answerersOf(told, call).length),
				...counts("the quorum", needed, task === "read" ? config.read : config.write),
			};
		},
	},
	"quorum.recovering": {
		"NODE answers no reads: it lost its disk, and must first copy its data from all other nodes.": (told, node) => ({
			...speaks(told, node),
			"its disk was wiped": wasWiped(told, node),
		}),
	},
	"quorum.noOverlap": {
		"NODE returns an old NODE: the write was confirmed by NODES, and the read is answered by NODES.": (
			told,
			node,
			key,
			writers,
			readers,
		) => {
			const [put] = drawn(told, { name: "quorum.put" });
			const get = drawn(told, { name: "quorum.get", to: node }).at(-1);
			return {
				...speaks(told, node),
				"both are about that key": get?.body === key && bodyOf(put).key === key,
				[`${answerersOf(told, put)} confirmed the write`]: isExactly(writers, answerersOf(told, put)),
				[`${answerersOf(told, get)} answered the read`]: isExactly(readers, answerersOf(told, get)),
				"they have no node in common": namesOf(writers).every((one) => !namesOf(readers).includes(one)),
			};
		},
	},
	"quorum.lastWriterWins": {
		"NODE drops NODE's item: it keeps only the write with the latest timestamp, which lacks this item.": dropsItem,
	},
	"quorum.clockAhead": {
		"NODE drops NODE's item: an earlier write has a later timestamp, because NODE's clock is ahead of NODE's.": (
			told,
			node,
			writer,
			fast,
			slow,
		) => {
			const offsetUsOf = (from: string): number => {
				const [put] = drawn(told, { name: "quorum.put", to: from });
				const store = sent(told, { name: "quorum.store", from }).find(({ trace }) => trace === put?.trace);
				const [version] = (itemsOf(store)[1] ?? []) as readonly { readonly stampUs: number }[];
				return (version?.stampUs ?? Number.NaN) - (store?.atUs ?? 0);
			};
			return { ...dropsItem(told, node, writer), "that clock is ahead": offsetUsOf(fast) > offsetUsOf(slow) };
		},
	},
	"snapshot.moneyChanged": { "Snapshot NUMBER is correct: TEXT.": changedMoneyClaims },
	"snapshot.overtaken": {
		[`${miscount} the (marker|transfer) overtakes the (?:transfer|marker) on the way to NODE.`]: (
			told,
			snapshot,
			amount,
			faster,
			to,
		) => {
			const [transfer] = drawn(told, { name: "snapshot.transfer", to });
			const marker = sent(told, { name: "snapshot.marker", from: transfer?.from ?? "", to }).find(
				({ body }) => body === numberOf(snapshot),
			);
			const [first, second] = faster === "marker" ? [transfer, marker] : [marker, transfer];
			return {
				...miscounts(told, snapshot, amount, to),
				"it was sent later and arrived earlier":
					!!first && !!second && first.index < second.index && arrivalUs(second) <= arrivalUs(first),
			};
		},
	},
	"snapshot.channelIgnored": {
		[`${miscount} NODE records only its balance, without the money in transit.`]: (told, snapshot, amount, to) => ({
			...miscounts(told, snapshot, amount, to),
			"it recorded no money in transit": facts(told, partFinished, to).every(({ body }) => body.underway === 0),
		}),
		[`${miscount} the money is in the recorded balances of both NODE and NODE.`]: (
			told,
			snapshot,
			amount,
			from,
			to,
		) => ({
			...miscounts(told, snapshot, amount, to),
			"the first sent it": drawn(told, { name: "snapshot.transfer", from, to }).length > 0,
		}),
	},
	"snapshot.messageMissing": {
		"Snapshot NUMBER cannot finish: it needs (a marker on every channel|every branch's report), but TEXT.": (
			told,
			snapshot,
			need,
			fault,
		) => {
			const start = facts(told, snapshotBegun).findLast(({ body }) => body.snapshot === numberOf(snapshot));
			const name = need.includes("marker") ? "snapshot.marker" : "snapshot.report";
			const missing = sent(told, { name, sinceUs: start?.atUs ?? 0 }).filter(
				(one) =>
					arrivalUs(one) > told.atUs &&
					[one.body, bodyOf(one).snapshot ?? numberOf(snapshot)].includes(numberOf(snapshot)),
			);
			const words = fault.split(" ");
			return {
				"that snapshot has begun": start !== undefined,
				"such a message is missing there": missing.some((one) =>
					fault.endsWith("was lost")
						? fault === `one from ${one.from} to ${one.to} was lost` && isLost(one, told.atUs)
						: words.includes(one.to) || words.includes(one.from),
				),
			};
		},
	},
	"snapshot.noStarter": {
		"Only NODE takes snapshots, and it is (down|paused).": (told, node, status) => ({
			...speaks(told, node),
			"it is the first branch": told.truth.nodesOf("snapshot")[0] === node,
			[`it is ${status}`]: told.truth.statusOf(node, told.atUs) === status,
		}),
	},
	"tickets.counterLost": {
		"NODE gives out ticket TEXT again: it keeps its counter only in memory, and lost it in a crash.": (
			told,
			node,
			ticket,
		) => {
			const [first, second] = facts(told, ticketGiven, node).filter(({ body }) => body.ticket === ticket);
			return {
				...speaks(told, node),
				...isSet(told, "ticket-server", "storage", "memory"),
				"it gave it out before and after a crash": second !== undefined && hasCrashed(told, node, first?.atUs),
			};
		},
	},
	"tickets.noServer": {
		"NODE gets no ticket: it asks only NODE, and SILENCE.": (told, node, server, silence) => ({
			...speaks(told, node),
			...blames(silence, server),
			"it asks no other": sent(told, { from: node }).every(({ to }) => to === server),
		}),
	},
	"clock.hybridAhead": {
		"NODE's hybrid clock jumps ahead: NODE's wall clock is DURATION ahead of NODE's.": skewClaims,
	},
	"clock.olderWins": {
		"NODE's newer write loses: NODE's wall clock is DURATION ahead of NODE's.": (told, node, fast, skew, slow) => {
			const idOf = (one: string): string => String(facts(told, noteWritten, one).at(-1)?.body.id);
			const kept = told.truth.facts(noteKept, Number.POSITIVE_INFINITY);
			return {
				...skewClaims(told, node, fast, skew, slow),
				"its write loses": kept.some(({ body }) => String(body.loser) === idOf(node)),
			};
		},
	},
	"clock.missed": {
		"NODE misses NODE's write: (?:a link holds the message|the message is lost, and NODE sends it only once).": (
			told,
			to,
			from,
			sender,
		) => ({
			...speaks(told, to),
			"a drawn write has that fate": drawn(told, { name: "clock.note", from, to }).some((one) =>
				sender === "" ? one.holds.length > 0 : sender === from && isLost(one, told.atUs),
			),
		}),
	},
	"time.noServer": {
		"NODE cannot set its clock: it needs the time from NODE, which is (?:down|paused|out of reach).": (
			told,
			node,
			server,
		) => ({
			...speaks(told, node),
			...areSilent(told, [server]),
			"that is the server": told.truth.nodesOf("time-sync")[0] === server,
		}),
	},
	"time.ignoresTravel": {
		"NODE sets its clock wrongly: it does not add the time that the answer was in transit.": (told, node) => ({
			...setsClock(told, node),
			...isSet(told, "time-sync", "mistake", "ignore-travel"),
		}),
	},
	"time.wrongMinimum": {
		"NODE sets its clock wrongly: it assumes that every message takes at least DURATION.": (told, node, minimum) => {
			const minimumUs = parseDurationUs(String(settingOf(told, node, "time-sync", "minDelay")));
			return {
				...setsClock(told, node),
				[`it assumes ${minimumUs} µs`]: isDuration(minimum, minimumUs),
				"a drawn message was faster": told.drawn.some((one) => arrivalUs(one) - one.atUs < minimumUs),
			};
		},
	},
	"time.unequalWays": {
		"NODE sets its clock wrongly: it assumes that both ways take equally long, which puts it DURATION off.": (
			told,
			node,
			error,
		) => {
			const [there = 0, back = 0] = told.drawn.map((one) => arrivalUs(one) - one.atUs);
			const [stampUs] = itemsOf(told.drawn.at(-1)).slice(-1);
			const serverUs = Number(stampUs) + back;
			const errorUs = Math.abs((facts(told, clockSet, node).at(-1)?.body.timeUs ?? 0) - serverUs);
			return {
				...setsClock(told, node),
				[`it is ${errorUs} µs off`]: isDuration(error, errorUs),
				"the unequal ways cause most of that": Math.abs(there - back) / 2 > 0.8 * errorUs,
			};
		},
	},
};
