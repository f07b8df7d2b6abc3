/** The oracles of mutual exclusion and of deadlock detection. */
import { deadlockFound, resourceHeld, resourceWanted } from "../../../../src/os/deadlock/fact-names.ts";
import {
	consentChanged,
	entryWanted,
	sectionEntered,
	sectionLeft,
} from "../../../../src/os/mutual-exclusion/fact-names.ts";
import { arrivalUs } from "../run-truth.ts";
import { arrived, blames, currentFact, facts, isLost, isSet, isUp, sent } from "./history.ts";
import { type Claims, counts, type Oracles, speaks, type Told } from "./oracle.ts";

const mutex = "mutual-exclusion";

/** "a waits for b, b for c, and c for a" as pairs. */
const waitsIn = (text: string): readonly (readonly [string, string])[] =>
	[...text.matchAll(/([\w-]+) (?:waits )?for ([\w-]+)/g)].map(([, from = "", to = ""]) => [from, to]);

function cycleClaims(count: string, text: string, waitsFor: (from: string, to: string) => boolean): Claims {
	const waits = waitsIn(text);
	return {
		...counts("the length of the cycle", count, waits.length),
		"it is a cycle": waits.every(([, to], at) => to === waits[(at + 1) % waits.length]?.[0]),
		...Object.fromEntries(waits.map(([from, to]) => [`${from} waits for ${to}`, waitsFor(from, to)])),
	};
}

/** The keeper and the holder of the lock that a node waits for. */
function wantedLock(told: Told, node: string): { keeper?: string | undefined; holder?: string | undefined } {
	const members = told.truth.nodesOf("deadlock");
	const resource = currentFact(told, resourceWanted, node)?.body.resource ?? null;
	if (resource === null) return {};
	const holder = facts(told, resourceHeld).findLast(({ body }) => body.resource === resource)?.body.holder;
	return { keeper: members[resource], holder: members[holder ?? -1] };
}

/** The nodes behind which a node waits, directly or through others. */
function waitedFor(node: string, next: (waiter: string) => readonly (string | undefined)[]): ReadonlySet<string> {
	const reached = new Set(next(node).filter((one) => one !== undefined));
	for (const waiter of reached) for (const one of next(waiter)) if (one !== undefined) reached.add(one);
	return reached;
}

/** The node's request, unless it has entered since. */
function openRequest(told: Told, node: string) {
	const wanted = currentFact(told, entryWanted, node);
	return wanted && wanted.index > (currentFact(told, sectionEntered, node)?.index ?? -1) ? wanted : undefined;
}

/** The nodes whose permission a node has asked for and lacks. */
function lackedBy(told: Told, node: string): readonly string[] {
	const request = openRequest(told, node);
	const consents = facts(told, consentChanged, node).filter(({ index }) => index > (request?.index ?? 0));
	const isGiven = (voter: string): boolean =>
		consents.findLast(({ body }) => body.key === voter)?.body.consent === "given";
	return (request?.body.asks ?? []).filter((voter) => !isGiven(voter));
}

/** The node to which a coordinator or voter last granted entry. */
const granteeOf = (told: Told, voter: string): string | undefined =>
	sent(told, { name: "mutex.grant", from: voter }).at(-1)?.to;

const tokenPassOf = (told: Told) => sent(told, { name: "mutex.token" }).at(-1);

function overlapClaims(told: Told, node: string, other: string): Claims {
	const entries = facts(told, sectionEntered, node);
	const wasInside = (index: number): boolean =>
		[...facts(told, sectionEntered, other), ...facts(told, sectionLeft, other)]
			.filter((fact) => fact.index < index)
			.sort((a, b) => a.index - b.index)
			.at(-1)?.fields.name === sectionEntered;
	return { ...speaks(told, node), "both were inside": entries.some(({ index }) => wasInside(index)) };
}

const permissionAlgorithms: { readonly [need: string]: string } = {
	"coordinator's permission": "central",
	"everyone's permission": "ricart-agrawala",
	"every vote of its quorum": "maekawa",
};

