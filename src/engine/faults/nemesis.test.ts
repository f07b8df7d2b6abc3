import { expect, test } from "vitest";
import { firstSeeds } from "../../../test/support/depth.ts";
import type { FaultKind, WrittenFault } from "../../shared/search/fault-kinds.ts";
import { drawNemesisFaults } from "./nemesis.ts";

const second = 1_000_000;
const seeds = firstSeeds(8, 40);
const bootDelayUs = 100_000;
const endUs = ({ atUs, durationUs }: WrittenFault): number => atUs + durationUs;
const runsAgainUs = (fault: WrittenFault): number => endUs(fault) + (fault.kind === "crash" ? bootDelayUs : 0);
const targetsOf = ({ line }: WrittenFault): readonly string[] => line.split(" ").slice(1);
const isOutage = ({ kind }: WrittenFault): boolean => kind === "crash" || kind === "pause";

const sizes = [
	{ nodeCount: 5, loadUs: 20 * second, intervalUs: 10 * second, requestGapUs: 100_000 },
	{ nodeCount: 2, loadUs: 10_000, intervalUs: 10 * second, requestGapUs: 200_000 },
	{ nodeCount: 25, loadUs: 60 * second, intervalUs: 600_000, requestGapUs: 1_000 },
	{ nodeCount: 4, loadUs: 3_600 * second, intervalUs: 36 * second, requestGapUs: 1_000 * second },
];

function draw(kinds: readonly FaultKind[], size: (typeof sizes)[number], seed: number): readonly WrittenFault[] {
	const nodes = Array.from({ length: size.nodeCount }, (_, index) => `n${index}`);
	return drawNemesisFaults(
		{ nodes, kinds, faultsMax: 200, fromUs: second, healUs: second + size.loadUs },
		{ ...size, bootDelayUs },
		seed,
	);
}

test.each(["crash", "pause", "crash,pause", "partition,crash", "partition,crash,pause"])(
	"every run has each of its kinds, after the first request and within the limits: %s",
	(list) => {
		const kinds = list.split(",") as FaultKind[];
		for (const size of sizes) {
			const isValid = (seed: number): boolean => {
				const faults = draw(kinds, size, seed);
				const drawn = new Set<string | null>(faults.map(({ kind }) => (kind === "cut" ? "partition" : kind)));
				return (
					drawn.size === kinds.length &&
					kinds.every((kind) => drawn.has(kind)) &&
					faults.length <= 200 &&
					faults.every((fault) => fault.durationUs > 0 && endUs(fault) <= second + size.loadUs) &&
					faults.filter(isOutage).every(({ atUs }) => atUs > second)
				);
			};
			expect(
				seeds.filter((seed) => !isValid(seed)),
				JSON.stringify(size),
			).toEqual([]);
		}
	},
);

test.each(sizes)("outages do not overlap, and one split begins with all nodes running: %j", (size) => {
	const isValid = (seed: number): boolean => {
		const faults = draw(["partition", "crash", "pause"], size, seed);
		const outages = [...new Map(faults.filter(isOutage).map((fault) => [fault.atUs, fault])).values()];
		const isClear = ({ atUs, durationUs }: WrittenFault): boolean =>
			outages.every((outage) => runsAgainUs(outage) <= atUs || outage.atUs >= atUs + durationUs / 2);
		return (
			outages.every((outage, i) => runsAgainUs(outage) < (outages[i + 1]?.atUs ?? Number.POSITIVE_INFINITY)) &&
			faults.some((fault) => fault.kind === "partition" && isClear(fault))
		);
	};
	expect(seeds.filter((seed) => !isValid(seed))).toEqual([]);
});

test("a kill hits any number of nodes, each with a fault of its own unless there are too many", () => {
	const counts = Array.from({ length: 200 }, (_, seed) => {
		const faults = draw(["crash"], sizes[0]!, seed);
		expect(faults.every((fault) => targetsOf(fault).length === 1)).toBe(true);
		return faults.filter(({ atUs }) => atUs === faults[0]!.atUs).length;
	});
	expect(new Set(counts)).toEqual(new Set([1, 2, 3, 4, 5]));
	const many = draw(["crash"], sizes[2]!, 1);
	expect(Math.max(...many.map((fault) => targetsOf(fault).length))).toBe(25);
	expect(endUs(many.at(-1)!)).toBeGreaterThan(55 * second);
});
