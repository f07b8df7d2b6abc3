import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { transactionBegun, transactionDecided, transactionVoted } from "../fact-names.ts";
import { readForLesson } from "./lesson-captions.ts";

const textsOf = ({ byNode }: Captions): readonly string[] =>
	[...byNode.values()].map(({ text, tone }) => `${text} ${tone}`);

test("shows each participant's vote or outcome, and how long it has waited for the decision", () => {
	const propsFor = factTableBuilder({ coordinator: ["commit"], a: ["commit"], b: ["commit"], c: ["commit"] });
	const transaction = { key: "1", transaction: 1 };
	const begun = ["coordinator", transactionBegun, { ...transaction, protocol: "two-phase" }] as const;
	const yes = (node: string) => [node, transactionVoted, { ...transaction, yes: true }] as const;
	const waiting = { ...propsFor([begun, yes("a"), yes("b")]), atUs: 2_500_000 };
	expect(textsOf(readForLesson(waiting))).toEqual([
		"“Can you book?” plain",
		"flight: waits 2.5 s bad",
		"hotel: waits 2.5 s bad",
		"car plain",
	]);
	const decided = (node: string, outcome: string) => [node, transactionDecided, { ...transaction, outcome }] as const;
	const finished = propsFor([
		begun,
		yes("a"),
		yes("b"),
		decided("coordinator", "commit"),
		decided("a", "commit"),
		decided("b", "abort"),
	]);
	expect(textsOf(readForLesson(finished))).toEqual([
		"decided: book good",
		"flight: booked good",
		"hotel: cancelled bad",
		"car plain",
	]);
});
