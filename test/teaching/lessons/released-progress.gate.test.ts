/** Progress that an earlier release saved means the same in today's lessons, however they were reworded. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readLessonWithHistory } from "../../../src/main/teaching/lesson-catalog/lesson-history.ts";
import { required } from "../../../src/shared/errors.ts";
import { blockKeys } from "../../../src/teaching/lesson/editions/layout.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import { actionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { type LessonProgress, stepAt } from "../../../src/teaching/lesson/progress/progress.ts";
import { defaultLessonSeed } from "../../../src/teaching/lesson/progress/simulation.ts";
import { expressionsInLesson } from "../../../src/teaching/lesson/text/expressions.ts";
import { describePosition, describeStep } from "./progress-summary.ts";

interface SavedLesson {
	readonly log: unknown;
	/** What the release derived from the first actions of the log, by their number. */
	readonly positions: { readonly [actionCount: string]: string };
	/** What it derived from the whole log. */
	readonly steps: readonly string[];
}

function readSavedLessons(release: string): readonly (readonly [id: string, release: string, SavedLesson])[] {
	const fixture = new URL(`../../fixtures/progress/release-${release}/lessons.json`, import.meta.url);
	const lessons: { readonly [id: string]: SavedLesson } = JSON.parse(readFileSync(fixture, "utf8"));
	return Object.entries(lessons).map(([id, saved]) => [id, release, saved]);
}

const savedLessons = ["92d67826", "6c8c6553"].flatMap(readSavedLessons);

/** Caches has gained these steps, with three runs, before its extra part. */
const cachesAddedSteps = [9, 10, 11, 12, 13, 14, 15, 16, 17];
const inPresentCaches = (description: string): string =>
	description
		.replace(/extra step (\d+)/, (_, index) => `extra step ${Number(index) + cachesAddedSteps.length}`)
		.replace("run:4", "run:7");

test.each(["2", "10"])("Caches keeps its place and answers, also the TTL %s, and stays finished", (ttl) => {
	const saved = required(savedLessons.find(([id]) => id === "caches")?.[2], "the saved lesson");
	const log = actionLog
		.parse(saved.log)
		.map((action) => (action.kind === "answer" && action.block === "ttl" ? { ...action, text: ttl } : action));
	const lesson = { ...readLessonWithHistory("caches"), earlier: null };
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	// 10 s passed only by luck.
	const expected = (description: string): string =>
		inPresentCaches(ttl === "10" ? description.replace("ttl done 2 right", "ttl open 10 wrong") : description);
	let progress: LessonProgress = [];
	for (const [actionCount, position] of Object.entries(saved.positions)) {
		const work = resolveWork(lesson, log.slice(0, Number(actionCount)));
		const derived = deriveProgress({ lesson, seed: defaultLessonSeed, isAssigned: false }, work);
		progress = simulator.run(derived, expressionsInLesson(lesson));
		expect(describePosition(work, stepAt(progress, work.step))).toBe(expected(position));
		expect([work.missedSteps, work.outdated.size]).toEqual([work.isDone ? cachesAddedSteps : [], 0]);
	}
	expect(progress.map(describeStep)).toEqual(expect.arrayContaining(saved.steps.map(expected)));
});

test("Sharding, which has a new lab, keeps the place and the answers to the questions that it still has", () => {
	const log = actionLog.parse(savedLessons.find(([id]) => id === "sharding")?.[2].log);
	const lesson = { ...readLessonWithHistory("sharding"), earlier: null };
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	const describeAfter = (actionCount: number): string => {
		const work = resolveWork(lesson, log.slice(0, actionCount));
		const derived = deriveProgress({ lesson, seed: defaultLessonSeed, isAssigned: false }, work);
		return describePosition(work, stepAt(simulator.run(derived, expressionsInLesson(lesson)), work.step));
	};
	expect([3, 9, 12, 13, 16, 19, 22, 23, 29].map(describeAfter)).toEqual([
		"step 1: fifth open, continue:1 open",
		"step 3: neighbour open, continue:2 open",
		"step 4: share open 987 wrong, run:3 open",
		"step 4: share done 100 right, run:3 open",
		// The step with `restart shop-4` is gone, so the student goes on after the one before it.
		"step 5: sources open, run:4 open",
		"step 10: hot done 1, run:8 open",
		"step 11: cure done Mine",
		"finished, step 11: cure done Mine",
		"finished, extra step 13: weakest open",
	]);
	expect(resolveWork(lesson, log).missedSteps).toEqual([5, 6, 7, 8, 9]);
	// No saved command reaches a run that lacks its node.
	const oldTasks = log.flatMap((action) => (action.kind === "command" ? action.block : []));
	expect(oldTasks).toEqual(["wait:1", "move"]);
	expect(
		blockKeys(lesson.steps)
			.flat()
			.filter((key) => oldTasks.includes(key)),
	).toEqual([]);
});

interface Insertion {
	/** The present indexes of the new steps, ascending. */
	readonly steps: readonly number[];
	/** The present keys of the later runs. */
	readonly runs?: { readonly [releasedKey: string]: string };
	/** The keys of the runs that were added at the end of released steps. */
	readonly addedRuns?: readonly string[];
}

