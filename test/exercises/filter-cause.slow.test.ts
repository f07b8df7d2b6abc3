/** A judge filters several links at once, and only one of them explains the reported failure. */
import { expect, test } from "vitest";
import { testInline } from "../../src/main/batch/inline-test.ts";
import { exerciseLab, sourceOf } from "./exercise-cases.ts";

test("the cause of a lost broadcast is the filter between the two nodes of the explanation", () => {
	const lab = exerciseLab("broadcast", sourceOf("broadcast", [["if (reply.ok) return;", "return;"]]));
	let checkedCount = 0;
	for (let firstSeed = 1; firstSeed <= 30; firstSeed++) {
		const { explanation, cause } = testInline(lab, { firstSeed, seeds: 1 });
		const causeText = JSON.stringify(cause ?? null);
		const [, a, b, filter] = /set link (n\d) (?:-> )?(n\d) filter (\d+)/.exec(causeText) ?? [];
		if (filter === undefined) continue;
		const [, receiver, value, sender] = /(n\d) did not have (\d+), which (n\d)/.exec(explanation)!;
		expect([a, b, filter].sort(), `seed ${firstSeed}`).toEqual([receiver, sender, value].sort());
		expect(causeText).not.toContain("timing matters");
		checkedCount++;
	}
	expect(checkedCount).toBeGreaterThan(3);
});
