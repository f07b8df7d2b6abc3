/** Three proposers compete for three or five acceptors. They pause between their phases, so that faults fall there. */

import { valueLearned } from "../../../../src/os/paxos/fact-names.ts";
import { registry } from "../../../../src/os/registry.ts";
import type { PlainMap } from "../../../../src/shared/encoding/plain-value.ts";
import { plainDisk, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

const healUs = 1_000_000;
const untilUs = healUs + 12_000_000;

export function paxosCluster(
	seed: number,
	changes: { acceptor?: PlainMap; proposer?: PlainMap } = {},
): ClusterUnderTest {
	const acceptor = {
		services: [{ service: "paxos-acceptor", config: changes.acceptor ?? {} }],
		disk: { ...plainDisk, tornRatio: (seed % 3) / 2, syncUs: seed % 2 === 0 ? 2_000 : 10_000 },
	};
	const proposer = (index: number) => {
		const timing = { start: `${100 + 90 * index}ms`, pause: "200ms", period: "1s", timeout: "50ms", backoff: "600ms" };
		return { services: [{ service: "paxos-proposer", config: { ...timing, ...changes.proposer } }] };
	};
	const acceptors = ["a1", "a2", "a3", "a4", "a5"].slice(0, seed % 4 === 0 ? 5 : 3);
	const nodes = {
		...Object.fromEntries(acceptors.map((name) => [name, acceptor])),
		...Object.fromEntries(["p1", "p2", "p3"].map((name, index) => [name, proposer(index)])),
	};
	return {
		plan: tinyPlan({ nodes, physics: disturbedLinks(seed), untilUs }, registry),
		registry,
		nodes: Object.keys(nodes),
		kinds: faultKinds,
		wipesMax: 0,
		fromUs: 50_000,
		healUs,
		checkEndState({ facts }) {
			return facts.count(valueLearned, healUs) > 0 ? [] : ["no proposer learns a value after the faults"];
		},
	};
}

export const paxosService: ServiceUnderTest = {
	name: "paxos",
	excludedFaults: "wiped disks (docs/reference/os/paxos.md)",
	cluster: (seed) => paxosCluster(seed),
};
