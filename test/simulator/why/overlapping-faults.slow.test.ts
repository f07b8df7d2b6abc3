/** Under two or three overlapping faults, a story and its blame agree. The deep tier has every lab with requests. */
import { expect, test } from "vitest";
import { firstSeeds, sample } from "../../support/depth.ts";
import { labIds, labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { compareStoriesWithBlame } from "./contradictions.ts";
import { commandOf, overlappingFaults, type Schedule } from "./overlapping-runs.ts";

const contradictionRatioMax = 0.05;
const untilUs = 18_000_000;

/** Its drives wear out over months, and nobody sends it a request. */
const labsWithRequests = labIds.filter((lab) => lab !== "ten-thousand-drives");
const sampledLabs = ["leader-election", "leaderless", "paxos", "shards", "split-brain", "two-phase-commit", "web-shop"];

async function scheduleOf(lab: string, seed: number): Promise<Schedule> {
	const parameters = reducedParameters[lab] ?? {};
	const faults = await overlappingFaults(labPlan(lab, { freePlay: true, parameters }), seed);
	return { lab, parameters, seed, untilUs, faults };
}

test("no cause is later than its story, and at most one run in twenty has another contradiction", {
	timeout: 3_000_000,
}, async () => {
	const schedules = await Promise.all(
		sample(labsWithRequests, sampledLabs).flatMap((lab) =>
			firstSeeds(6, 8).map((seed) => scheduleOf(lab, 100 * labIds.indexOf(lab) + seed)),
		),
	);
	const runs = schedules.map((schedule) => {
		const { failures, contradictions } = compareStoriesWithBlame(schedule);
		return { command: commandOf(schedule), failureCount: failures.length, contradictions };
	});
	expect(runs.filter(({ failureCount }) => failureCount > 0).length).toBeGreaterThan(runs.length / 2);
	expect(runs.filter(({ contradictions }) => contradictions.some((one) => one.startsWith("late")))).toEqual([]);
	const contradicted = runs.filter(({ contradictions }) => contradictions.length > 0);
	expect(contradicted.length, JSON.stringify(contradicted, null, 1)).toBeLessThanOrEqual(
		runs.length * contradictionRatioMax,
	);
});
