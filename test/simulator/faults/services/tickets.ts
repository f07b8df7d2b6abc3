/** A server gives numbered tickets to three clients. */
import { registry } from "../../../../src/os/registry.ts";
import { ticketReceived } from "../../../../src/os/tickets/fact-names.ts";
import { plainDisk, tinyPlan } from "../../../support/kernel/tiny-plan.ts";
import { faultKinds, type ServiceUnderTest } from "../cluster.ts";
import { disturbedLinks } from "./parts.ts";

const clients = ["c1", "c2", "c3"];
const healUs = 2_000_000;

export const ticketsService: ServiceUnderTest = {
	name: "tickets",
	excludedFaults: "none",
	cluster(seed) {
		const tornRatio = (seed % 3) / 2;
		const client = {
			services: [{ service: "ticket-client", config: { server: "server", period: "20ms", timeout: "50ms" } }],
		};
		const server = {
			services: ["ticket-server"],
			disk: { ...plainDisk, tornRatio, syncUs: seed % 2 === 0 ? 2_000 : 10_000 },
		};
		const nodes = { server, ...Object.fromEntries(clients.map((name) => [name, client])) };
		return {
			plan: tinyPlan({ nodes, physics: disturbedLinks(seed), untilUs: healUs + 500_000 }, registry),
			registry,
			nodes: Object.keys(nodes),
			kinds: faultKinds,
			wipesMax: 1,
			fromUs: 50_000,
			healUs,
			checkEndState: ({ facts }) =>
				facts.count(ticketReceived, healUs + 100_000) > 0 ? [] : ["no client receives a ticket in the end"],
		};
	},
};
