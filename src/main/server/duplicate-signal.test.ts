import { expect, test } from "vitest";
import { duplicateSignalDetector } from "./duplicate-signal.ts";

function duplicatesAt(times: readonly number[], isRepeated: boolean): readonly boolean[] {
	let now = 0;
	const isDuplicate = duplicateSignalDetector({ isRepeated, nowMs: () => now });
	return times.map((atMs) => {
		now = atMs;
		return isDuplicate();
	});
}

test("the signal that npm forwards is a duplicate, but the next one is not", () => {
	expect(duplicatesAt([5, 60, 300, 301], true)).toEqual([false, true, false, true]);
	expect(duplicatesAt([5, 1_500, 1_501], true)).toEqual([false, false, true]);
});

test("no signal is a duplicate if npm does not forward signals", () => {
	expect(duplicatesAt([5, 6, 7], false)).toEqual([false, false, false]);
});
