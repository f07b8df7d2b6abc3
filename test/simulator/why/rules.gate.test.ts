/** Triggers and `leader of` stay rules in the experiments of `quorate why`. */
import { describe, expect, test } from "vitest";
import { omitFault } from "../../../src/engine/faults/omitted-faults.ts";
import type { ObservedRun } from "../../../src/engine/why/observed-run.ts";
import { toCausesView } from "../../../src/main/batch/why/shown-failures.ts";
import { registry } from "../../../src/os/registry.ts";
import { listFaultSections } from "../../../src/renderer/features/run/panels/overview/fault-sections.ts";
import type { ExplainedFault } from "../../../src/shared/batch/explanation.ts";
import { briefly, explain, explainSaved, incident, saveRun, wordsOf } from "./explain-inline.ts";

const watchdog = incident("watchdog");
const trigger = "0us when errors of visit >= 1 then crash web for 5s";

const raft = `
id: raft
title: Raft
shows: Three servers elect a leader.
duration: 5s
nodes: [{ name: "s{n}", count: 3, services: [{ service: store }] }]
links: [{ between: [s*, s*], latency: 5ms }]
checks: [{ id: stable, expression: facts raft.leader == 0 after 3s, shows: The leader stays. }]
`;

describe("a trigger", () => {
	test("is blamed together with the fault that set it off, and says what it did", () => {
		const explanation = explain(watchdog);
		const failure = explanation.failures[0]!;
		expect(briefly(failure)).toMatchObject({ causes: [["2s slow web 50x for 500ms", trigger]], notNeeded: [] });
		expect(wordsOf(explanation)).toContain(
			"\nwhen errors of visit >= 1 then crash web for 5s (scenario; in this run, that was “2.301s crash web for 5s”)",
		);
		expect(Math.min(...failure.steps.map(({ atUs }) => atUs))).toBeGreaterThanOrEqual(2_000_000);
	});

	test("has its own card in the window, although another line gave the same command", () => {
		const saved = saveRun(watchdog, { story: ["9s crash web"] });
		const runs: ObservedRun[] = [];
		const explanation = explainSaved(saved, (run) => runs.push(run));
		const failures = toCausesView(explanation, saved).failures.slice(0, 1);
		const input = { plan: saved.plan, atUs: 9_500_000, faults: [], periods: runs[0]!.faults, points: [], failures };
		const [slowdown, crash] = listFaultSections(input)[0]!.cards;
		expect([slowdown?.atUs, crash?.atUs, crash?.title]).toEqual([2_000_000, 2_301_000, "web crashed"]);
		expect(crash?.effects[0]?.text).toContain("“when errors of visit >= 1 then crash web for 5s”");
		expect(omitFault(saved, crash!.command!, registry)?.commands).toEqual([
			{ atUs: 0, line: 'skip 0us "when errors of visit >= 1 then crash web for 5s"' },
		]);
	});

	test("does not take over the repair of a fault that came before it fired", () => {
		const lab = watchdog
			.replace("2s slow web 50x for 500ms", "2s crash web\n  - 2.1s restart web")
			.replace("then crash web for 5s", "wait 1s then crash web");
		expect(explain(lab).failures[0]!.causes).toMatchObject([
			[{ line: "2s crash web", repairs: ["2.1s restart web"] }, { repairs: [] }],
		]);
	});

	test("that never fired is not blamed, although it would fire with fewer faults", () => {
		const story = ["1s crash web", "0s when count messageSent of web >= 30 then crash web"];
		const explanation = explain(watchdog.replace(/scenario:.*(?=checks:)/s, ""), { story });
		expect(briefly(explanation.failures[0]!).causes).toEqual([[story[0]]]);
		expect(wordsOf(explanation)).toContain("(user; it did nothing in this run)");
	});

	test("does not tell what it did in a run with a hidden fault", () => {
		const lab = watchdog.replace("2s slow web 50x for 500ms", "1s to 3s pause one of web for 500ms");
		const explanation = explain(lab);
		expect(briefly(explanation.failures[0]!).causes).toEqual([[trigger, "a hidden fault"]]);
		expect(JSON.stringify(explanation)).not.toContain("firings");
	});
});

describe("`leader of`", () => {
	test.each([
		["in a line of its own", ["1s crash leader of s* for 1s", "3s crash leader of s* for 1s"]],
		["in a repetition", ["1s every 2s 2 times crash leader of s* for 1s"]],
	])("%s hits the leader of each experiment, so an earlier change of leader is not needed", (_, story) => {
		const failure = explain(raft, { story }).failures[0]!;
		expect(briefly(failure)).toMatchObject({
			causes: [["3s crash leader of s* for 1s"]],
			notNeeded: ["1s crash leader of s* for 1s"],
		});
	});

	test("in a repetition that found no leader still acts in the run without the cause", () => {
		const story = ["3s every 50ms 2 times crash leader of s*"];
		expect(explain(raft, { story }).failures[0]).toMatchObject({
			causes: [[{ line: "3s crash leader of s*" }]],
			notNeeded: [{ line: "3.05s crash leader of s*", firings: [] }],
			withoutCauses: { kind: "same" },
		});
	});

	test("in a repetition is skipped only once by a branch without it", () => {
		const saved = saveRun(raft, { story: ["1s every 2s 2 times cut leader of s* s* for 1s"] });
		const { command, firings = [] } = explainSaved(saved).failures[0]!.causes[0]![0] as ExplainedFault;
		const omission = omitFault(saved, { ...command!, firings: firings.map((one) => one.command) }, registry);
		expect(omission).toMatchObject({
			forkUs: 3_000_000,
			commands: [{ line: expect.stringMatching(/^skip 3s "cut s\d s\d" 3s "cut s\d s\d"$/) }],
		});
	});
});
