/** View model for mutual exclusion: who is in the critical section, who waits for whose consent, and messages per entry. Pure. */
import { consentChanged, entryWanted, type Consent as StatedConsent, sectionEntered, sectionLeft } from "../../../os/mutual-exclusion/fact-names.ts";
import { entriesOf, latestByNode, type Member, membersOf } from "../parts/members.ts";
import { byNode, fieldOf, numberIn, type TypedEntry, textIn, textsIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const mutexFacts: readonly string[] = [entryWanted, sectionEntered, sectionLeft, consentChanged];

const knownConsents: readonly StatedConsent[] = ["given", "refused", "asked-back", "given-back"];
/** `none`: no reply to the current request yet. */
export type Consent = StatedConsent | "none";

/** A member whose consent a request needs. */
export interface AskedMember {
	readonly name: string;
	readonly consent: Consent;
	/** Index of the source event, or -1. */
	readonly index: number;
}

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

export interface Contender extends Member {
	readonly state: "outside" | "waiting" | "inside";
	/** Simulation time at which the member entered `state`. */
	readonly sinceUs: number;
	/** Members whose consent the latest request needs. Empty for token algorithms. */
	readonly asks: readonly AskedMember[];
	readonly entries: number;
	readonly lastMessages: number;
	readonly messagesInAll: number;
	/** Index of the event that published `state`, or -1. */
	readonly index: number;
	/** Indexes of the latest request, entry and exit events. */
	readonly indexes: readonly number[];
}

/** In plan order. */
export function contendersOf(props: ModelInput): readonly Contender[] {
	const requests = latestByNode(entriesOf(props, entryWanted));
	const entered = latestByNode(entriesOf(props, sectionEntered));
	const left = latestByNode(entriesOf(props, sectionLeft));
	const repliesByNode = byNode(entriesOf(props, consentChanged));
	return membersOf(props, "mutual-exclusion").map((member): Contender => {
		const [request, lastEntry, lastExit] = [requests.get(member.node), entered.get(member.node), left.get(member.node)];
		const latest = [request, lastEntry, lastExit].flatMap((entry) => entry ?? []).sort((a, b) => b.index - a.index)[0];
		return {
			...member,
			state: latest === undefined || latest === lastExit ? "outside" : latest === lastEntry ? "inside" : "waiting",
			sinceUs: latest?.atUs ?? 0,
			asks: readVoters(request, repliesByNode.get(member.node) ?? []),
			entries: numberIn(lastExit?.value, "entries"),
			lastMessages: numberIn(lastExit?.value, "messages"),
			messagesInAll: numberIn(lastExit?.value, "messagesInAll"),
			index: latest?.index ?? -1,
			indexes: [request, lastEntry, lastExit].flatMap((entry) => entry?.index ?? []),
		};
	});
}

/** The members asked by the latest request, with their replies. Replies to earlier requests are ignored. */
function readVoters(requestFact: TypedEntry<typeof entryWanted> | undefined, replies: readonly TypedEntry<typeof consentChanged>[]): readonly AskedMember[] {
	const request = numberIn(requestFact?.value, "request");
	const replyByName = new Map(replies.filter(({ value }) => numberIn(value, "request") === request).map((entry) => [entry.key, entry]));
	return textsIn(requestFact?.value, "asks").map((name): AskedMember => {
		const entry = replyByName.get(name);
		const text = textIn(entry?.value, "consent");
		return { name, consent: knownConsents.find((consent) => consent === text) ?? "none", index: entry?.index ?? -1 };
	});
}

/** Strips the prefix up to the last dash if all names share it: `node-1` becomes `1`. */
export function shortName(name: string, names: readonly string[]): string {
	const prefix = name.slice(0, name.lastIndexOf("-") + 1);
	return prefix !== "" && names.every((other) => other.startsWith(prefix)) ? name.slice(prefix.length) : name;
}

export interface Cost {
	readonly algorithm: string;
	readonly entries: number;
	/** Null until a member has left the critical section. */
	readonly meanMessages: number | null;
	/** Null if theory gives no bound. */
	readonly expected: readonly [least: number, most: number] | null;
	/** Indexes of the events that published the counts. */
	readonly indexes: readonly number[];
}

export function costOf(props: ModelInput, contenders: readonly Contender[]): Cost {
	const lastExit = entriesOf(props, sectionLeft).at(-1)?.value;
	const most = fieldOf(lastExit, "most");
	const entries = contenders.reduce((sum, contender) => sum + contender.entries, 0);
	const messages = contenders.reduce((sum, contender) => sum + contender.messagesInAll, 0);
	const algorithm = textIn(lastExit, "algorithm") || textIn(entriesOf(props, entryWanted).at(-1)?.value, "algorithm");
	return {
		algorithm,
		entries,
		meanMessages: entries === 0 ? null : messages / entries,
		expected: typeof most === "number" ? [numberIn(lastExit, "least"), most] : null,
		indexes: entriesOf(props, sectionLeft).map(({ index }) => index),
	};
}

/** Waiting members, longest wait first. */
export function queueOf(contenders: readonly Contender[]): readonly Contender[] {
	return contenders.filter(({ state, isAlive }) => state === "waiting" && isAlive).sort((a, b) => a.sinceUs - b.sinceUs || a.node - b.node);
}
