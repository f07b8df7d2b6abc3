/**
 * View model for mutual exclusion: who is in the critical section, who waits for whose consent, and messages per entry.
 * Pure.
 */

import {
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
	type TypedEntry,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import {
	consentChanged,
	entryWanted,
	type Consent as StatedConsent,
	sectionEntered,
	sectionLeft,
} from "../fact-names.ts";

export const mutexFacts: readonly string[] = [entryWanted, sectionEntered, sectionLeft, consentChanged];

/** `none`: no reply to the current request yet. */
export type Consent = StatedConsent | "none";

/** A member whose consent a request needs. */
export interface Voter {
	readonly name: string;
	readonly consent: Consent;
	/** Index of the source event, or -1. */
	readonly eventIndex: number;
}

/** A recalled vote counts until it is returned. */
export const hasAgreed = ({ consent }: Voter): boolean => consent === "given" || consent === "asked-back";

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

export interface Contender extends Member {
	readonly state: "outside" | "waiting" | "inside";
	/** Simulation time at which the member entered `state`. */
	readonly sinceUs: number;
	/** Members whose consent the latest request needs. Empty for token algorithms. */
	readonly voters: readonly Voter[];
	readonly entryCount: number;
	readonly lastMessages: number;
	readonly totalMessages: number;
	/** Index of the event that published `state`, or -1. */
	readonly eventIndex: number;
}

/** In plan order. A crash takes a member out of the queue and of the critical section. */
export function readContenders(props: ModelInput): readonly Contender[] {
	const requests = latestByNode(selectMemoryFacts(props, entryWanted));
	const entered = latestByNode(selectMemoryFacts(props, sectionEntered));
	const left = latestByNode(selectFacts(props, sectionLeft));
	const repliesByNode = Map.groupBy(selectFacts(props, consentChanged), ({ node }) => node);
	return listMembers(props, "mutual-exclusion").map((member): Contender => {
		const request = requests.get(member.node);
		const lastEntry = entered.get(member.node);
		const lastExit = left.get(member.node);
		const latest = [request, lastEntry, lastExit].flatMap((entry) => entry ?? []).sort((a, b) => b.index - a.index)[0];
		return {
			...member,
			state: latest === undefined || latest === lastExit ? "outside" : latest === lastEntry ? "inside" : "waiting",
			sinceUs: latest?.atUs ?? 0,
			voters: request === undefined ? [] : readVoters(request, repliesByNode.get(member.node) ?? []),
			entryCount: lastExit?.value.entries ?? 0,
			lastMessages: lastExit?.value.messages ?? 0,
			totalMessages: lastExit?.value.messagesInAll ?? 0,
			eventIndex: latest?.index ?? -1,
		};
	});
}

/** The members asked by the latest request, with their replies. Replies to earlier requests are ignored. */
function readVoters(
	{ value: { request, asks }, index: requestIndex }: TypedEntry<typeof entryWanted>,
	replies: readonly TypedEntry<typeof consentChanged>[],
): readonly Voter[] {
	const replyByName = new Map(
		replies
			.filter(({ value, index }) => value.request === request && index > requestIndex)
			.map((entry) => [entry.key, entry]),
	);
	return asks.map((name): Voter => {
		const reply = replyByName.get(name);
		return { name, consent: reply?.value.consent ?? "none", eventIndex: reply?.index ?? -1 };
	});
}

export interface MessageCost {
	readonly algorithm: string;
	readonly entryCount: number;
	/** Null until a member has left the critical section. */
	readonly meanMessages: number | null;
	/** Null if theory gives no bound. */
	readonly expectedMessages: readonly [least: number, most: number] | null;
	/** Indexes of the events that published the counts. */
	readonly eventIndexes: readonly number[];
}

export function computeMessageCost(props: ModelInput, contenders: readonly Contender[]): MessageCost {
	const lastExit = selectFacts(props, sectionLeft).at(-1)?.value;
	const entryCount = contenders.reduce((sum, contender) => sum + contender.entryCount, 0);
	const messages = contenders.reduce((sum, contender) => sum + contender.totalMessages, 0);
	return {
		algorithm: (lastExit ?? selectFacts(props, entryWanted).at(-1)?.value)?.algorithm ?? "",
		entryCount,
		meanMessages: entryCount === 0 ? null : messages / entryCount,
		expectedMessages: lastExit === undefined || lastExit.most === null ? null : [lastExit.least, lastExit.most],
		eventIndexes: selectFacts(props, sectionLeft).map(({ index }) => index),
	};
}

/** Waiting members, longest wait first. */
export function waitingQueue(contenders: readonly Contender[]): readonly Contender[] {
	return contenders
		.filter(({ state, isAlive }) => state === "waiting" && isAlive)
		.sort((a, b) => a.sinceUs - b.sinceUs || a.node - b.node);
}

/** Names of the crashed members whose reply a waiting member still needs. */
export function listMissingVoters(contenders: readonly Contender[]): readonly string[] {
	const awaited = waitingQueue(contenders).flatMap(({ voters }) => voters.filter(({ consent }) => consent === "none"));
	const awaitedNames = new Set(awaited.map(({ name }) => name));
	return contenders.filter(({ name, isAlive }) => !isAlive && awaitedNames.has(name)).map(({ name }) => name);
}
