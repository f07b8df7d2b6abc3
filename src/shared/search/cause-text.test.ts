import { expect, test } from "vitest";
import { causeGroups, causeLines, failureHeadline } from "./cause-text.ts";
import type { CauseFault, SearchFailure } from "./search-spec.ts";

const fault = (line: string, origin: CauseFault["origin"], failsWithoutSeed: number | null): CauseFault => ({
	line,
	origin,
	repairs: [],
	startsCheck: false,
	failsWithoutSeed,
});
const groupsOf = (failure: Partial<SearchFailure>) =>
	causeGroups({ seed: 1, commands: [], ...failure } as SearchFailure, ({ line }) => line);

test("the faults that may only shift the timing are set apart, and both groups keep their order", () => {
	const faults = [
		fault("1s cut a b", "scenario", 3),
		fault("2s crash a", "added", null),
		fault("3s pause b", "added", 1),
		fault("4s restart b", "scenario", null),
	];
	expect(groupsOf({ cause: { faults, unaffectedSeed: null, hasHiddenFault: false } })).toEqual({
		needed: ["2s crash a", "4s restart b (scenario)"],
		timing: ["1s cut a b (scenario)", "3s pause b"],
		untested: [],
	});
});

test("no fault of a failure that was not shrunk is called needed", () => {
	expect(groupsOf({ commands: ["2s crash a"] })).toEqual({ needed: [], timing: [], untested: ["2s crash a"] });
});

const failureOf = (faults: readonly CauseFault[]) =>
	({
		seed: 1,
		commands: faults.filter(({ origin }) => origin === "added").map(({ line }) => line),
		cause: { faults },
	}) as unknown as SearchFailure;

test("the headline counts the faults of the scenario and of the user separately", () => {
	const own = { ...fault("3s cut a c", "scenario", null), repairs: ["4s heal all"], userLines: ["3s cut a c"] };
	const faults = [fault("1s crash a", "added", null), fault("2s crash b", "scenario", null), own];
	const failure = { ...failureOf(faults), hasUserCommands: true };
	expect(failureHeadline(failure)).toBe(
		"Seed 1 fails with 3 faults, 1 of them from the scenario and 1 from your commands",
	);
	expect(causeLines(failure)).toContain("3s cut a c, 4s heal all (your command, with the scenario's repair)");
	expect(failureHeadline({ ...failure, cause: undefined })).toBe("Seed 1 fails with 1 fault and your commands");
});
