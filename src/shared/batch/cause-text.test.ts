import { expect, test } from "vitest";
import type { CauseFault, SearchFailure } from "../search/search-spec.ts";
import { causeLines, causeNotes, failureHeadline } from "./cause-text.ts";

const fault = (line: string, origin: CauseFault["origin"]): CauseFault => ({
	line,
	origin,
	repairs: [],
	startsCheck: false,
	failsWithoutSeed: null,
});

const failureOf = (faults: readonly CauseFault[]) =>
	({
		seed: 1,
		commands: faults.filter(({ origin }) => origin === "added").map(({ line }) => line),
		cause: { faults, hasHiddenFault: false },
		outsideModel: [],
	}) as unknown as SearchFailure;

test("the headline counts the faults of the scenario and of the user separately", () => {
	const own = { ...fault("3s cut a c", "scenario"), repairs: ["4s heal all"], userLines: ["3s cut a c"] };
	const faults = [fault("1s crash a", "added"), fault("2s crash b", "scenario"), own];
	const failure = { ...failureOf(faults), hasUserCommands: true };
	expect(failureHeadline(failure)).toBe(
		"Seed 1 fails with 3 faults, 1 of them from the scenario and 1 from your commands",
	);
	expect(causeLines(failure)).toContain("3s cut a c, 4s heal all (your command, with the scenario's repair)");
});

test("a failure that was not shrunk does not call its faults needed", () => {
	const shrunk = failureOf([fault("2s crash a", "added")]);
	const failure = { ...shrunk, cause: { ...shrunk.cause, isUntested: true as const } };
	expect(failureHeadline(failure)).toBe("Seed 1 fails");
	expect(causeNotes(failure)).toEqual([expect.stringContaining("may not need all")]);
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
	expect(causeLines(failureOf([fault(line, "added")]))).toEqual([expected]);
});

test.each(["599.000001s partition {n1 n2} {n3 n4 n5} for 1.5ms", `1s filter a b "x 7200s {${fiftyNames}}"`])(
	"short times, short lists and quoted texts stay exact (%#)",
	(line) => {
		expect(causeLines(failureOf([fault(line, "added")]))).toEqual([line]);
	},
);

test("a long list advises to start with the last faults", () => {
	const notesOf = (count: number) =>
		causeNotes(failureOf(Array.from({ length: count }, (_, index) => fault(`${index}s restart a`, "scenario"))));
	expect(notesOf(3)).toEqual([]);
	expect(notesOf(4)).toEqual([expect.stringContaining("last faults first")]);
});

test("a fault that ends before its listed end says when and why", () => {
	const faults: CauseFault[] = [
		{ ...fault("1s cut a b for 3s", "added"), interruption: { atUs: 2_189_000, by: "repair" } },
		{ ...fault("3s partition {a} {b}", "scenario"), interruption: { atUs: 3_500_000, by: "partition" } },
	];
	expect(causeLines(failureOf(faults))).toEqual([
		"1s cut a b for 3s (a repair ends it early, at 2.189 s)",
		"3s partition {a} {b} (scenario; another partition replaces it at 3.5 s)",
	]);
});
