import * as fc from "fast-check";
import { expect, test } from "vitest";
import { placePins } from "./note-pin.ts";

const room = { pitchPx: 24, rightPx: 600 };

test("a few notes at one time get a pin each", () => {
	expect(placePins([300, 300, 300], (x) => x, room).map(({ x }) => x)).toEqual([276, 300, 324]);
});

test("any number of notes are all pinned near their times, and no pins overlap", async () => {
	const property = fc.property(fc.array(fc.nat(room.rightPx), { maxLength: 300, size: "max" }), (unsorted) => {
		const xs = unsorted.toSorted((a, b) => a - b);
		const pins = placePins(xs, (x) => x, room);
		expect(pins.flatMap(({ notes }) => notes)).toEqual(xs);
		for (const [i, { x, notes }] of pins.entries()) {
			expect(notes.filter((noteX) => Math.abs(noteX - x) > 2 * room.pitchPx)).toEqual([]);
			expect(x - (pins[i - 1]?.x ?? -room.pitchPx * 3)).toBeGreaterThanOrEqual(room.pitchPx);
		}
	});
	await fc.assert(property, { seed: 1 });
});
