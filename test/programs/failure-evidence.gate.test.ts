// Also runs under Wine.
/** What a failed run shows of a program: the step that broke the rule, the states, and the fields of replies. */
import { afterAll, expect, test } from "vitest";
import { compile, type LabText } from "../../src/engine/run/lab-text.ts";
import { prepareSearch } from "../../src/engine/search/search-setup.ts";
import { readMessages } from "../../src/engine/story/close-up/range-messages.ts";
import type { EventSource } from "../../src/engine/story/recorded-log.ts";
import { eventAt } from "../../src/main/log-queries/causality.ts";
import { findMessagesInRange } from "../../src/main/log-queries/messages.ts";
import { OpenLogs } from "../../src/main/log-queries/open-logs.ts";
import { findBreakingStep } from "../../src/main/log-queries/steps/breaking-step.ts";
import { probeFailure, testInTurn } from "../../src/main/maelstrom/test-run.ts";
import { engineContext } from "../../src/main/run/engine-context.ts";
import { nodeOf } from "../../src/main/session-store/log-location.ts";
import { registry, serviceTables } from "../../src/os/registry.ts";
import { testSpec } from "../../src/shared/batch/test-spec.ts";
import { locateViolation } from "../../src/shared/check/violation.ts";
import { required } from "../../src/shared/errors.ts";
import { attachFiles } from "../../src/shared/program/attached-files.ts";
import { ProgramRecording } from "../support/programs/program-session.ts";
import { TempFolder } from "../support/temp-folder.ts";
import { withNode } from "./program-run.ts";

const folder = new TempFolder();
const logs = new OpenLogs(registry);
const paths: string[] = [];
afterAll(() => {
	for (const path of paths) logs.forget(path);
	folder.remove();
});

const voter = withNode(`
	const log = [];
	node.every("100ms", () => log.push(log.length + 1));
	node.on("vote", () => ({ term: 3, granted: false }));
	node.after("450ms", () => node.send("judge", "report", { isWrong: false }));
	node.after("550ms", () => node.send("judge", "report", { isWrong: node.id === "b" }));
	node.show(() => ({ id: node.id, log }));`);

function labWithJudge(judge: string): LabText {
	const text = `
id: evidence
title: Evidence
shows: A judge fails a run.
duration: 2s
nodes:
  - { name: a, services: [{ service: ./voter.js }] }
  - { name: b, services: [{ service: ./voter.js }] }
  - { name: c, services: [{ service: ./voter.js }] }
  - { name: judge, services: [{ service: ./judge.js, judge: true }] }
scenario: [200ms crash c]
links: [{ between: [judge, "*"], latency: 2ms }]
checks: [{ id: judged, expression: holds program.judge, shows: The judge passes the run. }]
`;
	const files = new Map([
		["voter.js", voter],
		["judge.js", withNode(judge)],
	]);
	return { text: attachFiles(text, files), fileName: "lab.yaml", guide: "" };
}

const failsOnReport = `node.on("report", ({ isWrong }) => void (isWrong && node.judge.fail("wrong")));`;
const failsOnTimer = `node.on("report", () => {}); await node.call("a", "vote", {}); await node.sleep("1s"); node.judge.fail("late");`;

function record(judge: string) {
	const { plan } = compile(labWithJudge(judge), registry, {});
	const path = folder.file(`${paths.length}.quorate`);
	paths.push(path);
	const recording = new ProgramRecording(path, plan, "full", registry);
	const log = logs.open(recording.finish());
	const failed = recording.checks.verdicts(plan.untilUs).find(({ result }) => result === "failed");
	return { plan, log, violation: required(failed && locateViolation(failed), "the violation") };
}

test("the breaking step is the one that sent the wrong report, and a timer has none", () => {
	const { plan, log, violation } = record(failsOnReport);
	const step = required(findBreakingStep(log, violation) ?? undefined, "the step");
	// The node a sends a harmless report at the same time.
	const sender = nodeOf(required(eventAt(log, step.index), "the send"));
	expect([plan.nodes[sender]?.name, step.atUs, violation.atUs]).toEqual(["b", 550_000, 552_000]);
	const late = record(failsOnTimer);
	expect(findBreakingStep(late.log, late.violation)).toBeNull();
});

test("the report has each node's state at the failure, with the end of a long list", async () => {
	const spec = testSpec({}, { seeds: 1, withoutAddedFaults: true });
	const outcome = await testInTurn(prepareSearch(engineContext, labWithJudge(failsOnReport), spec));
	expect((await probeFailure(outcome)).states).toEqual([
		'a shows id: "a", log: [… 3 more, 4, 5]',
		'b shows id: "b", log: [… 3 more, 4, 5]',
		"c is down",
	]);
});

test("a refused vote has its fields in the timeline and in its close-up", async () => {
	const { plan, log } = record(failsOnTimer);
	const range = { fromUs: 0, toUs: 400_000 };
	const context = { log: () => log, sliceEvents: 1_000, yieldControl: async () => {} };
	const { messages } = await findMessagesInRange(context, { ...range, nodes: null, limit: 10 });
	expect(messages.map(({ type, replyFields }) => [type, replyFields])).toEqual([
		["vote", undefined],
		["vote_ok", ["granted: false", "term: 3"]],
	]);
	const source: EventSource = (query) => log.session.events(query);
	const run = { plan, services: serviceTables, source, untilUs: plan.untilUs, isClient: () => false };
	expect(readMessages(run, range, () => true)?.messages.at(-1)?.words).toMatchObject({
		label: "vote_ok, granted: false",
		stampedLabel: "vote_ok, granted: false, term: 3",
	});
});
