/** Shopping carts on five leaderless nodes, with strict or sloppy quorums. */
import { itemAdded } from "../../../../src/os/quorum-store/fact-names.ts";
import { tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import type { Config } from "../../../support/runs/cluster-run.ts";
import { quorumCluster, quorumRegistry, quorumStores } from "../../../support/services/quorum-run.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

/** @param overrides for the configuration of the stores */
export function quorumUnderFaults(seed: number, overrides: Config = {}): ClusterUnderTest {
	const isSloppy = seed % 3 === 0;
	const [read, write] = [
		[2, 2],
		[1, 3],
		[3, 1],
	][seed % 3] as [number, number];
	// Without writes after healing, only anti-entropy can make the replicas converge.
	const isQuietAtEnd = seed % 2 === 0;
	const cluster = quorumCluster({
		store: { ...(isSloppy ? { sloppy: "on" } : { read, write }), ...overrides },
		client: { think: "60ms", lasts: isQuietAtEnd ? "1300ms" : "1800ms", shoppers: 2 },
		physics: disturbedLinks(seed),
		disk: { tornRatio: (seed % 3) / 2 },
		untilUs: 3_500_000,
	});
	return {
		plan: tinyPlan(cluster, quorumRegistry),
		registry: quorumRegistry,
		nodes: quorumStores,
		kinds: faultKinds,
		wipesMax: isSloppy || write === 1 ? 0 : 1,
		waivedInvariants: isSloppy ? ["quorum.readsSeeWrites"] : [],
		fromUs: 100_000,
		healUs: 1_500_000,
		checkEndState: ({ facts }) =>
			isQuietAtEnd || facts.count(itemAdded, 1_550_000) > 0 ? [] : ["no write is acknowledged after healing"],
	};
}

export const quorumService: ServiceUnderTest = {
	name: "quorum-store",
	excludedFaults:
		"wiped disks on more than one node, or on any node with a sloppy quorum or a write quorum of one (docs/reference/os/quorum-store.md)",
	cluster: (seed) => quorumUnderFaults(seed),
};
