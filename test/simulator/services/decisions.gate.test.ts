/** The sentences for decisions whose story is known. */
import { expect, onTestFinished, test, vi } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { BlockServerDirectory } from "../../../src/os/files/steward/machines.ts";
import { registry, serviceTables } from "../../../src/os/registry.ts";
import { TurningPointFold } from "../../../src/shared/account/turning-point-fold.ts";
import { kindId } from "../../../src/shared/events/event-record.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type DecidedRun, decidedRun, sentencesOf } from "../../support/runs/decided-run.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";

function runOf(plan: Plan, untilUs = plan.untilUs): DecidedRun {
	return decidedRun({ plan, registry }, (services, observers) =>
		runPlan(plan, 1, { executor: new InlineExecutor(services), observers, untilUs }),
	);
}

const tell = (lab: string, overrides: LabOverrides, untilUs?: number): string =>
	sentencesOf(runOf(labPlan(lab, overrides), untilUs)).join("\n");

const threeServers = { servers: "3", ratePerSecond: "100" };

const twoHosts = `
format: 1
id: two-hosts
title: Two hosts
shows: Copies that are rebuilt during a reboot share a host.
duration: 12s
regions: [{ name: dc, latency: 1ms }]
nodes:
  - { name: app, role: client, region: dc, services: [{ service: files-user, config: { think: 200ms, removeRatio: 0 } }] }
  - { name: manager, region: dc, services: [{ service: store }, { service: files-steward, config: { copies: 2, dead: 3s } }] }
  - { name: "a-{n}", count: 2, region: dc, services: [{ service: files-blocks, config: { rack: host-a } }] }
  - { name: "b-{n}", count: 2, region: dc, services: [{ service: files-blocks, config: { rack: host-b } }] }
`;

const twoHostsWith = (...story: string[]): Plan => labPlan("two-hosts", { story }, twoHosts);

test("a takeover is told from the missing heartbeat on", () => {
	const told = tell("split-brain", { variant: "no-faults", story: ["2s crash server-1"] }, 4_000_000);
	expect(told).toContain("server-2 gave up waiting for a heartbeat from server-1 and tried to take over");
	expect(told).toContain("server-2 took over from server-1");
	expect(told).toMatch(/gave up waiting for server-1 to confirm an order after 300 ms/);
});

test("a balancer's timeouts name the server that did not answer", () => {
	const told = tell("fifty-servers", { parameters: threeServers }, 4_000_000);
	expect(told).toMatch(/gave up waiting for web-1 to answer a health check after \d+ ms, /);
	expect(told).toMatch(/considered web-1 down after \d failed health checks/);
	expect(told).toMatch(/tried a failed request again, at web-2/);
	expect(told).not.toMatch(/gave up waiting for (?!web-1)/);
});

test("a balancer that passes an error on says that it did not retry", () => {
	const told = tell("fifty-servers", { parameters: threeServers, story: ["1s fail requests web-2 100%"] }, 2_000_000);
	expect(told).toMatch(/^balancer passed on an error from web-2 without trying again, \d+ times$/);
});

test("a lease that still seems valid is told only while its holder is active", () => {
	const { decisions } = runOf(labPlan("split-brain", { variant: "lease-and-drift" }), 8_000_000);
	const codes = decisions.map(({ code }) => code);
	expect(codes.indexOf("pair.leaseSeemedValid")).toBeGreaterThan(codes.indexOf("pair.tookOver"));
	expect(codes.lastIndexOf("pair.leaseSeemedValid")).toBeLessThan(codes.indexOf("pair.leaseEnded"));
});

test("a server that finds its lease over after a pause never considered it valid", () => {
	const told = tell("split-brain", { variant: "lease-and-a-sleeper" }, 9_000_000);
	expect(told).toContain("server-1 could not renew the lease before it ran out");
	expect(told).not.toContain("still considered the lease valid");
});

test("a player without failover is told to stay with its server", () => {
	const told = tell("movie-night", { variant: "no-failover" });
	expect(told).toContain("laptop asked chicago-door again after a failed download, and did not switch");
	expect(told).not.toContain("laptop switched");
	expect(told).toContain("viewers-chicago switched to ohio-door");
});

test("a monitor is told to keep a silent primary only if it promotes no replica", () => {
	const kept = "monitor found no replica to promote when db-1 stopped answering";
	expect(tell("github-2018", { variant: "same-region" })).toContain(kept);
	expect(tell("github-2018", {})).not.toContain(kept);
});

test("a steward considers servers dead when its own directory does, and the rack of the new copies is named", () => {
	const judge = vi.spyOn(BlockServerDirectory.prototype, "all");
	onTestFinished(() => judge.mockRestore());
	const run = runOf(twoHostsWith("6s crash b-*"));
	const deadByRound = judge.mock.results.map(({ value }): readonly string[] =>
		[...value.values()].flatMap(({ name, liveness }) => (liveness === "dead" ? [name] : [])),
	);
	const told = run.decisions.filter(({ code }) => code === "files.serverDead");
	expect(told.map(({ about }) => run.plan.nodes[about]?.name)).toEqual(deadByRound.at(-1));
	expect(Math.min(...told.map(({ atUs }) => atUs))).toBeGreaterThan(8_000_000);
	expect(sentencesOf(run).join("\n")).toMatch(
		/new copy on a-\d, in the same rack as every other available copy \(host-a\)/,
	);
});

test("a corrupted copy is told from its damage to its discovery", () => {
	const told = sentencesOf(runOf(twoHostsWith("4s ask a-1 rot 50"))).join("\n");
	expect(told).toContain("a-1 did not notice at first that a copy had been damaged");
	expect(told).toContain("a-1 found a corrupted copy by the checksum and dropped it");
	expect(told).not.toContain("rack");
});

test("a timer that fires after its ping was answered is no timeout", () => {
	const { plan, decisions, events } = runOf(labPlan("failure-detectors"), 3_000_000);
	const fired = [...events.values()].map(({ fields }) => plan.names[Number(fields.name)]);
	expect(fired).toContain("membership.directTimeout");
	expect(decisions).toEqual([]);
});

test("decisions add nothing to the account of a run", () => {
	const plan = labPlan("split-brain");
	const onDecision = vi.fn();
	const folds = [new TurningPointFold(plan, serviceTables), new TurningPointFold(plan, serviceTables, onDecision)];
	runPlan(plan, 1, { observers: folds });
	const [plain, deciding] = folds.map((fold) => fold.occurrencesUntil(plan.untilUs));
	expect(onDecision).toHaveBeenCalled();
	expect(deciding).toEqual(plain);
	expect(folds.map(({ kindIds }) => kindIds.has(kindId("messageDelivered")))).toEqual([false, true]);
});
