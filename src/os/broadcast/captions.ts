/** Captions for broadcast: each node's messages, and those that came before their causes. Pure. */

import { atLeast, bad, captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { outlineForLesson, readForLesson } from "./view/lesson.ts";
import { broadcastFacts, readBroadcast } from "./view/model.ts";
import { outline, readShelves } from "./view/shelves.ts";
import { broadcastCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = broadcastCaptionStrings;

export const captions: CaptionSource = {
	services: ["broadcast"],
	factNames: broadcastFacts,
	outline,
	outlineForLesson,
	readForLesson,
	needsMessages: true,
	read(props) {
		const { receivers, deliveryCount } = readBroadcast(props);
		const total = receivers.reduce((sum, { violationCount }) => sum + violationCount, 0);
		return {
			byNode: captionEach(receivers, ({ violationCount, deliveries }) =>
				violationCount > 0 ? bad(labels.outOfOrder(violationCount)) : plain(labels.delivered(deliveries.length)),
			),
			shelves: readShelves(props, receivers),
			conclusion:
				total > 0
					? { text: labels.violations(total), isProblem: true }
					: { text: atLeast(props, labels.inOrder(deliveryCount)) },
		};
	},
};
