/** Tests the clocks view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { formatTimeOfDay } from "../../../shared/time-text.ts";
import { noteKept, noteWritten } from "../fact-names.ts";
import {
	chooseDialPeriodUs,
	findExcessiveGap,
	handDegrees,
	isWithinBound,
	readLogicalClocks,
	readNoteWrites,
	readSyncedClocks,
} from "./model.ts";

const syncProps = factTableBuilder({ a: ["time-sync"], b: ["time-sync"], c: ["time-sync"] });
const logicalProps = factTableBuilder({ a: ["logical-clocks"], b: ["logical-clocks"] });

test("clock errors are relative to simulation time; offsets are relative to the time server", () => {
	const props = syncProps([
		["a", "time.served", 1_000_300, 1_000_000],
		[
			"b",
			"time.set",
			{
				timeUs: 2_000_700,
				boundUs: 500,
				correctionUs: -400_000,
				roundTripUs: 11_000,
				minDelayUs: 5_000,
				limitUs: 1_000,
				isSettled: true,
			},
			2_000_000,
		],
	]);
	const [a, b, c] = readSyncedClocks(props);
	expect(a).toMatchObject({ isServer: true, errorUs: 300, serverOffsetUs: null });
	expect(b).toMatchObject({
		errorUs: 700,
		wallErrorUs: 400_700,
		serverOffsetUs: 400,
		boundUs: 500,
		roundTripUs: 11_000,
	});
	expect(c).toMatchObject({ errorUs: null, boundUs: null, eventIndex: -1 });

	// The clock of b has jumped since it was set.
	const later = readSyncedClocks({ ...props, atUs: 6_000_000, skewsUs: [300, 2_400_700, 500] });
	expect(later[1]).toMatchObject({ errorUs: 2_000_700, wallErrorUs: 2_400_700, serverOffsetUs: 400 });
	expect(findExcessiveGap(later)).toEqual({ ahead: "b", behind: "a", gapUs: 2_000_400, limitUs: 50_000 });
	expect(findExcessiveGap(readSyncedClocks({ ...props, atUs: 6_000_000, skewsUs: [300, 400_700, 500] }))).toBeNull();
});

test("a restarted clock is compared only after the settling time, even if it has not been set", () => {
	const cluster = { nodes: [{}, {}, { restartedUs: 17_000_000 }] } as never;
	const gapAt = (atUs: number) =>
		findExcessiveGap(readSyncedClocks({ ...syncProps([]), cluster, atUs, skewsUs: [0, 10, -300_000] }));
	expect(gapAt(21_999_999)).toBeNull();
	expect(gapAt(22_000_000)).toEqual({ ahead: "b", behind: "c", gapUs: 300_010, limitUs: 50_000 });
});

test("a bound tolerates rounding and drift, and a missing bound is never violated", () => {
	expect(
		[502, -502, 503, -503].map((serverOffsetUs) => isWithinBound({ serverOffsetUs, boundUs: 500, roundTripUs: 0 })),
	).toEqual([true, true, false, false]);
	expect(
		[532, 533].map((serverOffsetUs) => isWithinBound({ serverOffsetUs, boundUs: 500, roundTripUs: 60_000 })),
	).toEqual([true, false]);
	expect(isWithinBound({ serverOffsetUs: 9_999, boundUs: null, roundTripUs: 0 })).toBe(true);
});

const write = (sequence: number, id: readonly number[], vector: readonly number[], text: string) => ({
	key: String(sequence),
	id,
	vector,
	text,
	wallUs: 5,
	lamport: 1,
	hybrid: [5, 0],
	heard: [],
	stamp: [5, 0, 0],
});

test("a write is lost if discarded for a causally earlier write, but not for a concurrent one", () => {
	const props = logicalProps([
		["b", noteWritten, write(1, [1, 1], [0, 1], "question"), 500],
		["a", noteWritten, write(1, [0, 1], [1, 1], "answer"), 900],
		["b", noteWritten, write(2, [1, 2], [0, 2], "aside"), 950],
		["a", noteKept, { key: "0 1", winner: [1, 1], loser: [0, 1] }, 900],
		["a", noteKept, { key: "1 2", winner: [0, 1], loser: [1, 2] }, 990],
	]);
	const notes = readNoteWrites(props);
	expect(notes.map(({ text, lostTo }) => [text, lostTo])).toEqual([
		["question", []],
		["answer", ["question"]],
		["aside", []],
	]);
	expect(readLogicalClocks(props, notes).map(({ name, lastWrite }) => [name, lastWrite?.text])).toEqual([
		["a", "answer"],
		["b", "aside"],
	]);
});

test("the dial period keeps the largest error below a third of a turn", () => {
	expect([chooseDialPeriodUs([]), chooseDialPeriodUs([400_000, -3]), chooseDialPeriodUs([-2_000_000])]).toEqual([
		10_000, 10_000_000, 10_000_000,
	]);
	expect([handDegrees(2_500_000, 10_000_000), handDegrees(-2_500_000, 10_000_000)]).toEqual([90, 270]);
});

test("the time of day starts at noon", () => {
	expect([formatTimeOfDay(0), formatTimeOfDay(61_002_000), formatTimeOfDay(-1_000)]).toEqual([
		"12:00:00.000",
		"12:01:01.002",
		"11:59:59.999",
	]);
});
