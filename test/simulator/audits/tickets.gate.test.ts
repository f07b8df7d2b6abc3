import { test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

test("tickets.unique fails exactly if two calls return the same ticket", () => {
	expectAgreement(firstSeeds(50, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["server", "c1", "c2"],
			copies: ["server"],
			aims: aimsAt(["server"], "count diskWritten", "count diskSynced"),
			fromUs: 100_000,
			untilUs: 1_500_000,
		});
		const client = { services: [{ service: "ticket-client", config: { server: "server", period: "100ms" } }] };
		const server = { services: [{ service: "ticket-server", config: { storage: dice.pick(["disk", "memory"]) } }] };
		const plan = tinyPlan({ nodes: { server, c1: client, c2: client }, story, untilUs: 2_500_000 }, registry);
		const run = new AuditedRun(plan, registry, seed).finish();
		const tickets = run.exchanges<null, string>("tickets.take").flatMap(({ reply }) => reply ?? []);
		const repeated = tickets.filter((ticket, index) => tickets.indexOf(ticket) < index);
		return { run, evidence: { "tickets.unique": repeated } };
	});
});
