/** An invariant is undecided without evidence, and fails when its sentence is false even if no service notices. */
import { describe, expect, test } from "vitest";
import { ClusterTracker } from "../../../src/core/cluster-tracker.ts";
import { collectInvariants, InvariantMonitor } from "../../../src/core/invariants.ts";
import type { InvariantFold, PlainValue } from "../../../src/core/node-api.ts";
import { messageDelivered, messagePosted } from "../../../src/os/broadcast/fact-names.ts";
import { entryWanted, sectionEntered } from "../../../src/os/mutual-exclusion/fact-names.ts";
import { registry } from "../../../src/os/registry.ts";
import { HashRing } from "../../../src/shared/hashing/hash-ring.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { fixedPlans } from "../../support/runs/fixed-plans.ts";
import { observeRun } from "../../support/runs/lab-outcome.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { DriveRun, dayUs } from "../../support/services/drive-run.ts";
import { quorumStores, runQuorum } from "../../support/services/quorum-run.ts";

const second = 1_000_000;

describe("without evidence", () => {
	const plans = Object.values(fixedPlans)
		.map((plan) => plan())
		.filter((plan) => collectInvariants(plan, registry).length > 0);

	function passing(plan: Plan, untilUs: number | null): readonly string[] {
		const monitor = new InvariantMonitor(plan, collectInvariants(plan, registry));
		if (untilUs !== null) runPlan(plan, 1, { untilUs, observers: [monitor] });
		return monitor
			.verdicts()
			.flatMap(({ name, violation, undecided }) => (violation === null && undecided === "" ? [name] : []));
	}

	test("these runs have every invariant", () => {
		const covered = new Set(plans.flatMap((plan) => collectInvariants(plan, registry)).map(({ name }) => name));
		const all = [...registry.values()].flatMap(({ invariants = [] }) => invariants.map(({ name }) => name));
		expect(all.filter((name) => !covered.has(name))).toEqual([]);
	});

	test("no invariant holds before the first event", () => {
		expect(plans.flatMap((plan) => passing(plan, null))).toEqual([]);
	});

	test("no invariant holds if no message ever arrives, except those about work that a node does alone", () => {
		const passed = plans.flatMap((plan) => passing({ ...plan, links: [], story: [], untilUs: 3 * second }, 3 * second));
		const decidedAlone = [
			// A node's own writes cause and replace each other.
			...["clock.lamportCondition", "clock.noUpdateLost", "clock.stampsFollowCauses", "clock.vectorsExact"],
			// The box computes with threads.
			"coupling.rightAnswer",
			// Nodes request resources, win rounds and suspect each other without any answer.
			...["deadlock.noneLeft", "election.messagesAsInTheBook", "membership.ownWord"],
		];
		expect(passed.filter((name) => !decidedAlone.includes(name))).toEqual([]);
	});
});

describe("the check fails if", () => {
	test("a clock jumps and its node is cut off before the next synchronisation", () => {
		const run = observeRun(labPlan("clock-sync"), [
			[11_500_000, "clock fast +1h"],
			[11_500_000, "cut server fast"],
		]);
		expect(run.verdict("together")).toMatchObject({ result: "failed", evidence: [{ atUs: 11_500_000 }] });
		expect(run.verdict("together").observed).toMatch(/^the clock of fast is .* ahead of that of /);
	});

	test.each([
		["never gets an answer", [[0, "cut server fast"]]],
		[
			"drifts away without answers",
			[
				[12 * second, "cut server fast"],
				[12 * second, "drift fast 50000ppm"],
			],
		],
		[
			"restarts and gets no answer",
			[
				[12 * second, "cut server fast"],
				[13 * second, "restart fast"],
			],
		],
	] as const)("a clock %s", (_, commands) => {
		expect(observeRun(labPlan("clock-sync"), commands).verdict("together").result).toBe("failed");
	});

	test("the halves of a partition consider each other dead until the end", () => {
		const plan = { ...labPlan("failure-detectors"), story: [], untilUs: 12 * second };
		const run = observeRun(plan, [[second, "partition {node-1 node-2 node-3 node-4} {node-5 node-6 node-7 node-8}"]]);
		expect(run.verdict("none-buried-alive").observed).toContain("had not crashed");
		expect(run.verdict("agreement").result).toBe("failed");
	});

	test("the database is wiped after the last order", () => {
		const run = observeRun(labPlan("split-brain"), [
			[23_900_000, "crash database"],
			[23_900_000, "wipe database"],
		]);
		expect(run.verdict("no-order-lost").observed).toMatch(
			/^the disk of database was wiped, with \d+ acknowledged orders$/,
		);
	});

	test("a transaction is committed without the vote of a participant", () => {
		const plan = labPlan("two-phase-commit", { parameters: { mistake: "ignore-votes", yesRatio: "1" } });
		const silent = plan.nodes.at(-1)?.name;
		const { id } = plan.checks.find(({ expression }) => expression === "holds commit.votesCount") ?? { id: "" };
		expect(observeRun({ ...plan, story: [] }, [[0, `crash ${silent}`]]).verdict(id).observed).toContain(
			`although ${silent} had not voted`,
		);
	});
});

