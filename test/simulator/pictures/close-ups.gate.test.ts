/** Which messages a close-up draws, and that they are those of the log. */
import { expect, test } from "vitest";
import { stretchedAxis } from "../../../src/drawing/state-timeline/close-up/stretched-axis.ts";
import type { TimeSpan } from "../../../src/drawing/state-timeline/timeline-data.ts";
import {
	type FramedCloseUp,
	readCloseUp,
	readExcerpt,
	readRequestCloseUp,
} from "../../../src/engine/story/close-up/read-close-up.ts";
import { noteWritten } from "../../../src/os/logical-clocks/fact-names.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { arrivalUs, RunTruth } from "../story/run-truth.ts";
import { dataOf, expectTrueCloseUp, sourceOf } from "./close-up-checks.ts";
import { randomLabFaults } from "./random-lab-faults.ts";

function rangeOf(run: ToldRun, span: TimeSpan, nodes?: readonly number[]): FramedCloseUp {
	return { ...span, closeUp: readCloseUp(sourceOf(run), { ...span, nodes, isWholeRun: false }) };
}

const wholeOf = ({ untilUs }: ToldRun) => dataOf({ fromUs: 0, toUs: untilUs, closeUp: null });
const labelsOf = (frame: FramedCloseUp | null) => [...new Set(frame?.closeUp?.arrows.map(({ label }) => label))];

const labs = ["leader-election", "split-brain", "two-phase-commit", "leaderless", "gossip", "paxos", "web-shop"];

test.each(labs.flatMap((lab) => [1, 2].map((seed) => ({ lab, seed }))))(
	"under random faults, the close-ups of $lab agree with the log (seed $seed)",
	async ({ lab, seed }) => {
		const plan = labPlan(lab, { freePlay: true });
		const faults = await randomLabFaults(plan, { seed, untilSeconds: 8 });
		const commands = faults.map(([second, line]) => `${second}s ${line}`);
		const run = new ToldRun(plan, { seed, commands, untilUs: 8_000_000 });
		const truth = new RunTruth(run);
		const samples = truth.messages.filter((_, position, all) => position % Math.ceil(all.length / 6) === 0);
		const ranges = samples.flatMap(({ atUs }) =>
			[1, 60_000, 600_000].map((spanUs) => rangeOf(run, { fromUs: atUs, toUs: Math.min(run.untilUs, atUs + spanUs) })),
		);
		const stories = run.outagesUs.map((_, position) => readRequestCloseUp(sourceOf(run), run.outageStory(position)));
		const frames = [...ranges, ...stories, readExcerpt(sourceOf(run), wholeOf(run))].filter((frame) => frame?.closeUp);
		expect(frames.length).toBeGreaterThanOrEqual(samples.length);
		for (const frame of frames) expectTrueCloseUp(frame!, truth);
	},
);

test("an election is drawn without heartbeats, which a range with nothing else does show", () => {
	const run = new ToldRun(labPlan("budget-pdf"), { untilUs: 7_000_000 });
	const { messages } = new RunTruth(run);
	const beats = messages.filter(({ name }) => name === "raft.append");
	const election = labelsOf(rangeOf(run, { fromUs: 0, toUs: beats[6]!.atUs }));
	expect(election).toEqual(expect.arrayContaining(["pre-vote?", "vote for me?", "yes"]));
	expect(election).not.toContain("heartbeat");
	const { atUs } = beats.at(-1)!;
	expect(labelsOf(rangeOf(run, { fromUs: atUs, toUs: atUs + 1 }))).toContain("heartbeat");

	const write = messages.find(({ name }) => name === "store.run")!;
	const labels = labelsOf(rangeOf(run, { fromUs: write.atUs, toUs: write.replies[0]!.atUs }));
	expect(labels, "a write keeps its replication").toEqual(["write", "new entry", "OK", "done"]);
});

test("a range within the flight of a message draws it, and a range after its arrival does not", () => {
	const run = new ToldRun(labPlan("ping"), { untilUs: 2_000_000 });
	const truth = new RunTruth(run);
	const ping = truth.messages[0]!;
	const indexesOf = ({ closeUp }: FramedCloseUp) => closeUp?.arrows.map(({ index }) => index) ?? [];
	for (const toUs of [ping.atUs + 2, arrivalUs(ping) + 1]) {
		const frame = rangeOf(run, { fromUs: ping.atUs + 1, toUs });
		expect(indexesOf(frame)).toContain(ping.index);
		expectTrueCloseUp(frame, truth);
	}
	expect(indexesOf(rangeOf(run, { fromUs: arrivalUs(ping), toUs: arrivalUs(ping) + 1 }))).not.toContain(ping.index);
});

test("of the heartbeats that a cut link loses, each server's first is drawn", () => {
	const commands = ["2s cut server-1 server-2"];
	const run = new ToldRun(labPlan("split-brain"), { commands, untilUs: 3_000_000 });
	const lost = new RunTruth(run).messages.filter(({ name, drops }) => name === "pair.heartbeat" && drops.length > 0);
	const { arrows } = rangeOf(run, { fromUs: 1_900_000, toUs: 2_400_000 }).closeUp!;
	expect(arrows.filter(({ label }) => label === "heartbeat").map(({ index }) => index)).toEqual(
		[...Map.groupBy(lost, ({ from }) => from).values()].map(([first]) => first!.index),
	);
});

