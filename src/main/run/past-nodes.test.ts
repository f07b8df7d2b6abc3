import { afterEach, beforeEach, expect, test } from "vitest";
import { registryOf, service, tinyPlan } from "../../../test/support/kernel/tiny-plan.ts";
import { ProgramRecording } from "../../../test/support/programs/program-session.ts";
import { labPlan } from "../../../test/support/runs/lab-run.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import type { NodeInspection } from "../../core/executor.ts";
import type { ServiceDefinition, ServiceRegistry } from "../../core/node-api.ts";
import { registry, serviceProfiles } from "../../os/registry.ts";
import { QuorateError, required } from "../../shared/errors.ts";
import { decodeRecord } from "../../shared/events/event-record.ts";
import { OpenLogs } from "../log-queries/open-logs.ts";
import type { LogLocation } from "../session-store/log-location.ts";
import { PastNodes, type RerunSource } from "./past-nodes.ts";
import { type ShownTimer, selectTimer, timerNamesOf } from "./shown-timers.ts";

let folder: TempFolder;
let logs: OpenLogs;
beforeEach(() => {
	folder = new TempFolder();
	logs = new OpenLogs(registry);
});
afterEach(() => {
	logs.close();
	folder.remove();
});

const raftLab = "leader-election";

const record = (lab: string, untilUs: number): ProgramRecording =>
	new ProgramRecording(folder.file("run.quorate"), labPlan(lab, { untilUs }), "full", registry);
const sourceOf = (location: LogLocation): RerunSource => ({ log: () => logs.open(location) });
const inspectLive = ({ kernel }: ProgramRecording): readonly (NodeInspection | null)[] =>
	structuredClone(kernel.plan.nodes.map((_, node) => kernel.inspectNode(node)));

function withRaft(change: (raft: ServiceDefinition) => Partial<ServiceDefinition>): ServiceRegistry {
	const raft = required(registry.get("store"), "the Raft server");
	return new Map(registry).set("store", { ...raft, ...change(raft) });
}

/** Counts the reruns by the first starts of server-1. */
function countingReruns(): { readonly past: PastNodes; readonly rerunCount: () => number } {
	let count = 0;
	const counting = withRaft((raft) => ({
		start(ctx, config) {
			if (ctx.self.name === "server-1" && ctx.incarnation === 1) count++;
			return raft.start(ctx, config);
		},
	}));
	return { past: new PastNodes(counting), rerunCount: () => count };
}

test("past states equal those of the live run, and a later time continues the rerun", async () => {
	const recording = record(raftLab, 3_000_000);
	recording.kernel.command("crash server-2", 1_000_000);
	const timesUs = [400_000, 999_999, 1_000_000, 2_500_000];
	const live = timesUs.map((atUs) => {
		recording.advance(atUs + 1);
		return inspectLive(recording);
	});
	const source = sourceOf(recording.finish());
	const { past, rerunCount } = countingReruns();
	const states = [];
	for (const atUs of timesUs) states.push(await past.inspectNodesAt(source, atUs));
	expect(states).toEqual(live);
	expect(states.map((nodes) => nodes?.[1] === null)).toEqual([false, false, true, true]);
	expect(rerunCount()).toBe(1);
	expect(await past.inspectNodesAt(source, 400_000)).toEqual(live[0]);
});

test("interleaved questions are answered although the first one's caller is suspended, and then cancelled", async () => {
	const source = sourceOf(record(raftLab, 3_000_000).finish());
	const expected = await new PastNodes(registry).inspectNodesAt(source, 1_000_000);
	const past = new PastNodes(registry);
	const suspension = Promise.withResolvers<void>();
	const suspended = past.inspectNodesAt({ ...source, yieldControl: () => suspension.promise }, 2_000_000);
	expect(await past.inspectNodesAt(source, 1_000_000)).toEqual(expected);
	suspension.reject(new QuorateError("cancelled", "Cancelled"));
	await expect(suspended).rejects.toMatchObject({ code: "cancelled" });
	expect(await past.inspectNodesAt(source, 1_000_000)).toEqual(expected);
});

test("a rerun that differs from the log gives no state", async () => {
	const source = sourceOf(record(raftLab, 1_000_000).finish());
	const past = new PastNodes(withRaft(() => ({ start: () => ({}) })));
	expect(await past.inspectNodesAt(source, 900_000)).toBeNull();
	expect(await past.timersAt(source, 900_000)).toBeNull();
	expect(await past.contentsAt(source, { node: 0, atUs: 900_000 })).toBeNull();
});

test("a recording of another version can be inspected while its events match", async () => {
	const source = sourceOf(record(raftLab, 1_000_000).finish());
	const present = new PastNodes(registry);
	const past = new PastNodes(withRaft(() => ({ version: 1_000 })));
	expect(await past.isRepeatable(source, Number.POSITIVE_INFINITY)).toBe(true);
	expect(await past.inspectNodesAt(source, 900_000)).toEqual(await present.inspectNodesAt(source, 900_000));
	expect(await past.timersAt(source, 900_000)).toEqual(await present.timersAt(source, 900_000));
	expect(await past.contentsAt(source, { node: 0, atUs: 900_000 })).toMatchObject({ atUs: 900_000 });
	const changed = new PastNodes(withRaft(() => ({ version: 1_000, start: () => ({}) })));
	expect(await changed.isRepeatable(source, 900_000)).toBe(false);
});

