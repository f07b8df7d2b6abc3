/** Captions for membership: how many nodes consider each node crashed. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { lessonMembershipStrings as labels } from "./lesson-strings.ts";
import { membershipFacts, readMembers } from "./model.ts";

export const membershipCaptions: CaptionSource = {
	factNames: membershipFacts,
	read(props) {
		const members = readMembers(props);
		const lines = members.flatMap(({ node }): readonly [number, Caption][] => {
			const count = members.filter(
				({ status, peerStates }) => status === "up" && peerStates.get(node)?.state === "dead",
			).length;
			return count === 0 ? [] : [[node, { text: labels.consideredCrashed(count), tone: "bad" }]];
		});
		return { byNode: new Map(lines) };
	},
};
