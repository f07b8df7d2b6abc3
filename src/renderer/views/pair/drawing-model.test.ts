import { describe, expect, test } from "vitest";
import { labPlan, labText } from "../../../../test/support/runs/lab-run.ts";
import type { PagedEvent } from "../../../contract/event-page.ts";
import { CheckSet } from "../../../core/checks/check-set.ts";
import { InlineExecutor } from "../../../core/inline-executor.ts";
import { Kernel } from "../../../core/kernel.ts";
import { voteRequestName } from "../../../os/pair/fact-names.ts";
import { pairFacts } from "../../../os/pair/view/model.ts";
import { registry } from "../../../os/registry.ts";
import { asMap } from "../../../shared/encoding/plain-value.ts";
import { decodeRecord, recordLengthWord } from "../../../shared/events/event-record.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import { LatestFacts } from "../../../shared/projection/latest-facts.ts";
import { Projection } from "../../../shared/projection/projection.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import { buildPairModel, type PairDrawingModel } from "./drawing-model.ts";
import { findLastGrant } from "./last-grant.ts";

interface Moment {
	readonly model: PairDrawingModel;
	/** From the kernel: the servers that run and consider themselves active. */
	readonly activeServers: readonly string[];
	/** From the kernel: the server that the witness voted for last. */
	readonly witnessVote: unknown;
	readonly hasOneWriter: boolean;
}

/** Runs the lab quorum-of-three with another scenario, and draws it at each of the times. */
function drawRun(
	scenario: readonly string[],
	timesUs: readonly number[],
	guard = "quorum",
	hidden: readonly string[] = [],
): readonly Moment[] {
	const text = labText("quorum-of-three").replace(/^story:\n( .*\n)+/m, `story: ${JSON.stringify(scenario)}\n`);
	const plan = labPlan("quorum-of-three", { parameters: { guard } }, text);
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const checks = new CheckSet(plan, registry);
	const projection = new Projection(plan);
	const latest = new LatestFacts();
	kernel.log.observe(checks);
	kernel.log.observe(latest);
	kernel.log.observe({ onEvent: (words, start, index) => projection.apply(words, start, index) });
	const sent: PagedEvent[] = [];
	kernel.log.observe({
		onEvent(words, start, index) {
			const event = decodeRecord(words.slice(start, start + (words[start + recordLengthWord] as number)), 0);
			if (typeof event === "string" || event.kind !== "messageSent") return;
			if (plan.names[Number(event.fields.name)] === voteRequestName) sent.unshift({ ...event, index });
		},
	});
	const names = new Set(pairFacts.map((name) => plan.names.indexOf(name)));
	const inspect = (name: string) => kernel.inspect(plan.nodes.findIndex((node) => node.name === name));
	const moments = timesUs.map((untilUs): Moment => {
		kernel.advance({ untilUs });
		projection.advanceTo(untilUs);
		const facts = latest.query(names).entries;
		return {
			model: buildPairModel({
				plan,
				facts,
				view: projection.snapshot(),
				selectedEvent: null,
				lastGrant: findLastGrant(sent, nodesWith(plan, "pair-witness")),
				isHidden: (name) => hidden.includes(name),
			}),
			activeServers: ["server-1", "server-2"].filter(
				(name, node) => kernel.nodes[node]?.status === "up" && inspect(name)?.pair?.role === "active",
			),
			witnessVote: asMap(inspect("witness")?.["pair-witness"]?.vote).votedFor,
			hasOneWriter: checks.verdicts(untilUs).find(({ id }) => id === "one-writer")?.result !== "failed",
		};
	});
	kernel.close();
	return moments;
}

const scenarios = [
	[["4s cut server-1 server-2"], [["server-1", "witness"], ["server-2"]]],
	[["4s cut server-1 witness"], [["server-1", "server-2"], []]],
	[
		["4s cut server-1 server-2", "4s cut server-1 witness"],
		[["server-1"], ["server-2", "witness"]],
	],
	[
		["4s crash server-2", "4s crash witness"],
		[["server-1"], []],
	],
	[["4s crash server-1"], [[], ["server-2", "witness"]]],
	[["4s pause server-1"], [[], ["server-2", "witness"]]],
	[
		["4s pause server-1", "6s resume server-1"],
		[[], ["server-1", "server-2", "witness"]],
	],
] as const;

