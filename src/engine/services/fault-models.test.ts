import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { serviceTables } from "../../os/registry.ts";
import { type FaultKind, faultKinds } from "../../shared/search/fault-kinds.ts";
import { canTolerate, isInsideModel } from "./fault-models.ts";

test("every kind of fault is in a fault model", () => {
	const declared = new Set([...serviceTables.faultModels.values()].flatMap(({ tolerates }) => tolerates));
	expect(faultKinds.filter((kind) => !declared.has(kind))).toEqual([]);
});

// Each row is a statement of the service's page in docs/reference/os.
test.each<[string, string, FaultKind, string, boolean]>([
	["time.skewLimited", "clock-sync", "delay", "server", false],
	["time.boundKept", "clock-sync", "delay", "server", true],
	["raft.electionSafety", "leader-election", "clock", "server-1", true],
	["raft.electionSafety", "leader-election", "wipe", "server-1", false],
	["election.oneLeaderARound", "elections", "wipe", "node-1", true],
	["election.oneLeaderARound", "elections", "partition", "node-1", false],
	["gossip.everyoneLearns", "gossip", "crash", "node-1", false],
	["gossip.everyoneLearns", "gossip", "crash", "node-3", true],
	["coupling.littleRedone", "one-box-or-many", "crash", "worker-2", true],
	["coupling.littleRedone", "one-box-or-many", "crash", "box", false],
	["coupling.finishes", "one-box-or-many", "crash", "lead", false],
	["pair.noLostOrder", "split-brain", "wipe", "database", false],
	["pair.oneWriter", "quorum-of-three", "delay", "server-1", false],
	["pair.oneWriter", "quorum-of-three", "crash", "server-1", true],
	["carts.nothingLost", "shopping-cart", "wipe", "db-1", false],
	["carts.nothingLost", "shopping-cart", "wipe", "web-1", true],
])("%s in %s tolerates %s of %s: %s", (invariant, lab, kind, node, isTolerated) => {
	expect(isInsideModel(serviceTables, invariant, { kind, nodes: [node] }, labPlan(lab))).toBe(isTolerated);
});

test("a setting narrows the fault model, but not the faults that a search may draw", () => {
	const partition = { kind: "partition", nodes: ["coordinator"] } as const;
	const threePhase = labPlan("two-phase-commit", { parameters: { protocol: "three-phase" } });
	expect(isInsideModel(serviceTables, "commit.atomic", partition, labPlan("two-phase-commit"))).toBe(true);
	expect(isInsideModel(serviceTables, "commit.atomic", partition, threePhase)).toBe(false);
	expect(canTolerate(serviceTables, "commit.atomic", partition, threePhase)).toBe(true);
});

test.each<[guard: string, tokens: string, FaultKind, isPromised: boolean]>([
	["none", "ignored", "cut", false],
	["none", "checked", "cut", true],
	["quorum", "ignored", "cut", true],
	["lease", "ignored", "drift", false],
	["quorum", "ignored", "drift", true],
])("with the guard %s and tokens %s, one writer is promised under %s: %s", (guard, tokens, kind, isPromised) => {
	const plan = labPlan("split-brain", { parameters: { guard, tokens } });
	expect(isInsideModel(serviceTables, "pair.oneWriter", { kind, nodes: [] }, plan)).toBe(isPromised);
});

test.each<[string, string, string, FaultKind]>([
	["gossip.everyoneLearns", "gossip", "lost-interest", "pause"],
	["quorum.converges", "leaderless", "no-repair", "partition"],
	["carts.nothingLost", "shopping-cart", "two-tabs", "pause"],
	["quorum.nothingLost", "leaderless", "last-writer-wins", "partition"],
	["quorum.readsSeeWrites", "leaderless", "last-writer-wins", "partition"],
	["quorum.readsSeeWrites", "leaderless", "no-sync", "crash"],
	["quorum.readsSeeWrites", "leaderless", "one-is-enough", "partition"],
	["store.linearizable", "leader-election", "no-sync", "crash"],
	["store.linearizable", "leader-election", "lease-and-drift", "drift"],
	["raft.stateMachineSafety", "leader-election", "no-quorum", "partition"],
	["files.acknowledgedStands", "three-copies", "no-sync", "crash"],
	["jobs.effectsOnce", "server-on-fire", "no-fence", "pause"],
])("%s in %s is not promised in the variant %s under %s", (invariant, lab, variant, kind) => {
	expect(isInsideModel(serviceTables, invariant, { kind, nodes: [] }, labPlan(lab))).toBe(true);
	expect(isInsideModel(serviceTables, invariant, { kind, nodes: [] }, labPlan(lab, { variant }))).toBe(false);
});
