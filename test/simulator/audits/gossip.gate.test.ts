import { test } from "vitest";
import { Spreader } from "../../../src/os/gossip/spreading.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const members = ["n1", "n2", "n3", "n4", "n5"];

test("gossip.everyoneLearns fails exactly if the rumour was never in a member's memory", () => {
	expectAgreement(firstSeeds(40, 500), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: members,
			copies: members,
			aims: aimsAt(members, "count messageDelivered"),
			fromUs: 20_000,
			untilUs: 600_000,
		});
		const config = { mode: dice.pick(["push", "pull", "push-pull"]), rounds: 12, interest: dice.pick([0, 1]) };
		const nodes = Object.fromEntries(members.map((name) => [name, { services: [{ service: "gossip", config }] }]));
		const run = new AuditedRun(tinyPlan({ nodes, story, untilUs: 3_000_000 }, registry), registry, seed);
		const uninformed = new Set(members);
		afterEachCall(Spreader.prototype, "learn", () => uninformed.delete(run.now.node));
		return { run: run.finish(), evidence: { "gossip.everyoneLearns": [...uninformed] } };
	});
});
