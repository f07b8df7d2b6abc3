/** Finds the calls of push gossip that reach a member which has the news already. Pure. */

import { latestByNode, selectFacts } from "../../../shared/view/members.ts";
import type { CaptionSource } from "../../../shared/view/view.ts";
import { rumourLearned, spreadExpected } from "../fact-names.ts";

export const findWasted: NonNullable<CaptionSource["findWasted"]> = (props, messages) => {
	// A call that pulls the news is useful precisely if its receiver has it.
	if (selectFacts(props, spreadExpected).at(-1)?.value.mode !== "push") return new Set();
	const learned = latestByNode(selectFacts(props, rumourLearned));
	const wasted = messages.filter(({ id, to, endUs }) => {
		const first = messages.find((other) => other.to === to && other.endUs === endUs);
		const learnedUs = learned.get(to)?.atUs ?? Number.POSITIVE_INFINITY;
		return endUs !== null && (learnedUs < endUs || first?.id !== id);
	});
	return new Set(wasted.map(({ id }) => id));
};
