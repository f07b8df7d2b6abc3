/** Continues faults.gate.test.ts with more seeds, and shows that they exercise every invariant and every fault. */
import { beforeAll, expect, test } from "vitest";
import type { InvariantResult } from "../../../src/core/invariants.ts";
import { registry } from "../../../src/os/registry.ts";
import type { ServiceUnderTest } from "../faults/cluster.ts";
import { FaultTally } from "../faults/fault-tally.ts";
import { findFailures, serviceNamesIn } from "../faults/search.ts";
import { servicesUnderTest } from "../faults/services.ts";

const defaultSeedCount = 7;
/** More seeds where fault timing matters most, fewer where runs are slow. */
const seedCounts: { readonly [service: string]: number } = {
	commit: 15,
	pair: 15,
	raft: 10,
	database: 4,
	"quorum-store": 4,
	files: 2,
	films: 2,
	carts: 2,
	jobs: 1,
	shell: 1,
};
/** faults.gate.test.ts runs seed 1. */
const firstSeed = 2;

const seedsOf = ({ name }: ServiceUnderTest): readonly number[] =>
	Array.from({ length: seedCounts[name] ?? defaultSeedCount }, (_, index) => firstSeed + index);

const failuresByService = new Map<string, readonly string[]>();
const tally = new FaultTally();
/** Invariants that were decided in at least one run. */
const decided = new Set<string>();

function onInvariantResults(results: readonly InvariantResult[]): void {
	for (const { name, undecided } of results) if (undecided === "") decided.add(name);
}

beforeAll(() => {
	for (const service of servicesUnderTest)
		failuresByService.set(
			service.name,
			findFailures(service, seedsOf(service), { observers: [tally], onInvariantResults }),
		);
});

test.each(servicesUnderTest)("$name violates no invariant under faults", ({ name }) => {
	expect(failuresByService.get(name)).toEqual([]);
});

test("each invariant is decided in at least one run", () => {
	const tested = new Set(servicesUnderTest.flatMap((service) => serviceNamesIn(service, seedsOf(service))));
	const invariants = [...tested].flatMap((service) => registry.get(service)?.invariants ?? []);
	// An invariant with an optional name belongs to free play, whose own tests decide it.
	const usualNames = new Set([...tested].flatMap((service) => registry.get(service)?.names ?? []));
	const undecided = invariants.map(({ name }) => name).filter((name) => usualNames.has(name) && !decided.has(name));
	expect(undecided).toEqual([]);
});

test("faults of every kind happen in these runs", () => {
	expect(tally.rarerThan(10)).toEqual([]);
});
