import { expect, test } from "vitest";
import { countUserFaults, experimentAfter } from "./experiments.ts";

const byUser = (...kinds: readonly string[]) =>
	kinds.map((kind, index) => ({ atUs: index + 1, owner: "user" as const, kind }));

test("only the user's faults up to the displayed time count", () => {
	const faults = [{ atUs: 0, owner: null, kind: "driveFailed" }, ...byUser("nodeCrashed", "nodeCrashed")];
	expect([0, 1, 2].map((atUs) => countUserFaults({ faults, nodes: [], atUs }))).toEqual([0, 1, 2]);
});

test("several moves of a slider count once", () => {
	const faults = byUser(
		"clockStepped",
		"clockDriftChanged",
		"linkChanged",
		"linkChanged",
		"nodeCrashed",
		"linkChanged",
	);
	expect(countUserFaults({ faults, nodes: [{ visitorRate: 0 }, {}], atUs: 10 })).toBe(5);
});

test("each experiment stays until it has had its faults", () => {
	const experiments = [2, 1].map((faults) => ({ text: "", faults }));
	expect([0, 1, 2, 3, 4].map((count) => experimentAfter(count, experiments))).toEqual([0, 0, 1, null, null]);
});
