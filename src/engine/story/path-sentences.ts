/** Says what the path of a request shows, for any service. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluralise } from "../../shared/plural.ts";
import type { NodeReason } from "../../shared/story/storyteller.ts";
import { formatAccountDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { type Exchange, fateOf, isRefusal, isRoutine, isTroubled, labelOf, type Stage } from "./exchanges.ts";

/** Exchanges with the sentence about them. Without one, they are only drawn. */
export interface Leg {
	readonly text: string | null;
	readonly exchanges: readonly Exchange[];
}

const namesMax = 3;
const clausesMax = 3;
/** A shorter wait for the processor is no overload. */
const queueingUsMin = 50_000;
/** A shorter wait explains no failure. */
const slowUsMin = 20_000;

const receiversOf = (exchanges: readonly Exchange[]): readonly string[] => [
	...new Set(exchanges.flatMap(({ receivers }) => receivers)),
];

const nodesText = (names: readonly string[]): string =>
	names.length > namesMax ? pluralise(names.length, "node") : joinWithAnd(names);

/** Follows the receivers of equal exchanges; empty if there is nothing to say. */
function outcomeClause(exchanges: readonly Exchange[], stage: Stage): string {
	const { outcome, reply, message } = exchanges[0] as Exchange;
	const { log, atUs } = stage;
	const receivers = receiversOf(exchanges);
	const agree = (one: string, many: string): string => (receivers.length === 1 ? one : many);
	// The drawing shows the faults of the story's time, and this one may be over by then.
	const isBlocked = receivers.every((to) => log.obstacleOf({ from: message.from, to }, atUs) !== null);
	const isDown = receivers.every((to) => log.stopOf(to, atUs) === "down");
	const be = (isStill: boolean): string => (isStill ? agree("is", "are") : agree("was", "were"));
	switch (outcome) {
		case "down":
			return `which ${be(isDown)} down`;
		case "paused":
			return `which ${be(true)} paused`;
		case "partition":
			return `which ${be(isBlocked)} on the other side of the partition`;
		case "unreachable":
			return isBlocked ? "which it cannot reach" : "which it could not reach";
		case "lost":
			return agree("but the message is lost", "but the messages are lost");
		case "held":
			return agree("but a link holds the message", "but a link holds the messages");
		case "inTransit":
			return agree("but the message has not arrived yet", "but the messages have not arrived yet");
		case "crashed":
			return agree("which crashes before it answers", "which crash before they answer");
		case "unanswered":
			return heldUs(message, stage) < slowUsMin ? "" : `which ${agree("has", "have")} not answered`;
		case "answerLost":
			return agree("but the answer is lost", "but their answers are lost");
		case "answered":
			return reply === null || labelOf(reply, stage) === "answer"
				? agree("which answers", "which answer")
				: `which ${agree("answers", "answer")} “${labelOf(reply, stage)}”`;
		case "passedOn":
		case "arrived":
			return "";
	}
}

function byOutcome(exchanges: readonly Exchange[], stage: Stage): readonly (readonly Exchange[])[] {
	const keyOf = ({ outcome, reply }: Exchange): string => `${outcome} ${reply === null ? "" : labelOf(reply, stage)}`;
	return [...Map.groupBy(exchanges, keyOf).values()];
}

/** @param exchanges with the same sender and label */
function describe(exchanges: readonly Exchange[], stage: Stage): string {
	const { message } = exchanges[0] as Exchange;
	const label = labelOf(message, stage);
	const reply = label === "answer" ? "its answer" : `the answer “${label}”`;
	const phrase = stage.wordsOf(message)?.phrase ?? (message.isReply ? reply : `“${label}”`);
	// Of several tries at one receiver, the last one says most.
	const latest = exchanges.filter((one) => exchanges.findLast(({ message }) => message.to === one.message.to) === one);
	const groups = byOutcome(latest, stage);
	const told = groups.toSorted((a, b) => Number(b.some(isTroubled)) - Number(a.some(isTroubled))).slice(0, clausesMax);
	const count = exchanges.reduce((sum, exchange) => sum + exchange.count, 0);
	const isRepeated = receiversOf(exchanges).length === 1 && count > 1;
	const times = isRepeated ? (count === 2 ? " twice" : ` ${count} times`) : "";
	const targets = groups
		.filter((group) => told.includes(group))
		.map((group) => {
			const receivers = receiversOf(group);
			return [`${times} to ${nodesText(receivers)}`, outcomeClause(group, stage)].filter(Boolean).join(", ");
		});
	const last = targets.length > 1 ? `, and${targets.pop()}` : "";
	return `${message.from} sends ${phrase}${targets.join(",")}${last}.`;
}

