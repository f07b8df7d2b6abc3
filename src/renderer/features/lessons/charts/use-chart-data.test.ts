import { expect, test, vi } from "vitest";
import type { RunController } from "../../run/state/run-controller.ts";
import type { RunState } from "../../run/state/run-state.ts";
import { chartQuery, countElapsedIntervals } from "./use-chart-data.ts";

const query = chartQuery([{ label: "Errors", expression: "errors of visit" }]);

test("a chart covers the whole run while an earlier time is displayed", () => {
	expect(query.timeOf?.({ cursorUs: 5, run: { virtualUs: 8_000_000 } } as RunState)).toBe(8_000_000);
});

test("a chart has bars only for the intervals that are over at the displayed time", () => {
	const span = { toUs: 8_000_000, points: 16, stepUs: 500_000 };
	const counts = [0, 3_700_000, 3_999_999, null].map((cursorUs) => countElapsedIntervals(span, cursorUs));
	expect(counts).toEqual([0, 7, 8, undefined]);
});

test("a chart reads the log only after the run has started", async () => {
	const queryLog = vi.fn(async () => ({ series: [], stepUs: 1 }));
	const read = (atUs: number) => query.read({ queryLog } as unknown as RunController, atUs, AbortSignal.any([]));
	expect(await read(0)).toBeUndefined();
	expect(await read(8_000_000)).toMatchObject({ span: { toUs: 8_000_000 } });
	expect(queryLog).toHaveBeenCalledOnce();
});
