/** The smallest scenario of each error that the audits found in the first version of an invariant. */
import { expect, test } from "vitest";
import { registry } from "../../../src/os/registry.ts";
import type { Scenario } from "../../support/cluster-run.ts";
import { filesPlan } from "../../support/files-run.ts";
import { pairCluster } from "../../support/pair-run.ts";
import { quorumCluster, quorumStores } from "../../support/quorum-run.ts";
import { storePlan } from "../../support/store-run.ts";
import { type TinyPlan, tinyPlan } from "../../support/tiny-plan.ts";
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

function group(story: Scenario): TinyPlan {
	const member = { services: [{ service: "broadcast", config: { resend: "on", posts: 3 } }] };
	return { nodes: { n1: member, n2: member }, story, untilUs: 10_000_000 };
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
];

test.each(cases)(
	"$invariant differs from its first version only after the fault",
	({ invariant, plan, faults, violation }) => {
		const judge = (story: Scenario) => {
			const run = new AuditedRun(plan(story), registry, 1).finish();
			const description = run.result(invariant).violation?.description ?? "";
			return { description, differs: run.folds.get(invariant)?.differsFromFirstVersion?.() };
		};
		expect(judge([])).toEqual({ description: "", differs: false });
		expect(judge(faults)).toEqual({ description: expect.stringMatching(violation), differs: true });
	},
);