/** From the message to the next one of its sender, or to the story's time. */
function delayUs({ message }: Exchange, exchanges: readonly Exchange[], { sentByUs }: Stage): number {
	const next = exchanges.find((other) => other.message.from === message.from && other.message.atUs > message.atUs);
	return (next?.message.atUs ?? sentByUs) - message.atUs;
}

/** The loss that held its sender up longest, or else the innermost wait: a server that waits is not to blame. */
function mainTrouble(exchanges: readonly Exchange[], stage: Stage): Exchange | undefined {
	const troubled = exchanges.filter(isTroubled);
	const isExplained = ({ message, outcome }: Exchange): boolean =>
		outcome === "unanswered" && exchanges.some((other) => other.message.from === message.to && !other.message.isReply);
	const certain = troubled.filter(({ outcome }) => outcome !== "unanswered");
	const byDelay = certain.toSorted((a, b) => delayUs(a, exchanges, stage) - delayUs(b, exchanges, stage));
	return byDelay.at(-1) ?? troubled.findLast((exchange) => !isExplained(exchange)) ?? troubled.at(-1);
}

/** For one of two requests: what its asker sends and the answer that it gets in the end, and then any trouble. */
export function toSummary(exchanges: readonly Exchange[], stage: Stage, sentencesMax: number): readonly Leg[] {
	const [first] = exchanges;
	if (first === undefined) return [];
	const { reply } = first.message;
	const isAnswered = first.outcome === "passedOn" && reply !== null && fateOf(reply, stage) === "delivered";
	const text = describe([isAnswered ? { ...first, reply, outcome: "answered" } : first], stage);
	const isLoss = (exchange: Exchange): boolean => isTroubled(exchange) && exchange.outcome !== "unanswered";
	const [leg] = toLegs(exchanges.slice(1).filter(isLoss), stage, sentencesMax - 1).filter((one) => one.text !== null);
	const summary = { text, exchanges: exchanges.filter((exchange) => !leg?.exchanges.includes(exchange)) };
	return leg === undefined ? [summary] : [summary, leg];
}

/** Divides a path by sender and message, and gives a sentence to the most telling parts. */
export function toLegs(exchanges: readonly Exchange[], stage: Stage, sentencesMax: number): readonly Leg[] {
	const keyOf = ({ message }: Exchange): string => `${message.from} ${message.isReply} ${labelOf(message, stage)}`;
	const groups = [...Map.groupBy(exchanges, keyOf).values()];
	const trouble = mainTrouble(exchanges, stage);
	const ranked = new Set([
		...groups.filter((group) => trouble !== undefined && group.includes(trouble)),
		...groups.slice(0, 1),
		...groups.filter((group) => group.some(isTroubled)),
		...groups.filter(([first]) => first?.message.isReply).slice(-1),
		...groups.filter((group) => !group.some((exchange) => isRoutine(exchange, stage))),
		...groups,
	]);
	const told = new Set([...ranked].slice(0, sentencesMax));
	return groups.map((group) => ({ exchanges: group, text: told.has(group) ? describe(group, stage) : null }));
}

/** The longest wait for the node's processor in the last second, if it shows an overload. */
function queueingUsAt(node: string, { log, atUs }: Stage): number | null {
	const waitsUs = log
		.events({ fromUs: atUs - usPerSecond, toUs: atUs }, "computeFinished")
		.filter((event) => event.node === node)
		.map(({ fields }) => Number(fields.startedUs) - Number(fields.askedUs));
	const longestUs = waitsUs.reduce((a, b) => Math.max(a, b), 0);
	return longestUs >= queueingUsMin ? longestUs : null;
}

/** One request cannot show an overload, so this counts all of them. */
function loadSentence(node: string, { log, atUs }: Stage): string {
	const fromUs = Math.max(0, atUs - usPerSecond);
	const messages = log.messages({ fromUs, toUs: atUs });
	const askedCount = messages.filter(({ to, expectsReply }) => to === node && expectsReply).length;
	const answerCount = messages.filter(({ from, isReply }) => from === node && isReply).length;
	const period = fromUs === 0 ? "So far" : "In the last second";
	return `${period}, ${node} was sent ${pluralise(askedCount, "request")} and gave ${pluralise(answerCount, "answer")}.`;
}

