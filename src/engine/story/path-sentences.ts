/** Describes the path of a request in sentences, for any service. Pure. */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { pluralise } from "../../shared/plural.ts";
import { type Exchange, fateOf, isRefusal, isRoutine, isTroubled, labelOf, type Stage } from "./exchanges.ts";

/** Exchanges with the sentence about them. Without one, they are only drawn. */
export interface Leg {
	readonly text: string | null;
	readonly exchanges: readonly Exchange[];
}

const namesMax = 3;
const clausesMax = 3;
/** A shorter wait explains no failure. */
export const slowUsMin = 20_000;

export const receiversOf = (exchanges: readonly Exchange[]): readonly string[] => [
	...new Set(exchanges.flatMap(({ receivers }) => receivers)),
];

export const nodesText = (names: readonly string[], { nodeNoun }: Stage): string =>
	names.length > namesMax ? pluralise(names.length, nodeNoun.one) : joinWithAnd(names);

/** From the arrival of a call to its reply, or to the story's time. */
export function heldUs({ endUs, reply }: Exchange["message"], { sentByUs, atUs }: Stage): number {
	return (reply !== null && reply.atUs <= sentByUs ? reply.atUs : atUs) - (endUs ?? atUs);
}

/** Follows the receivers of equal exchanges; empty if there is nothing to say. */
export function outcomeClause(exchanges: readonly Exchange[], stage: Stage): string {
	const { outcome, isLate, reply, message } = exchanges[0] as Exchange;
	const { log, atUs } = stage;
	const receivers = receiversOf(exchanges);
	const agree = (one: string, many: string): string => (receivers.length === 1 ? one : many);
	// The drawing shows the faults of the story's time, and this one may be over by then.
	const isBlocked = receivers.every((to) => log.obstacleOf({ from: message.from, to }, atUs) !== null);
	const be = (isStill: boolean): string => (isStill ? agree("is", "are") : agree("was", "were"));
	switch (outcome) {
		case "down":
		case "off":
			return `which ${be(receivers.every((to) => log.stopOf(to, atUs) === outcome))} ${outcome}`;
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
			if (isLate) return agree("which answers too late", "which answer too late");
			return reply === null || labelOf(reply, stage) === "answer"
				? agree("which answers", "which answer")
				: `which ${agree("answers", "answer")} “${labelOf(reply, stage)}”`;
		case "passedOn":
		case "arrived":
			return "";
	}
}

const outcomeKey = ({ outcome, isLate, reply }: Exchange, stage: Stage): string =>
	`${outcome} ${isLate} ${reply === null ? "" : labelOf(reply, stage)}`;

function byOutcome(exchanges: readonly Exchange[], stage: Stage): readonly (readonly Exchange[])[] {
	return [...Map.groupBy(exchanges, (exchange) => outcomeKey(exchange, stage)).values()];
}

/**
 * Of several tries at one receiver, a sentence tells the most important trouble, or else the first try, and those with
 * the same outcome. The others are only drawn.
 * @param troubles the most important first
 */
function toldTries(group: readonly Exchange[], troubles: readonly Exchange[], stage: Stage): readonly Exchange[] {
	return group.filter((exchange) => {
		const tries = group.filter(({ message }) => message.to === exchange.message.to);
		const told = troubles.find((one) => tries.includes(one)) ?? (tries[0] as Exchange);
		return outcomeKey(told, stage) === outcomeKey(exchange, stage);
	});
}

/** @param exchanges with the same sender and label, and with one outcome for each receiver */
function describe(exchanges: readonly Exchange[], stage: Stage): string {
	const { message } = exchanges[0] as Exchange;
	const label = labelOf(message, stage);
	const reply = label === "answer" ? "its answer" : `the answer “${label}”`;
	const phrase = stage.wordsOf(message)?.phrase ?? (message.isReply ? reply : `“${label}”`);
	const groups = byOutcome(exchanges, stage);
	const told = groups.toSorted((a, b) => Number(b.some(isTroubled)) - Number(a.some(isTroubled))).slice(0, clausesMax);
	const count = exchanges.reduce((sum, exchange) => sum + exchange.count, 0);
	const isRepeated = receiversOf(exchanges).length === 1 && count > 1;
	const times = isRepeated ? (count === 2 ? " twice" : ` ${count} times`) : "";
	const targets = groups
		.filter((group) => told.includes(group))
		.map((group) => {
			const receivers = receiversOf(group);
			return [`${times} to ${nodesText(receivers, stage)}`, outcomeClause(group, stage)].filter(Boolean).join(", ");
		});
	const last = targets.length > 1 ? `, and${targets.pop()}` : "";
	return `${message.from} sends ${phrase}${targets.join(",")}${last}.`;
}

/** When its sender next sent a message, or else the story's time. */
function resumedUs({ message }: Exchange, exchanges: readonly Exchange[], { sentByUs }: Stage): number {
	const next = exchanges.find((other) => other.message.from === message.from && other.message.atUs > message.atUs);
	return next?.message.atUs ?? sentByUs;
}

