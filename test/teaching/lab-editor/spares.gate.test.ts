/** Spares in the editor's forms, edits and time track. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { labPlan } from "../../support/runs/lab-run.ts";
import { edit, outlineOf } from "./editing.ts";
import { randomScenario, trackLab } from "./track-lab.ts";
import { findMismatches, trackOf } from "./track-truth.ts";

const withSpares = (lines: readonly string[] = []): string =>
	trackLab(lines).replace("count: 3,", "count: 5, spare: 2,");

/** Also checks that the editor's outline agrees with the compiled lab. */
function sparesIn(text: string): readonly string[] {
	const spares = labPlan("", {}, text).nodes.flatMap(({ name, startsOff }) => (startsOff ? name : []));
	expect(outlineOf(text).vertices.flatMap(({ name, isSpare }) => (isSpare ? name : []))).toEqual(spares);
	return spares;
}

test("the last nodes of a group are its spares", () => {
	expect(sparesIn(withSpares())).toEqual(["db-4", "db-5"]);
});

test("a group cannot have more spares than nodes", () => {
	expect(() => sparesIn(withSpares().replace("spare: 2", "spare: 6"))).toThrow(
		"the count includes the spares; found 6",
	);
	expect(sparesIn(edit(withSpares(), { kind: "setCount", path: ["nodes", 0], count: 1 }))).toEqual(["db-1"]);
});

test("removing a spare turns no other node into one", () => {
	expect(sparesIn(edit(withSpares(), { kind: "removeVertex", name: "db-4" }))).toEqual(["db-5"]);
});

test("the track tells the start of a spare from a restart, and knows that a crash before it has no effect", () => {
	const { rows } = trackOf(withSpares(["1s crash db-4", "2s restart db-4", "3s restart db-4"]));
	expect(rows.map(({ firings: [first] }) => [first?.acceptance, first?.isSwitchOn])).toEqual([
		["no", undefined],
		["yes", true],
		["yes", undefined],
	]);
});

test("the track agrees with the runs of random scenarios", async () => {
	const property = fc.property(randomScenario(), (lines) => {
		const text = withSpares([...lines, "1s restart db-4"]).replace("duration: 6s", "duration: 2200ms");
		expect(findMismatches(trackOf(text), labPlan("", {}, text), 1)).toEqual([]);
	});
	await fc.assert(property, { seed: 1, numRuns: 20 });
});