export interface GeneralReason {
	readonly reason: NodeReason;
	readonly measurement?: string;
}

function slowReason({ message }: Exchange, stage: Stage): GeneralReason {
	const { to: node, reply } = message;
	const queueingUs = queueingUsAt(node, stage);
	if (queueingUs !== null) {
		const detail = `work waits up to ${formatAccountDuration(queueingUs)} for its processor.`;
		const reason = { code: "path.overloaded", node, headline: `${node} is overloaded:`, detail };
		return { reason, measurement: loadSentence(node, stage) };
	}
	const duration = formatAccountDuration(heldUs(message, stage));
	const isAnswered = reply !== null && reply.atUs <= stage.sentByUs;
	const headline = isAnswered ? `${node} takes ${duration} to answer.` : `${node} has not answered for ${duration}.`;
	return { reason: { code: "path.slow", node, headline, detail: "" } };
}

/** From the arrival of a call to its reply, or to the story's time. */
function heldUs({ endUs, reply }: Exchange["message"], { sentByUs, atUs }: Stage): number {
	return (reply !== null && reply.atUs <= sentByUs ? reply.atUs : atUs) - (endUs ?? atUs);
}

/** The innermost call that took at least half of the request's time. */
function slowestCall(exchanges: readonly Exchange[], stage: Stage, waitedUs: number): Exchange | undefined {
	const isSlow = ({ message, outcome }: Exchange): boolean =>
		message.expectsReply &&
		["answered", "passedOn", "unanswered"].includes(outcome) &&
		2 * heldUs(message, stage) >= waitedUs;
	return exchanges.findLast(isSlow);
}

/** The message that was longest in transit, if its way there and back took at least half of the request's time. */
function latencyReason(exchanges: readonly Exchange[], { atUs }: Stage, waitedUs: number): GeneralReason | null {
	const transitUs = ({ atUs: sentUs, endUs }: Exchange["message"]): number => Math.min(endUs ?? atUs, atUs) - sentUs;
	const messages = exchanges.flatMap(({ message, reply }) => (reply === null ? [message] : [message, reply]));
	const [slowest] = messages.sort((a, b) => transitUs(b) - transitUs(a));
	if (slowest === undefined || 4 * transitUs(slowest) < waitedUs) return null;
	const { from, to } = slowest;
	const detail = `a message from ${from} to ${to} is in transit for ${formatAccountDuration(transitUs(slowest))}.`;
	return { reason: { code: "path.latency", node: from, headline: "The network is slow:", detail } };
}

/**
 * @param waitedUs how long the request has taken
 * @returns null if the path shows nothing wrong
 */
export function generalReason(exchanges: readonly Exchange[], stage: Stage, waitedUs: number): GeneralReason | null {
	const trouble = mainTrouble(exchanges, stage);
	if (trouble !== undefined && trouble.outcome !== "unanswered") {
		const { from, expectsReply } = trouble.message;
		const equals = exchanges.filter(({ message, outcome }) => message.from === from && outcome === trouble.outcome);
		const receivers = nodesText(receiversOf(equals));
		const isAnswerDue = expectsReply || trouble.outcome === "answerLost";
		const headline = `${from} ${isAnswerDue ? "gets no answer from" : "does not get through to"} ${receivers},`;
		const detail = `${outcomeClause(equals, stage).replace(/^but /, "because ")}.`;
		return { reason: { code: "path.noAnswer", node: from, headline, detail } };
	}
	const slowest = slowestCall(exchanges, stage, waitedUs);
	if (slowest !== undefined && heldUs(slowest.message, stage) >= slowUsMin) return slowReason(slowest, stage);
	const refusal = exchanges.flatMap(({ message, reply }) => [message, reply]).find((one) => isRefusal(one, stage));
	if (refusal) {
		const headline = `${refusal.from} answers “${labelOf(refusal, stage)}”.`;
		return { reason: { code: "path.refused", node: refusal.from, headline, detail: "" } };
	}
	// Each of several tries can have waited for less than half of the time.
	if (trouble !== undefined && heldUs(trouble.message, stage) >= slowUsMin) return slowReason(trouble, stage);
	return waitedUs >= slowUsMin ? latencyReason(exchanges, stage, waitedUs) : null;
}
