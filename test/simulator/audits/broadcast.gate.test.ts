import { test } from "vitest";
import { broadcastDefinition } from "../../../src/os/broadcast/broadcast.ts";
import { type Broadcast, DeliveryQueue, deliveryOrders, numberOf } from "../../../src/os/broadcast/delivery.ts";
import { firstSeeds } from "../../support/depth.ts";
import { registryOf, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import type { Config, Scenario } from "../../support/runs/cluster-run.ts";
import { type Audit, AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, harmlessToDisks, randomFaults } from "./random-faults.ts";

const members = ["n1", "n2", "n3"];
const registry = registryOf(broadcastDefinition);

const idOf = (message: Broadcast): string => `message ${numberOf(message)} of ${members[message.sender]}`;

/** Follows the members' delivery queues. A restart undoes the deliveries that the restored vector lacks. */
function audit(lab: { config: Config; duplicateRatio: number; story: Scenario }, seed: number): Audit {
	const services = [{ service: "broadcast", config: { posts: 6, period: "200ms", ...lab.config } }];
	const nodes = Object.fromEntries(members.map((name) => [name, { services }]));
	const physics = { duplicateRatio: lab.duplicateRatio };
	const run = new AuditedRun(
		tinyPlan({ nodes, physics, story: lab.story, untilUs: 30_000_000 }, registry),
		registry,
		seed,
	);
	const delivered = new Map(members.map((name) => [name, [] as readonly Broadcast[]]));
	const update = (change: (before: readonly Broadcast[]) => readonly Broadcast[]): void => {
		delivered.set(run.now.node, change(delivered.get(run.now.node) ?? []));
	};
	/** By message: the messages that its sender had delivered before. */
	const causes = new Map<string, readonly string[]>();
	afterEachCall(DeliveryQueue.prototype, "post", (_, message) => {
		causes.set(idOf(message), delivered.get(run.now.node)?.map(idOf) ?? []);
		update((before) => [...before, message]);
	});
	afterEachCall(DeliveryQueue.prototype, "receive", (_, ready) => update((before) => [...before, ...ready]));
	afterEachCall(DeliveryQueue.prototype, "restore", (_, __, vector) =>
		update((before) => before.filter((message) => numberOf(message) <= (vector[message.sender] ?? 0))),
	);
	run.finish();
	const wrong = [...new Set([...delivered.values()].flat().map(idOf))].flatMap((id) =>
		[...delivered].flatMap(([member, messages]) => {
			const count = messages.filter((message) => idOf(message) === id).length;
			return count === 1 ? [] : [`${member} delivered ${id} ${count} times`];
		}),
	);
	const early = [...delivered].flatMap(([member, messages]) =>
		messages.map(idOf).flatMap((id, index, ids) => {
			const cause = causes.get(id)?.find((other) => !ids.slice(0, index).includes(other));
			return cause === undefined ? [] : [`${member} delivered ${id} before ${cause}`];
		}),
	);
	const hasSavedAndCrashed = lab.config.resend === "on" && lab.story.some(([, line]) => line.includes("crash"));
	return {
		run,
		evidence: { "broadcast.everyoneIsTold": wrong, "broadcast.causalOrder": early },
		undecidable: hasSavedAndCrashed ? ["broadcast.everyoneIsTold"] : [],
	};
}

test("the checks of broadcast fail exactly if a member's queue delivers a message twice, never, or before its cause", () => {
	expectAgreement(firstSeeds(40, 1_500), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: members,
			copies: members,
			aims: aimsAt(members, "count diskWritten", "count diskSynced"),
			kinds: [...harmlessToDisks, "pause", "wipe"],
			fromUs: 50_000,
			untilUs: 1_500_000,
		});
		const config = dice.pick<Config>([
			{},
			{ order: "plain" },
			...deliveryOrders.map((order) => ({ resend: "on", order })),
		]);
		return audit({ config, duplicateRatio: dice.pick([0, 0.02]), story }, seed);
	});
});
