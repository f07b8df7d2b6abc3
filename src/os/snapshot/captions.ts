/** Captions for the bank: each branch's balance, and whether the snapshots add up. Pure. */

import { atLeast, captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { checkSnapshot, readBank, readSnapshots, snapshotFacts } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readShelves } from "./view/shelves.ts";
import { snapshotCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = snapshotCaptionStrings;

export const captions: CaptionSource = {
	services: ["snapshot"],
	factNames: snapshotFacts,
	outline,
	read(props) {
		const snapshots = readSnapshots(props);
		const bank = readBank(props);
		const byNode = captionEach(bank.accounts, ({ balance }) =>
			balance === null ? null : plain(labels.coins(balance)),
		);
		const drawn = { byNode, besideGauges: new Map(), gauges: readGauges(bank), shelves: readShelves(props, snapshots) };
		const { right, wrong } = Object.groupBy(snapshots, checkSnapshot);
		if (wrong !== undefined) return { ...drawn, conclusion: { text: labels.wrong(wrong.length), isProblem: true } };
		return { ...drawn, conclusion: right && { text: atLeast(props, labels.right(right.length)) } };
	},
};
