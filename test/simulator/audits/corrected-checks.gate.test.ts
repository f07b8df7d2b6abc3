/** The smallest scenario of each error that the audits found in the first version of an invariant. */
import { expect, test } from "vitest";
import { ClusterTracker } from "../../../src/core/cluster-tracker.ts";
import { registry } from "../../../src/os/registry.ts";
import { partFinished, snapshotBegun } from "../../../src/os/snapshot/fact-names.ts";
import { snapshotInvariants } from "../../../src/os/snapshot/invariants.ts";
import { type TinyPlan, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import type { Config, Scenario } from "../../support/runs/cluster-run.ts";
import { filesPlan } from "../../support/services/files-run.ts";
import { pairCluster } from "../../support/services/pair-run.ts";
import { quorumCluster, quorumStores } from "../../support/services/quorum-run.ts";
import { storePlan } from "../../support/services/store-run.ts";
import { AuditedRun } from "./audit.ts";

const planOf = (tiny: TinyPlan) => tinyPlan(tiny, registry);
const at = (atUs: number, ...lines: readonly string[]): Scenario => lines.map((line) => [atUs, line]);
const wipeAll = (...nodes: readonly string[]) => nodes.flatMap((node) => [`wipe ${node}`, `crash ${node} for 100ms`]);

function shop(story: Scenario): TinyPlan {
	const shoppers = { target: "web", shoppers: 1, things: 1, arrive: "0us", think: "1ms" };
	const nodes = {
		web: { services: [{ service: "cart-server", config: { carts: "memory" } }] },
		people: { services: [{ service: "shoppers", config: shoppers }] },
	};
	return { nodes, story, untilUs: 1_000_000 };
}

function group(story: Scenario, config: Config = {}): TinyPlan {
	const member = { services: [{ service: "broadcast", config: { resend: "on", posts: 3, ...config } }] };
	return { nodes: { n1: member, n2: member }, story, untilUs: 10_000_000 };
}

/** Only n2 posts. The first message is saved at n1, which crashes before it publishes the delivery. */
function silentDelivery(story: Scenario, ...postsUs: readonly number[]) {
	const posts = postsUs.flatMap((atUs) => at(atUs, 'ask n2 "hello"'));
	return planOf(group([...story, ...posts], { posts: 0, answerRatio: 0 }));
}
const crashAfterSaving = at(1, "when count diskWritten of n1 >= 1 wait 50us then crash n1 for 100ms");

function bank(story: Scenario): TinyPlan {
	const config = { transfers: 30, snapshots: 1, snapshotPeriod: "200ms" };
	const branch = { services: [{ service: "snapshot", config }] };
	return { nodes: { n1: branch, n2: branch }, story, physics: { fifo: true }, untilUs: 1_000_000 };
}

function storage(story: Scenario): TinyPlan {
	const boss = { services: [{ service: "drives-coordinator", config: { copies: "2", unitsPerDrive: 2 } }] };
	const machine = { services: [{ service: "drives", config: { coordinator: "boss" } }] };
	return { nodes: { boss, m1: machine, m2: machine }, story, untilUs: 2_000_000 };
}

const cases = [
	{
		invariant: "pair.noLostOrder",
		plan: (story: Scenario) => planOf(pairCluster({ story, untilUs: 1_500_000 })),
		faults: at(1_000_000, "fail drive db 0"),
		violation: /^the disk of db failed, with \d+ acknowledged orders$/,
	},
	{
		invariant: "quorum.nothingLost",
		plan: (story: Scenario) => planOf(quorumCluster({ story, untilUs: 2_000_000 })),
		faults: at(1_500_000, ...quorumStores.map((node) => `fail drive ${node} 0`)),
		violation: /its last copy was on the disk of s\d, which failed$/,
	},
	{
		invariant: "quorum.converges",
		plan: (story: Scenario) => planOf(quorumCluster({ story, untilUs: 2_000_000 })),
		faults: at(1_500_000, "fail drive s2 0"),
		violation: /^s2 has no copy of cart-\d at the end/,
	},
	{
		invariant: "store.linearizable",
		plan: (story: Scenario) => storePlan({ story, load: { lasts: "1500ms" } }),
		faults: at(2_000_000, ...wipeAll("s1", "s2", "s3")),
		violation: /^every server of the store lost its log/,
	},
	{
		invariant: "files.noneLost",
		plan: (story: Scenario) => filesPlan({ story, user: { lasts: "1500ms", bytes: 100 }, untilUs: 2_500_000 }).plan,
		faults: at(2_000_000, ...wipeAll("k1", "k2", "k3")),
		violation: /is lost, because every server of the store lost its log/,
	},
	{
		invariant: "carts.nothingLost",
		plan: (story: Scenario) => planOf(shop(story)),
		// The shopper returns, and crashes again after its first answer.
		faults: [
			...at(100_000, "crash web for 1ms", "crash people for 100ms"),
			...at(150_000, "when facts carts.answered >= 1 wait 1us then crash people"),
		],
		violation: /^cart people-1 lost \w+: web showed 1 item/,
	},
	{
		invariant: "broadcast.everyoneIsTold",
		plan: (story: Scenario) => planOf(group(story)),
		faults: at(1, "when count diskWritten of n1 >= 2 wait 50us then crash n1 for 100ms"),
		violation: /^$/,
	},
	{
		invariant: "broadcast.everyoneIsTold",
		plan: (story: Scenario) => silentDelivery(story, 100_000, 500_000),
		faults: crashAfterSaving,
		violation: /^$/,
	},
	{
		invariant: "broadcast.everyoneIsTold",
		plan: (story: Scenario) => silentDelivery(story, 100_000),
		faults: crashAfterSaving,
		violation: /^undecided: n1 may have delivered .* just before it crashed$/,
	},
	{
		invariant: "broadcast.causalOrder",
		plan: (story: Scenario) => silentDelivery(story, 100_000, 500_000),
		faults: crashAfterSaving,
		violation: /^$/,
	},
	{
		invariant: "drives.noDataLost",
		plan: (story: Scenario) => planOf(storage(story)),
		faults: at(1_000_000, "wipe m1", "wipe m2"),
		violation: /^the data is lost, because the drives of all nodes were wiped$/,
	},
	{
		invariant: "drives.noDataLost",
		plan: (story: Scenario) => planOf(storage(story)),
		faults: [...at(1_000_000, "wipe m1"), ...at(1_500_000, "wipe m2")],
		violation: /^undecided: m1 was wiped/,
	},
	{
		invariant: "snapshot.allFinish",
		plan: (story: Scenario) => planOf(bank(story)),
		faults: [...at(200_000, "crash n2 for 100ms"), ...at(400_000, "crash n1 for 10ms")],
		violation: /^snapshot 1 was not finished$/,
	},
];

test.each(cases)(
	"$invariant judges the fault that its first version misjudged",
	({ invariant, plan, faults, violation }) => {
		const judge = (story: Scenario) => {
			const run = new AuditedRun(plan(story), registry, 1).finish();
			const { violation, undecided } = run.result(invariant);
			return violation?.description ?? (undecided === "" ? "" : `undecided: ${undecided}`);
		};
		expect(judge([])).toBe("");
		expect(judge(faults)).toMatch(violation);
	},
);

test("snapshot.totalConstant does not add up the parts of two snapshots with the same number", () => {
	const fold = snapshotInvariants
		.find(({ name }) => name === "snapshot.totalConstant")
		?.start(new ClusterTracker(planOf(bank([]))));
	const begin = () => fold?.onFact({ node: "n1", name: snapshotBegun, value: { snapshot: 1, members: 2 }, atUs: 0 });
	const finish = (node: string, balance: number) => {
		const value = { snapshot: 1, members: 2, balance, underway: 0, total: 20, markersSent: 1 };
		return fold?.onFact({ node, name: partFinished, value, atUs: 0 });
	};
	expect([begin(), finish("n2", 3), begin(), finish("n1", 10), finish("n2", 10)]).toEqual(Array(5).fill(null));
});
