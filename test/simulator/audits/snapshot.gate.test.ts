import { test } from "vitest";
import type { NodeContext, ServiceDefinition } from "../../../src/core/node-api.ts";
import { ChandyLamport } from "../../../src/os/snapshot/chandy-lamport.ts";
import { reportMessage, snapshotDefinition } from "../../../src/os/snapshot/snapshot.ts";
import { firstSeeds } from "../../support/depth.ts";
import { registryOf, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, afterEachCall, expectAgreement, withMembers } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const members = ["n1", "n2", "n3"];
const balance = 1_000;

/** The service, with a listener for the money in each report that a branch sends. */
function tapReports(listener: (money: number) => void): ServiceDefinition {
	return {
		...snapshotDefinition,
		start(ctx, config) {
			const send: NodeContext["send"] = (to, name, body, ...others) => {
				if (name === reportMessage) listener(body as number);
				return ctx.send(to, name, body, ...others);
			};
			return snapshotDefinition.start(withMembers(ctx, { send }), config);
		},
	};
}

test("the checks of snapshots fail exactly if a branch reports no part, or the parts lose or duplicate money", () => {
	expectAgreement(firstSeeds(100, 1_000), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: members,
			copies: members,
			aims: aimsAt(members, "facts snapshot.part"),
			kinds: ["crash", "powerCut", "pause", "pause", "isolate", "aimed", "wipe"],
			fromUs: 50_000,
			untilUs: 1_200_000,
			durationUsMax: 200_000,
		});
		const mistake = dice.pick(["none", "none", "no-markers", "forget-channels"]);
		const config = { balance, mistake, transfers: dice.pick([0, 30]), snapshots: 3, snapshotPeriod: "200ms" };
		const nodes = Object.fromEntries(members.map((name) => [name, { services: [{ service: "snapshot", config }] }]));
		const reports: number[] = [];
		const registry = registryOf(tapReports((money) => reports.push(money)));
		const plan = tinyPlan({ nodes, story, physics: { fifo: true, floorUs: 5_000 }, untilUs: 3_000_000 }, registry);
		const run = new AuditedRun(plan, registry, seed);
		// A restarted first branch uses its numbers again, for new snapshots.
		const snapshots: { readonly number: number; readonly parts: Map<string, number> }[] = [];
		const collect = (number: number): void => {
			for (const money of reports.splice(0))
				snapshots.findLast((snapshot) => snapshot.number === number)?.parts.set(run.now.node, money);
		};
		afterEachCall(ChandyLamport.prototype, "begin", (_, __, number) => {
			snapshots.push({ number, parts: new Map() });
			collect(number);
		});
		afterEachCall(ChandyLamport.prototype, "marker", (_, __, _sender, number) => collect(number));
		run.finish();
		const unfinished = snapshots.filter(({ parts }) => parts.size < members.length);
		const wrong = snapshots.filter(
			({ parts }) =>
				parts.size === members.length && [...parts.values()].reduce((a, b) => a + b) !== members.length * balance,
		);
		const evidence = {
			"snapshot.allFinish": unfinished.map(({ number }) => `snapshot ${number} lacks a part`),
			"snapshot.totalConstant": wrong.map(({ number }) => `snapshot ${number} has a wrong total`),
		};
		return { run, evidence };
	});
});
