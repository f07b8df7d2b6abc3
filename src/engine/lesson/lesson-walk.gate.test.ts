import { expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { labPlan, runPlan } from "../../../test/support/runs/lab-run.ts";
import { engineContext } from "../../main/run/engine-context.ts";
import { createPlanCache } from "../../main/teaching/lesson-catalog/lesson-catalog.ts";
import { valueText } from "../../shared/check/value-text.ts";
import { required } from "../../shared/errors.ts";
import { parseLesson } from "../../teaching/lesson/parsing/parse-lesson.ts";
import { fillPlaceholdersAt, type RunPoint } from "../../teaching/lesson/progress/simulation.ts";
import { expectedNumber } from "../../teaching/lesson/questions/number.ts";
import { LessonSimulator } from "./lesson-simulator.ts";
import { walkLesson } from "./lesson-walk.ts";

const compilePlan = createPlanCache();
/** A thousand visitors a second need six servers. */
const lesson = (solution: number): string => `---
title: How many?
summary: Try it.
lab: front-door
variant: no-faults
parameters: { ratePerSecond: 1000 }
values:
  errors: errors of visit
---

## Find it

:::try[Test it]{#enough parameter=servers solution=${solution} step=1 until=8s condition="errors == 0" shows="{errors} errors"}
What is the smallest number of servers without errors?

> {errors} errors.
:::

## Crash one

::continue[Crash one]{commands="crash web-${solution}" until=12s}

## Too few

::claim{condition="errors > 0"}

Now there are errors.
`;

const walk = (solution: number): readonly string[] => {
	const parsed = parseLesson({ text: lesson(solution), fileName: "lesson.md", id: "try", language: "en", compilePlan });
	return walkLesson(engineContext, parsed, { seed: 42, planOf: compilePlan }).map(
		({ line, message }) => `${line}: ${message}`,
	);
};

test("a lesson continues with the value that solves a try block", () => expect(walk(6)).toEqual([]));

test("reports a solution that fails the condition or is not the boundary value", () => {
	expect(walk(5)).toEqual([
		expect.stringMatching(/^13: the solution does not make "errors of visit == 0" true; the value is [\d,]+ at 8s$/),
	]);
	expect(walk(20)[0]).toBe('13: "errors of visit == 0" is true also one step below and above the solution at 8s');
});

test("a text has the state at the end of its period, and a number question keeps the current one", () => {
	const simulator = new LessonSimulator(engineContext, compilePlan);
	const setup = { lab: "server-on-fire", variant: "no-faults", parameters: {}, commands: [] };
	const point = (atUs: number): RunPoint => ({ setup, seed: 42, commands: [], atUs });
	const fill = (value: string, atUs: number): string =>
		simulator.run(fillPlaceholdersAt(`{${value}}`, point(atUs)), []);
	const answer = "latest jobs.job done before 4s";
	const [early, current] = [4_000_001, 7_000_000].map((atUs) => fill("latest jobs.job done", atUs));
	expect(early).not.toBe(current);
	expect(fill(answer, 7_000_000)).toBe(early);
	const question = { kind: "number", id: "done", text: "", answer, tolerance: 0, unit: "", feedback: "" } as const;
	expect(simulator.run(expectedNumber(question, point(7_000_000)), [])?.value).toBe(Number(current));
});

test("a lesson names the time of a fact as a value, and uses it in a text, a claim and an answer", () => {
	const text = `---
title: How long?
summary: Time an election.
lab: leader-election
variant: no-faults
values:
  elected: time of fact raft.leader
---

## Elect

::run[Start]{until=2s}

## Read

::claim{condition="elected < 2s"}

The first leader took {elected}.

:::number{#took answer=elected unit=ms tolerance=1}
How long did it take?
:::
`;
	const parsed = parseLesson({ text, fileName: "lesson.md", id: "time", language: "en", compilePlan });
	expect(walkLesson(engineContext, parsed, { seed: 42, planOf: compilePlan })).toEqual([]);

	const plan = labPlan("leader-election", { variant: "no-faults" });
	const list = new EventList(plan);
	runPlan({ ...plan, untilUs: 2_000_000 }, 42, { observers: [list] });
	const electedUs = list.facts("raft.leader")[0]?.atUs ?? Number.NaN;
	const simulator = new LessonSimulator(engineContext, compilePlan);
	const setup = { lab: "leader-election", variant: "no-faults", parameters: {}, commands: [] };
	const point: RunPoint = { setup, seed: 42, commands: [], atUs: 2_000_000 };
	const answer = "time of fact raft.leader";
	expect(simulator.run(fillPlaceholdersAt(`{${answer}}`, point), [])).toBe(valueText(electedUs, "us"));
	const question = { kind: "number", id: "took", text: "", answer, tolerance: 1, unit: "ms", feedback: "" } as const;
	expect(simulator.run(expectedNumber(question, point), [])?.value).toBe(Math.round(electedUs / 1_000));
});

const pausingLesson = (when: string): string => `---
title: Pause
summary: Pause at a condition.
lab: front-door
variant: no-faults
parameters: { servers: 3 }
---

## Start

::run[Start]{until=2s}

## Crash

::continue[Crash all]{commands="crash web-*" until=15s when="${when}"}

## Result

Done.
`;

function walkPausing(when: string): { readonly findings: readonly string[]; readonly end: RunPoint } {
	const text = pausingLesson(when);
	const parsed = parseLesson({ text, fileName: "lesson.md", id: "pause", language: "en", compilePlan });
	const points: (RunPoint | null)[] = [];
	const findings = walkLesson(engineContext, parsed, {
		seed: 42,
		planOf: compilePlan,
		onStep: ({ before }) => void points.push(before),
	});
	return {
		findings: findings.map(({ message }) => message),
		end: required(points.at(-1) ?? undefined, "the last point"),
	};
}

test("a run pauses within 0.1 s of the moment at which its condition becomes true", () => {
	const { findings, end } = walkPausing("errors of visit >= 500");
	expect(findings).toEqual([]);
	const simulator = new LessonSimulator(engineContext, compilePlan);
	const errorsAt = (atUs: number): number =>
		Number(simulator.run(fillPlaceholdersAt("{errors of visit}", { ...end, atUs }), []).replaceAll(",", ""));
	expect(end.atUs).toBeLessThan(15_000_000);
	expect(errorsAt(end.atUs - 100_000)).toBeLessThan(500);
	expect(errorsAt(end.atUs)).toBeGreaterThanOrEqual(500);
});

test("the check reports a condition for pausing that never becomes true, and the run stops at its limit", () => {
	const { findings, end } = walkPausing("crashes >= 4");
	expect(findings).toEqual(['the run should pause when "crashes >= 4", but it is not true; the value is 3 at 15s']);
	expect(end.atUs).toBe(15_000_000);
});

test("the condition of a compared run refers to that run's nodes", () => {
	const parseComparing = (servers: number, node: string): unknown => {
		const comparison = `::compare[Compare]{parameters="servers=${servers}" until=5s when="requests to ${node} >= 1"}`;
		const text = pausingLesson("errors of visit >= 1").replace("Done.", comparison);
		return parseLesson({ text, fileName: "lesson.md", id: "pause", language: "en", compilePlan });
	};
	expect(() => parseComparing(4, "web-4")).not.toThrow();
	expect(() => parseComparing(3, "web-4")).toThrow("web-4");
});

test.each([1, 2, 3, 4])("with seed %i, a text names the node that the hidden fault has crashed", (seed) => {
	const simulator = new LessonSimulator(engineContext, compilePlan);
	const setup = {
		lab: "shopping-cart",
		variant: "no-faults",
		parameters: {},
		commands: ["1s to 2s crash one of web-* db-*"],
	};
	const fill = (text: string, atUs: number): string =>
		simulator.run(fillPlaceholdersAt(text, { setup, seed, commands: [], atUs }), []);
	expect(fill("{hiddenFault node}", 500_000)).toBe("…");
	// Values are escaped for Markdown.
	const name = fill("{hiddenFault node}", 2_100_000).replace("\\", "");
	expect(name).toMatch(/^(web|db)-\d$/);
	expect(fill(`{count nodeCrashed of ${name}}`, 2_100_000)).toBe("1");
});
