/** Words how each followed message ended, in order of time, and shortens a long list to its distinct parts. Pure. */

import type { PlainValue } from "../codec.ts";
import { oneLine, preview, type Spelling, wholeText } from "../events/preview.ts";
import { pluraliseUngrouped } from "../plural.ts";
import { dropText } from "../projection/event-text.ts";
import { answerOf, type Crash, type Message, type Place } from "../projection/program-traffic.ts";
import { formatDurationText, formatNearestMs } from "../time-text.ts";
import { bodyText, valueText } from "./body-text.ts";

/** A part of a line, with the event that it describes. */
export interface Clause extends Place {
	readonly text: string;
}

export interface LineContext {
	nameOf(node: number): string;
	isProgram(node: number): boolean;
	spellingOf(message: Message): Spelling;
	/** For a read that a key-value service answered with an old value: the newer one. */
	newerValueOf(read: Message): PlainValue | undefined;
}

/** `shown` has the values of the fields in all lines. */
type Wording = LineContext & { readonly shown: readonly PlainValue[] };

/** The number of lines for each request, and of messages in a line, that are kept. Notes of the omitted ones are extra. */
export const keptMax = { lines: 7, messages: 5 } as const;
/** The error of a failed `cas` quotes two values of up to 120 characters. */
const errorCharsMax = 280;

export const byIndex = (a: Place, b: Place): number => a.index - b.index;

/** A step within a computer can take less than a millisecond. */
export const timeText = (us: number): string => (us < 1_000 ? formatDurationText(us) : formatNearestMs(us));

function contentText(message: Message, { shown, spellingOf }: Wording): string {
	const { type, fields } = message;
	return Object.keys(fields).length === 0 ? type : `${type} ${bodyText(fields, shown, spellingOf(message))}`;
}

function replyText(reply: Message, wording: Wording): string {
	const { code = "", text = "" } = reply.fields;
	if (reply.type !== "error") return contentText(reply, wording);
	return `error ${preview(code, errorCharsMax, wording.spellingOf(reply))}${typeof text === "string" && text !== "" ? ` (${oneLine(text, errorCharsMax)})` : ""}`;
}

const lossText = (message: Message | undefined): string | null =>
	message?.lossReason == null || message.deliveries.length > 0 ? null : `lost: ${dropText(message.lossReason)}`;

function outcomeText(message: Message, wording: Wording): string {
	const answer = answerOf(message);
	const waitText = ({ atUs }: Place): string => `after ${timeText(atUs - message.atUs)}`;
	const loss = lossText(message);
	if (!message.expectsReply) return loss ?? (message.deliveries.length > 0 ? "delivered" : "in transit");
	// A client that repeats its request stops waiting long before the exercise's limit.
	const patience =
		message.deadlineUs === null
			? ""
			: `, too late (${wording.nameOf(message.from)} waited only ${timeText(message.deadlineUs - message.atUs)})`;
	if (answer !== undefined)
		return message.timeout === null
			? `${replyText(answer.reply, wording)} ${waitText(answer)}${patience}`
			: `timed out ${waitText(message.timeout)} (the reply came ${waitText(answer)})`;
	const replyLoss = lossText(message.replies[0]);
	const reason = loss ?? (replyLoss === null ? null : `reply ${replyLoss}`);
	return `${message.timeout === null ? "no reply" : `timed out ${waitText(message.timeout)}`}${reason === null ? "" : ` (${reason})`}`;
}

/** Equal for two attempts that ended alike. The flags of a reply tell a refused vote from a granted one. */
function outcomeKind({ from, to, type, replies: [reply], timeout, lossReason }: Message): string {
	const flags = Object.values(reply?.fields ?? {}).filter((value) => typeof value === "boolean");
	return JSON.stringify([from, to, type, reply?.type, flags, timeout === null, lossReason]);
}

/**
 * Keeps the last item and the first of each kind, so that repeats never hide a crash or a failed attempt, and then the
 * earliest others.
 * @returns the items in their order: a kept one in a list of its own, and successive omitted ones in one list
 */
