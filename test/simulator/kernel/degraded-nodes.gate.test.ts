/** Slow and full disks, failing requests and overload, with the services of the built-in labs. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import type { NodeContext, Task } from "../../../src/core/node-api.ts";
import { BandFold } from "../../../src/drawing/bands.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseScheduled } from "../../../src/shared/command/command-grammar.ts";
import { type DecodedEvent, decodeRecord } from "../../../src/shared/events/event-record.ts";
import { noNodeFaults } from "../../../src/shared/events/node-faults.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { toDiskPlan } from "../../../src/shared/lab/hardware-settings.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { eventText } from "../../../src/shared/projection/event-text.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { EventList } from "../../support/kernel/event-list.ts";
import { service } from "../../support/kernel/tiny-plan.ts";
import { labPlan, runPlan } from "../../support/runs/lab-run.ts";
import { runService } from "../../support/services/service-run.ts";

function runLab(lab: string, lines: readonly string[], overrides: LabOverrides & { readonly untilUs: number }) {
	const base = labPlan(lab, overrides);
	const plan: Plan = { ...base, story: lines.map((line) => parseScheduled(line, base)) };
	const list = new EventList(plan);
	const crashTexts: string[] = [];
	const crashes = {
		onEvent(words: Int32Array, start: number): void {
			if (list.events.at(-1)?.kind === "nodeCrashed")
				crashTexts.push(eventText(decodeRecord(words, start) as DecodedEvent, plan));
		},
	};
	return { ...runPlan(plan, 1, { observers: [list, crashes] }), list, crashTexts };
}

const writer = service("writer", [], (ctx: NodeContext) => ({
	*ask(line: string): Task<string> {
		const drive = ctx.drives[0] as NodeContext["drives"][number];
		const written = line === "remove" ? drive.remove("a") : drive.put("a", line);
		const synced = drive.sync();
		const result = yield* written;
		yield* synced;
		return result.ok ? "ok" : result.error;
	},
}));

test.each([0, 0.5, 1])("with a cacheLoss of %d, that share of crashes loses all unsynced writes", (cacheLossRatio) => {
	const writeCount = 20;
	const seeds = 60;
	const careless = service("careless", [], (ctx: NodeContext) => ({
		*boot(): Task {
			for (let count = 0; count < writeCount; count++) yield* ctx.drives[0]!.put(`file-${count}`, count);
		},
	}));
	const lostCounts = Array.from({ length: seeds }, (_, seed) => {
		const { list } = runService({
			definition: { ...careless, outputCommit: false },
			count: 1,
			seed,
			nodes: { n1: { disk: toDiskPlan({ cacheLoss: cacheLossRatio }) } },
			story: [[100_000, "crash n1"]],
		});
		return Number(list.of("diskLost")[0]?.fields.lost);
	});
	const share = lostCounts.filter((count) => count === writeCount).length / seeds;
	const threeSigma = 3 * Math.sqrt((cacheLossRatio * (1 - cacheLossRatio)) / seeds);
	expect(Math.abs(share - cacheLossRatio)).toBeLessThanOrEqual(threeSigma);
	expect(Math.min(...lostCounts)).toBeGreaterThan(0);
});

test("a slow disk delays queued operations, keeps their order, and catches up when it recovers", () => {
	const syncTimes = (line: string): number[] =>
		runService({
			definition: writer,
			count: 1,
			story: [
				[0, "ask n1 x"],
				[50, line],
			],
		})
			.list.of("diskSynced")
			.map(({ atUs }) => atUs);
	// A write takes 100 us and a sync 2,000 us.
	expect(syncTimes("slow disk n1 10x")).toEqual([50 + 2_050 * 10]);
	expect(syncTimes("slow disk n1 1000x for 10ms")).toEqual([10_050 + 2_040]);
});

test("a full disk refuses growth, also after a restart, until it is freed", () => {
	const lines = [
		"ask n1 xx",
		"fill disk n1",
		"ask n1 yy",
		"restart n1",
		"ask n1 longer",
		"ask n1 remove",
		"ask n1 x",
		"free disk n1",
		"ask n1 longer",
	];
	const { list } = runService({
		definition: writer,
		count: 1,
		story: lines.map((line, index) => [index * 50_000, line]),
	});
	expect(list.of("answered").map(({ body }) => body)).toEqual(["ok", "ok", "full", "ok", "full", "ok"]);
});

test("a Raft leader with a full disk stops with that explanation, and no guarantee is violated", () => {
	const { crashTexts, list } = runLab("leader-election", ["1s fill disk leader of server-* for 1s"], {
		untilUs: 2_000_000,
	});
	expect(crashTexts).toEqual([
		`${list.facts("raft.leader")[0]?.node} stopped because its disk is full: Error: raft cannot write its journal: full`,
	]);
	expect(list.facts("raft.leader")).toHaveLength(2);
});

test("failing requests get status 500 at once, health checks pass, and the server recovers", () => {
	const { list } = runLab("front-door", ["1s fail requests web-1 100% for 1s"], { untilUs: 3_000_000 });
	const replies = (name: string, fromUs: number, toUs: number) =>
		list.of("messageSent", "web-1").filter(({ atUs, fields }) => fields.name === name && atUs >= fromUs && atUs < toUs);
	const statuses = (...range: Parameters<typeof replies>) => [
		...new Set(replies(...range).map(({ body }) => (body as { status: number }).status)),
	];
	expect(statuses("http.request", 1_200_000, 2_000_000)).toEqual([500]);
	expect(statuses("http.health", 1_000_000, 2_000_000)).toEqual([200]);
	expect(statuses("http.request", 2_000_000, 3_000_000)).toEqual([200]);
	const arrivals = new Set(list.of("messageDelivered", "web-1").map(({ atUs }) => atUs));
	expect(replies("http.request", 1_200_000, 2_000_000).every(({ atUs }) => arrivals.has(atUs))).toBe(true);
});

test("fail requests on a node without error replies logs a warning", () => {
	const { list } = runService({
		definition: writer,
		count: 1,
		story: [
			[5, "fail requests n1 50%"],
			[9, "slow disk n1 2x"],
		],
	});
	expect(list.of("logLine").map(({ body }) => body)).toEqual([expect.stringContaining("fail requests has no effect")]);
});

test.each(["swim", "fixed", "phi"])(
	"the detector %s suspects an overloaded node, and accepts it again afterwards",
	(detector) => {
		const opinions = (factor: string): string[] =>
			runLab("failure-detectors", [`1s slow node-3 ${factor} for 4s`], { untilUs: 7_000_000, parameters: { detector } })
				.list.facts("membership.state", "node-1")
				.flatMap(({ body }) => ((body as { key: string }).key === "node-3" ? [(body as { state: string }).state] : []));
		expect(opinions("100x")).not.toContain("suspected");
		const overloaded = opinions("10000x");
		expect(overloaded).toContain("suspected");
		expect(overloaded.at(-1)).toBe("alive");
	},
);

test("an overloaded Raft leader loses its office", () => {
	const { list, failed } = runLab("leader-election", ["1s slow leader of server-* 10000x for 1s"], {
		untilUs: 2_500_000,
	});
	expect(new Set(list.facts("raft.leader").map(({ node }) => node)).size).toBe(2);
	expect(failed).toEqual([]);
});

test("the faults are visible in the node's state and as bands", () => {
	const plan = labPlan("ping", {
		story: ["1s slow disk server-1 5x for 2s", "2s fill disk server-1", "2s fail requests server-1 50% for 3s"],
	});
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan);
	const bands = new BandFold(plan);
	kernel.log.observe({
		onEvent(words, start, index) {
			projection.apply(words, start, index);
			bands.take(decodeRecord(words, start) as DecodedEvent, index);
		},
	});
	kernel.advance({ untilUs: 4_000_000 });
	expect(projection.snapshot().nodes.at(-1)?.faults).toEqual({ ...noNodeFaults, isDiskFull: true, errorPpm: 500_000 });
	expect(bands.bands.map(({ detail, toUs }) => [detail, toUs])).toEqual([
		["disk slow 5×", 3_000_000],
		["disk full", null],
		["errors 50%", null],
	]);
});
