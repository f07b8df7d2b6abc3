/** Captions for snapshots: each bank branch's balance. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { lessonBankStrings as labels } from "./lesson-strings.ts";
import { readBank, snapshotFacts } from "./model.ts";

export const snapshotCaptions: CaptionSource = {
	factNames: snapshotFacts,
	read(props) {
		const lines = readBank(props).accounts.flatMap(({ node, isAlive, balance }): readonly [number, Caption][] =>
			isAlive && balance !== null ? [[node, { text: labels.balance(balance), tone: "plain" }]] : [],
		);
		return { byNode: new Map(lines) };
	},
};
