/** The message counts of a run as one line. They add up: sent and duplicated equal the rest. */
import { countInTransit, countLost, type MessageCounts } from "../../../shared/events/snapshot.ts";
import { dropText } from "../../../shared/projection/event-text.ts";
import { formatCount } from "../format.ts";

export function messageCountsText(messages: MessageCounts): string {
	const { sent, delivered, dropped, duplicated } = messages;
	const reasons = Object.entries(dropped).map(([reason, count]) => `${dropText(reason)} ${formatCount(count)}`);
	const inTransit = countInTransit(messages);
	return [
		`${formatCount(sent)} sent`,
		`${formatCount(delivered)} delivered`,
		`${formatCount(countLost(messages))} lost${reasons.length > 0 ? ` (${reasons.join(", ")})` : ""}`,
		...(duplicated > 0 ? [`${formatCount(duplicated)} duplicated`] : []),
		...(inTransit > 0 ? [`${formatCount(inTransit)} in transit`] : []),
	].join(", ");
}
