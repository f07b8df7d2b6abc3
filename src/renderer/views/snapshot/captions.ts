/** Captions for snapshots: each bank branch's balance. Pure. */
import { lessonBankStrings as labels } from "../drawing/lesson-strings.ts";
import type { Caption, CaptionSource } from "../view.ts";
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
