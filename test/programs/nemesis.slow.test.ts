/** The nemeses, judged by what happens in the kernel and not by the commands that are drawn. */
import { expect, test } from "vitest";
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import type { Message, NodeContext, RegisteredService, Service } from "../../src/core/node-api.ts";
import { drawAlternatingPartitions } from "../../src/engine/faults/alternating-partitions.ts";
import { drawNemesisFaults } from "../../src/engine/faults/nemesis.ts";
import { compile } from "../../src/engine/run/lab-text.ts";
import { parseWorkloadOptions } from "../../src/main/cli/test/test-flags.ts";
import { prepareWorkloadTest } from "../../src/main/maelstrom/workload-lab.ts";
import { processDefinition } from "../../src/os/process/process.ts";
import { registry } from "../../src/os/registry.ts";
import { kindId } from "../../src/shared/events/event-record.ts";
import { type ProgramMessage, programMessageName } from "../../src/shared/program/message.ts";
import { faultLine } from "../../src/shared/search/fault-kinds.ts";

/** Floods each request once, so that it reaches exactly the nodes that are connected to its server. */
function floodingServer(ctx: NodeContext, reached: Map<string, Set<string>>): Service {
	const peers = ctx.peers.filter(({ role }) => role === "server");
	const receive = ({ from, body: [type, json] }: Message<ProgramMessage>): void => {
		const { echo, msg_id } = JSON.parse(json);
		if (type === "echo")
			ctx.send(from, programMessageName, ["", JSON.stringify({ type: "echo_ok", echo, in_reply_to: msg_id })]);
		const nodes = reached.get(echo) ?? new Set();
		if (nodes.has(ctx.self.name)) return;
		reached.set(echo, nodes.add(ctx.self.name));
		for (const { name } of peers) ctx.send(name, programMessageName, ["probe", json]);
	};
	return { on: { [programMessageName]: receive } };
}

test.each([
	{ nodeCount: "5", timeLimit: "20", rate: "10" },
	{ nodeCount: "4", timeLimit: "10", rate: "5", nemesisInterval: "0.1" },
	{ nodeCount: "7", timeLimit: "5", rate: "5", nemesisInterval: "3600" },
	{ nodeCount: "2", timeLimit: "10ms", rate: "5" },
	{ nodeCount: "3", timeLimit: "3600", rate: "0.001", nemesisInterval: "18" },
	{ nodeCount: "25", timeLimit: "1", rate: "2" },
])("with %j, every seed has a request during which some servers cannot reach the others", (flags) => {
	const options = parseWorkloadOptions({ ...flags, workload: "echo", nemesis: "partition", at: [] });
	const { lab, space } = prepareWorkloadTest(options, { service: processDefinition.name, files: new Map() }, {});
	const { plan } = compile(lab, registry, {});
	const hasSplit = (seed: number): boolean => {
		const reached = new Map<string, Set<string>>();
		const server = { ...processDefinition, start: (ctx: NodeContext) => floodingServer(ctx, reached) };
		const kernel = new Kernel({
			plan,
			seed,
			executor: new InlineExecutor(new Map<string, RegisteredService>([...registry, [server.name, server]])),
		});
		for (const fault of drawAlternatingPartitions(space, space.nemesis!, seed))
			kernel.command(faultLine(fault), fault.atUs);
		kernel.advance({ untilUs: space.healUs + 10_000 });
		kernel.close();
		return [...reached.values()].some(({ size }) => size < options.nodes.length);
	};
	const seeds = Array.from({ length: 25 * Number(process.env.QUORATE_SEEDS ?? 1) }, (_, index) => index + 1);
	expect(seeds.filter((seed) => !hasSplit(seed))).toEqual([]);
});

test.each([
	{ nodeCount: "5", timeLimit: "10", rate: "5" },
	{ nodeCount: "3", timeLimit: "3", rate: "20", nemesisInterval: "0.03" },
	{ nodeCount: "2", timeLimit: "10ms", rate: "5" },
])("with %j, the kernel carries out every kill and pause", (flags) => {
	const options = parseWorkloadOptions({ ...flags, workload: "echo", nemesis: "partition,kill,pause", at: [] });
	const { plan, space } = prepareWorkloadTest(options, { service: processDefinition.name, files: new Map() }, {});
	const kinds = ["nodeCrashed", "nodePaused", "networkPartitioned", "commandRefused"] as const;
	for (let seed = 1; seed <= 10; seed++) {
		const reached = new Map<string, Set<string>>();
		const server = { ...processDefinition, start: (ctx: NodeContext) => floodingServer(ctx, reached) };
		const executor = new InlineExecutor(new Map<string, RegisteredService>([...registry, [server.name, server]]));
		const kernel = new Kernel({ plan, seed, executor });
		const events: number[] = [];
		kernel.log.observe({
			kindIds: new Set(kinds.map(kindId)),
			onEvent: (words, start) => void events.push(words[start]!),
		});
		const faults = drawNemesisFaults(space, space.nemesis!, seed);
		for (const fault of faults) kernel.command(faultLine(fault), fault.atUs);
		kernel.advance({ untilUs: space.healUs + 10_000 });
		kernel.close();
		const targetCount = (kind: string): number =>
			faults.flatMap((fault) => (fault.kind === kind ? fault.line.split(" ").slice(1) : [])).length;
		const [crashes, pauses, splits, refusals] = kinds.map((kind) => events.filter((id) => id === kindId(kind)).length);
		expect([crashes, pauses, refusals], `seed ${seed}`).toEqual([targetCount("crash"), targetCount("pause"), 0]);
		expect(Math.min(crashes!, pauses!, splits!), `seed ${seed}`).toBeGreaterThan(0);
	}
});
