import { expect, test } from "vitest";
import { TimelineRun } from "../../../test/support/drawing/timeline-run.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { decodeEvent } from "../export/source.ts";

test("a summary has its faults, but claims nothing about states or work", () => {
	const data = new TimelineRun(labPlan("split-brain", { untilUs: 6_000_000 }), "summary").finish().exported();
	expect(data).toMatchObject({ bands: [{ kind: "cut" }], problems: [], outages: [], work: null });
	expect(data.nodes.flatMap(({ changes }) => changes)).toEqual([]);
});

test("a leader that has restarted does not lead until it wins again", () => {
	const { nodes, bands } = new TimelineRun(
		labPlan("elections", { story: ["1s crash node-* for 1s"], untilUs: 3_000_000 }),
	)
		.finish()
		.exported();
	const leadsAt = (timeUs: number): boolean =>
		nodes[4]!.changes.findLast(({ atUs }) => atUs <= timeUs)!.isLeading === true;
	expect([900_000, bands.at(-1)!.toUs!, 2_900_000].map(leadsAt)).toEqual([true, false, true]);
});

test("an overload is dated to the second in which it happened, also at the end of a range", () => {
	const plan = labPlan("front-door", { variant: "no-health-checks", story: ["1s slow web-* 8x"], untilUs: 2_500_000 });
	const run = new TimelineRun(plan).finish();
	const busyUs = plan.nodes.map(() => 0);
	for (const { kind, node, atUs, fields } of [...run.session.events()].map(decodeEvent))
		if (kind === "computeFinished")
			busyUs[node]! += Math.max(0, Math.min(atUs, 2_000_000) - Math.max(Number(fields.startedUs), 1_000_000));
	const { nodes } = run.exported({ toUs: 1_500_000 });
	const onsetsUs = nodes.map(({ changes }) => changes.find(({ isOverloaded }) => isOverloaded)?.atUs);
	expect(onsetsUs).toEqual(busyUs.map((us) => (us > 900_000 ? 1_000_000 : undefined)));
	expect(onsetsUs).toContain(1_000_000);
});

test("a crash with a wipe is one point, and only a failed shell command is one", () => {
	const story = ['4s ask laptop "open nothing.pdf"', "6s crash tokyo-1", "6s wipe tokyo-1"];
	const { points } = new TimelineRun(labPlan("budget-pdf", { story, untilUs: 6_500_000 })).finish().exported();
	expect(points.filter(({ owner }) => owner !== null).map(({ sentence }) => sentence)).toEqual([
		"“open nothing.pdf” on laptop failed",
		"tokyo-1 crashed, and the disk of that node was wiped",
	]);
});

test("a chosen range, or a marked time outside the excerpt, prevents an excerpt", () => {
	const run = new TimelineRun(labPlan("which-came-first")).finish();
	const { closeUp, toUs, headUs } = run.exported();
	expect(closeUp?.subject).toBe("excerpt");
	for (const choice of [{ fromUs: 0 }, { markedUs: toUs + 1 }])
		expect(run.exported(choice)).toMatchObject({ fromUs: 0, toUs: headUs });
});
