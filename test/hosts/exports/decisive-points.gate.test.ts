// Also runs under Wine.
/** However little room a timeline has, its key names the causes of the outage and the repair that ended it. */
import { expect, test } from "vitest";
import { layOutStateTimeline } from "../../../src/drawing/state-timeline/timeline-layout.ts";
import { measurePrintText } from "../../../src/drawing/state-timeline/timeline-style.ts";
import { coreUsed } from "../../../src/os/jobs/fact-names.ts";
import { FactList } from "../../simulator/faults/fact-list.ts";
import { TimelineRun } from "../../support/drawing/timeline-run.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { askLine, oneComputerPlan } from "../../support/services/one-computer.ts";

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

test("the key of any height has a takeover and the crash that caused it, among crashes of idle machines", () => {
	const plan = { ...oneComputerPlan(), untilUs: 30_000_000 };
	const run = new TimelineRun(plan);
	const { kernel } = run.recording;
	const facts = new FactList(plan);
	kernel.log.observe(facts);
	kernel.command(askLine("primes 90000000 -j 1"), 3_000_000);
	run.advance(5_000_000);
	const busy = plan.nodes.findIndex((_, node) =>
		facts.of(coreUsed).some((fact) => fact.node === plan.nodes[node]?.name),
	);
	const idle = ["a1", "b2", "c3", "c4"].filter((name) => name !== plan.nodes[busy]?.name).slice(0, 3);
	for (const [i, name] of [...idle, plan.nodes[busy]?.name].entries())
		kernel.command(`crash ${name}`, (6 + 3 * i) * 1_000_000);
	const data = run.finish().exported();
	for (const [style, heightPxMax] of [
		["export", 518],
		["export", 250],
		["report", 330],
		["report", 100],
	] as const) {
		const { points } = layOutStateTimeline({ plan, data, style, widthPx: 700, heightPxMax, measure: measurePrintText });
		const about = points.filter(({ nodes }) => nodes.includes(busy)).map(({ sentence }) => sentence);
		expect(about, `${style} ${heightPxMax}`).toEqual(
			expect.arrayContaining([expect.stringMatching(/crashed/), expect.stringMatching(/took over/)]),
		);
	}
});
