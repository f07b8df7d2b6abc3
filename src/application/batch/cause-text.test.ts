import { expect, test } from "vitest";
import type { CauseFault, SearchFailure } from "../../shared/search/search-spec.ts";
import { causeGroups, causeLines, causeNotes, failureHeadline } from "./cause-text.ts";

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

const fiftyNames = Array.from({ length: 50 }, (_, index) => `db-${index + 2}`).join(" ");

test.each([
	[
		`16881383s partition {db-1} {${fiftyNames}} for 1728000s`,
		"195.3 days: partition {db-1} {db-2, db-3, db-4, db-5, db-6 and 45 more nodes} for 20 days",
	],
	[`600s crash ${fiftyNames} for 5s`, "10.0 min: crash db-2, db-3, db-4, db-5, db-6 and 45 more nodes for 5s"],
	["1s clock a -7200s", "1s clock a -2 h"],
])("long times and lists are shortened (%#)", (line, expected) => {
	expect(causeLines(failureOf([fault(line, "added", null)]))).toEqual([expected]);
});

test.each(["599.000001s partition {n1 n2} {n3 n4 n5} for 1.5ms", `1s filter a b "x 7200s {${fiftyNames}}"`])(
	"short times, short lists and quoted texts stay exact (%#)",
	(line) => {
		expect(causeLines(failureOf([fault(line, "added", null)]))).toEqual([line]);
	},
);

test("a list that is too long for control runs warns that its early faults may be harmless", () => {
	const notesOf = (count: number) => {
		const faults = Array.from({ length: count }, (_, index) => fault(`${index}s restart a`, "scenario", null));
		const failure: Partial<SearchFailure> = {
			cause: { faults, unaffectedSeed: null, hasHiddenFault: false },
			outsideModel: [],
		};
		return causeNotes(failure as SearchFailure);
	};
	expect(notesOf(6)).toEqual([]);
	expect(notesOf(7)).toEqual([expect.stringContaining("early faults often only shift the timing")]);
});

test("a fault that ends before its listed end says when and why", () => {
	const faults: CauseFault[] = [
		{ ...fault("1s cut a b for 3s", "added", null), interruption: { atUs: 2_189_000, by: "repair" } },
		{ ...fault("3s partition {a} {b}", "scenario", null), interruption: { atUs: 3_500_000, by: "partition" } },
	];
	expect(groupsOf({ cause: { faults, unaffectedSeed: null, hasHiddenFault: false } }).needed).toEqual([
		"1s cut a b for 3s (a repair ends it early, at 2.189 s)",
		"3s partition {a} {b} (scenario; another partition replaces it at 3.5 s)",
	]);
});
