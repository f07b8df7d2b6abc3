// Also runs under Wine.
/**
 * Compares laid-out timelines of states under random faults with the kernel, the nodes' own memory and the raw events.
 * `QUORATE_SEEDS` multiplies the number of runs.
 */
import { expect, test } from "vitest";
import type { Kernel } from "../../../src/core/kernel.ts";
import type { StateTimelineData, TimeSpan } from "../../../src/drawing/state-timeline/timeline-data.ts";
import { layOutStateTimeline, type StateTimelineLayout } from "../../../src/drawing/state-timeline/timeline-layout.ts";
import { measurePrintText } from "../../../src/drawing/state-timeline/timeline-style.ts";
import { decodeEvent } from "../../../src/main/export/source.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { TimelineRun } from "../../support/drawing/timeline-run.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { randomLabFaults } from "./random-lab-faults.ts";

const untilSeconds = 8;
const untilUs = untilSeconds * usPerSecond;
const seeds = Array.from({ length: 2 * Number(process.env.QUORATE_SEEDS ?? 1) }, (_, i) => i + 1);
const labs = [
	{ lab: "split-brain", service: "pair", role: "active", spans: /^pair-customer\.order$/ },
	{ lab: "primary-replicas", service: "db-server", role: "primary", spans: /^db-client\.(read|write)$/ },
	{ lab: "shopping-cart", service: "store", role: "leader", spans: /^carts\.(add|look)$/ },
] as const;

function layOut(plan: Plan, data: StateTimelineData, nodes?: readonly number[]): StateTimelineLayout {
	return layOutStateTimeline({
		plan,
		data,
		nodes,
		style: "export",
		widthPx: 700,
		heightPxMax: 2_000,
		measure: measurePrintText,
	});
}

function drawnState({ lanes }: StateTimelineLayout, node: number, atUs: number): string {
	const bands = lanes.find(({ nodes }) => nodes.includes(node))?.bands ?? [];
	const { look = "missing" } = bands.find(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs) ?? {};
	if (look === "leadingTroubled") return "leading";
	return look === "troubled" ? "plain" : look;
}

function trueStates(kernel: Kernel, { service, role }: (typeof labs)[number]): readonly string[] {
	return kernel.nodes.map(({ status }, node) => {
		if (status !== "up") return status === "booting" ? "down" : status;
		const memory = kernel.inspectNode(node)?.services[service] as { readonly role?: string } | undefined;
		return memory?.role === role ? "leading" : "plain";
	});
}

function checkWork({ session }: TimelineRun, layout: StateTimelineLayout, spans: RegExp): void {
	const { work, fromUs, toUs } = layout.data;
	const ends = [...session.events({ fromUs, toUs })]
		.map(decodeEvent)
		.filter(({ kind, fields }) => kind === "spanFinished" && spans.test(session.plan.names[Number(fields.name)]!));
	for (const outcome of ["served", "failed"] as const) {
		const own = ends.filter(({ fields }) => (fields.status === "ok") === (outcome === "served"));
		const bySteps = Map.groupBy(own, ({ atUs }) =>
			Math.floor((Math.min(atUs, toUs - 1) - work!.fromUs) / work!.stepUs),
		);
		expect(work![outcome], outcome).toEqual(work![outcome].map((_, step) => bySteps.get(step)?.length ?? 0));
		expect(layout.marks).toContainEqual(
			expect.objectContaining({ text: `${own.length.toLocaleString("en")} ${outcome}` }),
		);
	}
}

test.each(labs.flatMap((lab) => seeds.map((seed) => ({ ...lab, seed }))))(
	"$lab with the faults of seed $seed: bands, work and failed checks are true",
	async (labCase) => {
		const plan = labPlan(labCase.lab, { untilUs });
		const run = new TimelineRun(plan);
		const { kernel } = run.recording;
		for (const [atSeconds, line] of await randomLabFaults(plan, { seed: labCase.seed, untilSeconds }))
			kernel.command(line, Math.round(atSeconds * usPerSecond));
		const moments = new Map<number, readonly string[]>();
		for (let atUs = 77_777; atUs < untilUs; atUs += 77_777) {
			kernel.advance({ untilUs: atUs + 1 });
			moments.set(atUs, trueStates(kernel, labCase));
		}
		run.finish();
		expect([...moments.values()].flat()).toContain("leading");

		const nodes = plan.nodes.map((_, node) => node);
		const whole = run.exported({ fromUs: 0 });
		for (const data of [whole, await run.inWindow(), await run.inWindow({ fromUs: 2_500_000, toUs: 6_500_000 })]) {
			const layout = layOut(plan, { ...data, closeUp: null }, nodes);
			for (const [atUs, states] of [...moments].filter(([atUs]) => atUs >= data.fromUs && atUs < data.toUs))
				expect(
					nodes.map((node) => drawnState(layout, node, atUs)),
					`at ${atUs}`,
				).toEqual(states);
			checkWork(run, layout, labCase.spans);
		}
		const failed = run.recording.checks.verdicts(untilUs).filter(({ result }) => result === "failed");
		expect(whole.failedChecks).toHaveLength(failed.length);
		const decidedUs = [untilUs, ...failed.map(({ evidence }) => evidence[0]?.atUs)];
		for (const { atUs } of whole.failedChecks) expect(decidedUs).toContain(atUs);
	},
);

/** From the facts alone. No server crashes in this lab. */
function splitBrainsOf({ session }: TimelineRun): readonly TimeSpan[] {
	const active = new Set<number>();
	const periods: TimeSpan[] = [];
	let fromUs = 0;
	for (const { kind, node, atUs, fields, body } of [...session.events()].map(decodeEvent)) {
		if (kind !== "factStated" || session.plan.names[Number(fields.name)] !== "pair.role") continue;
		const isActive = asMap(decodeOrNull(body)).role === "active";
		if (isActive && !active.has(node)) fromUs = atUs;
		if (isActive) active.add(node);
		else if (active.delete(node) && active.size > 0) periods.push({ fromUs, toUs: atUs });
	}
	return periods;
}

test("every split brain is drawn with its exact times, even one of under a millisecond in a long run", async () => {
	const plan = labPlan("split-brain", { untilUs: 120 * usPerSecond });
	const run = new TimelineRun(plan).finish();
	const periods = splitBrainsOf(run);
	expect(Math.min(...periods.map(({ fromUs, toUs }) => toUs - fromUs))).toBeLessThan(1_000);
	for (const data of [run.exported(), await run.inWindow()]) {
		expect(data.problems).toMatchObject(periods);
		const layout = layOut(plan, data);
		for (const { fromUs } of periods)
			expect([0, 1].map((node) => drawnState(layout, node, fromUs))).toEqual(["leading", "leading"]);
	}
});

test("a lost order is drawn as a failed check at the time of its evidence", () => {
	const plan = labPlan("split-brain", { variant: "naive-pair", untilUs });
	const run = new TimelineRun(plan).finish();
	const evidenceUs = run.recording.checks.verdicts(untilUs).map(({ evidence }) => evidence[0]?.atUs);
	const { data, marks } = layOut(plan, run.exported());
	const { atUs, text } = data.failedChecks.find((check) => /^\d+ confirmed orders were lost/.test(check.text))!;
	expect(evidenceUs).toContain(atUs);
	expect(marks).toContainEqual(expect.objectContaining({ text }));
	expect(run.exported({ toUs: atUs }).failedChecks).toContainEqual({ atUs, text: "a confirmed order was lost" });
});
