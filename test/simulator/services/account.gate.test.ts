/** The wording of small runs. account.slow.test.ts compares the claims with the log under random faults. */
import { expect, test } from "vitest";
import { pingSpan } from "../../../src/os/ping/ping.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { type DecodedEvent, decodeRecord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { LogBuilder } from "../../support/kernel/records.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { accountOf } from "../../support/runs/account.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

const idle = { services: [] };
const idlePlan = (lines: readonly string[]): Plan =>
	tinyPlan(
		{ nodes: { a: idle, b: idle, c: idle }, story: lines.map((line, index) => [20_000 * (index + 1), line]) },
		registry,
	);

test.each([
	[
		["crash a b", "restart a", "crash b"],
		["a and b crashed", "a restarted", "“crash b” had no effect: b is already down"],
	],
	[["pause a b for 1ms"], ["a and b were paused", "a and b resumed"]],
	[["slow a 4x for 1ms"], ["a became 4 times slower", "a returned to normal speed"]],
	[
		["cut b -> a", "heal all"],
		["the link from b to a was cut", "the whole network was healed"],
	],
	[
		["clock a -2s", "clock a +2s"],
		["the clock of a jumped 2 s back", "the clock of a was reset, which undid a jump of 2 s"],
	],
	[
		["clog a b", "heal a b"],
		[
			"the link between a and b began to hold messages",
			"the link between a and b was released and stopped holding messages",
		],
	],
	[["partition {a} {b c} for 1ms"], ["a partition separated a from b and c", "the partition was healed"]],
	[
		["clock a -2s", "wipe a b"],
		["the clock of a jumped 2 s back", "the disks of a and b were wiped"],
	],
	[
		["set link a b loss 10%", "heal a b"],
		[
			"the message loss on the link between a and b was set to 10%",
			"the link between a and b was healed",
			"the message loss on the link between a and b returned to the lab's value",
		],
	],
])("%j is worded as %j", (lines, sentences) => expect(accountOf(idlePlan(lines))).toEqual(sentences));

test("a detour is reported, unless the same instant cuts it too", () => {
	const withSwitch = (story: Plan["story"]): Plan => {
		const plan = idlePlan([]);
		const [direct] = plan.links as readonly [Plan["links"][number]];
		const uplinks = [0, 1].map((node) => ({ ...direct, name: `uplink-${node}`, a: node, b: 3 }));
		return { ...plan, switches: [{ name: "lan", region: -1 }], links: [direct, ...uplinks], story };
	};
	const cut = { atUs: 1_000, line: "cut a b" };
	expect(accountOf(withSwitch([cut]))[1]).toContain("traffic between a and b was rerouted through lan");
	expect(accountOf(withSwitch([cut, { ...cut, line: "cut a lan" }]))).toHaveLength(1);
});

test("a partition of Raft tells who leads, and with which votes", () => {
	const partition = "partition {server-5 server-4} {server-1 server-2 server-3}";
	const account = accountOf(
		labPlan("leader-election", { variant: "no-faults", story: [`300ms ${partition}`] }),
		900_000,
	);
	expect(account).toEqual(
		expect.arrayContaining([
			"the leader server-5 was cut off from the majority: 2 votes were in reach, and 3 are needed",
			"server-5 stepped down as the leader of term 1, because no majority answered it in time",
			expect.stringMatching(
				/^server-[123] became the leader of term 2 with 3 votes \(server-1, server-2 and server-3\), while server-5 was out of reach$/,
			),
			expect.stringMatching(/^server-5 and server-4 could not be elected: 2 votes were in reach, and 3 are needed/),
		]),
	);
});

test("the balancer and the visitors give the reasons that they recorded", () => {
	const plan = labPlan("front-door", { variant: "no-faults-no-retries", story: ["1s crash web-3"] });
	expect(accountOf(plan, 1_500_000)).toEqual(
		expect.arrayContaining([
			"the balancer stopped using web-3, after 2 failed health checks",
			"the first visitor got an error: status 504, the server did not answer in time",
		]),
	);
});

test("a partition from a server that is no voter says nothing about the majority", () => {
	const account = accountOf(labPlan("budget-pdf", { variant: "one-machine" }), 19_000_000);
	expect(account.at(-1)).toBe("a partition separated laptop, texas-1 and ireland-1 from tokyo-1");
});

