/** The lesson drawings about time, order and coupling in real runs, compared with the services and the event log. */

import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { type Arrow, MessageTracker } from "../../../src/main/log-queries/messages.ts";
import { buildChat } from "../../../src/os/broadcast/view/chat.ts";
import { readForLesson as readChat } from "../../../src/os/broadcast/view/lesson.ts";
import { readForLesson as readMembers } from "../../../src/os/logical-clocks/view/lesson.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { readCorrectedClocks } from "../../../src/renderer/views/clocks/sync-model.ts";
import { buildCouplingModel } from "../../../src/renderer/views/coupling/drawing-model.ts";
import { buildBankModel } from "../../../src/renderer/views/snapshot/drawing-model.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { type FactEntry, LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { formatTimeOfDay } from "../../../src/shared/time-text.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

function start(plan: Plan) {
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const facts = new LatestFacts();
	const projection = new Projection(plan, serviceProfiles);
	const tracker = new MessageTracker();
	const arrivals: Arrow[] = [];
	kernel.log.observe(facts);
	kernel.log.observe({
		onEvent(words, offset, index) {
			projection.apply(words, offset);
			const message = tracker.apply({ words, start: offset, index });
			if (message?.fate === "delivered") arrivals.push(message);
		},
	});
	/** Applies the commands, runs for a while, and returns the input of a view model. */
	const run = (durationUs: number, ...lines: readonly string[]) => {
		for (const line of lines) kernel.command(line);
		kernel.advance({ untilUs: kernel.nowUs + durationUs });
		const cluster = projection.snapshot();
		return {
			plan,
			cluster,
			atUs: kernel.nowUs,
			messages: arrivals,
			facts: facts.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node: number) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }: FactEntry) => plan.names[name] ?? "",
		};
	};
	const inspect = (node: number, service: string) => kernel.inspect(node)?.[service] ?? {};
	return { kernel, run, arrivals, inspect };
}

test("the chat shows as many held messages as each member's queue has", () => {
	const { run, inspect } = start(labPlan("causal-broadcast"));
	const counts: number[] = [];
	for (const lines of [[], [], ["cut node-1 node-2"], ["pause node-3"], ["resume node-3"], ["heal all"], []]) {
		for (const { node, heldBack } of buildChat(run(400_000, ...lines)).members) {
			expect(heldBack.length).toBe(inspect(node, "broadcast").heldBack);
			expect(heldBack.filter(({ waitsFor }) => waitsFor.length === 0)).toEqual([]);
			counts.push(heldBack.length);
		}
	}
	expect(Math.max(...counts)).toBeGreaterThan(10);
});

test("the chat shows the held answer and the sender of the missing question until that arrives", () => {
	const { run } = start(labPlan("causal-broadcast", { variant: "one-question" }));
	const heldAfter = (durationUs: number) => buildChat(run(durationUs)).members[2]?.heldBack;
	expect(heldAfter(1_400_000)).toEqual([]);
	expect(heldAfter(400_000)).toMatchObject([{ text: "At the cinema!", waitsFor: ["node-1"] }]);
	expect(heldAfter(400_000)).toEqual([]);
});

test.each([
	["plain", ["At the cinema! bad", "Where do we meet? held"]],
	["causal", ["Where do we meet? held", "At the cinema! held"]],
])("with the order %s, the chat lists the messages as node-3 has shown them", (order, expected) => {
	const { run } = start(labPlan("causal-broadcast", { variant: "one-question", parameters: { order } }));
	const tokens = readChat(run(3_000_000)).shelves?.[2]?.tokens;
	expect(tokens?.map(({ text, state }) => `${text} ${state}`)).toEqual(expected);
});

test("each node shows the time, the Lamport clock and the text that it has in memory", () => {
	const { kernel, run, inspect } = start(labPlan("which-came-first", { parameters: { stamp: "lamport" } }));
	const faults = [
		[],
		["cut A B"],
		["clock A +1s"],
		["crash C"],
		["restart C"],
		["heal all"],
		["pause B"],
		["resume B"],
	];
	const counts = faults.flatMap((lines) =>
		Array.from({ length: 8 }, (_, tick) => {
			const props = run(50_000, ...(tick === 0 ? lines : []));
			const skewsUs = props.plan.nodes.map((_, node) => kernel.wallUs(node) - kernel.nowUs);
			const shelves = readMembers({ ...props, skewsUs }).shelves ?? [];
			for (const { place, tokens } of shelves) {
				const node = Number(place.split(":")[1]);
				const { lamport, note } = inspect(node, "logical-clocks");
				const expected = [formatTimeOfDay(kernel.wallUs(node)), String(lamport), ...(note === null ? [] : [note])];
				expect(
					tokens.map(({ text }) => text),
					`${place} at ${props.atUs}`,
				).toEqual(expected);
			}
			return Number(shelves[0]?.tokens[1]?.text);
		}),
	);
	expect(Math.max(...counts)).toBeGreaterThan(10);
});

