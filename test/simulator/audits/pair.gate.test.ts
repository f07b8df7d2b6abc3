import { test } from "vitest";
import { type OrderAnswer, orderMessage } from "../../../src/os/pair/contract.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { type PairLab, pairCluster, pairRegistry } from "../../support/services/pair-run.ts";
import { type Audit, AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

function audit(lab: PairLab, seed: number): Audit {
	const plan = tinyPlan(pairCluster({ untilUs: 3_000_000, ...lab }), pairRegistry);
	const run = new AuditedRun(plan, pairRegistry, seed).finish();
	const journal = run.files("db", "pair/database/").flatMap(({ records }) => records as [number, number?, string?][]);
	const stored = new Map(journal.map(([, number, order]) => [number, order]));
	const lost = run
		.exchanges<string, OrderAnswer>(orderMessage)
		.filter(({ request, reply }) => reply?.kind === "accepted" && stored.get(reply.number) !== request);
	return { run, evidence: { "pair.noLostOrder": lost.map(({ request }) => `${request} is not on the disk`) } };
}

test("pair.noLostOrder fails exactly if the database's disk lacks an order that a customer saw accepted", () => {
	expectAgreement(firstSeeds(12, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["s1", "s2", "db", "w", "c1"],
			copies: ["db"],
			aims: [...aimsAt(["db"], "count diskWritten", "count diskSynced"), ["facts pair.record >= 1", "s1"]],
			fromUs: 300_000,
			untilUs: 2_300_000,
		});
		const pair = { guard: dice.pick(["none", "quorum", "lease", "stonith"]) };
		return audit({ story, pair, database: { tokens: dice.pick(["checked", "ignored"]) } }, seed);
	});
});
