import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { runService, type ServiceRunOptions } from "../../../test/support/services/service-run.ts";
import { storeDefinition } from "../store/store.ts";
import { leaderElected } from "./fact-names.ts";

function elected(options: Partial<ServiceRunOptions>): readonly string[] {
	const run = runService({ definition: storeDefinition, count: 3, untilUs: 4_000_000, ...options });
	expect(run.violationOf("raft.electionSafety")).toBeNull();
	return run.facts(leaderElected).map(({ node }) => node);
}

test.each(["on", "off"])(
	"with preVote %s, a follower that is cut off from the leader deposes it only without stickiness",
	(preVote) => {
		const [leader] = elected({ config: { preVote }, untilUs: 1_000_000 });
		const story = [[1_000_000, `cut ${leader} ${leader === "n1" ? "n2" : "n1"}`]] as const;
		expect(elected({ config: { preVote }, story })).toEqual([leader]);
		expect(new Set(elected({ config: { preVote, stickiness: "off" }, story })).size).toBeGreaterThan(1);
	},
);

test("lease reads without stickiness are refused", () => {
	const text =
		"id: a\ntitle: A\nshows: A.\nduration: 1s\nnodes: [{ name: s, services: [{ service: store, config: { reads: lease, stickiness: off } }] }]";
	expect(() => labPlan("a", {}, text)).toThrow("another leader could be elected during the lease");
});
