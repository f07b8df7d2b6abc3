// Also runs under Wine.
/** A typed line has one duration: captions, timelines and the report all repeat the terminal's. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { StateTimelineData } from "../../../src/drawing/state-timeline/timeline-data.ts";
import { layOutStateTimeline } from "../../../src/drawing/state-timeline/timeline-layout.ts";
import { measurePrintText } from "../../../src/drawing/state-timeline/timeline-style.ts";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { lineTyped } from "../../../src/os/shell/fact-names.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { FactList } from "../../simulator/faults/fact-list.ts";
import { parseMarkup, rowsOf, textOf } from "../../simulator/pictures/markup.ts";
import { TimelineRun } from "../../support/drawing/timeline-run.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { askLine, firstLines, oneComputerPlan, randomLine, secondUs } from "../../support/services/one-computer.ts";

const seeds = Array.from({ length: 2 * Number(process.env.QUORATE_SEEDS ?? 1) }, (_, i) => i + 1);
const untilUs = 70 * secondUs;
/** Each kind occurs with every seed. The lines of one entry are typed without waiting. */
const kinds: readonly (readonly string[])[] = [
	["primes 300000 -j 2", "ls", "ls", "primes 300000 -j 8"],
	["nano a.js"],
	["cat missing"],
	["primes 200000 &"],
	["primes 90000000", "pwd", "^C"],
	["for i in 1 2 3; do echo $i >> b.txt; done"],
];

function typeLines({ recording: { kernel } }: TimelineRun, choices: Choices): void {
	let atUs = 3 * secondUs;
	for (const lines of [firstLines, ...kinds.flatMap((kind) => [kind, [randomLine(choices)], [randomLine(choices)]])]) {
		for (const line of lines) {
			kernel.command(askLine(line), atUs);
			atUs += 50_000 + choices.below(100_000);
		}
		atUs += choices.below(4 * secondUs);
	}
}

/** The terminal's text, worked out without its formatter. */
const inTenths = (us: number): string =>
	us === 0 ? "" : `${(Math.max(1, Math.round(us / 100_000)) / 10).toFixed(1)} s`;

function commandBars(plan: Plan, data: StateTimelineData, style: "window" | "export") {
	const { lanes } = layOutStateTimeline({
		plan,
		data,
		style,
		widthPx: 700,
		heightPxMax: 500,
		measure: measurePrintText,
	});
	const bands = lanes.find(({ name }) => name === "laptop")?.bands ?? [];
	return bands
		.filter(({ look }) => look !== "plain")
		.map(({ fromUs, toUs }) => ({ endUs: toUs, took: inTenths(toUs - fromUs) }));
}

test.each(seeds)(
	"random lines of seed %i take as long in captions, timelines and the report as in the terminal",
	async (seed) => {
		const plan = { ...oneComputerPlan(), untilUs };
		const run = new TimelineRun(plan);
		const facts = new FactList(plan);
		const account = new RunAccount(plan, registry);
		run.recording.kernel.log.observe(facts);
		run.recording.kernel.log.observe(account);
		typeLines(run, new Choices(seed));
		run.finish();
		const all = facts.of(lineTyped);
		const answers = all.flatMap(({ atUs, value }) =>
			value.answer === null ? [] : { ...value, atUs, took: inTenths(value.tookUs ?? 0) },
		);
		expect(all.map(({ value }) => value.state)).toEqual(
			expect.arrayContaining(["queued", "refused", "interrupted", "done"]),
		);
		expect(answers.some(({ isResult }) => isResult)).toBe(true);
		const lines = answers.filter(({ state }) => state !== "output" && state !== "input");

		const captions = account.occurrencesAt(untilUs).filter(({ topic }) => topic.endsWith("shell commands"));
		expect(captions.map(({ atUs, detail }) => [atUs, /^ after ([^:]+)/.exec(detail)?.[1] ?? ""])).toEqual(
			lines.filter(({ state }) => state !== "refused").map(({ atUs, took }) => [atUs, took]),
		);

		const bars = lines
			.filter(({ isResult, took }) => !isResult && took !== "")
			.map(({ atUs, took }) => ({ endUs: atUs, took }));
		expect(commandBars(plan, await run.inWindow(), "window")).toEqual(bars);
		expect(commandBars(plan, run.exported({ fromUs: 0 }), "export")).toEqual(bars);

		const report = `${run.path}.html`;
		await runCli(["export", run.path, "--format", "html", "--no-why", "--out", report]);
		const rows = rowsOf(parseMarkup(readFileSync(report, "utf8"), "text/html"), "Terminal");
		const byKey = answers.filter(({ state }) => state !== "input").toSorted((a, b) => Number(a.key) - Number(b.key));
		const listed = rows.map((cells) => cells.slice(-1).map(textOf).join());
		expect(listed.filter((took) => took !== "")).toEqual(byKey.map(({ took }) => took).filter((took) => took !== ""));
	},
);
