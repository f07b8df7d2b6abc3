/** Tests the drives view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { stateSampled, stripesLost, stripesPlaced } from "../fact-names.ts";
import { readDriveYear } from "./model.ts";

const propsFor = factTableBuilder({ a: ["drives-coordinator"] });
const read = (rows: Parameters<typeof propsFor>[0]) => {
	const { facts, nameOf } = propsFor(rows);
	return readDriveYear(facts, nameOf);
};
const healthy = { drives: 10, stripes: 5, replaced: 0, silent: 0, missing: 0, lost: 0, movedGigabytes: 0 };
const sample = (day: number, dead: number) => ["a", stateSampled, { ...healthy, key: `0${day}`, day, dead }] as const;
const loss = (why: string, count: number) =>
	["a", stripesLost, { key: why, why, count, total: 8, stripes: [] }] as const;

test("sorts days chronologically and losses by size", () => {
	const layout = { drives: 10, stripes: 5, units: 9, needed: 6, sets: 4 };
	const year = read([
		["a", stripesPlaced, layout],
		sample(2, 3),
		sample(1, 1),
		loss("drive a/1 died", 1),
		loss("b was silent for too long", 7),
	]);
	expect(year).toMatchObject({ drives: 10, layout: { value: layout } });
	expect(year?.days.map(({ day, failedDrives }) => [day, failedDrives])).toEqual([
		[1, 1],
		[2, 3],
	]);
	expect(year?.losses.map(({ count }) => count)).toEqual([7, 1]);
});

test("there is no year before the first sample, and no layout before it is published", () => {
	expect(read([])).toBeNull();
	expect(read([sample(1, 1)])).toMatchObject({ drives: 10, layout: undefined });
});