test("a balancer that panics is not said to stop using a server", () => {
	const plan = labPlan("front-door", { variant: "no-faults", story: ["200ms crash web-*"] });
	const nodes = plan.nodes.map((node) => ({
		...node,
		services: node.services.map(({ service, config }) => ({
			service,
			config: service === "balancer" ? { ...(config as object), panicThreshold: 0.5 } : config,
		})),
	}));
	const account = accountOf({ ...plan, nodes }, 800_000).join("\n");
	expect(account).toMatch(/the balancer considered web-.* down/);
	expect(account).toContain("the balancer panicked and used all servers");
});

test("a paused member is not said to be running", () => {
	const account = accountOf(
		labPlan("failure-detectors", { variant: "no-faults", story: ["1s pause node-5"] }),
		2_000_000,
	);
	expect(account.at(-1)).toMatch(/ suspected that node-5 had crashed \(/);
});

test("the first violation of a check is reported with its evidence", () => {
	const account = accountOf(labPlan("tickets", { variant: "in-memory" }));
	expect(account.filter((line) => line.includes("(check “"))).toEqual([
		expect.stringMatching(/^the same ticket was handed out twice \(check “.+”\): .*ticket/),
	]);
});

test("a check that fails only at the end closes the account of a finished run", () => {
	const plan = labPlan("bank-snapshot", { variant: "lost-marker" });
	expect(accountOf(plan).at(-1)).toMatch(/^the end of the run showed that .*snapshots? never finished \(check “.+”\)/);
	expect(accountOf(plan, plan.untilUs - 1).join()).not.toContain("(check “");
});

test("a failed check counts only the failures up to its turning point", () => {
	const account = accountOf(labPlan("ping", { variant: "cut" }));
	expect(account).toContain("1 ping failed (check “No ping fails”)");
});

test("the total at the end counts every request that ended", () => {
	const plan = labPlan("ping", { story: ["900ms crash server-1 for 2s"] });
	const statuses: unknown[] = [];
	const onEvent = (words: Int32Array, start: number): void => {
		const event = decodeRecord(words, start) as DecodedEvent;
		if (event.kind === "spanFinished" && plan.names[Number(event.fields.name)] === pingSpan)
			statuses.push(event.fields.status);
	};
	runPlan(plan, 1, { observers: [{ onEvent }] });
	const errorCount = statuses.filter((status) => status !== "ok").length;
	expect(accountOf(plan)).toContain(
		`by the end of the run, clients had seen an error in ${errorCount} of ${statuses.length} pings`,
	);
});

test("malformed facts, spans and faults crash no narrator", () => {
	const services = [...registry.keys()];
	const plan = tinyPlan({ nodes: { a: { services }, b: { services } } }, registry);
	const log = new LogBuilder();
	for (const body of [null, "text", 7, [[9, "x"], 3], { key: 1, property: "floorUs" }])
		for (const node of [0, 99, -1]) {
			for (const name of plan.names.keys()) {
				log.add("factStated", { atUs: 1, node }, { name }, body);
				log.add("spanFinished", { atUs: 1, node }, { name, status: "error" }, body);
			}
			for (const kind of ["networkPartitioned", "nodeCrashed", "commandRefused", "logLine"] as const)
				log.add(kind, { atUs: 1, node }, {}, body);
			log.add("linkChanged", { atUs: 1 }, { link: node }, body);
			log.add("linkCut", { atUs: 1 }, { link: node });
		}
	const fold = new TurningPointFold(plan, serviceTables);
	log.feed(fold);
	expect(fold.occurrencesUntil(plan.untilUs).length).toBeGreaterThan(0);
});

test("two of five servers are a quorum if the lab says so, but no majority", () => {
	const text = `
id: small-quorum
title: A quorum of two of five
shows: Both sides of a partition have a leader.
duration: 2s
nodes: [{ name: "n{n}", count: 5, services: [{ service: store, config: { quorum: 2 } }] }]
links: [{ between: [n*, n*], latency: 2ms }]
scenario:
  - 700ms ask leader of n* "transfer n1"
  - 1s partition {n1 n2} {n3 n4 n5}
`;
	const account = accountOf(labPlan("small-quorum", {}, text)).join("\n");
	expect(account).toContain("the leader n1 was on the side of a quorum: 2 votes were in reach");
	expect(account).not.toContain("majority");
});
