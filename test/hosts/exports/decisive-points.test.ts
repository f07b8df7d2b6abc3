/** However little room a timeline has, its key names the causes of the outage and the repair that ended it. */
import { expect, test } from "vitest";
import { layOutStateTimeline } from "../../../src/drawing/state-timeline/timeline-layout.ts";
import { measurePrintText } from "../../../src/drawing/state-timeline/timeline-style.ts";
import { TimelineRun } from "../../support/drawing/timeline-run.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const crashes = [
	["crash server-3", 3_385_000],
	["crash server-5", 6_157_000],
	["crash server-1", 8_739_000],
] as const;
const repairUs = 29_506_000;
const others = [
	["restart server-1 server-3 server-5", repairUs],
	["clock server-2 +2s", 32_995_000],
] as const;

/** A node counts as restarted when it has booted. */
const isRepair = (atUs: number): boolean => atUs >= repairUs && atUs < repairUs + 1_000_000;

test("a report of any height numbers the causes and the repair, and has a row for each failed check", () => {
	const plan = { ...labPlan("leader-election", { freePlay: true }), untilUs: 34_200_000 };
	const run = new TimelineRun(plan);
	for (const [line, atUs] of [...crashes, ...others]) run.recording.kernel.command(line, atUs);
	const failedChecks = ["one", "two", "three", "four"].map((text, index) => ({ text, atUs: 17_000_000 + index }));
	const data = { ...run.finish().exported(), failedChecks };
	const causesUs = crashes.map(([, atUs]) => atUs);
	for (const heightPxMax of [100, 230, 330]) {
		const input = { plan, data, style: "report", widthPx: 700, heightPxMax, measure: measurePrintText } as const;
		const explained = layOutStateTimeline({ ...input, causesUs });
		const timesUs = explained.points.map(({ atUs }) => atUs);
		expect(timesUs).toEqual(expect.arrayContaining([...causesUs, expect.toSatisfy(isRepair)]));
		const texts = explained.marks.flatMap((mark) => (mark.kind === "text" ? mark.text : []));
		expect(texts).toEqual(expect.arrayContaining(failedChecks.map(({ text }) => text)));
		// Without a search for causes, the crash that began the outage stands for them.
		const unexplainedUs = layOutStateTimeline(input).points.map(({ atUs }) => atUs);
		expect(unexplainedUs).toEqual(expect.arrayContaining([causesUs.at(-1), expect.toSatisfy(isRepair)]));
	}
});
