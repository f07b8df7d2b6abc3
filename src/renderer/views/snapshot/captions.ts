/** Captions for snapshots: each bank branch's balance. Pure. */
import { lessonBankStrings as labels } from "../../strings/views/lesson-drawings.ts";
import type { Caption, CaptionSource } from "../view.ts";
import { bankOf, snapshotFacts } from "./model.ts";

export const snapshotCaptions: CaptionSource = {
	factNames: snapshotFacts,
	read(props) {
		const liveAccounts = bankOf(props).accounts.filter(({ isAlive, index }) => isAlive && index >= 0);
		return { lines: new Map(liveAccounts.map(({ node, balance }): [number, Caption] => [node, { text: labels.holds(balance), tone: "plain" }])) };
	},
};
