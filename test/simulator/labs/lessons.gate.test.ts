// Also runs under Wine.
/**
 * Runs every lesson from its first step to its last and checks its claims (conditions that it asserts) against the
 * simulation.
 */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { LessonStep } from "../../../src/teaching/lesson/lesson.ts";
import { containerSchemas, headSchema, leafSchemas } from "../../../src/teaching/lesson/parsing/directives.ts";
import { parseLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { labIds, outageLabIds } from "../../support/runs/lab-run.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { filledLesson } from "../../support/teaching/filled-lessons.ts";
import {
	exerciseIds,
	lessonsWithEveryBlock,
	lessonsWithEveryDrawing,
	lessonsWithNewExtras,
	pathLessonIds,
	slowLessons,
} from "../../support/teaching/lesson-ids.ts";

const listed = listLessons("en");
const parsedLessons = new Map(pathLessonIds().map((id) => [id, readCachedLesson(id)]));

test("all lessons parse and have unique, ascending numbers", () => {
	const { lessons, invalid } = listed;
	expect(invalid).toEqual([]);
	for (const group of Map.groupBy(lessons, ({ isExercise }) => isExercise).values()) {
		const numbers = group.map(({ number }) => number ?? 0);
		expect(numbers).toEqual([...new Set(numbers)].sort((a, b) => a - b));
	}
	expect(new Set(lessons.flatMap(({ id, isExercise }) => (isExercise ? id : [])))).toEqual(new Set(exerciseIds()));
	expect(lessons.map(({ id }) => id)).toEqual(expect.arrayContaining(["load-balancer", "split-brain", "quorum"]));
});

test("every lab has a lesson, or describes a real outage", () => {
	const experimentLabs = [...parsedLessons.values()].flatMap(({ lesson }) => lesson.experiment?.lab ?? []);
	const labsWithLessons = [...listed.lessons.map(({ lab }) => lab), ...experimentLabs];
	expect(labIds.filter((lab) => !labsWithLessons.includes(lab))).toEqual(outageLabIds());
});

test("every lesson but the first starts with a review question from an earlier lesson", () => {
	const lessons = listed.lessons.filter(({ isExercise }) => !isExercise);
	const withoutReview = lessons.filter(({ id }, index) => {
		const reviewedLesson = parsedLessons.get(id)?.lesson.earlier?.lesson;
		return index > 0 && !lessons.slice(0, index).some((earlier) => earlier.id === reviewedLesson);
	});
	expect(withoutReview.map(({ id }) => id)).toEqual([]);
});

describe.each([...parsedLessons])("%s", (id, parsed) => {
	const { steps } = parsed.lesson;

	test("ends with an optional step", () => {
		expect(steps.at(-1)?.isOptional).toBe(true);
	});

	test("has a claim for every prediction and choice question", () => {
		const questions = steps.flatMap(({ blocks }) =>
			blocks.filter(({ kind }) => kind === "predict" || kind === "choice"),
		);
		expect(parsed.claims.length).toBeGreaterThanOrEqual(questions.length);
	});

	// long-lessons.slow.test.ts has the others.
	if (!slowLessons.includes(id))
		test("has only claims that hold in its runs", () => expect(() => filledLesson(id)).not.toThrow());
});

test("the samples of lessons have every kind of block and every drawing", () => {
	const stepsOf = (id: string): readonly LessonStep[] => parsedLessons.get(id)!.lesson.steps;
	const kindsOf = (steps: readonly LessonStep[]) =>
		new Set(steps.flatMap(({ blocks }) => blocks).map(({ kind }) => kind));
	const drawingsOf = (steps: readonly LessonStep[]) =>
		new Set(steps.flatMap(({ blocks }) => blocks).flatMap((block) => (block.kind === "show" ? [block.view] : [])));
	const allSteps = pathLessonIds().flatMap(stepsOf);
	const playedSteps = lessonsWithEveryDrawing.flatMap((id) =>
		stepsOf(id).filter(({ isOptional }) => !isOptional || lessonsWithNewExtras.includes(id)),
	);
	expect(kindsOf(lessonsWithEveryBlock.flatMap(stepsOf))).toEqual(kindsOf(allSteps));
	expect(kindsOf(playedSteps)).toEqual(kindsOf(allSteps));
	expect(drawingsOf(playedSteps)).toEqual(drawingsOf(allSteps));
});

describe("a false claim", () => {
	const text = `---
title: Claims
summary: A server is down for two seconds.
lab: ping
values:
  errors: errors of ping
---

## Start

::run[Start]{until=2s}

## Predict

:::predict{#crash check="errors >= 1"}
Does a ping fail?

- [x] Yes
- [ ] No
:::

::continue[Crash the server]{commands="crash server-1 for 2s" until=5s}

## Result

:::result{of=crash}
{errors} pings failed.
:::

## Crash both

:::wait{condition="crashes >= 3" solution="crash client-1; crash server-1"}
Crash both nodes.
:::
`;
	const findings = (original: string, replacement: string): readonly string[] => {
		expect(text).toContain(original);
		const compilePlan = createPlanCache();
		const parsed = parseLesson({
			text: text.replace(original, replacement),
			fileName: "lesson.md",
			id: "wrong",
			language: "en",
			compilePlan,
		});
		return walkLesson(engineContext, parsed, { seed: 42, planOf: compilePlan }).map(
			({ line, message }) => `${line}: ${message}`,
		);
	};
	const lineOf = (lineStart: string): number => text.split("\n").findIndex((line) => line.startsWith(lineStart)) + 1;

	test.each([
		[
			"a prediction",
			'check="errors >= 1"',
			'check="errors == 0"',
			":::result",
			'"errors of ping == 0" is not true; the value is',
		],
		[
			"a prediction with a period",
			'check="errors >= 1"',
			'check="errors >= 1 before 1ms"',
			":::result",
			'"errors of ping >= 1 before 1ms" is not true; the value is 0',
		],
		[
			"a value that the run does not have",
			"{errors} pings",
			"{p50 of ping after 15s} pings",
			":::result",
			"{p50 of ping after 15s} has no value",
		],
		["a solution", "crash client-1; crash server-1", "crash client-1", ":::wait", "the solution does not make"],
		[
			"a goal that is reached already",
			'condition="crashes >= 3"',
			'condition="crashes >= 1"',
			":::wait",
			'"crashes >= 1" is true before',
		],
	])("is reported with its line: %s", (_, original, replacement, lineStart, message) => {
		const problems = findings(original, replacement);
		expect(problems.length).toBe(1);
		expect(problems[0]).toContain(`${lineOf(lineStart)}: ${message}`);
	});
});

describe("docs/reference/lesson-format.md", () => {
	const page = readFileSync(new URL("../../../docs/reference/lesson-format.md", import.meta.url), "utf8");

	test("has a valid example", () => {
		const [, text = ""] = /^```markdown\n(.*?)^```$/ms.exec(page) ?? [];
		const compilePlan = createPlanCache();
		const parsed = parseLesson({ text, fileName: "example", id: "example", language: "en", compilePlan });
		expect(parsed.lesson.steps.length).toBeGreaterThan(3);
		expect(walkLesson(engineContext, parsed, { seed: 42, planOf: compilePlan })).toEqual([]);
	});

	test("documents every directive and attribute", () => {
		const missing = Object.entries({ ...leafSchemas, ...containerSchemas }).flatMap(([name, schema]) => {
			const keys = Object.keys(schema.shape).filter((key) => key !== "id" && !new RegExp(`\\b${key}\\b`).test(page));
			return page.includes(`:${name}`) ? keys : [name, ...keys];
		});
		expect(missing).toEqual([]);
		expect(Object.keys(headSchema.shape).filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
	});
});

test("a run directive with an event condition stops at that node's event", () => {
	const text = `---
title: A crash
summary: A server crashes.
lab: front-door
---

## One

::run[Start]{until=20s event=nodeCrashed node=web-3}

## Two

::claim{condition="count nodeRestarting == 0"}

The server has crashed.
`;
	const compilePlan = createPlanCache();
	expect(
		walkLesson(engineContext, parseLesson({ text, fileName: "lesson.md", id: "crash", language: "en", compilePlan }), {
			seed: 42,
			planOf: compilePlan,
		}),
	).toEqual([]);
});
