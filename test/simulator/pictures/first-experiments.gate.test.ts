/** Each lab's Try this does what it promises, and changes the drawing, however long the user hesitates. */
import { expect, test } from "vitest";
import { firstSeeds } from "../../support/depth.ts";
import { labIds, runPlan } from "../../support/runs/lab-run.ts";
import { tryExperiment } from "./experiment-trial.ts";
import { cardPlan, cardValuesOf, firstExperiments } from "./first-experiments.ts";

/** The first is the one that a card starts. */
const seeds = [42, ...firstSeeds(1, 19)];
const seedsPerMiss = 20;

test("every lab has a first experiment", () => {
	expect(Object.keys(firstExperiments).toSorted()).toEqual(labIds.toSorted());
});

test.each(Object.entries(firstExperiments))("Try this has a visible effect in %s", (lab, experiment) => {
	const plan = cardPlan(lab);
	const trials = seeds.map((seed) => ({ seed, shortfalls: tryExperiment(plan, experiment, seed) }));
	const misses = trials.filter(({ shortfalls }) => shortfalls.length > 0);
	expect(misses.length, JSON.stringify(misses)).toBeLessThanOrEqual(seeds.length / seedsPerMiss);
});

/** In `which-came-first`, the wrong clock is there from the start, and the nodes also write by themselves. */
const healthyStarts = labIds.filter((lab) => Object.keys(cardValuesOf(lab)).length > 0 && lab !== "which-came-first");

test.each(healthyStarts)("no check of %s fails before the user acts", (lab) => {
	const twoMinutesOfWatchingUs = Math.round(120_000_000 * Number(cardPlan(lab).freePlay?.speed));
	expect(runPlan(cardPlan(lab, { untilUs: twoMinutesOfWatchingUs }), 42).failed).toEqual([]);
});