describe.each(scenarios)("after %j", (scenario, voters) => {
	const timesUs = Array.from({ length: 160 }, (_, index) => (index + 1) * 50_000);

	test("at most one server ever shows a majority, and in the end it is the one that the kernel has active", () => {
		const moments = drawRun(scenario, timesUs);
		for (const { model, witnessVote } of moments) {
			expect(model.servers.filter(({ hasMajority }) => hasMajority).length).toBeLessThanOrEqual(1);
			expect([null, witnessVote]).toContain(model.witness?.votesFor);
		}
		const { model, activeServers } = moments.at(-1) as Moment;
		expect(model.servers.map((server) => server.voters)).toEqual(voters);
		expect(model.servers.filter(({ hasMajority }) => hasMajority).map(({ name }) => name)).toEqual(activeServers);
		expect(model.servers.filter(({ arrow }) => arrow !== null).map(({ name }) => name)).toEqual(activeServers);
	});
});

test("a server whose voters have crashed is shown on its lease for as long as the kernel has it active", () => {
	const timesUs = Array.from({ length: 20 }, (_, index) => 4_010_000 + index * 50_000);
	const moments = drawRun(["4s crash server-2", "4s crash witness"], timesUs);
	for (const { model, activeServers } of moments)
		expect(model.servers.filter(({ isOnLease }) => isOnLease).map(({ name }) => name)).toEqual(activeServers);
	expect([moments[0]?.activeServers, moments.at(-1)?.activeServers]).toEqual([["server-1"], []]);
});

test("the witness is shown voting for the standby before that has become active", () => {
	const timesUs = Array.from({ length: 2_500 }, (_, index) => 4_010_000 + index * 1_000);
	const waiting = drawRun(["4s crash server-1"], timesUs).filter(({ activeServers }) => activeServers.length === 0);
	expect([...new Set(waiting.map(({ model }) => model.witness?.votesFor))]).toEqual([null, "server-2"]);
	expect(waiting.at(-1)?.witnessVote).toBe("server-2");
});

test("a late write is drawn as soon as the invariant of one writer is violated", () => {
	const timesUs = Array.from({ length: 100 }, (_, index) => 6_990_000 + index * 1_000);
	const moments = drawRun(["4s pause server-1", "7s resume server-1"], timesUs);
	for (const { model, hasOneWriter } of moments) expect(model.record?.successor).toBe(hasOneWriter ? null : "server-2");
	expect(moments.filter(({ model }) => model.servers[0]?.isOnLease)).toEqual([]);
	expect(moments.at(-1)?.model.servers.map(({ arrow }) => arrow?.kind)).toEqual(["late", "tookOver"]);
});

test("after a split-brain is healed, the lost order stays but only the active server has an arrow", () => {
	const scenario = ["4s cut server-1 server-2", "6s heal server-1 server-2"];
	const [split, healed] = drawRun(scenario, [6_000_000, 10_000_000], "none") as [Moment, Moment];
	expect(split.model.servers.map(({ arrow }) => arrow?.kind).sort()).toEqual(["first", "second"]);
	expect(split.model).toMatchObject({ voterCount: 0, hasHeartbeats: false });
	expect(healed.model.record?.lost).toEqual(expect.objectContaining({ customer: expect.any(String) }));
	expect(healed.model.hasHeartbeats).toBe(true);
	expect(healed.model.servers.flatMap(({ name, arrow }) => (arrow === null ? [] : [name]))).toEqual(
		healed.activeServers,
	);
});

test("the link between servers in different partition groups is shown as cut", () => {
	const plan = labPlan("split-brain", { variant: "no-faults" });
	const connected = {
		virtualUs: 1,
		nodes: plan.nodes.map(() => ({ status: "up" })),
		links: plan.links.map(() => ({ forward: "up", backward: "up" })),
		partition: null,
	} as unknown as ProjectionSnapshot;
	const first = plan.nodes.findIndex(({ name }) => name === "server-1");
	const partition = [[first], plan.nodes.flatMap((_, node) => (node === first ? [] : [node]))];
	const statusIn = (view: ProjectionSnapshot): string =>
		buildPairModel({ plan, facts: [], view, selectedEvent: null, isHidden: () => false }).linkStatus;
	expect([statusIn(connected), statusIn({ ...connected, partition })]).toEqual(["up", "cut"]);
});

test("a hidden database reveals nothing about overwritten orders", () => {
	const draw = (...hidden: string[]) => drawRun(["1s cut server-1 server-2"], [4_000_000], "none", hidden)[0]?.model;
	const writing = { arrow: { kind: "writes" }, write: null };
	expect(draw()?.lostCount).toBeGreaterThan(0);
	expect(draw("database")).toMatchObject({ record: null, records: [], lostCount: 0, servers: [writing, writing] });
});
