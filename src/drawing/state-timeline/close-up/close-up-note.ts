/** The sentences under a close-up: how to read its arrows, and what it leaves out. Pure. */
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatAccountDuration, formatTimeRange } from "../../../shared/time-text.ts";
import type { CloseUp, StateTimelineData } from "../timeline-data.ts";
import type { ArrowLayout } from "./arrow-layout.ts";
import { isLost } from "./arrow-lines.ts";

const namedKindsMax = 3;

const totalOf = (items: readonly { readonly count: number }[]): number =>
	items.reduce((sum, { count }) => sum + count, 0);

function keySentences({ subject }: CloseUp, { lines }: ArrowLayout): readonly string[] {
	const second = subject === "request" ? "the second request" : "a second node that asks at the same time";
	return [
		lines.some(({ arrow }) => arrow.kind !== "message") && "Dashed arrows are answers.",
		lines.some(({ arrow }) => arrow.strand === 1) && `Thick arrows belong to ${second}.`,
		lines.some(isLost) && "A cross marks a lost message.",
		lines.some(({ fate, isSentEarlier }) => fate === "inTransit" || isSentEarlier) &&
			"A ring marks a message that is still in transit.",
	].filter((sentence) => sentence !== false);
}

function omissionSentence({ arrows, omitted }: CloseUp, { lines }: ArrowLayout): string {
	const total = totalOf(omitted) + totalOf(arrows) - totalOf(lines.map(({ arrow }) => arrow));
	if (total === 0) return "";
	const named = omitted.filter(({ label }) => label !== "").slice(0, namedKindsMax);
	const sentence = `${pluralise(total, "other message")} in this period ${total === 1 ? "is" : "are"} left out`;
	if (named.length === 0) return `${sentence}.`;
	const kinds = joinWithAnd(named.map(({ label }) => `“${label}”`));
	return totalOf(named) === total ? `${sentence}: ${kinds}.` : `${sentence}, such as ${kinds}.`;
}

/** Empty if there is nothing to say. */
export function closeUpNote(data: StateTimelineData, layout: ArrowLayout): string {
	const { closeUp, headUs } = data;
	if (closeUp === null) return "";
	const unlabelledCount = layout.lines.length - layout.labels.flatMap(({ lines }) => lines).length;
	const excerpt = `The run lasts ${formatAccountDuration(headUs)}; this is the part from ${formatTimeRange(data)}.`;
	return [
		closeUp.subject === "excerpt" ? excerpt : "",
		...keySentences(closeUp, layout),
		omissionSentence(closeUp, layout),
		unlabelledCount > 0 ? `There is no room to label ${pluralise(unlabelledCount, "arrow")}.` : "",
	]
		.filter((sentence) => sentence !== "")
		.join(" ");
}
