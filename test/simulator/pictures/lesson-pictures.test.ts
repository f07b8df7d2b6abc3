/** Compares what lessons draw from the event log with the state inside the services, in real runs. */
import { expect, test } from "vitest";
import type { PagedEvent } from "../../../src/application/contract/event-page.ts";
import { palettes } from "../../../src/application/drawing/palette.ts";
import { SvgSurface } from "../../../src/application/drawing/svg-surface.ts";
import { drawLessonTimeline } from "../../../src/application/drawing/timeline/lesson-timeline.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { type Arrow, MessageTracker } from "../../../src/main/log-queries/messages.ts";
import { findWasted } from "../../../src/os/gossip/view/wasted-calls.ts";
import { readJobs } from "../../../src/os/jobs/view/model.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { selectLatest } from "../../../src/renderer/features/lessons/timeline-contents.ts";
import { listTimelineNotes as listChatNotes } from "../../../src/renderer/views/broadcast/timeline-notes.ts";
import { readCounter } from "../../../src/renderer/views/coupling/drawing-model.ts";
import { followBlocks, readCopyChanges } from "../../../src/renderer/views/drives/block-copies.ts";
import { findCheckpointHolders } from "../../../src/renderer/views/jobs/lanes.ts";
import { buildLogModel } from "../../../src/renderer/views/raft/drawing-model.ts";
import { buildBankModel } from "../../../src/renderer/views/snapshot/drawing-model.ts";
import { listTimelineNotes as listBankNotes } from "../../../src/renderer/views/snapshot/timeline-notes.ts";
import { required } from "../../../src/shared/errors.ts";
import { decodeRecord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { type FactEntry, LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { labelsOf, parseMarkup } from "./markup.ts";

const dayUs = 86_400_000_000;

function start(lab: string, overrides: LabOverrides) {
	const plan = labPlan(lab, overrides);
	const kernel = new Kernel({ plan, seed: 42, executor: new InlineExecutor(registry) });
	const latest = new LatestFacts();
	const projection = new Projection(plan, serviceProfiles);
	const tracker = new MessageTracker();
	const events: PagedEvent[] = [];
	const history: FactEntry[] = [];
	const ended: Arrow[] = [];
	kernel.log.observe(latest);
	kernel.log.observe({
		onEvent(words, offset, index) {
			projection.apply(words, offset, index);
			const message = tracker.apply({ words, start: offset, index });
			if (message !== undefined) ended.push(message);
			const event = decodeRecord(words.slice(offset, offset + (words[offset + recordLengthWord] as number)), 0);
			if (typeof event === "string") throw new Error(event);
			events.push({ ...event, index });
			if (event.kind !== "factStated") return;
			const value = decodeOrNull(event.body);
			const { node, atUs, fields } = event;
			history.push({ node, atUs, index, name: Number(fields.name), key: String(Object(value).key ?? ""), value });
		},
	});
	const run = (durationUs: number, ...lines: readonly string[]) => {
		for (const line of lines) kernel.command(line);
		kernel.advance({ untilUs: kernel.nowUs + durationUs });
		const cluster = projection.snapshot();
		const props = {
			plan,
			cluster,
			atUs: kernel.nowUs,
			facts: latest.entries(new Set(plan.names.keys()), 4_000),
			statusOf: (node: number) => cluster.nodes[node]?.status ?? "down",
			nameOf: ({ name }: FactEntry) => plan.names[name] ?? "",
		};
		const messages = [...ended, ...tracker.open].sort((a, b) => a.sentIndex - b.sentIndex);
		return { props, history: { ...props, facts: history }, messages };
	};
	const inspect = (node: number, service: string) => kernel.inspect(node)?.[service] ?? {};
	const nodeOf = (name: string): number => plan.nodes.findIndex((node) => node.name === name);
	return { plan, run, inspect, events, nodeOf };
}

test("Raft's table has each server's term, vote and last entry, also after a change of leader", () => {
	const { run, inspect } = start("leader-election", { variant: "no-faults" });
	const before = buildLogModel(run(3_000_000).props, 12);
	const leader = required(
		before.rows.find(({ role }) => role === "leader"),
		"a leader",
	);
	const { rows, logIndexes } = buildLogModel(run(3_000_000, `crash ${leader.name}`).props, 12);
	const running = rows.filter(({ status }) => status === "up");
	expect(running).toHaveLength(rows.length - 1);
	for (const { node, term, role, entries, lastIndex, votedFor } of running) {
		expect(inspect(node, "store")).toMatchObject({ term, role, lastIndex });
		expect(term).toBeGreaterThan(leader.term);
		expect(entries[logIndexes.indexOf(lastIndex)]?.term).toBe(term);
		if (role === "leader") expect(votedFor).toBe(rows.find((row) => row.node === node)?.name);
	}
});

test("the coordinator's counter is the one in its memory, and unknown once an addition was repeated", () => {
	const { plan, run, inspect, nodeOf } = start("one-box-or-many", { variant: "no-faults" });
	const counters = [3_000, 7_000, 20_000, 500_000].map((durationUs) => {
		const { messages, props } = run(durationUs);
		expect(readCounter(plan, messages, props.atUs)).toBe(inspect(nodeOf("lead"), "coupling-lead").counter);
		return readCounter(plan, messages, props.atUs);
	});
	expect(new Set(counters).size).toBeGreaterThan(1);
	const faulty = start("one-box-or-many", { variant: "no-faults" });
	faulty.run(20_000);
	const { messages, props } = faulty.run(3_000_000, "crash lead");
	expect(readCounter(plan, messages, props.atUs)).toBeNull();
});

test("exactly one call of push gossip is useful for each member that hears the news", () => {
	const { plan, run, inspect } = start("gossip", { variant: "no-faults", parameters: { members: "16", mode: "push" } });
	const { props, messages } = run(5_000_000);
	const calls = messages
		.filter(({ fate }) => fate === "delivered")
		.map(({ sentIndex: id, from: node, to, endUs }) => {
			return { kind: "message", id, node, to, endUs, label: "", isReply: false, isLost: false } as const;
		});
	const wasted = findWasted(props, calls);
	const informed = [...plan.nodes.keys()].filter((node) => inspect(node, "gossip").knows).slice(1);
	expect(informed).toHaveLength(15);
	expect(calls.flatMap(({ id, to }) => (wasted.has(id) ? [] : [to])).sort((a, b) => a - b)).toEqual(informed);
});

test("the blocks' copies are those on the nodes' drives, after a fire and during the repair", () => {
	const parameters = { machinesEach: "1", drivesEach: "12", sparesEach: "2", annualFailures: "3" };
	const { plan, run, inspect, events } = start("ten-thousand-drives", { variant: "no-faults", parameters });
	run(dayUs);
	run(dayUs, "crash texas-a-1", "wipe texas-a-1");
	const { props } = run(6 * dayUs);
	const changes = events.flatMap((event) => readCopyChanges(event, plan.names));
	const copies = followBlocks(changes, { blocks: new Set(Array(1_000).keys()), unitsPerBlock: 3 });
	const failed = events
		.filter(({ kind }) => kind === "driveFailed")
		.map(({ node, fields }) => `${node} ${fields.drive}`);
	expect(failed).not.toEqual([]);
	for (const [node, { name }] of [...plan.nodes.entries()].slice(1)) {
		const own = copies.filter((copy) => copy.node === node);
		const isUp = props.statusOf(node) === "up";
		// A node still lists the units of its failed drives.
		if (isUp) expect(own.length, name).toBe(inspect(node, "drives").units);
		for (const { drive, isLost } of own) expect(isLost, name).toBe(!isUp || failed.includes(`${node} ${drive}`));
	}
});

test("a job's checkpoint is on three disks, and outlasts the crash of the node that saved it", () => {
	const { run, nodeOf } = start("server-on-fire", { variant: "no-faults" });
	const { history } = run(7_000_000);
	const [job] = readJobs(history);
	const holders = findCheckpointHolders(history, required(job, "a job"));
	expect(holders.size).toBe(3);
	const [later] = readJobs(run(3_000_000, `crash ${job?.owner}`).history);
	expect(later?.takeovers.map(({ step }) => step)).toEqual([job?.checkpointStep]);
	expect(holders.has(nodeOf("laptop"))).toBe(false);
});

test("the timeline's last vector of each member is its clock", () => {
	const { run, inspect } = start("causal-broadcast", { variant: "one-question", parameters: { order: "causal" } });
	for (const durationUs of [1_800_000, 1_500_000]) {
		const notes = listChatNotes(run(durationUs).history);
		for (const node of [0, 1, 2]) {
			const label = notes.findLast((note) => note.node === node)?.label ?? "[0, 0, 0]";
			expect(JSON.parse(label)).toEqual(inspect(node, "broadcast").vector);
		}
	}
});

test("the timeline's cut is consistent, and is drawn with the balances that the snapshot recorded", () => {
	const { plan, run } = start("bank-snapshot", { parameters: { branches: "3" } });
	const { props, history, messages } = run(1_000_000);
	const notes = listBankNotes(history, messages);
	const cutUs = new Map(notes.filter(({ isOnCut }) => isOnCut).map(({ node, atUs }) => [node, atUs]));
	const isFromTheFuture = ({ from, to, sentUs, endUs }: Arrow): boolean =>
		sentUs > Number(cutUs.get(from)) && endUs >= 0 && endUs < Number(cutUs.get(to));
	expect(cutUs.size).toBe(3);
	expect(messages.filter(isFromTheFuture)).toEqual([]);

	const surface = new SvgSurface("test");
	const cut = { arrows: messages, notes: notes.filter(({ isOnCut }) => isOnCut) };
	const timeline = { plan, nodes: [0, 1, 2], shownUs: props.atUs, ...selectLatest(cut, plan.names) };
	drawLessonTimeline({ surface, palette: palettes.light }, { width: 510, height: 180 }, timeline);
	const texts = labelsOf(parseMarkup(`<svg>${surface.take()}</svg>`, "image/svg+xml")).map(({ text }) => text);
	const parts = [...(buildBankModel(props).count?.parts ?? [])].sort(([a], [b]) => a - b);
	expect(texts.filter((text) => text.startsWith("counts"))).toEqual(
		parts.map(([, { balance }]) => `counts ${balance.toLocaleString("en")}`),
	);
});
