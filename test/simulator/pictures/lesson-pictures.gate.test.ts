// Also runs under Wine.
/** Compares what lessons draw from the event log with the state inside the services, in real runs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { PagedEvent } from "../../../src/contract/event-page.ts";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { drawLessonTimeline } from "../../../src/drawing/event-timeline/lesson-timeline.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import { SvgSurface } from "../../../src/drawing/svg-surface.ts";
import { type Arrow, MessageTracker } from "../../../src/main/log-queries/messages.ts";
import { stateSampled } from "../../../src/os/drives/fact-names.ts";
import { groupBlocks, readRackCaptions } from "../../../src/os/drives/view/lesson.ts";
import { changeEnded } from "../../../src/os/files/fact-names.ts";
import { listFireCommands, placeDirectory, readDirectory } from "../../../src/os/files/view/lesson.ts";
import { findWasted } from "../../../src/os/gossip/view/wasted-calls.ts";
import { jobRecorded } from "../../../src/os/jobs/fact-names.ts";
import { findCheckpointHolders } from "../../../src/os/jobs/view/lanes.ts";
import { readJobCaptions } from "../../../src/os/jobs/view/lesson.ts";
import { readJobs } from "../../../src/os/jobs/view/model.ts";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import { computerCaptions } from "../../../src/os/shell/view/computer/captions.ts";
import { readTasks } from "../../../src/os/shell/view/computer/tasks.ts";
import { readStoredValues } from "../../../src/os/shell/view/stored-values.ts";
import { selectLatest } from "../../../src/renderer/features/lessons/timeline-contents.ts";
import { listTimelineNotes as listChatNotes } from "../../../src/renderer/views/broadcast/timeline-notes.ts";
import { readCounter } from "../../../src/renderer/views/coupling/drawing-model.ts";
import { countBlocksByCopies, followBlocks, readCopyChanges } from "../../../src/renderer/views/drives/block-copies.ts";
import { buildLogModel } from "../../../src/renderer/views/raft/drawing-model.ts";
import { buildBankModel } from "../../../src/renderer/views/snapshot/drawing-model.ts";
import { listTimelineNotes as listBankNotes } from "../../../src/renderer/views/snapshot/timeline-notes.ts";
import { required } from "../../../src/shared/errors.ts";
import { decodeRecord, recordLengthWord } from "../../../src/shared/events/event-record.ts";
import { decodeOrNull } from "../../../src/shared/events/preview.ts";
import type { LabOverrides } from "../../../src/shared/lab/compile.ts";
import { planIndexOf } from "../../../src/shared/plan/plan-index.ts";
import { type FactEntry, LatestFacts } from "../../../src/shared/projection/latest-facts.ts";
import { Projection } from "../../../src/shared/projection/projection.ts";
import { selectFacts } from "../../../src/shared/view/members.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { labelsOf, parseMarkup } from "./markup.ts";

const dayUs = 86_400_000_000;

function start(lab: string, overrides: LabOverrides, text?: string) {
	const plan = labPlan(lab, overrides, text);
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
	const [burned, ...others] = readRackCaptions(props, copies).shelves ?? [];
	expect(burned?.note?.texts).toEqual(["destroyed"]);
	expect(new Set(burned?.tokens.map(({ state }) => state))).toEqual(new Set(["missing"]));
	expect([burned, ...others].flatMap((shelf) => shelf?.tokens ?? [])).toHaveLength(copies.length);
});

test.each([
	["3", 3, 1],
	["6+3", 9, 6],
])(
	"the counts of blocks with redundancy %s show a fire at once, and the coordinator confirms them",
	(copies, units, needed) => {
		const drives = { machinesEach: "1", drivesEach: "12", sparesEach: "2", annualFailures: "0" };
		const parameters = { ...drives, copies, spread: "rack", repair: "off" };
		const { plan, run, events } = start("ten-thousand-drives", { variant: "no-faults", parameters });
		run(dayUs);
		const { props } = run(1_000, "crash *-a-1", "wipe texas-a-1");
		const changes = events.flatMap((event) => readCopyChanges(event, plan.names));
		const isDown = (node: number): boolean => props.statusOf(node) === "down";
		const counts = groupBlocks(countBlocksByCopies(changes, { unitsPerBlock: units, isDown }), needed).map(
			({ count }) => count,
		);
		const { stripes, missing, lost } = required(
			selectFacts(run(5 * dayUs).props, stateSampled).at(-1),
			"a sample",
		).value;
		expect(lost).toBeGreaterThan(0);
		expect([counts.reduce((sum, count) => sum + count), counts[0], counts.at(-1)]).toEqual([
			stripes,
			stripes - missing,
			lost,
		]);
	},
);

test("the coordinator's report is not ahead of the counted blocks", () => {
	const parameters = { machinesEach: "1", drivesEach: "12", sparesEach: "2", annualFailures: "0", repair: "off" };
	const { run, nodeOf } = start("ten-thousand-drives", { variant: "no-faults", parameters });
	run(dayUs);
	const { props } = run(5 * dayUs, "crash *-a-1");
	const reportAt = (atUs: number) => readRackCaptions(props, [], atUs).byNode.get(nodeOf("coordinator"))?.text;
	expect([dayUs, props.atUs].map(reportAt)).toEqual(["reports no loss", expect.stringMatching(/^reports \d+ lost$/)]);
});

test("each server of the shop shows the price that was put last", () => {
	const { run } = start("prices", {}, readFileSync("resources/lessons/review/prices.yaml", "utf8"));
	for (const price of ["499", "4.99"]) {
		const texts = readStoredValues(run(2_400_000).props).map(({ tokens }) => tokens.map(({ text }) => text));
		expect(texts).toEqual(Array(3).fill([`tv-price = ${price}`]));
	}
});

test("a process that was given to a crashed machine is not drawn as moving from there", () => {
	const { run, nodeOf } = start("one-computer", { variant: "no-faults" });
	run(4_000_000);
	const { props } = run(8_000_000, "crash a1", 'ask laptop "primes 1000000 &"');
	const [task] = readTasks(props).running;
	expect(task?.value.origin?.from).toBe("a1");
	expect(computerCaptions.read(props).computer?.handovers).toEqual([]);
	const later = run(6_000_000, `crash ${props.plan.nodes[task?.node ?? nodeOf("a2")]?.name}`).props;
	expect(computerCaptions.read(later).computer?.handovers).toMatchObject([{ kind: "takeover", from: task?.node }]);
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

test("a job's progress goes back to the checkpoint, and only the crashed node loses steps, although a backup joins in", () => {
	const { run, nodeOf } = start("server-on-fire", { variant: "no-faults", parameters: { checkpointSteps: "20" } });
	const reached = readJobs(run(6_000_000).history)[0]?.completedSteps;
	const afterTakeover = readJobCaptions(run(1_500_000, "crash machine-1").history);
	expect(afterTakeover.gauges?.map(({ value }) => value)).toEqual([20]);

	const { history } = run(20_000_000);
	expect(selectFacts(history, jobRecorded).some(({ value }) => value.helper && value.owner !== "machine-1")).toBe(true);
	const { shelves = [], byNode } = readJobCaptions(history);
	expect(shelves.map(({ tokens }) => tokens.map(({ legend, text }) => `${legend} ${text}`))).toEqual([
		["steps done 1–20", `lost steps 21–${reached}`],
		[`repeated steps 21–${reached}`, `steps done ${Number(reached) + 1}–121`],
	]);
	const lostCount = Number(reached) - 20;
	expect(shelves.map(({ note }) => note?.texts[0])).toEqual([`lost ${lostCount} steps`, `repeated ${lostCount} steps`]);
	expect(byNode.get(nodeOf("laptop"))?.text).toBe("has the answer");
});

test("the list at a single name server has the nodes that the client recorded for each block", () => {
	const text = readFileSync("resources/lessons/files-on-cheap-drives/one-file.yaml", "utf8");
	const { plan, run } = start("one-file", {}, text);
	const { props } = run(3_000_000);
	const { tokens } = readDirectory(props, required(placeDirectory(plan), "the list's place"));
	const recorded = selectFacts(props, changeEnded).flatMap(({ value }) => value.blocks);
	expect(tokens.map(({ slot }) => slot)).toEqual([...Array(9).keys()]);
	expect(tokens.map(({ text }) => `node-${text}`)).toEqual(
		recorded.flatMap(({ copies }) => copies.map(([name]) => name).sort()),
	);
});

test.each([
	["off", ["texas-1", "texas-2", "texas-3", "names-texas"]],
	["on", []],
])("with repairs %s, a fire in Texas leaves these nodes down: %j", (repairs, down) => {
	const { plan, run } = start("three-copies", { variant: "no-faults", parameters: { repairs } });
	run(100_000);
	const { props } = run(1_000_000, ...listFireCommands(plan, planIndexOf(plan).nodesMatching("*texas*")));
	expect(plan.nodes.filter((_, node) => props.statusOf(node) === "down").map(({ name }) => name)).toEqual(down);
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
