/** Under two or three overlapping faults, a story and its blame agree. The deep tier has every lab with requests. */
import { expect, test } from "vitest";
import { firstSeeds, sample } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { compareStoriesWithBlame } from "./contradictions.ts";
import { commandOf, labsWithRequests, scheduleOf } from "./overlapping-runs.ts";

/** A gate that withheld every story would contradict nothing. */
const withheldRatioMax = 0.4;

const sampledLabs = ["leader-election", "leaderless", "paxos", "shards", "split-brain", "two-phase-commit", "web-shop"];

test("no story contradicts its cause, and most failures have one", { timeout: 3_000_000 }, async () => {
	const schedules = await Promise.all(
		sample(labsWithRequests, sampledLabs).flatMap((lab) =>
			firstSeeds(6, 8).map((seed) => scheduleOf(lab, 100 * labIds.indexOf(lab) + seed)),
		),
	);
	const runs = schedules.map((schedule) => {
		const { failures, contradictions, withheldCount } = compareStoriesWithBlame(schedule);
		return { command: commandOf(schedule), failureCount: failures.length, contradictions, withheldCount };
	});
	expect(runs.filter(({ failureCount }) => failureCount > 0).length).toBeGreaterThan(runs.length / 2);
	expect(runs.filter(({ contradictions }) => contradictions.length > 0)).toEqual([]);
	const sumOf = (field: "failureCount" | "withheldCount"): number => runs.reduce((sum, run) => sum + run[field], 0);
	expect(sumOf("withheldCount") / sumOf("failureCount")).toBeLessThan(withheldRatioMax);
});

test.each([
	["old work that fails 5 ms sooner without a fault is the same failure", "bank-snapshot", 60],
	["a visit that only the next fault spoils does not put the blame on idle workers", "web-shop", 3768],
	["an answer about a later job step does not claim the outage's beginning", "server-on-fire", 2669],
	["answers about later parts admit that the outage began earlier", "web-shop", 3776],
	["a fault that turns a late command into a failed one does not explain the beginning", "three-copies", 8401],
])("%s", async (_, lab, seed) => {
	expect(compareStoriesWithBlame(await scheduleOf(lab, seed)).contradictions).toEqual([]);
});