test("a restarted coordinator's decisions are one arrow for each participant", () => {
	const run = new ToldRun(labPlan("two-phase-commit"), { untilUs: 3_000_000 });
	const { arrows } = rangeOf(run, { fromUs: 2_050_000, toUs: 2_600_000 }).closeUp!;
	expect(arrows.filter(({ count }) => count > 1).map(({ count }) => count)).toEqual([8, 8, 8]);
});

test("a range with too many messages gets arrows once two nodes are selected", () => {
	const run = new ToldRun(labPlan("gossip"), { untilUs: 4_000_000 });
	const truth = new RunTruth(run);
	const span = { fromUs: 0, toUs: run.untilUs };
	expect(rangeOf(run, span).closeUp).toBeNull();
	const pair = [truth.messages[0]!.from, truth.messages[0]!.to];
	const frame = rangeOf(
		run,
		span,
		pair.map((name) => truth.names.indexOf(name)),
	);
	const between = truth.messages.filter(({ from, to }) => pair.includes(from) && pair.includes(to));
	expect(frame.closeUp?.arrows.map(({ index }) => index)).toEqual(between.map(({ index }) => index));
	expectTrueCloseUp(frame, truth);
});

test("a lost update is drawn as two strands, and the later write has the lower timestamp", () => {
	const run = new ToldRun(labPlan("which-came-first", { variant: "wall-clock-order" }));
	const frame = readRequestCloseUp(sourceOf(run), run.checkStory("no-update-lost"))!;
	const { arrows } = frame.closeUp!;
	expect(arrows.map(({ strand }) => strand)).toEqual([undefined, 1]);
	const stamps = arrows.map(({ label }) => Number(/timestamp ([\d.]+) s/.exec(label)?.[1]));
	const writes = new RunTruth(run).facts(noteWritten, frame.toUs);
	expect(stamps).toEqual(writes.map(({ body }) => Math.floor(body.wallUs / 1_000) / 1_000));
	expect(stamps[1]).toBeLessThan(stamps[0]!);

	const { silences } = stretchedAxis(dataOf(frame), { leftPx: 0, rightPx: 580 }, []);
	const silenceMs = (arrows[1]!.sentUs - arrows[0]!.endUs!) / 1_000;
	expect(silences.map(({ label }) => Number.parseFloat(label))).toEqual([expect.closeTo(silenceMs, 0)]);
});

test("Paxos's excerpt shows a value chosen, and the next proposer adopting it", () => {
	const run = new ToldRun(labPlan("paxos"));
	expect(labelsOf(readExcerpt(sourceOf(run), wholeOf(run)))).toEqual([
		"prepare 1",
		"promise",
		"accept 1: pizza",
		"accepted",
		"prepare 2",
		"promise, has 1: pizza",
		"accept 2: pizza",
	]);
});

test("an excerpt surrounds the first problem, and a run with a leader gets none", () => {
	const run = new ToldRun(labPlan("which-came-first"));
	const atUs = 3_000_000;
	const whole = { ...wholeOf(run), failedChecks: [{ atUs, text: "a write was lost" }] };
	const { fromUs, toUs } = readExcerpt(sourceOf(run), whole)!;
	expect([fromUs > atUs / 2, fromUs < atUs, atUs < toUs]).toEqual([true, true, true]);
	const leader = { isClient: false, changes: [{ atUs: 0, text: "leader", isLeading: true } as const] };
	expect(readExcerpt(sourceOf(run), { ...whole, nodes: [leader] })).toBeNull();
});

test.each([
	{ lab: "bank-snapshot", label: /^marker$/ },
	{ lab: "slowest-answer", label: /^results$/ },
	{ lab: "clock-sync", label: /^it is 1\.\d{3} s$/ },
	{ lab: "causal-broadcast", label: /^question \[\d,\d,\d,\d\]$/ },
])("the excerpt of $lab agrees with the log, and has $label", ({ lab, label }) => {
	const run = new ToldRun(labPlan(lab), { untilUs: 1_200_000 });
	const frame = readExcerpt(sourceOf(run), wholeOf(run))!;
	expect(labelsOf(frame)).toContainEqual(expect.stringMatching(label));
	expectTrueCloseUp(frame, new RunTruth(run));
});

test("of two rival candidates, the later one and the answers to it are the second strand", () => {
	const commands = ["2566ms crash leader of server-*"];
	const run = new ToldRun(labPlan("leader-election", { freePlay: true }), { seed: 42, commands, untilUs: 3_700_000 });
	const votes = new RunTruth(run).messages.filter(({ name, atUs }) => name.startsWith("raft.vote") && atUs > 2_566_000);
	const rival = votes.findLast(({ name }) => name === "raft.vote")!.from;
	const { arrows } = rangeOf(run, { fromUs: 2_500_000, toUs: run.untilUs }).closeUp!;
	expect(arrows.map(({ strand }) => strand === 1)).toEqual(
		votes.map(({ name, from, to }) => (name === "raft.vote" ? from : to) === rival),
	);
});

test("an election without room for both rounds keeps the votes that decide it", () => {
	const commands = ["3914ms crash leader of server-*"];
	const run = new ToldRun(labPlan("leader-election", { freePlay: true }), { seed: 42, commands, untilUs: 5_100_000 });
	const frame = rangeOf(run, { fromUs: 4_600_000, toUs: run.untilUs });
	expect(labelsOf(frame)).toContain("vote for me?");
	expect(frame.closeUp?.omitted.map(({ label }) => label)).toContain("pre-vote?");
});
