/** Reduces the messages of a request to the few that a lecturer would draw. Pure. */

import { oneLine } from "../../shared/events/preview.ts";
import { describeReplyFields, hasFields } from "../../shared/events/program-messages.ts";
import type { NodeNoun } from "../../shared/plan/node-noun.ts";
import type { LoggedMessage, StoryLog } from "../../shared/story/story-log.ts";
import type { MessageWords } from "../../shared/story/storyteller.ts";

/** The log and the words of a story, as of its time. */
export interface Stage {
	readonly log: StoryLog;
	/** Messages that are sent later are left out. */
	readonly sentByUs: number;
	/** The time of the drawing. */
	readonly atUs: number;
	/** Null for a bare acknowledgement. */
	wordsOf(message: LoggedMessage): MessageWords | null;
	/** These nodes give a reason, so an arrow to one of them stands for its equals. */
	readonly speakers: readonly string[];
	readonly nodeNoun: NodeNoun;
	/** Who asked, and when the request failed; null if it has not. */
	readonly failure: { readonly asker: string | null; readonly atUs: number } | null;
}

/** What became of a message, and of its answer. `passedOn`: its answer is drawn later, with a number of its own. */
export type Outcome =
	| "down"
	| "off"
	| "partition"
	| "unreachable"
	| "lost"
	| "held"
	| "paused"
	| "inTransit"
	| "crashed"
	| "unanswered"
	| "answerLost"
	| "answered"
	| "passedOn"
	| "arrived";

/** A message with its direct reply, which stands for all that are equal to it. */
export interface Exchange {
	readonly message: LoggedMessage;
	readonly reply: LoggedMessage | null;
	readonly outcome: Outcome;
	/** The reply arrived after the caller had given up. */
	readonly isLate: boolean;
	/** Of all the messages that it stands for, its own first. */
	readonly receivers: readonly string[];
	readonly count: number;
}

/** More simultaneous messages are drawn as one arrow for each outcome. */
const fanOutMax = 4;
const valueCharsMax = 12;
/** Bounds the work for a request that keeps many nodes busy for long. */
const messagesMax = 2_000;

const untroubled: ReadonlySet<Outcome> = new Set(["inTransit", "answered", "passedOn", "arrived"]);
export const isTroubled = ({ outcome }: Exchange): boolean => !untroubled.has(outcome);

/**
 * "vote reply" for `raft.voteReply`, "read_ok 5" for a program's message with that value, and "vote_ok, granted: false"
 * for a reply that may be a refusal.
 */
export function defaultWords({ name, isReply, body }: LoggedMessage): MessageWords {
	if (!name.includes(".")) {
		const fields = body();
		if (name.endsWith("_ok") && hasFields(fields) && Object.values(fields).includes(false))
			return { label: `${name}, ${describeReplyFields(fields, String)[0]}`, isRefusal: false };
		const value = hasFields(fields) ? fields[name === "error" ? "code" : "value"] : undefined;
		const isShown = typeof value === "number" || typeof value === "string";
		return { label: isShown ? `${name} ${oneLine(String(value), valueCharsMax)}` : name, isRefusal: name === "error" };
	}
	const label = name.slice(name.indexOf(".") + 1).replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
	return { label: isReply ? "answer" : label };
}

export const labelOf = (message: LoggedMessage, stage: Stage): string =>
	(stage.wordsOf(message) ?? defaultWords(message)).label;

export const isRefusal = (message: LoggedMessage | null, stage: Stage): boolean =>
	message !== null && stage.wordsOf(message)?.isRefusal === true;

export const isRoutine = ({ message }: Exchange, stage: Stage): boolean => stage.wordsOf(message)?.isRoutine === true;

export function fateOf(message: LoggedMessage, { log, atUs }: Stage): LoggedMessage["fate"] {
	if (message.endUs !== null && message.endUs <= atUs) return message.fate;
	return log.obstacleOf(message, atUs) === "clogged" ? "held" : "inTransit";
}

function deliveryOutcome(message: LoggedMessage, stage: Stage): Outcome | null {
	const fate = fateOf(message, stage);
	if (fate === "delivered") return null;
	if (fate === "inTransit") return stage.log.stopOf(message.to, stage.atUs) === "paused" ? "paused" : "inTransit";
	if (fate === "held") return "held";
	if (message.loss === "nodeDown")
		return stage.log.stopOf(message.to, message.endUs ?? stage.atUs) === "off" ? "off" : "down";
	if (message.loss === "partition") return "partition";
	return message.loss === "cut" || message.loss === "noRoute" ? "unreachable" : "lost";
}

function outcomeOf(message: LoggedMessage, reply: LoggedMessage | null, stage: Stage): Outcome {
	const undelivered = deliveryOutcome(message, stage);
	if (undelivered !== null) return undelivered;
	if (reply !== null) return fateOf(reply, stage) === "lost" ? "answerLost" : "answered";
	if (!message.expectsReply) return "arrived";
	if (message.reply !== null && message.reply.atUs <= stage.sentByUs) return "passedOn";
	const stop = stage.log.stopOf(message.to, stage.atUs);
	return stop === null ? "unanswered" : stop === "paused" ? "paused" : "crashed";
}

/** A caller has given up once its own request has failed, or once it has reported an error to its own caller. */
function isAnsweredLate(call: LoggedMessage, listed: readonly LoggedMessage[], stage: Stage): boolean {
	const arrivedUs = call.reply?.endUs ?? null;
	if (arrivedUs === null) return false;
	const { failure } = stage;
	if (failure?.asker === call.from && failure.atUs < arrivedUs) return true;
	const refusals = listed.flatMap(({ to, reply }) => (to === call.from && isRefusal(reply, stage) && reply) || []);
	return refusals.some(({ index, atUs }) => index > call.index && atUs < arrivedUs);
}

