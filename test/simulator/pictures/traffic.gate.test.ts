/** Compares flows and backlogs with an independent count. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { createTrafficFold } from "../../../src/main/simulation/traffic-folds.ts";
import { registry } from "../../../src/os/registry.ts";
import type { Flow, Traffic } from "../../../src/shared/events/traffic.ts";
import { sample } from "../../support/depth.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { planOf } from "../health/matrix-cases.ts";
import { countTraffic, listRequests, watchGivingUp } from "./traffic-truth.ts";

const stepUs = 370_001;

/** Gives a command every 3 s. Continues with a clone after each sample, as a reader does from a checkpoint. */
function observe(lab: string, lines: readonly string[]) {
	const plan = planOf(lab);
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const log = new EventList(plan);
	let fold = createTrafficFold(plan, "full")!;
	kernel.log.observe(log);
	kernel.log.observe({ kindIds: fold.kindIds, onEvent: (words, start) => fold.onEvent(words, start) });
	for (const [index, line] of lines.entries()) kernel.command(line, (index + 1) * 3_000_000);
	const checkpoints = new Map<number, typeof fold>();
	const gaveUpUs = watchGivingUp(() => {
		for (let atUs = stepUs; atUs < (lines.length + 3) * 3_000_000; atUs += stepUs) {
			kernel.advance({ untilUs: atUs + 1 });
			checkpoints.set(atUs, fold);
			fold = fold.clone();
		}
	});
	kernel.close();
	const samples = [...checkpoints].map(([atUs, checkpoint]): [number, Traffic] => [atUs, checkpoint.at(atUs)]);
	return { plan, log, checkpoints, samples, requests: listRequests(plan, log, gaveUpUs) };
}

function expectTrueTraffic(lab: string, lines: readonly string[]): ReturnType<typeof observe> {
	const observed = observe(lab, lines);
	for (const [atUs, fold] of observed.checkpoints) {
		const [shown, counted] = [fold.at(atUs), countTraffic(observed.requests, atUs)];
		const context = `at ${atUs} µs with ${lines.join(", ")}`;
		// The drawing shows only the rate of an uncertain flow.
		const drawn = ({ flows }: Traffic): unknown =>
			flows.flatMap(({ from, to, count, ...outcomes }) => {
				if (!fold.isUncertain(from, atUs)) return { from, to, count, ...outcomes };
				return count > 0 ? { from, to, count } : [];
			});
		expect(drawn(shown), context).toEqual(drawn(counted));
		const certain = observed.requests.map((request) =>
			fold.isUncertain(request.from, atUs) ? { ...request, abandonedUs: Number.POSITIVE_INFINITY } : request,
		);
		expect(shown.backlogs, context).toEqual(countTraffic(certain, atUs).backlogs);
	}
	return observed;
}

const labsWithFlows = labIds.filter((lab) => createTrafficFold(planOf(lab), "full") !== undefined);
const labs = sample(labsWithFlows, [
	"front-door",
	"leaderless",
	"ping",
	"shards",
	"split-brain",
	"three-copies",
	"web-shop",
]);

test.each(labs)("the traffic of %s is true under faults", (lab) => {
	const names = planOf(lab).nodes.map(({ name }) => name);
	const [first, middle, last] = [0, names.length >> 1, -1].map((index) => names.at(index));
	expectTrueTraffic(lab, [
		`pause ${middle} for 2s`,
		`crash ${last} for 2s`,
		`partition {${middle}} {*} for 2s`,
		`crash ${first} for 1s`,
	]);
});

test.each([
	["slack-2022", "crash cache for 100ms"],
	["posthog-2025", "slow db 20x"],
])("the database's backlog in %s is its open spans, until it crashes", (lab, line) => {
	const { plan, log, samples } = expectTrueTraffic(lab, [line, "crash db"]);
	const lengths = samples.map(
		([, { backlogs }]) => backlogs.find(({ node }) => plan.nodes[node]?.name === "db")?.length ?? 0,
	);
	const [started, finished] = [log.of("spanStarted", "db"), log.of("spanFinished", "db")];
	const countBy = (events: typeof started, timeUs: number): number =>
		events.filter(({ atUs }) => atUs <= timeUs).length;
	expect(lengths).toEqual(
		samples.map(([atUs]) => (atUs < 6_000_000 ? countBy(started, atUs) - countBy(finished, atUs) : 0)),
	);
	expect(Math.max(...lengths)).toBeGreaterThan(50);
});

test("only a store's sender that has had a timeout among several calls is uncertain", () => {
	const uncertainIn = (lab: string, lines: readonly string[]): readonly Flow[] =>
		observe(lab, lines).samples.flatMap(([, { flows }]) => flows.filter(({ isUncertain }) => isUncertain));
	expect(uncertainIn("three-copies", ["crash names-texas for 2s"])).not.toEqual([]);
	expect(uncertainIn("web-shop", ["pause db for 2s"])).toEqual([]);
});

test.each(["github-2012", "leaderless", "paxos"])("redirects and surplus replies are no failures in %s", (lab) => {
	const flows = observe(lab, []).samples.flatMap(([, traffic]) => traffic.flows);
	expect(new Set(flows.map(({ isFailing }) => isFailing))).toEqual(new Set([false]));
});

test.each([
	["crash server-1 server-2 server-3 for 2s", 5_300_000],
	["partition {clients-*} {*} for 2s", 5_000_000],
])("after %s, no flow to a Raft server is still said to be lost", (line, repairedUs) => {
	const { samples } = expectTrueTraffic("leader-election", [line]);
	const lossesUs = samples.flatMap(([atUs, { flows }]) =>
		flows.some(({ failure }) => failure === "lost") ? atUs : [],
	);
	expect(lossesUs).not.toEqual([]);
	expect(Math.max(...lossesUs)).toBeLessThan(repairedUs);
});

test("a duplicated request is sent and served once", () => {
	const { log, samples } = observe("ping", ["set link client-1 server-1 duplicate 100%"]);
	const [atUs, { flows }] = samples.at(-1)!;
	const recent = (kind: "spanStarted" | "spanFinished" | "messageDuplicated"): number =>
		log.of(kind).filter((event) => event.atUs > atUs - 1_000_000).length;
	expect(recent("messageDuplicated")).toBeGreaterThan(0);
	expect(flows).toMatchObject([{ count: recent("spanStarted"), servedCount: recent("spanFinished"), failedCount: 0 }]);
});
