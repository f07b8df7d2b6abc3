/** Feeds made-up facts to the invariants of the load balancer, for the cases that are too rare for seeds to find. */
import { expect, test } from "vitest";
import type { ClusterView, InvariantFold } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import { balancingInvariants, visitorService } from "./balancing-invariants.ts";
import { burstSizes } from "./balancing-shares.ts";
import { type Burst, visitEnded, workDone } from "./fact-names.ts";

function startFold(name: string, { rules = "strict", backendCount = 3 } = {}): InvariantFold {
	const backends = Array.from({ length: backendCount }, (_, index) => ({ name: `web-${index}`, config: null }));
	const cluster: ClusterView = {
		nodesWith: (service) =>
			({ [visitorService]: [{ name: "visitor", config: { rules } }], "exercise-backend": backends })[service] ?? [],
		bootOf: () => ({ incarnation: 1, atUs: 0 }),
		wallUs: (_node, atUs) => atUs,
		attachment: () => new Uint8Array(),
	};
	const invariant = balancingInvariants.find((candidate) => candidate.name === name);
	return required(invariant, "the invariant").start(cluster);
}

const work = (fold: InvariantFold, node: string, id: string): string | null =>
	fold.onFact({ node, name: workDone, atUs: 1_000_000, value: { id, result: "same" } });

function endVisit(fold: InvariantFold, id: string, burst?: Burst): string | null {
	const value = { id, ageUs: 45_000, result: "same", problem: "", isSettled: false, ...(burst && { burst }) };
	return fold.onFact({ node: "visitor", name: visitEnded, atUs: 1_045_000, value });
}

/** Whether a burst passes in which the first backend gets `count` requests, and the others share the rest. */
function passesBurst({ backendCount, size, count }: { backendCount: number; size: number; count: number }): boolean {
	const fold = startFold("balancing.shared", { backendCount });
	return Array.from({ length: size }, (_, index) => {
		work(fold, `web-${index < count ? 0 : 1 + (index % (backendCount - 1))}`, String(index));
		return endVisit(fold, String(index), { startUs: 1_000_000, size });
	}).every((violation) => violation === null);
}

function binomialChance({ size, count, ratio }: { size: number; count: number; ratio: number }): number {
	let ways = 1;
	for (let index = 0; index < count; index++) ways = (ways * (size - index)) / (index + 1);
	return ways * ratio ** count * (1 - ratio) ** (size - count);
}

test.each([2, 3])("a random choice among %d backends fails fewer than 3 of 10 million bursts", (backendCount) => {
	for (const size of [burstSizes.min, burstSizes.max]) {
		const failingCounts = [...Array(size + 1).keys()].filter((count) => !passesBurst({ backendCount, size, count }));
		expect(failingCounts).toEqual(expect.arrayContaining([0, 1, size - 5, size]));
		const chances = failingCounts.map((count) => binomialChance({ size, count, ratio: 1 / backendCount }));
		expect(backendCount * chances.reduce((sum, chance) => sum + chance)).toBeLessThan(3e-7);
	}
});

test("work that is done again after the answer is a violation", () => {
	const fold = startFold("balancing.shared");
	expect([work(fold, "web-0", "7"), endVisit(fold, "7")]).toEqual([null, null]);
	expect(work(fold, "web-1", "7")).toContain("was worked on by web-0 and again by web-1");
});

test.each([
	{ rules: "strict", isAccepted: true },
	{ rules: "basic", isAccepted: false },
])("only the strict rules accept two results that are equal by chance ($rules)", ({ rules, isAccepted }) => {
	const fold = startFold("balancing.answered", { rules });
	work(fold, "web-0", "1");
	work(fold, "web-0", "2");
	expect([endVisit(fold, "1") === null, endVisit(fold, "2")]).toEqual([isAccepted, null]);
	expect(endVisit(fold, "3")).toContain("no backend had computed");
});