/** Joins those with the same key. One whose receiver gives a reason stands for the others, and otherwise the first. */
function joinBy(exchanges: readonly Exchange[], stage: Stage, keyOf: (exchange: Exchange) => unknown): Exchange[] {
	return [...Map.groupBy(exchanges, keyOf).values()].map((group) => {
		const chosen = group.find(({ message }) => stage.speakers.includes(message.to)) ?? (group[0] as Exchange);
		const receivers = new Set([chosen, ...group].flatMap((exchange) => exchange.receivers));
		return { ...chosen, receivers: [...receivers], count: group.reduce((sum, { count }) => sum + count, 0) };
	});
}

/** What an exchange has in common with its equals to other receivers. */
function kindOf({ message, reply, outcome, isLate }: Exchange, stage: Stage): string {
	const answer = reply === null ? "" : labelOf(reply, stage);
	return JSON.stringify([message.from, message.isReply, labelOf(message, stage), outcome, isLate, answer]);
}

const bySending = (a: Exchange, b: Exchange): number => a.message.index - b.message.index;

/**
 * Many protocols answer with a message of another name, such as a vote, which the log does not mark as a reply.
 * @param next what the receiver sent later
 */
function answerAmong(
	next: readonly LoggedMessage[],
	{ from, name, fate, endUs, isReply }: LoggedMessage,
	taken: ReadonlySet<LoggedMessage | null>,
): LoggedMessage | null {
	if (isReply || fate !== "delivered") return null;
	const answer = next.find((other) => other.atUs >= (endUs ?? 0) && !taken.has(other));
	const isToOthersToo = next.some((other) => other.atUs === answer?.atUs && other.to !== from);
	return answer === undefined || isToOthersToo || answer.name === name || answer.expectsReply ? null : answer;
}

/**
 * A reply goes with its call, unless its sender has first sent other messages of the list.
 * @param listedElsewhere replies that another passage draws
 * @returns in order of their sending
 */
export function toExchanges(
	listed: readonly LoggedMessage[],
	stage: Stage,
	listedElsewhere: ReadonlySet<LoggedMessage> = new Set(),
): readonly Exchange[] {
	const isDrawn = (message: LoggedMessage): boolean =>
		message.from !== message.to &&
		message.atUs <= stage.sentByUs &&
		(stage.wordsOf(message) !== null || fateOf(message, stage) === "lost");
	const drawn = listed.filter(isDrawn).slice(0, messagesMax);
	const messages = new Set(drawn.sort((a, b) => a.index - b.index));
	const sentBy = Map.groupBy(
		[...messages].filter(({ isReply }) => !isReply),
		({ from }) => from,
	);
	const attached = new Set<LoggedMessage | null>();
	const directReplyOf = (message: LoggedMessage): LoggedMessage | null => {
		const next = sentBy.get(message.to)?.filter(({ index }) => index > message.index) ?? [];
		if (!message.expectsReply) return attached.has(message) ? null : answerAmong(next, message, attached);
		const { reply } = message;
		if (reply === null || !isDrawn(reply) || listedElsewhere.has(reply)) return null;
		const isNested = next.some(({ index }) => index < reply.index);
		// A set is iterated in order of insertion, so the loop below reaches it.
		if (isNested) messages.add(reply);
		return isNested ? null : reply;
	};
	const all: Exchange[] = [];
	for (const message of messages) {
		const reply = directReplyOf(message);
		attached.add(reply);
		const outcome = outcomeOf(message, reply, stage);
		const isLate = outcome === "answered" && isAnsweredLate(message, drawn, stage);
		all.push({ message, reply, outcome, isLate, receivers: [message.to], count: 1 });
	}
	const single = all.filter(({ message }) => !attached.has(message)).sort(bySending);
	return joinEquals(single, stage).sort(bySending);
}

function joinEquals(exchanges: readonly Exchange[], stage: Stage): Exchange[] {
	const wayOf = ({ message }: Exchange): string => JSON.stringify([message.from, message.to, labelOf(message, stage)]);
	// A repeat that is still under way adds nothing to an earlier try whose end is known.
	const isOpen = ({ outcome }: Exchange): boolean => outcome === "inTransit" || outcome === "unanswered";
	const settledWays = new Set(exchanges.filter((exchange) => !isOpen(exchange)).map(wayOf));
	const informative = exchanges.filter(
		(exchange) => exchange.outcome !== "inTransit" || !settledWays.has(wayOf(exchange)),
	);
	const distinct = joinBy(informative, stage, (exchange) => `${wayOf(exchange)} ${kindOf(exchange, stage)}`);
	const sendOf = ({ message }: Exchange): string => `${message.from} ${message.atUs}`;
	const sends = Map.groupBy(distinct, sendOf);
	const kinds = Map.groupBy(distinct, (exchange) => kindOf(exchange, stage));
	return joinBy(distinct, stage, (exchange) => {
		const kind = kindOf(exchange, stage);
		const width = sends.get(sendOf(exchange))?.length ?? 0;
		const isWide = width > fanOutMax || (kinds.get(kind)?.length ?? 0) > fanOutMax;
		return isWide || (width === 1 && isRefusal(exchange.reply, stage)) ? kind : exchange;
	});
}
