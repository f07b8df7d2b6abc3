/**
 * Chooses the messages of a story. A story draws repeats and wide broadcasts as one arrow; a timeline has room for each
 * at its own time, so they are looked up again. Pure.
 */
import type { TimeSpan } from "../../../drawing/state-timeline/timeline-data.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { StoryArrow } from "../../../shared/story/story.ts";
import { takeFitting } from "./bundles.ts";
import type { Message } from "./message.ts";
import {
	type CloseUpSource,
	isBetween,
	messagesMax,
	type RangeMessages,
	readMessages,
	readSend,
	type SelectedNodes,
	type Send,
} from "./range-messages.ts";

/** An arrow with its own message, which the others that it stands for resemble. */
interface Pattern {
	readonly arrow: StoryArrow;
	readonly first: Send;
}

function patternsOf(arrows: readonly StoryArrow[], { source }: CloseUpSource): readonly Pattern[] {
	return arrows.flatMap((arrow) => {
		if (arrow.index === null) return [];
		const [event] = source({ fromIndex: arrow.index, toUs: arrow.sentUs });
		const first = event && readSend(event);
		return first === undefined ? [] : { arrow, first };
	});
}

const isRelated = (a: Send, b: Send): boolean =>
	a.nameIndex === b.nameIndex && a.traceNode === b.traceNode && a.traceSequence === b.traceSequence;

const mayAnswer = ({ first }: Pattern, send: Send): boolean =>
	isRelated(first, send) && send.from === first.to && send.to === first.from;

function matches({ arrow, first }: Pattern, send: Send): boolean {
	if (arrow.count < 2 || !isRelated(first, send)) return false;
	// Only the direct replies have no number, and their peers are senders.
	const [own, peer] = arrow.number === null ? (["to", "from"] as const) : (["from", "to"] as const);
	return send[own] === arrow[own] && (send[peer] === arrow[peer] || arrow.peers.includes(send[peer]));
}

function withLookOf({ kind, strand }: StoryArrow, message: Message): Message {
	return { ...message, isAnswer: message.isAnswer || kind === "reply", ...(strand === 1 && { strand }) };
}

/** The result's `messages` fit into one close-up. */
export function readStoryMessages(
	run: CloseUpSource,
	arrows: readonly StoryArrow[],
	{ nodes, ...span }: TimeSpan & { readonly nodes: SelectedNodes },
): RangeMessages | null {
	const patterns = patternsOf(arrows, run);
	const arrowByIndex = new Map(arrows.map((arrow) => [arrow.index, arrow]));
	const similar = new Map<number, Send>();
	const range = readMessages(run, span, (send) => {
		if (arrowByIndex.has(send.index)) return true;
		if (similar.size + arrows.length >= messagesMax) return false;
		const isSimilar = patterns.some((one) => matches(one, send) || mayAnswer(one, send));
		if (isSimilar) similar.set(send.index, send);
		return isSimilar;
	});
	if (range === null) return null;

	const own = range.messages.flatMap((message) => {
		const arrow = arrowByIndex.get(message.logged.index);
		return arrow === undefined ? [] : withLookOf(arrow, message);
	});
	const repeats: Message[] = [];
	for (const pattern of patterns) {
		const { arrow } = pattern;
		const first = own.find(({ logged }) => logged.index === arrow.index);
		const isRepeat = ({ logged, words }: Message): boolean => {
			const send = similar.get(logged.index);
			if (send === undefined || !matches(pattern, send) || logged.fate !== first?.logged.fate) return false;
			// Outside a trace, an earlier message belongs to something else.
			return words.label === first.words.label && (send.traceNode >= 0 || logged.atUs >= arrow.sentUs);
		};
		for (const message of range.messages.filter(isRepeat).slice(0, arrow.count - 1)) {
			similar.delete(message.logged.index);
			repeats.push(withLookOf(arrow, message));
		}
	}
	repeats.sort((a, b) => a.logged.index - b.logged.index);
	// A long story leaves out some answers.
	const answers = range.messages.flatMap((message) => {
		const arrow = message.call && arrowByIndex.get(message.call.logged.index);
		return arrow && similar.has(message.logged.index) && !message.isBare ? withLookOf(arrow, message) : [];
	});
	const selected = [...own, ...answers, ...repeats].filter((message) => isBetween(nodes, message));
	const exchanges = groupBy(selected, (message) => (message.call ?? message).logged);
	return { messages: takeFitting(exchanges), sentCount: range.sentCount };
}
