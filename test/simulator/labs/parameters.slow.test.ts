/** Labs pass their checks with other valid parameter values. */
import { expect, test } from "vitest";
import { CheckSet } from "../../../src/core/checks/check-set.ts";
import { registry } from "../../../src/os/registry.ts";
import { sample } from "../../support/depth.ts";
import { labPlan, runAndListFailures, runPlan } from "../../support/runs/lab-run.ts";

test.each([
	["front-door", { algorithm: "weighted" }],
	["front-door", { algorithm: "least-connections" }],
	["front-door", { algorithm: "power-of-two" }],
	["front-door", { algorithm: "consistent-hash" }],
	["elections", { algorithm: "ring" }],
	["mutual-exclusion", { algorithm: "central" }],
	["mutual-exclusion", { algorithm: "token-ring" }],
	["mutual-exclusion", { algorithm: "maekawa" }],
	["two-phase-commit", { protocol: "three-phase" }],
	["two-phase-commit", { protocol: "paxos" }],
	// Every correct guard is safe even without fencing tokens.
	["split-brain", { guard: "quorum", tokens: "ignored" }],
	["split-brain", { guard: "lease", tokens: "ignored" }],
	["split-brain", { guard: "stonith", tokens: "ignored" }],
	["gossip", { mode: "push" }],
	["gossip", { mode: "pull" }],
	["clock-sync", { algorithm: "ntp" }],
	["which-came-first", { stamp: "lamport" }],
	["leader-election", { electionTimeout: "50ms", heartbeat: "20ms" }],
	["leader-election", { electionTimeout: "400ms", heartbeat: "20ms" }],
])("%s passes every check with %o", (lab, parameters) => {
	const seeds = lab === "front-door" || lab === "leader-election" ? [4] : sample([1, 2, 3, 4, 5], [1]);
	for (const seed of seeds) expect(runAndListFailures(lab, seed, { parameters }), `seed ${seed}`).toEqual([]);
});

test.each([
	["deadlock", { lockOrder: "ascending", detector: "off" }, "messages", "no deadlock was found"],
	["clock-sync", { algorithm: "berkeley" }, "bound-kept", "no clock was set within a known bound"],
])("%s with %o fails no check and leaves one undecided", (lab, parameters, id, reason) => {
	for (const seed of sample([1, 2, 3], [1])) {
		const plan = labPlan(lab, { parameters });
		const checks = new CheckSet(plan, registry);
		expect(runPlan(plan, seed, { observers: [checks] }).failed).toEqual([]);
		expect(checks.verdicts(plan.untilUs).flatMap((check) => (check.ok ? [] : [[check.id, check.reason]]))).toEqual([
			[id, reason],
		]);
	}
});