describe("quorum.converges", () => {
	const [owner] = new HashRing(quorumStores, 32).preference("cart-1");
	const withoutRepair = {
		store: { readRepair: "off", antiEntropy: "0us", handoff: "0us" },
		client: { carts: 1 },
		untilUs: 2_500_000,
	};
	const crash = [0, `crash ${owner}`] as const;

	test("fails if a running replica has never received a key", () => {
		const { violations } = runQuorum({ ...withoutRepair, story: [crash, [2 * second, `restart ${owner}`]] });
		expect(violations).toEqual([
			expect.stringContaining(`quorum.converges: ${owner} has no copy of cart-1 at the end`),
		]);
	});

	test("fails if a wiped replica has not copied a key back", () => {
		const story = ["crash", "wipe", "restart"].map((verb) => [2_450_000, `${verb} ${owner}`] as const);
		expect(runQuorum({ ...withoutRepair, story }).violations).toEqual([
			expect.stringContaining(`${owner} has no copy of cart-1`),
		]);
	});

	test("expects no copy on a replica that is down", () => {
		expect(runQuorum({ ...withoutRepair, story: [crash] }).violations).toEqual([]);
	});
});

describe("with facts that a correct service does not publish,", () => {
	function startFold(
		lab: string,
		name: string,
	): InvariantFold & { state(node: string, fact: string, value: PlainValue): string | null } {
		const plan = labPlan(lab);
		const fold = collectInvariants(plan, registry)
			.find((invariant) => invariant.name === name)!
			.start(new ClusterTracker(plan));
		return Object.assign(fold, {
			state: (node: string, fact: string, value: PlainValue) => fold.onFact({ node, name: fact, value, atUs: 0 }),
		});
	}
	const crashOf = (node: string) => ({ node, kind: "crashed", atUs: 0 }) as const;

	test("a second delivery of a broadcast does not make up for a missing one", () => {
		const fold = startFold("causal-broadcast", "broadcast.everyoneIsTold");
		const message = { key: "0.1", sender: 0, number: 1 };
		fold.state("a", messagePosted, { ...message, members: 3, vector: [1, 0, 0], text: "" });
		expect(fold.state("b", messageDelivered, message)).toBeNull();
		expect(fold.state("b", messageDelivered, message)).toMatch(/^b delivered .* twice$/);
	});

	test("two running members in the critical section fail the check, but a crashed one has left it", () => {
		const fold = startFold("mutual-exclusion", "mutex.oneAtATime");
		fold.state("a", sectionEntered, null);
		fold.onNodeEvent?.(crashOf("a"));
		expect(fold.state("b", sectionEntered, null)).toBeNull();
		expect(fold.state("c", sectionEntered, null)).toBe("c entered while b was in the critical section");
	});

	test("a running member that never enters fails the check, but a crashed one no longer waits", () => {
		const fold = startFold("mutual-exclusion", "mutex.everyoneEnters");
		for (const node of ["a", "b"]) fold.state(node, entryWanted, { algorithm: "central", asks: [], request: 1 });
		fold.onNodeEvent?.(crashOf("a"));
		expect(fold.end?.(second)).toBe("b still waits to enter the critical section");
	});
});

test("drives.noDataLost does not pass if data is lost while the coordinator is down", () => {
	const story = ["crash boss", "fail drive m1 0"].map((line) => [dayUs, line] as const);
	const run = new DriveRun({ copies: "1", story, untilUs: 2 * dayUs });
	expect(run.verdicts).toMatchObject([{ violation: null, undecided: "boss is down and cannot report losses" }]);
});

test("the elections lab does not pass its takeover check if all other members are down", () => {
	const run = observeRun(labPlan("elections"), [
		[4 * second, "crash node-1 node-2 node-3 node-4"],
		[7_990_000, "restart node-1 node-2 node-3 node-4"],
	]);
	expect(run.verdict("taken-over").result).toBe("undecided");
});

describe("the explanation of a lost item", () => {
	const text = `
id: late-clock
title: A late clock
shows: Updates vanish.
duration: 5s
nodes:
  - { name: "db-{n}", count: 3, services: [{ service: quorum-store, config: { versions: clock } }] }
  - { name: app, role: client, services: [{ service: quorum-client, config: { carts: 1, lasts: 4s } }] }
links:
  - { between: [[app, db-*], db-*], latency: 1ms }
checks:
  - { id: kept, expression: holds quorum.nothingLost, shows: Nothing is lost. }
`;
	const plan = labPlan("late-clock", {}, text);

	test("says that a write was dropped for its old timestamp", () => {
		expect(observeRun(plan, [[0, "clock db-3 -2s"]]).verdict("kept").observed).toContain(
			"dropped on arrival, because its timestamp was older",
		);
	});

	test("names the wiped disk with the last copy, even if its node stays down", () => {
		const run = observeRun(plan, [
			[4_500_000, "crash db-*"],
			[4_500_000, "wipe db-*"],
		]);
		expect(run.verdict("kept").observed).toContain("its last copy was on the disk of db-3, which was wiped");
	});
});
