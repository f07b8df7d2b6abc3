import { afterEach, beforeEach, expect, test } from "vitest";
import { labPlan } from "../../../test/support/lab-run.ts";
import { ProgramRecording } from "../../../test/support/program-session.ts";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import type { NodeInspection } from "../../core/executor.ts";
import type { ServiceDefinition, ServiceRegistry } from "../../core/node-api.ts";
import { registry } from "../../os/registry.ts";
import { QuorateError, required } from "../../shared/errors.ts";
import { OpenLogs } from "../log-queries/open-logs.ts";
import type { LogLocation } from "../session-store/log-location.ts";
import { PastNodes, type RerunSource } from "./past-nodes.ts";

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
	expect(await past.contentsAt(source, { node: 0, atUs: 900_000 })).toBeNull();
});

test("a recording of another version can be inspected while its events match, but explains nothing", async () => {
	const source = sourceOf(record(raftLab, 1_000_000).finish());
	const past = new PastNodes(withRaft(() => ({ version: 1_000, versionIn: () => 1_000 })));
	expect(await past.inspectNodesAt(source, 900_000)).toBeNull();
	expect(await past.contentsAt(source, { node: 0, atUs: 900_000 })).toMatchObject({ atUs: 900_000 });
});
