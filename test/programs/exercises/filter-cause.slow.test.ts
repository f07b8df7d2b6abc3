/** A judge filters several links at once, and only one of them explains the reported failure. */

import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { firstSeeds } from "../../support/depth.ts";
import { exerciseLab, sourceOf } from "./exercise-cases.ts";

const lab = exerciseLab("broadcast", sourceOf("broadcast", [["if (reply.ok) return;", "return;"]]));

test("the cause of a lost broadcast is the filter between the two nodes of the explanation", () => {
	let checkedCount = 0;
	for (const firstSeed of firstSeeds(10, 30)) {
		const { explanation, cause } = testInline(engineContext, lab, { firstSeed, seeds: 1 });
		const causeText = JSON.stringify(cause ?? null);
		const [, a, b, filter] = /set link (n\d) (?:-> )?(n\d) filter (\d+)/.exec(causeText) ?? [];
		if (filter === undefined) continue;
		const [, receiver, value, sender] = /(n\d) did not have (\d+), which (n\d)/.exec(explanation)!;
		expect([a, b, filter].sort(), `seed ${firstSeed}`).toEqual([receiver, sender, value].sort());
		expect(causeText).not.toContain("timing matters");
		checkedCount++;
	}
	expect(checkedCount).toBeGreaterThan(0);
});

test("the cause of a broadcast that was sent only once is a fault that was in force at that time", () => {
	const toMs = (text: string): number => Number.parseFloat(text) * (text.endsWith("ms") ? 1 : 1_000);
	const transitMs = 25;
	const seeds = firstSeeds(12, 60);
	let checkedCount = 0;
	for (const firstSeed of seeds) {
		const { explanation, cause, commands } = testInline(engineContext, lab, { firstSeed, seeds: 1 });
		if (commands.length > 0 || cause?.faults.length !== 1) continue;
		const [, start, end] = /^(\S+) .*?(?:, (\S+) heal.*)?$/.exec(cause.faults[0]!)!;
		const sentMs = toMs(/acknowledged at (\S+ m?s)/.exec(explanation)![1]!);
		const message = `seed ${firstSeed}: ${cause.faults[0]}; ${explanation}`;
		expect(toMs(start!), message).toBeLessThan(sentMs + transitMs);
		if (end !== undefined) expect(toMs(end), message).toBeGreaterThan(sentMs - transitMs);
		checkedCount++;
	}
	expect(checkedCount).toBeGreaterThan(seeds.length / 2);
});