export const lockOracles: Oracles = {
	"group.recovering": {
		"NODE is recovering from a fault: it must hear from every node first, but SILENCE.": (told, node, silence) => {
			const service = told.truth.nodesOf(mutex).includes(node) ? mutex : "deadlock";
			const state = told.truth.inspect<{ readonly recoveryWaitsFor?: readonly string[] }>(node, service, told.atUs);
			const awaited = state?.recoveryWaitsFor ?? [];
			return {
				...speaks(told, node),
				[`it waits for ${awaited}`]: awaited.some((one) => silence.split(" ").includes(one)),
			};
		},
	},
	"deadlock.keeperSilent": {
		"NODE needs a lock from NODE, but SILENCE.": (told, node, keeper, silence) => ({
			...speaks(told, node),
			...blames(silence, keeper),
			[`it waits for the lock of ${wantedLock(told, node).keeper}`]: wantedLock(told, node).keeper === keeper,
		}),
	},
	"deadlock.holderSilent": {
		"NODE needs a lock that NODE holds, but SILENCE.": (told, node, holder, silence) => ({
			...speaks(told, node),
			...blames(silence, holder),
			[`it waits for a lock of ${wantedLock(told, node).holder}`]: wantedLock(told, node).holder === holder,
		}),
	},
	"deadlock.cycle": {
		"NUMBER nodes are deadlocked: TEXT.": (told, count, text) =>
			cycleClaims(count, text, (from, to) => wantedLock(told, from).holder === to),
	},
	"deadlock.falseAlarm": {
		"NODE reports a deadlock by mistake: it has waited a long time, but it is in no cycle.": (told, node) => {
			const report = told.truth
				.facts(deadlockFound, Number.POSITIVE_INFINITY)
				.find((one) => one.node === node && one.atUs >= told.atUs - 1);
			const before = { ...told, atUs: (report?.atUs ?? told.atUs) - 1 };
			return {
				...speaks(told, node),
				...isSet(told, "deadlock", "detector", "timeout"),
				"it reports a deadlock": report !== undefined,
				"it is in no cycle": !waitedFor(node, (one) => [wantedLock(before, one).holder]).has(node),
			};
		},
	},
	"mutex.permissionMissing": {
		"NODE needs TEXT, but SILENCE.": (told, node, need, silence) => ({
			...speaks(told, node),
			...isSet(told, mutex, "algorithm", permissionAlgorithms[need]),
			"it runs": isUp(told, node),
			[`it lacks that of ${lackedBy(told, node)}`]: lackedBy(told, node).some(
				(voter) => voter !== node && silence.split(" ").includes(voter),
			),
		}),
	},
	"mutex.holderSilent": {
		"NODE needs a permission that NODE still has, but SILENCE.": (told, node, holder, silence) => ({
			...speaks(told, node),
			...blames(silence, holder),
			"it waits": openRequest(told, node) !== undefined,
			"it lacks a permission that was last granted there": [node, ...lackedBy(told, node)].some(
				(voter) => voter === holder || granteeOf(told, voter) === holder,
			),
		}),
	},
	"mutex.cycle": {
		"NUMBER nodes are deadlocked: TEXT.": (told, count, text) =>
			cycleClaims(count, text, (from, to) => {
				const asked = openRequest(told, to)?.body.asks ?? [];
				const held = [to, ...asked].filter((voter) => !lackedBy(told, to).includes(voter));
				// A node's own vote needs no message, so the log does not show who has it.
				return [from, ...lackedBy(told, from)].some((voter) => held.includes(voter));
			}),
	},
	"mutex.tokenLost": {
		"NODE needs the token, but it was lost on its way from NODE to NODE.": (told, node, from, to) => {
			const pass = tokenPassOf(told);
			return {
				...speaks(told, node),
				"it waits": openRequest(told, node) !== undefined,
				"the last pass was lost there": pass?.from === from && pass.to === to && isLost(pass, told.atUs),
			};
		},
	},
	"mutex.tokenStuck": {
		"NODE needs the token, but it was last sent to NODE, and SILENCE.": (told, node, to, silence) => ({
			...speaks(told, node),
			...blames(silence, to),
			"it waits": openRequest(told, node) !== undefined,
			"the last pass went there": tokenPassOf(told)?.to === to,
		}),
	},
	"mutex.twoTokens": {
		"NODE enters while NODE is inside: each of them has a token.": (told, node, other) => ({
			...overlapClaims(told, node, other),
			...isSet(told, mutex, "algorithm", "token-ring"),
		}),
	},
	"mutex.splitQuorums": {
		"NODE enters while NODE is inside: their quorums have no node in common.": (told, node, other) => {
			const quorumOf = (one: string) => [one, ...(currentFact(told, entryWanted, one)?.body.asks ?? [])];
			return {
				...overlapClaims(told, node, other),
				"the quorums are disjoint": quorumOf(node).every((voter) => !quorumOf(other).includes(voter)),
			};
		},
	},
	"mutex.notDeferred": {
		"NODE enters while NODE is inside: each gave the other its permission, and neither made the other wait.": (
			told,
			node,
			other,
		) => {
			const hasPermission = (to: string, from: string): boolean =>
				arrived(told, { name: "mutex.reply", from, to }).some(
					(reply) => arrivalUs(reply) >= (currentFact(told, entryWanted, to)?.atUs ?? 0),
				);
			return {
				...overlapClaims(told, node, other),
				"each has the other's permission": hasPermission(node, other) && hasPermission(other, node),
			};
		},
	},
};
