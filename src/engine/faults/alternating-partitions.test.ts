import { expect, test } from "vitest";
import { drawAlternatingPartitions } from "./alternating-partitions.ts";

const second = 1_000_000;
const seeds = Array.from({ length: 100 }, (_, index) => index + 1);

function draw(seed: number, { nodeCount = 5, healUs = 100 * second, intervalUs = 2 * second } = {}) {
	const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
	return drawAlternatingPartitions(
		{ nodes, kinds: ["partition"], faultsMax: 200, fromUs: second, healUs },
		{ intervalUs, requestGapUs: 1_000 },
		seed,
	);
}

test("splits alternate with healed periods of the same mean length, and end in time", () => {
	const splits = seeds.map((seed) => [...new Map(draw(seed).map((fault) => [fault.atUs, fault])).values()]);
	const isOrdered = splits.every((faults) =>
		faults.every(
			({ atUs, durationUs }, i) => atUs > second && atUs + durationUs <= (faults[i + 1]?.atUs ?? 100 * second),
		),
	);
	expect(isOrdered).toBe(true);
	const all = splits.flat();
	expect(all.reduce((sum, { durationUs }) => sum + durationUs, 0) / all.length / second).toBeCloseTo(2, 0);
	expect(all.length / seeds.length / 25).toBeCloseTo(1, 1);
});

test("a run that is shorter than the interval still has a split into two groups", () => {
	const lines = seeds.map((seed) => draw(seed, { nodeCount: 2, healUs: 3 * second, intervalUs: 10 * second })[0]?.line);
	expect(new Set(lines)).toEqual(new Set(["partition {n0} {n1}", "partition {n1} {n0}"]));
});

test.each([4, 5, 6, 7])("in a ring of %i, each node loses a link but still reaches a majority", (nodeCount) => {
	const cuts = draw(1, { nodeCount }).filter(({ kind }) => kind === "cut");
	const ends = cuts.filter(({ atUs }) => atUs === cuts[0]!.atUs).flatMap(({ line }) => line.split(" ").slice(1));
	expect(new Set(ends).size).toBe(nodeCount);
	for (const node of ends) expect(nodeCount - ends.filter((end) => end === node).length).toBeGreaterThan(nodeCount / 2);
});
