/** Turns messages into the arrows of a close-up, within what a page can show, and counts the rest. Pure. */
import type { CloseUp, TimelineArrow } from "../../../drawing/state-timeline/timeline-data.ts";
import { oneLine } from "../../../shared/events/preview.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Message } from "./message.ts";
import type { RangeMessages } from "./range-messages.ts";

export const arrowsMax = 24;
const lanesMax = 10;
const labelCharsMax = 60;
const omittedKindsMax = 8;
/** A bundle with more different labels is named without their values. */
const bundleLabelsMax = 2;

function fateOf({ logged: { fate, loss } }: Message): TimelineArrow["fate"] {
	if (fate === "lost") return loss === "nodeDown" ? "lostAtReceiver" : "lostOnTheWay";
	return fate === "delivered" ? fate : "inTransit";
}

function arrowKindOf({ words, isAnswer }: Message): TimelineArrow["kind"] {
	if (words.isRefusal === true) return "refusal";
	return isAnswer ? "reply" : "message";
}

/** Messages of one kind that leave together on one way, and have one fate, are one arrow. */
export function bundlesOf(messages: readonly Message[]): readonly (readonly Message[])[] {
	return groupBy(messages, (message) => {
		const { from, to, kind, logged, strand } = message;
		return [from, to, logged.atUs, fateOf(message), arrowKindOf(message), strand, kind].join();
	});
}

export function fits(messages: readonly Message[]): boolean {
	const nodes = new Set(messages.flatMap(({ from, to }) => [from, to]));
	return nodes.size <= lanesMax && bundlesOf(messages).length <= arrowsMax;
}

/** Takes each group whole if it still fits. @param groups the most important first */
export function takeFitting(groups: readonly (readonly Message[])[]): readonly Message[] {
	let taken: readonly Message[] = [];
	for (const group of groups) {
		const more = [...new Set([...taken, ...group])];
		if (fits(more)) taken = more;
	}
	return taken;
}

const shorten = (label: string): string => oneLine(label, labelCharsMax);
const fullLabelOf = ({ words }: Message): string => words.stampedLabel ?? words.label;
/** "accept" for "accept 2: pizza", and "coins" for "80 coins". */
const generalLabelOf = ({ words }: Message): string => shorten(words.label.replace(/^\d\S* |(?:[,:]| \S*\d).*/g, ""));

function countLabels(messages: readonly Message[], labelOf: (message: Message) => string): CloseUp["omitted"] {
	return [...Map.groupBy(messages, labelOf)].map(([label, { length }]) => ({ label, count: length }));
}

function toArrow(bundle: readonly Message[]): TimelineArrow {
	const first = bundle[0] as Message;
	const { from, to, logged, strand } = first;
	const exact = countLabels(bundle, fullLabelOf);
	const labels = exact.length > bundleLabelsMax ? countLabels(bundle, generalLabelOf) : exact;
	return {
		index: logged.index,
		count: bundle.length,
		from,
		to,
		sentUs: logged.atUs,
		endUs: logged.endUs,
		fate: fateOf(first),
		kind: arrowKindOf(first),
		label: shorten(labels.map(({ label, count }) => (count > 1 ? `${count} × ${label}` : label)).join(", ")),
		...(strand !== undefined && { strand }),
	};
}

/** @param range those of its `messages` that are not drawn are named, and all others only counted */
export function toCloseUp(
	subject: CloseUp["subject"],
	drawn: readonly Message[],
	range: RangeMessages,
): CloseUp | null {
	if (drawn.length === 0) return null;
	const indexes = new Set(drawn.map(({ logged }) => logged.index));
	const others = range.messages.filter(({ logged }) => !indexes.has(logged.index));
	const named = countLabels(others, generalLabelOf)
		.toSorted((a, b) => b.count - a.count)
		.slice(0, omittedKindsMax);
	const restCount = named.reduce((rest, { count }) => rest - count, range.sentCount - drawn.length);
	return {
		subject,
		arrows: bundlesOf(drawn.toSorted((a, b) => a.logged.index - b.logged.index)).map(toArrow),
		omitted: restCount > 0 ? [...named, { label: "", count: restCount }] : named,
	};
}
