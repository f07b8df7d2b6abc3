/** What a story says from the path alone, as it does for users' programs and for services without a storyteller. */
import { describe, expect, test } from "vitest";
import { RecordedLog } from "../../../src/engine/story/recorded-log.ts";
import { kindId } from "../../../src/shared/events/event-record.ts";
import { reasonText, type StorySubject } from "../../../src/shared/story/story.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";
import { RunTruth } from "./run-truth.ts";

const pingLab = (latency = "5ms"): string => `
id: pings
title: Pings
shows: A client pings a server.
duration: 6s
nodes:
  - { name: client, services: [{ service: ping, config: { peer: server, period: 100ms, timeout: 500ms } }] }
  - { name: server, services: [{ service: echo }] }
links: [{ between: [client, server], latency: ${latency} }]
checks: [{ id: quick, expression: p100 of ping < 100ms, shows: Every ping is quick. }]
`;
const pings = (...commands: readonly string[]): ToldRun => new ToldRun(labPlan("pings", {}, pingLab()), { commands });

describe("the general reason", () => {
	test.each([
		["2s crash server", "client gets no answer from server, which is down."],
		["2s crash server for 200ms", "client gets no answer from server, which was down."],
		["2s pause server", "client gets no answer from server, which is paused."],
		["2s cut client server", "client gets no answer from server, which it cannot reach."],
		["2s cut server -> client", "client gets no answer from server, because the answer is lost."],
		["2s hold client server", "client gets no answer from server, because a link holds the message."],
		[
			"2s partition {client} {server}",
			"client gets no answer from server, which is on the other side of the partition.",
		],
	])("after “%s” is “%s”", (command, expected) => {
		const { reasons } = pings(command).outageStory();
		expect(reasons.map(reasonText)).toEqual([expected]);
		expect(reasons[0]).toMatchObject({ isGeneral: true, node: 0 });
	});

	test("blames the network for a slow request that no node held up", () => {
		const { reasons } = new ToldRun(labPlan("pings", {}, pingLab("80ms"))).checkStory("quick");
		expect(reasonText(reasons[0]!)).toMatch(/^The network is slow: a message .* is in transit for 80 ms\.$/);
	});
});

test("an outage that is asked about at a time tells of the faults of that time", () => {
	const run = pings("1s crash server", "3s cut client server", "3100ms restart server");
	const subject = { kind: "outage", fromUs: run.outagesUs[0]! } as const;
	const reasonAt = (atUs: number): string => reasonText(run.tell({ subject }, atUs)!.reasons[0]!);
	expect([2_500_000, 4_500_000].map(reasonAt)).toEqual([
		expect.stringContaining("which is down"),
		expect.stringContaining("which it cannot reach"),
	]);
	expect(run.tell({ subject }, 2_500_000)!.atUs).toBeLessThanOrEqual(2_500_000);
});

test("a request whose asker crashes ends with that crash", () => {
	const run = pings("2s pause server", "2150ms crash client");
	const { arrows } = new ToldRun(run.plan, { commands: ["2s pause server"] }).outageStory();
	const { index } = arrows[0]!;
	const { sequence } = new RunTruth(run).messages.find((message) => message.index === index)!;
	const story = run.tell({ subject: { kind: "message", from: 0, sequence } })!;
	expect(story).toMatchObject({ outcome: "failed", atUs: 2_150_000 });
	expect(story.sentences.at(-1)!.text).toMatch(/^client crashes before this \w+ is finished\.$/);
});

test("no fault stops a message to a spare machine", () => {
	const plan = labPlan(
		"lab",
		{},
		`
id: spare
title: A spare
shows: A client pings a machine that is switched off.
duration: 2s
nodes:
  - { name: client, services: [{ service: ping, config: { peer: server-2, period: 200ms } }] }
  - { name: "server-{n}", count: 2, spare: 1, services: [{ service: echo }] }
links: [{ between: [client, server-*], latency: 5ms }]
`,
	);
	const run = new ToldRun(plan, { commands: ["500ms clock server-1 +3s"] });
	const { sequence } = new RunTruth(run).messages.find(({ atUs }) => atUs > 500_000)!;
	const story = run.tell({ subject: { kind: "message", from: 0, sequence } });
	expect(story).toMatchObject({ arrows: [{ to: 2, fate: "lost" }], obstacles: [] });
});

