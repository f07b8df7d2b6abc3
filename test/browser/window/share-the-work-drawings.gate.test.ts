/** The lesson drawings of websites, searches and jobs in real runs, compared with the services' own counters. */

import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { computeChart } from "../../../src/main/log-queries/chart.ts";
import { queryEventPage } from "../../../src/main/log-queries/pages.ts";
import type { Session } from "../../../src/main/session-store/reader.ts";
import { readJobLanes } from "../../../src/os/jobs/view/lanes.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { listSearches } from "../../../src/os/search/view/model.ts";
import { readFactHistory } from "../../../src/renderer/views/drawing/fact-history.ts";
import { nodesRunning } from "../../../src/renderer/views/drawing/node-models.ts";
import { computeServerLoads } from "../../../src/renderer/views/drawing/server-loads.ts";
import { readVisitors, type Visitors } from "../../../src/renderer/views/drawing/visitors.ts";
import { required } from "../../../src/shared/errors.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { MemorySource } from "../../support/exports/memory-source.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

function start(plan: Plan) {
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const source = new MemorySource(plan);
	const projection = new Projection(plan, serviceProfiles);
	kernel.log.observe({
		onEvent: (words, offset, index) => {
			const record = words.slice(offset, offset + (words[offset + recordLengthWord] as number));
			source.stored.push({ index, words: record, start: 0 });
			projection.apply(words, offset, index);
		},
	});
	const context = {
		log: () => ({ session: source as unknown as Session, branch: 0, eventCount: source.stored.length }),
		sliceEvents: 1_000_000,
		yieldControl: async () => {},
	};
	/** The fields of all services of a node. */
	const inspect = (name: string): { readonly [field: string]: unknown } =>
		Object.assign({}, ...Object.values(kernel.inspect(plan.nodes.findIndex((node) => node.name === name)) ?? {}));
	return {
		advance(untilUs: number, ...lines: readonly string[]): void {
			for (const line of lines) kernel.command(line);
			kernel.advance({ untilUs });
			projection.advanceTo(untilUs);
		},
		cluster: () => projection.snapshot(),
		inspect,
		counter: (name: string, field: string): number => Number(inspect(name)[field]),
		async visitors(previous?: Visitors): Promise<Visitors> {
			const inputs = { plan, registry, reachUs: kernel.nowUs };
			const visitors = await readVisitors((request) => computeChart(context, request, inputs), kernel.nowUs, previous);
			return required(visitors, "the visitors");
		},
		async history() {
			const facts = await readFactHistory((request) => queryEventPage(context, request), kernel.nowUs);
			return { facts: required(facts, "the facts"), nameOf: ({ name }: { name: number }) => plan.names[name] ?? "" };
		},
	};
}

test("two of five servers stay below 80% because the load balancer refuses visitors, and the drawing shows both", async () => {
	const plan = labPlan("front-door", { variant: "no-faults" });
	const run = start(plan);
	const readCounters = () => ({
		answered: run.counter("crowd", "ok"),
		errors: run.counter("crowd", "rejected") + run.counter("crowd", "failed") + run.counter("crowd", "timedOut"),
		busyUs: ["web-4", "web-5"].map((name) => run.counter(name, "cpuUs")),
	});
	run.advance(1_000_000);
	run.advance(3_000_000, "crash web-3");
	const healthy = await run.visitors();
	expect(healthy).toMatchObject({ errors: 0, errorsTotal: 0, isRefusing: false });

	run.advance(6_000_000, "crash web-1", "crash web-2");
	const before = readCounters();
	const previous = await run.visitors(healthy);
	run.advance(7_000_000);
	const after = readCounters();
	const visitors = await run.visitors(previous);
	expect(visitors).toMatchObject({
		answered: after.answered - before.answered,
		errors: after.errors - before.errors,
		answeredTotal: after.answered,
		errorsTotal: after.errors,
		isRefusing: true,
	});
	expect(await run.visitors()).toEqual(visitors);
	expect(visitors.errors).toBeGreaterThan(50);

	const survivors = computeServerLoads(plan, run.cluster().nodes).servers.slice(-2);
	for (const [position, { loadRatio }] of survivors.entries()) {
		const busyUs = required(after.busyUs[position], "a counter") - required(before.busyUs[position], "a counter");
		// The counter credits a request to the second in which it ends.
		expect(Math.abs(required(loadRatio, "a load") - busyUs / 1_000_000)).toBeLessThan(0.02);
		expect(loadRatio).toBeLessThan(0.8);
	}
});

test("a search engine's drawing has one bar per search, and a tall one per slow search", async () => {
	const run = start(labPlan("slowest-answer", { variant: "no-second-request", parameters: { servers: "20" } }));
	run.advance(5_000_000);
	const searches = listSearches(await run.history());
	expect(searches).toHaveLength(run.counter("search", "queries"));
	const slow = searches.filter(({ durationUs }) => durationUs >= 1_000_000);
	expect(slow).toHaveLength(run.counter("search", "slow"));
	expect(slow).not.toEqual([]);
});

test("a job's drawing shows the steps that a crash destroys, and the next node repeats exactly these", async () => {
	const plan = labPlan("server-on-fire", { variant: "no-faults", parameters: { checkpointSteps: "20" } });
	const run = start(plan);
	const readLanes = async () => readJobLanes(await run.history(), nodesRunning("jobs", plan, run.cluster())).lanes;
	expect((await readLanes()).map(({ stretches }) => stretches)).toEqual([[], [], [], []]);

	run.advance(6_000_000);
	const reached = Number(/(\d+) of \d+ steps/.exec(String(run.inspect("machine-1").running))?.[1]);
	expect((await readLanes())[0]).toMatchObject({
		isRunning: true,
		stretches: [{ kind: "done", fromStep: 0, toStep: reached }],
	});

	const crashed = [
		{ kind: "done", fromStep: 0, toStep: 20 },
		{ kind: "lost", fromStep: 20, toStep: reached },
	];
	run.advance(6_500_000, "crash machine-1");
	expect((await readLanes())[0]).toMatchObject({ isRunning: false, stretches: crashed });

	// The next node has taken over, but has not had the time to compute 17 steps of 50 ms.
	run.advance(7_500_000);
	expect((await readLanes()).find(({ isRunning }) => isRunning)?.stretches).toEqual([
		{ kind: "due", fromStep: 20, toStep: reached },
	]);
	run.advance(8_000_000, "restart machine-1");
	const lanes = await readLanes();
	expect(lanes[0]?.stretches).toEqual(crashed);
	const running = lanes.filter(({ isRunning }) => isRunning);
	expect(running).toEqual(lanes.filter(({ model }) => String(run.inspect(model.name).running) !== ""));
	expect(running.map(({ stretches }) => stretches[0])).toEqual([{ kind: "repeated", fromStep: 20, toStep: reached }]);
});
