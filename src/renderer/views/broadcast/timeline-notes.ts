/** Notes for a lesson's timeline: each member's vector clock as it changes, or else the texts that it posts. Pure. */
import type { LaneNote } from "../../../drawing/event-timeline/lesson-timeline.ts";
import { messageDelivered, messagePosted } from "../../../os/broadcast/fact-names.ts";
import { usesVectorClocks } from "../../../os/broadcast/view/chat.ts";
import { lessonChatStrings as labels } from "../../../os/broadcast/view/lesson-strings.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { FactHistory } from "../../../shared/view/view.ts";

export function listTimelineNotes(history: FactHistory): readonly LaneNote[] {
	const posts = selectFacts(history, messagePosted);
	if (!usesVectorClocks(history.plan))
		return posts.map(({ node, atUs, value }) => ({ node, atUs, label: labels.post(value.text) }));
	const clocks = new Map<number, readonly number[]>();
	const shown = [...posts, ...selectFacts(history, messageDelivered)].sort((a, b) => a.index - b.index);
	return shown.map(({ node, atUs, value }) => {
		const before = clocks.get(node) ?? posts[0]?.value.vector.map(() => 0) ?? [];
		const clock = before.map((count, member) => (member === value.sender ? count + 1 : count));
		clocks.set(node, clock);
		return { node, atUs, label: labels.counts(clock) };
	});
}
