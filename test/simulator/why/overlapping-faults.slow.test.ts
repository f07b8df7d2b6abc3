/** Under two or three overlapping faults, a story and its blame agree. The deep tier has every lab with requests. */
import { expect, test } from "vitest";
import { firstSeeds, sample } from "../../support/depth.ts";
import { labIds, labPlan, reducedParameters } from "../../support/runs/lab-run.ts";
import { compareStoriesWithBlame } from "./contradictions.ts";

const contradictionRatioMax = 0.1;

const planOf = (lab: string) => labPlan(lab, { freePlay: true, parameters: reducedParameters[lab] ?? {} });
/** Its drives wear out over months, and nobody sends it a request. */
const labsWithRequests = labIds.filter((lab) => lab !== "ten-thousand-drives");

test("no cause is later than its story, and at most one run in ten has another contradiction", {
	timeout: 3_000_000,
}, () => {
	const labs = sample(labsWithRequests, ["leader-election", "primary-replicas", "shards", "split-brain", "web-shop"]);
	const runs = labs.flatMap((lab) =>
		firstSeeds(4, 6).map((seed) => compareStoriesWithBlame(lab, planOf(lab), 100 * labIds.indexOf(lab) + seed)),
	);
	const failing = runs.filter(({ failureCount }) => failureCount > 0);
	expect(failing.length).toBeGreaterThan(runs.length / 2);
	expect(runs.filter(({ lateCauses }) => lateCauses.length > 0)).toEqual([]);
	const contradicted = runs.filter(({ others }) => others.length > 0);
	expect(contradicted.length, JSON.stringify(contradicted, null, 1)).toBeLessThanOrEqual(
		runs.length * contradictionRatioMax,
	);
});
