/** Captions for snapshots: each bank branch's balance. Pure. */
import { lessonBankStrings as labels } from "../../../strings/views/lesson-drawings.ts";
import { bankOf, snapshotFacts } from "../../../views/snapshot/model.ts";
import type { SaidLine, SaidSource } from "../said-types.ts";

export const snapshotSaid: SaidSource = {
	facts: snapshotFacts,
	read(props) {
		const open = bankOf(props).accounts.filter(({ isThere, index }) => isThere && index >= 0);
		return { lines: new Map(open.map(({ node, balance }): [number, SaidLine] => [node, { text: labels.holds(balance), tone: "plain" }])) };
	},
};
