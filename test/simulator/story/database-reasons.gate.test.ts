/** The stories of the database with a primary, each in a short run. */
import { expect, test } from "vitest";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

interface Case {
	readonly plan: () => Plan;
	readonly seconds: number;
	readonly commands?: readonly string[];
	/** Default: the first outage. */
	readonly check?: string;
}

function textOf({ plan, seconds, commands = [], check }: Case): string {
	const run = new ToldRun(plan(), { seed: 42, commands, untilUs: seconds * usPerSecond });
	const story = trueStoryOf(run, check);
	run.close();
	return storyLines(story, run.plan).join("\n");
}

const calm =
	(lab: string, parameters = {}) =>
	(): Plan =>
		labPlan(lab, { variant: "no-faults", parameters });
const variant =
	(id: string, lab = "primary-replicas") =>
	(): Plan =>
		labPlan(lab, { variant: id });
const replicas = (parameters = {}) => calm("primary-replicas", parameters);
const loneServers = calm("shards", { copies: "1" });

const withUsers =
	(users: string, check: string, server = "acknowledge: primary") =>
	(): Plan =>
		labPlan(
			"custom",
			{},
			`id: custom
title: Custom
shows: A test.
duration: 6s
nodes:
${users}
  - { name: "db-{n}", count: 2, services: [{ service: db-server, config: { ${server} } }] }
  - { name: monitor, services: [{ service: db-monitor }] }
switches: [{ name: net }]
links: [{ between: [net, [app, user, db-*, monitor]], latency: 3ms }]
checks: [{ id: safe, expression: ${check}, shows: Nothing goes wrong. }]
`,
		);
const carts = (write: string) =>
	withUsers(
		`  - { name: user, role: client, services: [{ service: shoppers, config: { target: app, tabs: 2, think: 200ms } }] }
  - { name: app, services: [{ service: cart-server, config: { carts: database, ${write} } }] }`,
		"holds carts.nothingLost",
	);
const clients = (service: string, config: string): string =>
	["app", "user"]
		.map((name) => `  - { name: ${name}, services: [{ service: ${service}, config: { ${config} } }] }`)
		.join("\n");
const load = withUsers(clients("store-load", "clients: 1, keys: 1, think: 50ms"), "holds db.noLostWrite");

const cases: readonly (Case & { readonly title: string; readonly lines: readonly string[] })[] = [
	{
		title: "a write that only the primary had",
		plan: variant("asynchronous"),
		seconds: 4.2,
		check: "no-lost-write",
		lines: [
			"db-1 acknowledges the write without waiting for a replica.",
			"db-1 sends the new entry to db-2, which is on the other side of the partition.",
			"The monitor gets no answer from db-1, and promotes db-2.",
			"db.promotedWithout at db-2",
		],
	},
	{
		title: "a write that one replica had confirmed",
		plan: variant("one-replica"),
		seconds: 4.2,
		check: "no-lost-write",
		lines: ["after db-2 confirmed it.", "The monitor gets no answer from db-1 and db-2, and promotes db-3."],
	},
	{
		title: "the promotion of a replica that is not in sync",
		plan: variant("not-in-sync"),
		seconds: 8.2,
		check: "no-lost-write",
		lines: ["alone, as it has no replica in sync.", "promotes db-2, which is not in sync."],
	},
	{
		title: "all servers wiped",
		plan: replicas(),
		commands: ["2s crash db-*", "2s wipe db-*"],
		seconds: 2.1,
		check: "no-lost-write",
		lines: ["its disk was wiped, and so were those of db-1 and db-2."],
	},
	{
		title: "a wiped disk to which the key had moved",
		plan: loneServers,
		commands: ["1s ask monitor add E", "2s crash e-1", "2s wipe e-1"],
		seconds: 2.1,
		check: "no-lost-write",
		lines: ["Later, the key moves to e-1.", "db.onlyCopy at e-1"],
	},
	{
		title: "a read that overtakes its write",
		plan: variant("replica-reads"),
		seconds: 1,
		check: "own-writes",
		lines: ["but it has not arrived yet.", "and gets no value.", "behind the primary db-1."],
	},
	{
		title: "a read at a replica that has confirmed the write",
		plan: replicas({ readFrom: "replica" }),
		seconds: 1,
		check: "own-writes",
		lines: ["which stores it, but has not heard that it is committed.", "db.replicaBehind"],
	},
	{
		title: "a read that goes back",
		plan: variant("uneven-lag"),
		seconds: 9,
		check: "monotonic",
		lines: ["ann reads x from db-2, and gets the new value.", "ann reads x from db-3, and gets no value."],
	},
	{
		title: "a read at a replaced primary",
		plan: variant("unconfirmed-reads"),
		seconds: 6,
		check: "linearizable",
		lines: ["db.deposedPrimary at db-1"],
	},
	{
		title: "a repeated write",
		plan: withUsers(clients("db-client", "period: 0us"), "holds db.linearizable", 'deduplicate: "off"'),
		commands: [
			"1s ask app write x old",
			"1008ms partition {app} {*} for 100ms",
			"1100ms ask user read x",
			"1200ms ask user write x new",
			"2500ms ask user read x",
		],
		seconds: 3,
		check: "safe",
		lines: ["db.executedTwice"],
	},
	{
		title: "keys that move with modulo",
		plan: variant("modulo", "shards"),
		seconds: 3,
		check: "few-moves",
		lines: [" mod 4 = ", " mod 5 = ", "db.modulo"],
	},
	{
		title: "a cart whose write was lost",
		plan: carts(""),
		commands: ["500ms partition {db-1} {db-2}", "1500ms crash db-1"],
		seconds: 6,
		check: "safe",
		lines: ["app writes the key ", "db.promotedWithout at db-2"],
	},
	{
		title: "a cart that was overwritten",
		plan: carts("write: last-writer-wins"),
		seconds: 3,
		check: "safe",
		lines: ["carts.overwritten at db-1"],
	},
	{
		title: "a lost write of the store's load",
		plan: load,
		commands: ["500ms partition {db-1} {db-2}", "1s crash db-1"],
		seconds: 3,
		check: "safe",
		lines: ["db.promotedWithout at db-2"],
	},
];

