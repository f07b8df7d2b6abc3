/** Captions for the bank: each branch's balance, and whether the snapshots add up. Pure. */

import { atLeast, captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { lessonBankStrings } from "./view/lesson-strings.ts";
import { checkSnapshot, readBank, readSnapshots, snapshotFacts } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { snapshotCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = snapshotCaptionStrings;

export const captions: CaptionSource = {
	services: ["snapshot"],
	factNames: snapshotFacts,
	outline,
	read(props) {
		const byNode = captionEach(readBank(props).accounts, ({ balance }) =>
			balance === null ? null : plain(lessonBankStrings.balance(balance)),
		);
		const { right, wrong } = Object.groupBy(readSnapshots(props), checkSnapshot);
		if (wrong !== undefined) return { byNode, conclusion: { text: labels.wrong(wrong.length), isProblem: true } };
		return { byNode, conclusion: right && { text: atLeast(props, labels.right(right.length)) } };
	},
};