test.each(["on", "off"])("with atomics %s, the threads' counter is the one that they reach", (atomics) => {
	const { run, inspect } = start(labPlan("one-box-or-many", { variant: "no-faults", parameters: { atomics } }));
	expect(buildCouplingModel(run(0)).sharedCounter).toBe(0);
	let counted = 0;
	for (let props = run(1); inspect(0, "coupling-box").work === "counter"; props = run(1)) {
		expect(buildCouplingModel(props).sharedCounter).toBeNull();
		counted = Number(inspect(0, "coupling-box").number);
	}
	// The last additions and the start of the next job happen at one time.
	expect(buildCouplingModel(run(1)).sharedCounter).toBeGreaterThanOrEqual(counted);
	expect(buildCouplingModel(run(1)).sharedCounter === 400).toBe(atomics === "on");
	expect(buildCouplingModel(run(1_000, "crash box")).sharedCounter).toBeNull();
});

test("a corrected clock's error is that of the node's own time, and drifts while the server is unreachable", () => {
	const { kernel, run, inspect } = start(labPlan("clock-sync"));
	const readClocks = (durationUs: number, ...lines: readonly string[]) => {
		const props = run(durationUs, ...lines);
		const corrections = props.plan.nodes.map((_, node) => Number(inspect(node, "time-sync").correctionUs));
		const skewsUs = corrections.map((_, node) => kernel.wallUs(node) - kernel.nowUs);
		const clocks = readCorrectedClocks(props, skewsUs);
		expect(clocks.map(({ errorUs }) => errorUs)).toEqual(
			corrections.map((correctionUs, node) => kernel.wallUs(node) + correctionUs - kernel.nowUs),
		);
		return clocks;
	};
	readClocks(2_900_000);
	const lastSet = readClocks(5_000_000, "cut server slow")[2]?.lastSet;
	// The lab gives this clock a drift of -100 ppm.
	expect(lastSet?.driftUs).toBeCloseTo((kernel.nowUs - Number(lastSet?.atUs)) * -0.0001, -1);
	run(1, "crash slow");
	expect(readClocks(2_000_000, "restart slow")[2]).toMatchObject({ status: "up", lastSet: null });
});

test.each(["none", "no-markers"])("with the mistake %s, the bank shows the total that branch-1 got", (mistake) => {
	const { run, inspect } = start(labPlan("bank-snapshot", { parameters: { branches: "3", mistake } }));
	const props = run(1_000_000);
	const { inBranches, inTransit, count } = buildBankModel(props);
	expect(inBranches + Number(inTransit)).toBe(3_000);
	expect(count?.usesMarkers).toBe(mistake === "none");
	expect([Number(count?.result?.balances) + Number(count?.result?.inFlight)]).toEqual(inspect(0, "snapshot").totals);
});

test("after a lost marker, the bank names the branches that still record, and gives no total", () => {
	const { run, inspect } = start(labPlan("bank-snapshot", { variant: "lost-marker", parameters: { branches: "3" } }));
	const props = run(2_000_000);
	const recording = props.plan.nodes.filter((_, node) => inspect(node, "snapshot").recording).map(({ name }) => name);
	expect(recording).not.toEqual([]);
	expect(buildBankModel(props)).toMatchObject({
		inTransit: null,
		count: { unfinished: recording, result: null },
	});
});

test("the nodes' message count for the counter includes the answers", () => {
	const { run, arrivals } = start(labPlan("one-box-or-many", { variant: "no-faults" }));
	const props = run(100_000);
	const counter = buildCouplingModel(props).workloads[0]?.rows[1];
	const additions = arrivals.filter(({ name }) => props.plan.names[name] === "coupling.add");
	expect(counter?.accessCount).toBe(additions.length);
});
