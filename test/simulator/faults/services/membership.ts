/** Failure detectors based on pings or heartbeats. */
import { opinionChanged } from "../../../../src/os/membership/fact-names.ts";
import { membershipDefinition } from "../../../../src/os/membership/membership.ts";
import { registryOf, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { type ClusterUnderTest, type EndedRun, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

const registry = registryOf(membershipDefinition);

/** Reports nodes that are not considered alive at the end. */
function findFalseSuspicions({ facts }: EndedRun): readonly string[] {
	const lastStates = new Map<string, string>();
	for (const { node, value } of facts.of(opinionChanged)) {
		const { key, state } = value;
		lastStates.set(`${node} considers ${key}`, state);
	}
	return [...lastStates].flatMap(([observation, state]) =>
		state === "alive" ? [] : [`a live node is not considered alive at the end: ${observation} ${state}`],
	);
}

function cluster(seed: number): ClusterUnderTest {
	const names = Array.from({ length: 4 + (seed % 4) }, (_, index) => `n${index + 1}`);
	const detector = ["swim", "swim", "phi", "fixed"][seed % 4] as string;
	const config = {
		detector,
		period: "50ms",
		pingTimeout: "15ms",
		timeout: "250ms",
		suspicion: "300ms",
		suspicionFactor: 2,
		threshold: 8,
	};
	const nodes = Object.fromEntries(names.map((name) => [name, { services: [{ service: "membership", config }] }]));
	return {
		plan: tinyPlan({ nodes, physics: { ...disturbedLinks(seed), lossRatio: 0 }, untilUs: 5_000_000 }, registry),
		registry,
		nodes: names,
		kinds: faultKinds,
		wipesMax: names.length,
		waivedInvariants: ["membership.noFalseDeath"],
		fromUs: 200_000,
		healUs: 1_500_000,
		checkEndState: findFalseSuspicions,
	};
}

export const membershipService: ServiceUnderTest = {
	name: "membership",
	excludedFaults:
		"none; a live node may be considered dead while messages are delayed beyond the timeouts (docs/reference/os/membership.md)",
	cluster,
};