test.each(cases)("tells of $title", (one) => {
	const text = textOf(one);
	for (const line of one.lines) expect(text).toContain(line);
	expect(text).not.toMatch(/Raft|majority|leader/);
});

test.each([
	["db.noPrimary at monitor", replicas(), ["1s crash db-1"]],
	["db.noMonitor at monitor", replicas(), ["1s crash monitor db-1"]],
	["db.noMonitor at monitor", load, ["1s crash monitor db-1"]],
	["db.noServer at db-1", carts(""), ["1s crash db-*"]],
	["db.noCandidate at monitor", replicas(), ["200ms crash db-2 db-3", "1500ms crash db-1", "1500ms restart db-2"]],
	["db.outOfReach at shop", replicas(), ["1s cut shop db-1"]],
	["db.awaitsReplica at db-1", replicas(), ["1s crash db-2"]],
	["db.cannotRemove at db-1", replicas(), ["1s crash monitor db-2"]],
	["db.noConfirmation at db-1", replicas({ acknowledge: "one-replica" }), ["1s crash db-2 db-3"]],
	["db.tooFewReplicas at db-1", replicas({ acknowledge: "primary", replicasMin: "2" }), ["500ms crash db-2"]],
	["db.noPrimary at monitor", replicas({ replicasMin: "2" }), ["0s crash db-2", "2800ms crash db-1"]],
	["db.noServer at b-1", loneServers, ["1s crash b-1"]],
	["db.oldMap at b-1", loneServers, ["1s partition {monitor} {b-1}", "1s ask monitor add E"]],
	["db.keyMoving at e-1", loneServers, ["1s partition {e-1} {b-1}", "1s ask monitor add E"]],
])("a stuck request gets the reason %s", (reason, plan, commands) => {
	const text = textOf({ plan, commands, seconds: 5 });
	expect(text).toContain(reason);
	expect(text).not.toMatch(/Raft|majority|leader/);
});

test("a monitor that keeps to one region replaces a primary only within it", () => {
	const plan = calm("github-2018", { acrossRegions: "off" });
	const run = new ToldRun(plan(), { commands: ["1s crash db-1"], untilUs: 4 * usPerSecond });
	expect(run.stateAt(run.untilUs).get("monitor")).toMatchObject({
		"db-monitor": { views: { main: { primary: "db-2" } } },
	});
	run.close();
	expect(textOf({ plan, seconds: 8, commands: ["1s crash db-1", "1s crash db-2"] })).toContain(
		"db-1 and db-2 are down, and it may not promote one in another region.",
	);
});