const shownLive = ({ kernel }: ProgramRecording): readonly ShownTimer[] =>
	[...timerNamesOf(kernel.plan)].flatMap(
		([node, names]) => selectTimer(node, names, kernel.inspectNode(node)?.timers ?? []) ?? [],
	);

test("rewinding shows the timers of the live run from one rerun, also after crashes, pauses and drift", async () => {
	const recording = record(raftLab, 4_000_000);
	recording.kernel.command("crash server-2 for 1s", 1_000_000);
	recording.kernel.command("pause server-3 for 1s", 1_500_000);
	recording.kernel.command("drift server-* 50000ppm", 3_000_000);
	const timesUs = Array.from({ length: 40 }, (_, step) => step * 100_000);
	const live = timesUs.map((atUs) => {
		recording.advance(atUs + 1);
		return shownLive(recording);
	});
	const source = sourceOf(recording.finish());
	const { past, rerunCount } = countingReruns();
	const rewound = [];
	for (const atUs of timesUs.toReversed()) rewound.unshift(await past.timersAt(source, atUs));
	expect(rewound).toEqual(live);
	expect(new Set(live.map((timers) => timers.length))).toEqual(new Set([0, 4, 5]));
	expect(rerunCount()).toBe(1);
});

test("a later command of a live run continues the rerun", async () => {
	const recording = record(raftLab, 3_000_000);
	const { past, rerunCount } = countingReruns();
	await past.inspectNodesAt(sourceOf(recording.advance(1_000_000)), 900_000);
	recording.kernel.command("crash server-2", 1_500_000);
	recording.advance(2_500_001);
	const live = inspectLive(recording);
	expect(await past.inspectNodesAt(sourceOf(recording.finish()), 2_500_000)).toEqual(live);
	expect([live[1], rerunCount()]).toEqual([null, 1]);
});

test("a command at the time that was last shown changes the timers of that time", async () => {
	const recording = record(raftLab, 3_000_000);
	const past = new PastNodes(registry);
	const nodesAt = async (location: LogLocation): Promise<readonly number[] | undefined> =>
		(await past.timersAt({ ...sourceOf(location), flushedUs: 1_000_000 }, 1_000_000))?.map(({ node }) => node);
	expect(await nodesAt(recording.advance(1_000_000))).toEqual([0, 1, 2, 3, 4]);
	recording.kernel.command("crash server-2");
	expect(await nodesAt(recording.finish())).toEqual([0, 2, 3, 4]);
});

test.each([
	[raftLab, "server-5"],
	["split-brain", "server-1"],
	["two-phase-commit", "participant-3"],
	["ping", "server-1"],
])(
	"in %s, a shown timer began in a handler of its node, and the log has its firing if it ran out",
	async (lab, crashedName) => {
		const recording = record(lab, 3_000_000);
		const crashUs = 500_000;
		const crashed = recording.kernel.plan.nodes.findIndex(({ name }) => name === crashedName);
		recording.kernel.command(`crash ${crashedName}`, crashUs);
		const source = sourceOf(recording.finish());
		const events = Array.from(source.log().session.events({ branch: 0 }), ({ words, start }) =>
			decodeRecord(words, start),
		).filter((event) => typeof event !== "string");
		const activity = new Set(events.map(({ node, atUs }) => `${node} ${atUs}`));
		const firings = new Set(
			events.flatMap(({ kind, node, atUs }) => (kind === "timerFired" ? [`${node} ${atUs}`] : [])),
		);
		const past = new PastNodes(registry);
		let firedCount = 0;
		for (let atUs = 2_900_000; atUs > 0; atUs -= 70_000) {
			for (const timer of required(await past.timersAt(source, atUs), "the timers")) {
				const { node, startUs, dueUs } = timer;
				expect([startUs <= atUs, atUs < dueUs, activity.has(`${node} ${startUs}`)]).toEqual([true, true, true]);
				const last = (await past.timersAt(source, dueUs - 1))?.find((other) => other.node === node);
				if (dueUs >= 3_000_000 || last?.dueUs !== dueUs || (node === crashed && dueUs === crashUs)) continue;
				expect(firings).toContain(`${node} ${dueUs}`);
				expect(last).toEqual(timer);
				firedCount++;
			}
		}
		expect(firedCount).toBeGreaterThan(0);
	},
);

test("the rerun stops before the events at which a run that may hang was ended", async () => {
	let handlerCount = 0;
	const hanging = service("hanging", ["hanging.timer"], (ctx) => ({
		boot: () => void ctx.after(1_000, "hanging.timer", () => void handlerCount++),
	}));
	const services = registryOf({ ...hanging, needsOwnThread: true });
	const plan = tinyPlan({ nodes: { a: { services: ["hanging"] } } }, services);
	const recording = new ProgramRecording(folder.file("run.quorate"), plan, "full", services);
	const location = recording.advance(1_000);
	const nodes = await new PastNodes(services).inspectNodesAt({ ...sourceOf(location), flushedUs: 1_000 }, 5_000);
	expect([nodes?.[0]?.timers, handlerCount]).toMatchObject([[{ startUs: 0, dueUs: 1_000 }], 0]);
	recording.finish();
});

test("profiles name only timers that their service has", () => {
	const unknown = serviceProfiles.flatMap(({ name, timers = [] }) =>
		timers.filter((timer) => registry.get(name)?.names.includes(timer.name) !== true),
	);
	expect(unknown).toEqual([]);
});
