/** Notes for a lesson's timeline: each branch's balance as it changes, and the cut of the latest snapshot. Pure. */
import type { LaneNote } from "../../../drawing/event-timeline/lesson-timeline.ts";
import type { DiagramArrow } from "../../../drawing/event-timeline/timeline-types.ts";
import { accountChanged, snapshotBegun } from "../../../os/snapshot/fact-names.ts";
import { lessonBankStrings as labels } from "../../../os/snapshot/view/lesson-strings.ts";
import { formatThousands } from "../../../shared/units.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { FactHistory } from "../../../shared/view/view.ts";

export function listTimelineNotes(history: FactHistory, messages: readonly DiagramArrow[]): readonly LaneNote[] {
	const accounts = selectFacts(history, accountChanged);
	const balances = accounts.map(({ node, atUs, value }) => ({ node, atUs, label: formatThousands(value.balance) }));
	const begun = selectFacts(history, snapshotBegun).at(-1);
	if (begun === undefined) return balances;
	// The first branch records its balance as it begins, and every other one when its first marker arrives.
	const arrivals = messages
		.filter(({ name, sentIndex }) => history.plan.names[name] === "snapshot.marker" && sentIndex > begun.index)
		.filter(({ fate }) => fate === "delivered")
		.map(({ to, endUs, endIndex }) => ({ node: to, atUs: endUs, index: endIndex }))
		.sort((a, b) => b.index - a.index);
	const recordings = new Map([...arrivals, begun].map((event) => [event.node, event]));
	const cut = [...recordings.values()].map(({ node, atUs, index }) => {
		const account = accounts.findLast((entry) => entry.node === node && entry.index < index);
		return { node, atUs, label: account ? labels.records(account.value.balance) : "", isOnCut: true };
	});
	return [...balances, ...cut];
}