/** The keys of the runs from `first` to `last`, after `count` runs were added before them. */
function shiftRuns({ first, last, count }: { first: number; last: number; count: number }): Record<string, string> {
	const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
	return Object.fromEntries(numbers.map((number) => [`run:${number}`, `run:${number + count}`]));
}

const insertions: { readonly [lesson: string]: Insertion } = {
	"fifty-servers": { steps: [1, 3, 4, 5], runs: { "run:2": "run:4" } },
	"film-goes-on": { steps: [1, 2, 3] },
	"load-balancer": { steps: [3] },
	"copies-in-three-regions": { steps: [5], runs: { "run:3": "run:4" }, addedRuns: ["run:3", "continue:2"] },
	"job-goes-on": { steps: [5, 6] },
	"files-on-cheap-drives": { steps: [0, 1, 5], runs: shiftRuns({ first: 1, last: 4, count: 2 }) },
	review: { steps: [3, 6], runs: shiftRuns({ first: 3, last: 10, count: 1 }) },
	quorum: { steps: [3, 4], runs: { "continue:1": "continue:2", "run:3": "run:4" } },
	"stateless-servers": { steps: [4] },
	"who-has-my-file": { steps: [], runs: { "run:2": "run:3" }, addedRuns: ["run:2"] },
	"which-event-came-first": { steps: [], runs: { "run:2": "continue:2" }, addedRuns: ["run:2"] },
	leaderless: { steps: [3, 4], runs: { "walkthrough:2": "walkthrough:3" } },
	"raft-logs": { steps: [9, 10, 11, 12, 13, 14] },
};

function renumber(description: string, { steps, runs = {} }: Insertion): string {
	const present = (index: number): number =>
		steps.reduce((moved, added) => (added <= moved ? moved + 1 : moved), index);
	return description
		.replace(/step (\d+)/, (_, index) => `step ${present(Number(index))}`)
		.replace(/(run|continue|walkthrough):\d+/, (key) => runs[key] ?? key);
}

/** Leaves out the added runs, which must not hold back a student who was already past their steps. */
function withoutAddedRuns(
	progress: LessonProgress,
	{ addedRuns = [] }: Insertion,
	currentStep: number,
): LessonProgress {
	return progress.map((step) => {
		const added = step.blocks.find(({ key }) => addedRuns.includes(key));
		if (added !== undefined && step.index < currentStep) expect(added.status).toBe("done");
		return { ...step, blocks: step.blocks.filter((block) => block !== added) };
	});
}

const lessonsWithSameRuns = [
	...savedLessons.filter(([id]) => id !== "sharding" && id !== "caches"),
	...["7043e85d", "aac4432bb"].flatMap(readSavedLessons),
];

test.each(lessonsWithSameRuns)("%s keeps the step, answers and verdicts of release %s", (id, _, saved) => {
	const lessonCase = {
		lesson: { ...readLessonWithHistory(id), earlier: null },
		seed: defaultLessonSeed,
		isAssigned: false,
	};
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	const watch = expressionsInLesson(lessonCase.lesson);
	const log = actionLog.parse(saved.log);
	const insertion = insertions[id] ?? { steps: [] };
	const isReleased = (index: number): boolean => !insertion.steps.includes(index);
	let progress: LessonProgress = [];
	for (const [actionCount, position] of Object.entries(saved.positions)) {
		const work = resolveWork(lessonCase.lesson, log.slice(0, Number(actionCount)));
		progress = withoutAddedRuns(simulator.run(deriveProgress(lessonCase, work), watch), insertion, work.step);
		expect(describePosition(work, stepAt(progress, work.step)), `after ${actionCount} actions`).toBe(
			renumber(position, insertion),
		);
		expect([...work.missedSteps.filter(isReleased), ...work.outdated.keys()], `after ${actionCount} actions`).toEqual(
			[],
		);
	}
	const releasedSteps = progress.filter(({ index }) => isReleased(index));
	expect(releasedSteps.map(describeStep)).toEqual(saved.steps.map((step) => renumber(step, insertion)));
});

test("Many machines asks again for a failover that release 0.8.0 accepted wrongly, and keeps everything else", () => {
	const saved = required(readSavedLessons("aac4432bb").find(([id]) => id === "many-machines")?.[2], "the lesson");
	const log = actionLog
		.parse(saved.log)
		.map((action) =>
			action.kind === "command" && action.block === "file" && action.line.startsWith("ask")
				? { ...action, line: 'ask laptop "echo tea > other"' }
				: action,
		)
		.flatMap((action) =>
			action.kind === "advance" && action.block === "file" && action.durationUs > 1
				? [action, { kind: "command", block: "file", line: 'ask laptop "cat other"', offsetUs: 0 } as const, action]
				: action,
		);
	const lesson = { ...readLessonWithHistory("many-machines"), earlier: null };
	const work = resolveWork(lesson, log);
	const derived = deriveProgress({ lesson, seed: defaultLessonSeed, isAssigned: false }, work);
	const progress = new LessonSimulator(engineContext, createPlanCache()).run(derived, expressionsInLesson(lesson));
	expect([work.isDone, work.missedSteps]).toEqual([true, []]);
	expect(progress.map(describeStep)).toEqual(
		saved.steps.map((step) => step.replace("file done right", "file open wrong")),
	);
});
