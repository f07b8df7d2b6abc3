import { expect, test } from "vitest";
import { cursorRatio, defaultSpanUs, messagesMaxFor, readableSpanUs, steadySpanUs } from "./readable-span.ts";

const widthPx = 600;
const anchorUs = 100_000_000;
const steadyTraffic = ({ gapUs, latencyUs }: { readonly gapUs: number; readonly latencyUs: number }) =>
	readableSpanUs(
		{
			anchorUs,
			timesUs: Array.from({ length: 100 }, (_, index) => anchorUs - index * gapUs),
			latenciesUs: [latencyUs],
		},
		widthPx,
	);

test("moderate traffic gets the span at which an arrow is 24 px long", () => {
	expect(steadyTraffic({ gapUs: 10_000, latencyUs: 10_000 })).toBe(250_000);
});

test("dense traffic is narrowed to the messages that fit, but not below two travel times", () => {
	expect((steadyTraffic({ gapUs: 100, latencyUs: 1_000 }) * cursorRatio) / 100).toBeCloseTo(
		messagesMaxFor(widthPx) - 1,
	);
	expect(steadyTraffic({ gapUs: 1, latencyUs: 1_000 })).toBe(2_000);
});

test("sparse traffic is widened to four messages", () => {
	expect(Math.ceil((steadyTraffic({ gapUs: 1_000_000, latencyUs: 1_000 }) * cursorRatio) / 1_000_000)).toBe(4);
});

test("at the start of a saved run, the span reaches the first messages", () => {
	expect(readableSpanUs({ anchorUs: 0, timesUs: [1_000_000], latenciesUs: [1_000] }, widthPx)).toBeCloseTo(1_100_000);
});

test("a run without events gets the default span", () => {
	expect(readableSpanUs({ anchorUs: 0, timesUs: [], latenciesUs: [] }, widthPx)).toBe(defaultSpanUs);
});

test("a small change of the traffic keeps the zoom", () => {
	expect([80, 105, 200, 50].map((wantedUs) => steadySpanUs({ currentUs: 100, wantedUs }))).toEqual([100, 100, 200, 50]);
});
