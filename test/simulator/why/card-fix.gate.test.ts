/** The fix on a lab's card is the one that the window offers, even where another costs less. */
import { expect, test } from "vitest";
import { toCausesView } from "../../../src/main/batch/why/shown-failures.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { cardValuesOf } from "../pictures/first-experiments.ts";
import { explainSaved, saveRun } from "./explain-inline.ts";

test("after a cut link, split-brain offers the majority, although fencing is free in this run", () => {
	const options = { freePlay: true, seed: 42, untilUs: 7_500_000, parameters: cardValuesOf("split-brain") };
	const saved = saveRun(labText("split-brain"), { ...options, typed: ["5300ms cut server-1 server-2"] });
	const explanation = explainSaved(saved);
	expect(explanation.failures[0]?.remedies).toContainEqual(
		expect.objectContaining({ setting: "tokens: checked", price: expect.objectContaining({ text: "" }) }),
	);
	expect(toCausesView(explanation, saved).failures.map(({ cure }) => cure?.name)).toEqual([
		"guard: quorum",
		"guard: quorum",
	]);
});
