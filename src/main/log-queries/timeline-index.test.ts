import { afterEach, expect, test, vi } from "vitest";
import { TimelineRun } from "../../../test/support/drawing/timeline-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { Projection } from "../../shared/projection/projection.ts";
import { usMax } from "../../shared/units.ts";

afterEach(() => void vi.restoreAllMocks());

const plan = labPlan("split-brain");

test("a growing run folds each event once, and gives the timeline of a single read", async () => {
	const run = new TimelineRun(plan);
	const { kernel } = run.recording;
	const apply = vi.spyOn(Projection.prototype, "apply");
	for (const atUs of [0, 1, 5_000_000, 5_568_121, 5_568_122, 9_000_000]) await run.advance(atUs).inWindow();
	kernel.command("crash server-1 for 2s", 9_000_000);
	const grown = await run.advance(14_000_000).inWindow();
	expect(apply).toHaveBeenCalledTimes(kernel.log.eventCount);
	expect(grown.bands).toContainEqual(expect.objectContaining({ kind: "down", fromUs: 9_000_000 }));
	expect(grown).toEqual(await run.forget().inWindow());
	run.finish();
});

test("cancelled and interleaved queries give the timeline of a single read", async () => {
	const run = new TimelineRun(plan).finish();
	const expected = await run.inWindow();
	await expect(run.forget().inWindow(undefined, () => Promise.reject(new Error("cancelled")))).rejects.toThrow();
	expect(await run.inWindow()).toEqual(expected);
	expect(await Promise.all([run.forget().inWindow(), run.inWindow()])).toEqual([expected, expected]);
});

test("a range at the largest time is not empty, and ends at a valid time", async () => {
	const data = await new TimelineRun(labPlan("ping")).finish().inWindow({ fromUs: usMax, toUs: usMax });
	expect([data.fromUs, data.toUs]).toEqual([usMax - 1, usMax]);
});

test("a close-up starts from a checkpoint, and has the states and arrows of its export", async () => {
	const run = new TimelineRun(labPlan("split-brain", { story: ["20s crash server-1"] })).finish();
	await run.inWindow({ fromUs: 23_000_000, toUs: 30_000_000 });
	const range = { fromUs: 19_900_000, toUs: 20_900_000 };
	const apply = vi.spyOn(Projection.prototype, "apply");
	const data = await run.inWindow(range);
	expect(apply.mock.calls.length).toBeLessThan(run.session.head().eventCount / 2);
	expect(data.closeUp).not.toBeNull();
	expect(data).toEqual({ ...run.exported(range), points: [], actions: [] });
});