test("a failure leads to a request that worked, which its span and each of its messages give alike", () => {
	const run = pings("2s crash server");
	const worked = run.tell({ subject: run.outageStory().worked! })!;
	expect(worked).toMatchObject({ outcome: "served", reasons: [], worked: null });
	expect(worked.arrows.map(({ from, kind, fate }) => [from, kind, fate])).toEqual([
		[0, "message", "delivered"],
		[1, "reply", "delivered"],
	]);
	expect(worked.atUs).toBeLessThan(2_000_000);
	const first = (subject: StorySubject) => run.tell({ subject });
	const ofSpan = first({ kind: "span", node: 0, sequence: 1 });
	expect(ofSpan?.arrows).toHaveLength(2);
	for (const from of [0, 1]) expect(first({ kind: "message", from, sequence: 1 })).toEqual(ofSpan);
});

test("a check that has not failed, and a request that does not exist, have no story", () => {
	const run = pings();
	expect(run.tell({ subject: { kind: "check", check: "quick" } })).toBeNull();
	expect(run.tell({ subject: { kind: "check", check: "unknown" } })).toBeNull();
	expect(run.tell({ subject: { kind: "span", node: 1, sequence: 9_999 } })).toBeNull();
	expect(run.tell({ subject: { kind: "outage", fromUs: 1_000_000 } })).toBeNull();
});

test("a lab's action is followed from its ask", () => {
	const plan = labPlan("leader-election", { freePlay: true });
	const run = new ToldRun(plan, { commands: ['2s ask clients-1 "write"'], untilUs: 3_000_000 });
	const node = plan.nodes.findIndex(({ name }) => name === "clients-1");
	const story = run.tell({ subject: { kind: "ask", node, fromUs: 2_000_000 } })!;
	expect(story, storyLines(story, plan).join("\n")).toMatchObject({ outcome: "served", reasons: [] });
	expect(story.arrows[0]).toMatchObject({ from: node, label: "write", number: 1 });
	expect(story.arrows[0]!.sentUs).toBeGreaterThanOrEqual(2_000_000);
	expect(story.arrows.findLast(({ to }) => to === node)).toMatchObject({ kind: "reply", fate: "delivered" });
});

test("a node that its own program has stopped says so, with the error", () => {
	const run = new ToldRun(labPlan("misbehaving", { variant: "throws" }));
	const { reasons } = run.checkStory(run.failedChecks[0]!);
	expect(reasons.map(reasonText)).toEqual([expect.stringMatching(/^bad crashed because of a program error: .+\.$/)]);
});

test("the story of a pending request includes a fault that came after it began", () => {
	const commands = ["3s crash server-3", "6s crash server-4", "9s crash server-1", "15500ms crash server-5"];
	const run = new ToldRun(labPlan("leader-election", { freePlay: true }), { seed: 42, commands, untilUs: 17_000_000 });
	const { atUs, reasons } = run.outageStory(run.outagesUs.length - 1);
	expect(atUs).toBeGreaterThan(15_500_000);
	expect(reasons.map(reasonText)).toEqual(["server-2 cannot be leader: it has 1 vote and needs 3."]);
});

test("a query that reaches its limit says so, because a reason must not rest on a part of the log", () => {
	const { plan, events, untilUs } = pings();
	const boot = events.find(({ words }) => words[0] === kindId("nodeBooted"))!;
	const logOf = (count: number): RecordedLog =>
		new RecordedLog({ plan, untilUs, faultEvents: [], source: () => Array.from({ length: count }, () => boot) });
	const truncations = [100, 60_000].map(logOf).map((log) => {
		log.events({ fromUs: 0, toUs: untilUs }, "nodeBooted");
		return log.truncationCount;
	});
	expect(truncations).toEqual([0, 1]);
});

test("a request that worked despite two crashes tells who answered, and one send has one number", () => {
	const pause = ["8869457us pause server-4", "10536883us resume server-4"];
	const crashes = ["1855829us crash server-3", "11379158us crash server-1", "12815060us crash server-5"];
	const plan = labPlan("leader-election", { freePlay: true });
	const run = new ToldRun(plan, { seed: 42, commands: [...crashes, ...pause], untilUs: 15_600_000 });
	const { sentences, arrows } = run.tell({ subject: run.outageStory(run.outagesUs.length - 1).worked! })!;
	expect(sentences[1]!.text).toBe(
		"server-2 sends a heartbeat to server-1, which is down, and to server-4 and server-5, which answer “OK”.",
	);
	const toFollowers = arrows.filter(({ label }) => label === "heartbeat" || label === "new entry");
	expect(toFollowers.map(({ number }) => number)).toEqual([2, 2, 2, 2]);
});
