import { expect, test } from "vitest";
import type { TrackRow } from "../../../src/lab-editor/scenario/track.ts";
import { type Grip, shiftGrip } from "../../../src/renderer/features/lab-editor/scenario/bar-geometry.ts";
import {
	formatTimeInput,
	parseTimeInput,
	timeFieldOf,
} from "../../../src/renderer/features/lab-editor/scenario/time-field.ts";
import { trackLab } from "./track-lab.ts";
import { trackOf } from "./track-truth.ts";

test.each<[string[], Grip, number, object | undefined]>([
	[["1s crash db-1 for 1s"], "body", 1_234_000, { atUs: 2_200_000 }],
	[["1s crash db-1 for 1s"], "body", -5_000_000, { atUs: 0 }],
	[["1s crash db-1 for 1s"], "end", -5_000_000, { durationUs: 100_000 }],
	[["1s crash db-1"], "end", -2_000_000, { durationUs: 3_000_000 }],
	[["1min crash db-1"], "body", -1_300_000, { atUs: 5_000_000 }],
	[["1s crash db-1", "3s restart db-1"], "body", 9_000_000, { atUs: 3_900_000 }],
	[["1s wipe db-1"], "end", 1_000_000, undefined],
	[["every 1s 2 times crash db-1"], "body", 1_000_000, { atUs: 1_000_000 }],
	[["1s to 2s crash one of db-* for 1s"], "body", 1_000_000, { atUs: 2_000_000 }],
	[["1s to 2s crash one of db-* for 1s"], "end", 1_000_000, undefined],
	[["when crashes >= 1 then crash db-1"], "body", 1_000_000, undefined],
])("dragging %j at its %s by %i us gives %j", (lines, grip, byUs, expected) => {
	const track = trackOf(trackLab(lines));
	const action = shiftGrip(track.rows[0] as TrackRow, track, { grip, byUs, isAsDrawn: true });
	expect(action).toEqual(expected && expect.objectContaining(expected));
});

test.each([
	[500_000, "s", "0.5"],
	[1, "s", "0.000001"],
	[8_661_600_000_000, "d", "100.25"],
	[1_000, "d", "1 ms"],
	[7, "min", "7 µs"],
])("%i us in a field with the unit %s is %j, and is read back exactly", (us, unit, input) => {
	expect(formatTimeInput(us, unit)).toBe(input);
	expect(parseTimeInput(input, unit)).toBe(us);
});

test.each([
	[null, "1 ms", "", 200_000],
	[2_000_000, "1 ms", "2 s", 200_000_000],
	[50_000, "1 ms", "50 ms", 200_000],
	[500, "1 ms", "500 µs", 200],
	[null, "no end", "", 200 * 3_600_000_000],
	[1_000, "no end", "1 ms", 200_000],
	[1_800_000_000, undefined, "0.5", 200 * 3_600_000_000],
])(
	"in a run of 5 h, a field with %s µs and the placeholder %j shows %j, and reads 200 in that unit",
	(us, placeholder, shown, typedUs) => {
		const { value, unit } = timeFieldOf(us, 5 * 3_600_000_000, placeholder);
		expect([value, parseTimeInput("200", unit)]).toEqual([shown, typedUs]);
	},
);
