/** A primary and a standby, with each protection against split brain: a witness, a lease or STONITH. */

import { tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { pairCluster, pairRegistry } from "../../../support/services/pair-run.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks, withSlowDisk } from "./parts.ts";

const voters = ["s1", "s2", "w"];

/** @param guard how a second writer is prevented */
export function pairUnderFaults(seed: number, guard: string): ClusterUnderTest {
	const cluster = pairCluster({
		pair: { guard, timeout: "100ms", period: "20ms", drain: "40ms", margin: "30ms" },
		witness: { lease: "150ms", leader: "120ms" },
		customer: { think: seed % 2 === 0 ? "60ms" : "15ms" },
		physics: { ...disturbedLinks(seed), fifo: false },
		disk: { tornRatio: (seed % 4) / 3, syncUs: 3_000 },
		untilUs: 3_000_000,
	});
	return {
		plan: tinyPlan(
			{ ...cluster, nodes: withSlowDisk(cluster.nodes, ["w", "s1", "w", "s2"][seed % 4] as string, 30_000) },
			pairRegistry,
		),
		registry: pairRegistry,
		nodes: voters,
		linkOnlyTargets: guard === "quorum" ? [] : ["db", "pw", "b1", "b2"],
		safeLinks: [
			["s1", "b1"],
			["s2", "b2"],
		],
		kinds: faultKinds,
		wipesMax: 1,
		isExpectedFailure: (failure) => failure.includes("power cut by"),
		fromUs: 100_000,
		healUs: 1_800_000,
		faultDurationUsMax: 500_000,
	};
}

export const pairService: ServiceUnderTest = {
	name: "pair",
	excludedFaults:
		"a wiped disk on the database, which is not replicated, or on more than one voter (docs/reference/os/pair.md)",
	cluster: (seed) =>
		pairUnderFaults(seed, ["quorum", "none", "quorum", "lease", "quorum", "stonith"][seed % 6] as string),
};
