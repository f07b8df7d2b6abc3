/** Tests the snapshot view model. */
import { describe, expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { checkSnapshot, readBank, readSnapshots } from "./model.ts";

describe("the bank", () => {
	const propsFor = factTableBuilder({ a: ["snapshot"], b: ["snapshot"] });
	const part = (snapshot: number, balance: number, underway: number) => ({
		key: String(snapshot),
		snapshot,
		balance,
		underway,
		members: 2,
		total: 200,
		markersSent: 1,
		markersExpected: 2,
	});

	test("money sent but not received is in flight, and the total is conserved", () => {
		const bank = readBank(
			propsFor([
				["a", "snapshot.account", { balance: 70, sent: 40, received: 10, opening: 100 }],
				["b", "snapshot.account", { balance: 105, sent: 10, received: 15, opening: 100 }],
			]),
		);
		expect(bank).toMatchObject({ totalBalance: 175, inFlight: 25, openingTotal: 200 });
		expect(bank.accounts.map(({ balance }) => balance)).toEqual([70, 105]);
	});

	test("an account that has not been published has no balance", () => {
		expect(readBank(propsFor([])).accounts.map(({ balance }) => balance)).toEqual([null, null]);
	});

	test("a snapshot is checked against the total once all parts have arrived", () => {
		const rows = readSnapshots(
			propsFor([
				["a", "snapshot.part", part(1, 90, 20)],
				["b", "snapshot.part", part(1, 80, 10)],
				["a", "snapshot.part", part(2, 90, 0)],
				["b", "snapshot.part", part(2, 80, 10)],
				["b", "snapshot.part", part(3, 200, 0)],
			]),
		);
		expect(rows.map((row) => [row.snapshot, checkSnapshot(row), row.markers])).toEqual([
			[3, "open", 1],
			[2, "wrong", 2],
			[1, "right", 2],
		]);
	});
});
