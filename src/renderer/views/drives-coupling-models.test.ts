/** Tests the view models of drives and coupling, including malformed facts. */
import { expect, test } from "vitest";
import { workBegun, workDone } from "../../os/coupling/fact-names.ts";
import { stateSampled, stripesLost, stripesPlaced } from "../../os/drives/fact-names.ts";
import type { PlainValue } from "../../shared/codec.ts";
import type { FactEntry } from "../../shared/projection/latest-facts.ts";
import { readWorkloadRuns } from "./coupling/model.ts";
import { readDriveYear } from "./drives/model.ts";

const names: readonly string[] = [stateSampled, stripesPlaced, stripesLost, workBegun, workDone];
const nameOf = (entry: FactEntry): string => names[entry.name] ?? "";
const entry = (index: number, name: string, value: PlainValue, key = ""): FactEntry => ({
	node: 0,
	name: names.indexOf(name),
	key,
	index,
	atUs: index,
	value,
});

test("sorts days chronologically and losses by size", () => {
	const year = readDriveYear(
		[
			entry(1, stripesPlaced, { units: 9, needed: 6, sets: 4 }),
			entry(3, stateSampled, { day: 2, dead: 3, drives: 10, stripes: 5, movedGigabytes: 20 }, "02"),
			entry(2, stateSampled, { day: 1, dead: 1, drives: 10, stripes: 5, movedGigabytes: 10 }, "01"),
			entry(4, stripesLost, { why: "drive a/1 died", count: 1 }, "a"),
			entry(5, stripesLost, { why: "b was silent for too long", count: 7 }, "b"),
		],
		nameOf,
	);
	expect(year).toMatchObject({ drives: 10, unitsPerStripe: 9, unitsNeeded: 6, driveSets: 4 });
	expect(year?.days.map(({ day, failedDrives }) => [day, failedDrives])).toEqual([
		[1, 1],
		[2, 3],
	]);
	expect(year?.losses.map(({ count }) => count)).toEqual([7, 1]);
	expect(readDriveYear([], nameOf)).toBeNull();
	expect(readDriveYear([entry(1, stateSampled, "nonsense", "x")], nameOf)?.days).toEqual([
		{
			day: 0,
			failedDrives: 0,
			replaced: 0,
			unresponsiveNodes: 0,
			incompleteStripes: 0,
			lostStripes: 0,
			repairGigabytes: 0,
			eventIndex: 1,
		},
	]);
});

test("a restarted workload is working again, and an unexpected result is wrong", () => {
	const begun = (index: number): FactEntry => entry(index, workBegun, { world: "box", work: "counter" });
	const result = (index: number, got: number): FactEntry =>
		entry(index, workDone, { world: "box", work: "counter", got, expected: 400, tookUs: 7 });
	const stateOf = (facts: readonly FactEntry[]): string | undefined => readWorkloadRuns(facts, nameOf, "box")[0]?.state;
	expect(stateOf([])).toBe("notBegun");
	expect(stateOf([begun(1)])).toBe("working");
	expect(stateOf([begun(1), result(2, 400)])).toBe("right");
	expect(stateOf([begun(1), result(2, 157)])).toBe("wrong");
	expect(stateOf([result(2, 400), begun(3)])).toBe("working");
	expect(readWorkloadRuns([begun(1)], nameOf, "many").map(({ state }) => state)).toEqual([
		"notBegun",
		"notBegun",
		"notBegun",
	]);
});
