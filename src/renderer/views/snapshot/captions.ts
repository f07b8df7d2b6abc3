/** Captions for snapshots: each bank branch's balance. Pure. */
import { lessonBankStrings as labels } from "../drawing/lesson-strings.ts";
import type { Caption, CaptionSource } from "../view.ts";
import { readBank, snapshotFacts } from "./model.ts";

export const snapshotCaptions: CaptionSource = {
	factNames: snapshotFacts,
	read(props) {
		const liveAccounts = readBank(props).accounts.filter(({ isAlive, eventIndex }) => isAlive && eventIndex >= 0);
		return {
			byNode: new Map(
				liveAccounts.map(({ node, balance }): [number, Caption] => [
					node,
					{ text: labels.balance(balance), tone: "plain" },
				]),
			),
		};
	},
};
