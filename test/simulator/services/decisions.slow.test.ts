/** The decisions of runs under faults, compared with the calls that really timed out and with the raw events. */
import { expect, onTestFinished, test, vi } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { InventorySync } from "../../../src/os/drives/inventory-sync.ts";
import { descriptors, registry } from "../../../src/os/registry.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { formatAccountDuration } from "../../../src/shared/time-text.ts";
import { firstSeeds, sample } from "../../support/depth.ts";
import { generateLab, startCount } from "../../support/generated-labs/generated-lab.ts";
import { type DecidedRun, decidedRun } from "../../support/runs/decided-run.ts";
import { labIds, labPlan, reducedParameters, runPlan } from "../../support/runs/lab-run.ts";
import { runUnderFaults } from "../faults/run.ts";
import { servicesUnderTest } from "../faults/services.ts";

const narrators = descriptors.flatMap(({ decisions }) => decisions ?? []);
const timers = new Set(narrators.flatMap((narrator) => Object.keys(narrator.timers)));
/** Their nodes go on without the last answers, and the later timeouts have no effect. */
const quorumCalls = ["pair.vote", "paxos.accept", "paxos.prepare", "quorum.fetch", "search.part"];

/** The timeouts of one node fire in the order in which its calls expire. */
function findTimeoutErrors({ plan, decisions, events, expiredCalls }: DecidedRun): readonly string[] {
	const ofCalls = decisions.filter(({ code }) => code.endsWith(".timeout") && !timers.has(code));
	const told = new Map(ofCalls.map((decision) => [decision.index, decision]));
	const expired = Map.groupBy(expiredCalls, ({ from, name }) => `${from} ${name}`);
	const shifted = new Set(plan.nodes.flatMap(({ clock }, node) => (clock.kind === "perfect" ? [] : [node])));
	const slowed = new Set<number>();
	const lastUs = [...events.values()].at(-1)?.atUs;
	const errors: string[] = [];
	for (const [index, { kind, node, fields, atUs }] of events) {
		if (kind === "nodePaused" || kind === "clockDriftChanged") shifted.add(node);
		if (kind === "nodeSlowed") slowed.add(node);
		if (kind !== "timerFired") continue;
		const name = plan.names[Number(fields.name)] ?? "";
		const call = expired.get(`${plan.nodes[node]?.name} ${name}`)?.shift();
		const decision = told.get(index);
		told.delete(index);
		const complain = (problem: string): number => errors.push(`${name} at event ${index}: ${problem}`);
		if (call === undefined) {
			if (!timers.has(name)) complain("the timer is not declared");
			if (decision !== undefined) complain("no call timed out");
		} else if (decision === undefined) {
			// The last timeout of a log may still wait for the event that shows its call.
			if (!quorumCalls.includes(name) && atUs !== lastUs) complain("the timeout has no sentence");
		} else {
			const detail = ` after ${formatAccountDuration(Math.floor(slowed.has(node) ? call.waitedUs : call.timeoutUs))}`;
			if (decision.about >= 0 && plan.nodes[decision.about]?.name !== call.to) complain(`the call went to ${call.to}`);
			if (!["", detail].includes(decision.detail) && !shifted.has(node))
				complain(`not${decision.detail}, but${detail}`);
		}
	}
	return [...errors, ...[...told.values()].map(({ code, index }) => `${code} at event ${index}: no timer fired`)];
}

function findRetryErrors({ decisions, events }: DecidedRun): readonly string[] {
	return decisions
		.filter(({ code }) => /\..*\.(retry|noFailover)$/.test(code))
		.filter(({ index, node, about }) => events.get(index)?.node !== node || events.get(index)?.fields.to !== about)
		.map(({ code, index }) => `${code} at event ${index}: no such message was sent`);
}

function expectTrue(run: DecidedRun): void {
	expect([...findTimeoutErrors(run), ...findRetryErrors(run)].slice(0, 5)).toEqual([]);
	const indexes = run.decisions.map(({ index }) => index);
	expect(indexes.findIndex((index, position) => index < (indexes[position - 1] ?? 0))).toBe(-1);
}

function runLab(plan: Plan, seed: number): DecidedRun {
	return decidedRun({ plan, registry }, (services, observers) =>
		runPlan(plan, seed, { executor: new InlineExecutor(services), observers }),
	);
}

test.each(servicesUnderTest)("the decisions of $name are true under random faults", (service) => {
	for (const seed of firstSeeds(1, 20)) {
		const cluster = service.cluster(seed);
		const run = decidedRun(cluster, (services, observers) =>
			runUnderFaults({ cluster: { ...cluster, registry: services }, seed, observers }),
		);
		expectTrue(run);
	}
});

// The programs of `misbehaving` hang on purpose, which needs threads.
const labs = labIds.filter((lab) => lab !== "misbehaving");
const sampledLabs = ["front-door", "github-2018", "launchnotes-2024", "movie-night", "slack-2022", "web-shop"];

test.each(sample(labs, sampledLabs))("the decisions of the lab %s are true", (lab) => {
	const parameters = reducedParameters[lab];
	expectTrue(runLab(labPlan(lab, parameters && { parameters }), 1));
});

test.each(firstSeeds(startCount, 10 * startCount))("the decisions of the generated lab %i are true", (seed) => {
	expectTrue(runLab(generateLab(seed).plan, seed));
});

test("the coordinator of the drives is told to consider those nodes dead that it does", () => {
	const considerDead = vi.spyOn(InventorySync.prototype, "considerDead");
	onTestFinished(() => considerDead.mockRestore());
	const plan = labPlan("ten-thousand-drives", { parameters: { machinesEach: "1", drivesEach: "20", sparesEach: "2" } });
	const run = runLab(plan, 1);
	const members = plan.nodes.filter(({ services }) => services.some(({ service }) => service === "drives"));
	const told = run.decisions
		.filter(({ code }) => code === "drives.nodeDead")
		.map(({ about }) => plan.nodes[about]?.name);
	expectTrue(run);
	expect(told).toContain("texas-a-1");
	expect(told).toEqual(considerDead.mock.calls.map(([member]) => members[member]?.name));
});
