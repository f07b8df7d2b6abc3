/** A search engine with four servers and hedged requests. */
import { registry } from "../../../../src/os/registry.ts";
import { queryAnswered } from "../../../../src/os/search/fact-names.ts";
import { tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

const servers = ["s1", "s2", "s3", "s4"];
const healUs = 2_000_000;

export const searchService: ServiceUnderTest = {
	name: "search",
	excludedFaults: "none",
	cluster(seed) {
		const server = {
			services: [{ service: "search-server", config: { usual: "5ms", slow: "100ms", slowRatio: 0.05 } }],
		};
		const config = { servers, period: "20ms", timeout: "200ms", repeatAfter: seed % 2 === 0 ? "p90" : "off" };
		const nodes = {
			search: { services: [{ service: "search", config }] },
			...Object.fromEntries(servers.map((name) => [name, server])),
		};
		return {
			plan: tinyPlan({ nodes, physics: disturbedLinks(seed), untilUs: healUs + 500_000 }, registry),
			registry,
			nodes: Object.keys(nodes),
			kinds: faultKinds,
			wipesMax: 1,
			fromUs: 50_000,
			healUs,
			checkEndState: ({ facts }) =>
				facts.count(queryAnswered, healUs + 250_000) > 0 ? [] : ["no query is answered after healing"],
		};
	},
};
