/** Two-phase commit, three-phase commit and Paxos Commit. */
import { commitDefinition } from "../../../../src/os/commit/commit.ts";
import { plainDisk, registryOf, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import type { Config } from "../../../support/runs/cluster-run.ts";
import { type ClusterUnderTest, type FaultKind, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks, withSlowDisk } from "./parts.ts";

const registry = registryOf(commitDefinition);
const protocols = ["paxos", "two-phase", "three-phase"] as const;
/** Three-phase commit treats a late node as crashed, so it tolerates only crashes. */
const kindsByProtocol: { readonly [protocol in (typeof protocols)[number]]: readonly FaultKind[] } = {
	"two-phase": faultKinds,
	"three-phase": ["crash"],
	paxos: faultKinds,
};

export function commitUnderFaults(seed: number, overrides: Config = {}): ClusterUnderTest {
	const protocol = protocols[seed % 5 === 1 ? 1 : seed % 5 === 3 ? 2 : 0] as (typeof protocols)[number];
	const isWide = seed % 6 === 0;
	const names = Array.from({ length: isWide ? 6 : 4 }, (_, index) => `n${index + 1}`);
	const [transactions, period] = seed % 2 === 0 ? [12, "80ms"] : [5, "250ms"];
	const config = {
		protocol,
		faults: isWide ? 2 : 1,
		transactions,
		period,
		timeout: "40ms",
		yesRatio: 0.95,
		...overrides,
	};
	const disk = { ...plainDisk, syncUs: 2_000, tornRatio: (seed % 3) / 2 };
	const nodes = Object.fromEntries(names.map((name) => [name, { services: [{ service: "commit", config }], disk }]));
	// In two-phase commit, participants may block forever if the coordinator loses its disk. They must still agree.
	const mayWaitForever = protocol === "two-phase" && seed % 2 === 0;
	const physics = protocol === "three-phase" ? {} : disturbedLinks(seed);
	return {
		plan: tinyPlan({ nodes: withSlowDisk(nodes, `n${2 + (seed % 3)}`, 8_000), physics, untilUs: 3_500_000 }, registry),
		registry,
		nodes: names,
		kinds: kindsByProtocol[protocol],
		wipesMax: 1,
		wipeable: protocol === "two-phase" && !mayWaitForever ? names.slice(1) : names,
		waivedInvariants: mayWaitForever ? ["commit.allDecide"] : [],
		fromUs: 50_000,
		healUs: 1_200_000,
	};
}

export const commitService: ServiceUnderTest = {
	name: "commit",
	excludedFaults:
		"wiped disks on more than one node; two-phase commit may block if the coordinator's disk is wiped; three-phase commit also excludes link cuts, message loss and delays beyond the timeout (docs/reference/os/commit.md)",
	cluster: (seed) => commitUnderFaults(seed),
};