function shorten<Item>(items: readonly Item[], countMax: number, kindOf: (item: Item) => string): (readonly Item[])[] {
	const kinds = items.map(kindOf);
	const firsts = items.filter((_, position) => kinds.indexOf(kinds[position] as string) === position);
	const kept = new Set([...new Set([...items.slice(-1), ...firsts, ...items])].slice(0, countMax));
	const parts: Item[][] = [];
	for (const [position, item] of items.entries()) {
		const continuesGap = position > 0 && !kept.has(item) && !kept.has(items[position - 1] as Item);
		if (continuesGap) parts.at(-1)?.push(item);
		else parts.push([item]);
	}
	return parts;
}

/** A crash, or successive messages of one node with equal content. */
type Line = Crash | [Message, ...Message[]];

function groupLines(events: readonly (Message | Crash)[], { isProgram }: LineContext): readonly Line[] {
	const lines: Line[] = [];
	for (const event of events) {
		const line = lines.at(-1);
		const isRepeat =
			"from" in event &&
			Array.isArray(line) &&
			line[0].from === event.from &&
			line[0].type === event.type &&
			wholeText(line[0].fields, String) === wholeText(event.fields, String) &&
			(isProgram(event.from) || line[0].atUs === event.atUs);
		if (isRepeat) line.push(event);
		else lines.push("from" in event ? [event] : event);
	}
	return lines;
}

function moreClause(omitted: readonly Place[]): Clause {
	const { index, atUs } = omitted[0] as Place;
	return { index, atUs, text: `and ${omitted.length} more` };
}

function crashClause({ index, atUs, node, lostWrites }: Crash, { nameOf }: LineContext): Clause {
	const loss = lostWrites === 0 ? "" : ` and lost ${pluraliseUngrouped(lostWrites, "unsynced write")}`;
	return { index, atUs, text: `at ${timeText(atUs)}, ${nameOf(node)} crashed${loss}` };
}

function messageClauses(messages: readonly Message[], wording: Wording): readonly Clause[] {
	const { nameOf, newerValueOf, spellingOf, shown } = wording;
	let shownUs: number | null = null;
	return shorten(messages, keptMax.messages, outcomeKind).map((part) => {
		if (part.length > 1) return moreClause(part);
		const message = part[0] as Message;
		const { index, atUs, from, to } = message;
		const action = shownUs === null ? `, ${nameOf(from)} sent ${contentText(message, wording)}` : "";
		const lead = atUs === shownUs ? "" : `at ${timeText(atUs)}${action} `;
		const newer = newerValueOf(message);
		const staleness =
			newer === undefined ? "" : ` (stale: the newer value was ${valueText(newer, shown, spellingOf(message))})`;
		shownUs = atUs;
		return { index, atUs, text: `${lead}to ${nameOf(to)}: ${outcomeText(message, wording)}${staleness}` };
	});
}

/** @param events in log order, without replies */
export function wordLines(
	events: readonly (Message | Crash)[],
	requestCount: number,
	context: LineContext,
): readonly (readonly Clause[])[] {
	const kindOf = (line: Line): string =>
		Array.isArray(line) ? [...new Set(line.map(outcomeKind))].join() : String(line.index);
	const parts = shorten(groupLines(events, context), requestCount * keptMax.lines, kindOf);
	const shown = parts
		.flatMap(([line, ...omitted]) => (Array.isArray(line) && omitted.length === 0 ? line : []))
		.flatMap((message) => [
			message.fields,
			answerOf(message)?.reply.fields ?? {},
			[context.newerValueOf(message) ?? null],
		])
		.flatMap((fields) => Object.values(fields));
	return parts.map((part) => {
		if (part.length > 1) return [moreClause(part.flat())];
		const line = part[0] as Line;
		return Array.isArray(line) ? messageClauses(line, { ...context, shown }) : [crashClause(line, context)];
	});
}
