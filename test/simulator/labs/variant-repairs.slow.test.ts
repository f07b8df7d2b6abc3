/**
 * Which settings repair the variants of split-brain, quorum-of-three, leaderless, primary-replicas, web-shop and Paxos
 * Commit. all-labs.test.ts covers the labs' own checks.
 */
import { describe, expect, test } from "vitest";
import { runAndListFailures } from "../../support/runs/lab-run.ts";

const seeds = [1, 2, 3];

/** Keeps the failed safety checks and ignores availability. */
const safetyFailures = (failed: readonly string[]): readonly string[] =>
	failed.filter((id) => safetyChecks.includes(id));
const safetyChecks = ["no-order-lost", "one-writer", "reads-see-writes", "nothing-lost", "converges", "atomic"];

test.each([
	["split-brain", "naive-pair"],
	["split-brain", "stonith-same-cable"],
	["split-brain", "lease-and-drift"],
	["split-brain", "lease-and-a-sleeper"],
	["split-brain", "quorum-and-a-sleeper"],
	["split-brain", "late-write"],
	["quorum-of-three", "no-third-vote"],
	["quorum-of-three", "sleeper"],
])("%s: fencing tokens make %s safe", (lab, variant) => {
	for (const seed of seeds) {
		expect(
			safetyFailures(runAndListFailures(lab, seed, { variant, parameters: { tokens: "checked" } })),
			`seed ${seed}`,
		).toEqual([]);
	}
});

test("split-brain: STONITH over a separate link protects against a paused primary, even without fencing tokens", () => {
	for (const seed of seeds) {
		for (const variant of ["quorum-and-a-sleeper", "lease-and-a-sleeper"]) {
			expect(
				runAndListFailures("split-brain", seed, { variant, parameters: { guard: "stonith" } }),
				`${variant}, seed ${seed}`,
			).toEqual([]);
		}
	}
});

test.each(["one-vote-is-enough", "forgetful-witness"])(
	"quorum-of-three: fencing tokens do not fix %s, which issues one token twice",
	(variant) => {
		for (const seed of seeds)
			expect(
				runAndListFailures("quorum-of-three", seed, { variant, parameters: { tokens: "checked" } }),
				`seed ${seed}`,
			).toContain("one-writer");
	},
);

test("leaderless: a sloppy quorum loses no writes and converges, but reads can be stale", () => {
	for (const seed of seeds)
		expect(runAndListFailures("leaderless", seed, { variant: "sloppy-quorum" }), `seed ${seed}`).toEqual([
			"reads-see-writes",
		]);
});

test.each([
	["1", "3"],
	["3", "1"],
	["3", "3"],
])("leaderless: R=%s and W=%s pass all safety checks", (read, write) => {
	for (const seed of seeds)
		expect(safetyFailures(runAndListFailures("leaderless", seed, { parameters: { read, write } }))).toEqual([]);
});

test.each([
	["asynchronous", { acknowledge: "in-sync" }, []],
	["one-replica", { acknowledge: "in-sync" }, []],
	["not-in-sync", { promote: "in-sync" }, []],
	["replica-reads", { readFrom: "primary" }, []],
	["asynchronous", { replicasMin: "2" }, ["no-lost-write"]],
])("primary-replicas: %s with %j fails %j", (variant, parameters, failed) => {
	for (const seed of seeds)
		expect(runAndListFailures("primary-replicas", seed, { variant, parameters }), `seed ${seed}`).toEqual(failed);
});

test.each([
	["no-limits", {}, ["served"]],
	["no-limits", { pool: "4" }, []],
	["no-limits", { breaker: "on" }, ["served"]],
	["retry-storm", {}, ["recovers"]],
	["retry-storm", { retries: "0" }, []],
	["deep-health-checks", {}, ["served"]],
	["no-leases", {}, ["fresh"]],
	["no-leases", { leases: "on" }, []],
	["lost-invalidation", {}, ["fresh"]],
	["cold-cache", {}, ["served", "recovers"]],
	["cold-cache", { pool: "4" }, ["served"]],
	["paid-twice", {}, ["paid-once"]],
	["paid-twice", { idempotent: "on" }, []],
	["lost-order", {}, ["no-lost-order"]],
	["lost-order", { acknowledge: "after" }, []],
])("web-shop: %s with %j fails %j", (variant, parameters, failed) => {
	expect(runAndListFailures("web-shop", 2, { variant, parameters })).toEqual(failed);
});

describe("two-phase-commit with Paxos Commit", () => {
	const paxos = { protocol: "paxos", yesRatio: "1" };

	test("does not block on a long coordinator outage, and stays atomic in a partition", () => {
		for (const seed of seeds) {
			expect(
				runAndListFailures("two-phase-commit", seed, { variant: "coordinator-gone", parameters: paxos }),
				`seed ${seed}`,
			).toEqual([]);
			expect(
				safetyFailures(
					runAndListFailures("two-phase-commit", seed, { variant: "three-phase-cut-in-two", parameters: paxos }),
				),
			).toEqual([]);
			expect(
				safetyFailures(
					runAndListFailures("two-phase-commit", seed, {
						variant: "paxos-hasty-leader",
						parameters: { mistake: "none" },
					}),
				),
			).toEqual([]);
		}
	});
});