const delayUs = (exchange: Exchange, exchanges: readonly Exchange[], stage: Stage): number =>
	resumedUs(exchange, exchanges, stage) - exchange.message.atUs;

/** Its receiver has not answered, because it waits for a call of its own. */
const isExplained = ({ message, outcome }: Exchange, exchanges: readonly Exchange[]): boolean =>
	outcome === "unanswered" && exchanges.some((other) => other.message.from === message.to && !other.message.isReply);

/** Nobody waits for an answer to a node that has crashed. */
const isMoot = ({ message, outcome }: Exchange): boolean => message.isReply && outcome === "down";

/** Whether its fault is repaired, and its sender has since spent more time than such losses have cost it. */
function isOvercome(exchange: Exchange, exchanges: readonly Exchange[], stage: Stage): boolean {
	const { log, atUs, sentByUs } = stage;
	const { message, outcome } = exchange;
	const isStillBlocked = log.stopOf(message.to, atUs) !== null || log.obstacleOf(message, atUs) !== null;
	if (outcome === "unanswered" || isStillBlocked) return false;
	const losses = exchanges.filter((other) => other.message.from === message.from && other.outcome === outcome);
	const overUs = losses.reduce((us, loss) => Math.max(us, resumedUs(loss, exchanges, stage)), 0);
	return sentByUs - overUs > overUs - (losses[0] as Exchange).message.atUs;
}

/**
 * The loss that held its sender up longest, or else the innermost wait: a server that waits is not to blame. What is
 * wrong now comes before an old loss.
 */
export function mainTrouble(exchanges: readonly Exchange[], stage: Stage): Exchange | undefined {
	const all = exchanges.filter(isTroubled);
	const current = all.filter((exchange) => !isMoot(exchange) && !isOvercome(exchange, exchanges, stage));
	const isWaiting = ({ message, outcome }: Exchange): boolean =>
		outcome !== "unanswered" || heldUs(message, stage) >= slowUsMin;
	const troubled = current.some(isWaiting) ? current : all;
	const certain = troubled.filter(({ outcome }) => outcome !== "unanswered");
	const byDelay = certain.toSorted((a, b) => delayUs(a, exchanges, stage) - delayUs(b, exchanges, stage));
	return byDelay.at(-1) ?? troubled.findLast((exchange) => !isExplained(exchange, exchanges)) ?? troubled.at(-1);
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

/** The messages that were sent together with a troubled one, and accepted. They show how the request got past it. */
function acceptedBeside({ message }: Exchange, exchanges: readonly Exchange[], stage: Stage): readonly Exchange[] {
	return exchanges.filter(
		(other) =>
			other.message.from === message.from &&
			other.message.atUs === message.atUs &&
			other.outcome === "answered" &&
			!isRefusal(other.reply, stage),
	);
}

/** Divides a path by sender and message, and gives a sentence to the most telling parts. */
export function toLegs(exchanges: readonly Exchange[], stage: Stage, sentencesMax: number): readonly Leg[] {
	const keyOf = ({ message }: Exchange): string => `${message.from} ${message.isReply} ${labelOf(message, stage)}`;
	const groups = [...Map.groupBy(exchanges, keyOf).values()];
	const trouble = mainTrouble(exchanges, stage);
	// An answer after which its receiver goes on is not the end of the request.
	const isFinalAnswer = ({ message }: Exchange): boolean =>
		message.isReply &&
		!exchanges.some((other) => other.message.from === message.to && other.message.index > message.index);
	const isCall = (exchange: Exchange): boolean => !exchange.message.isReply && !isRoutine(exchange, stage);
	const isServed = exchanges.some(
		(one) => isFinalAnswer(one) && one.message.to === exchanges[0]?.message.from && !isRefusal(one.message, stage),
	);
	const accepted = trouble !== undefined && isServed ? acceptedBeside(trouble, exchanges, stage) : [];
	const leading = accepted[0] ?? trouble;
	const ranked = new Set([
		...groups.filter((group) => leading !== undefined && group.includes(leading)),
		...groups.slice(0, 1),
		...groups.filter((group) => group.some((one) => isFinalAnswer(one) && !isMoot(one))).slice(-1),
		...groups.filter((group) => group.some((one) => isTroubled(one) && !isMoot(one))),
		...groups.filter((group) => group.some((one) => isRefusal(one.message, stage))),
		...groups.filter((group) => group.some(isCall)),
		...groups.filter((group) => !group.some((exchange) => isRoutine(exchange, stage))),
		...groups,
	]);
	const told = new Set([...ranked].slice(0, sentencesMax));
	const others = exchanges.filter((exchange) => isTroubled(exchange) && !isExplained(exchange, exchanges));
	const troubles = [...(trouble === undefined ? [] : [trouble]), ...others.toReversed()];
	return groups.flatMap((group) => {
		const described = told.has(group) ? toldTries(group, troubles, stage) : [];
		const legs: readonly Leg[] = [
			{ exchanges: described, text: described.length === 0 ? null : describe(described, stage) },
			{ exchanges: group.filter((exchange) => !described.includes(exchange)), text: null },
		];
		return legs.filter((leg) => leg.exchanges.length > 0);
	});
}
