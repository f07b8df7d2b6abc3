/** The tools on groups and hidden links, against a real kernel and its network. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { probeRoundTrip } from "../../../../../test/simulator/pictures/link-probe.ts";
import { seedCount } from "../../../../../test/support/depth.ts";
import { EventList } from "../../../../../test/support/kernel/event-list.ts";
import { labIds, labPlan } from "../../../../../test/support/runs/lab-run.ts";
import { InlineExecutor } from "../../../../core/inline-executor.ts";
import { Kernel } from "../../../../core/kernel.ts";
import { registry } from "../../../../os/registry.ts";
import { formatCommand, parseCommand } from "../../../../shared/command/command-grammar.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { Projection } from "../../../../shared/projection/projection.ts";
import type { NodeGroup } from "../../../../shared/view/outline.ts";
import { type Action, unknownView } from "../actions/actions.ts";
import { moreTools } from "../actions/more-tools.ts";
import { singleFaults } from "../actions/repairs.ts";
import { menuOf } from "../actions/target-menus.ts";
import { groupsOf } from "../actions/targets.ts";
import {
	crashTool,
	cutTool,
	type DrawnTarget,
	type FaultTool,
	partitionTool,
	repairTool,
} from "../state/commands/tool.ts";
import { listFaultRows } from "../status/fault-rows.ts";
import { effectOf, type ToolContext } from "./tool-effect.ts";
import { targetsOf } from "./tool-targets.ts";

const planOf = (lab: string): Plan => labPlan(lab, { freePlay: true });
const regions = planOf("three-copies");
const shards = planOf("shards");
const asTarget = (group: NodeGroup): DrawnTarget => ({ kind: "group", group });
const named = (plan: Plan, title: string): NodeGroup => groupsOf(plan).find((group) => group.title === title)!;
const leaves = (actions: readonly Action[]): readonly Action[] =>
	actions.flatMap((action) => (action.items === undefined ? [action] : leaves(action.items)));

function cutMenu(target: DrawnTarget, context: ToolContext): readonly Action[] {
	const effect = effectOf(cutTool, target, context);
	if (effect.kind !== "linkMenu") throw new Error(effect.text);
	return effect.listActions();
}

function start(plan: Plan) {
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const projection = new Projection(plan);
	const events = new EventList(plan);
	kernel.log.observe({ onEvent: (words, offset) => projection.apply(words, offset) });
	kernel.log.observe(events);
	const applied: string[] = [];
	const context = (): ToolContext => ({ plan, view: projection.snapshot(), picked: new Set(), hasEnded: false });
	const send = (...lines: readonly string[]): readonly string[] => {
		for (const line of lines) kernel.command(line, kernel.nowUs + 1);
		kernel.advance({ untilUs: kernel.nowUs + 2 });
		expect(events.of("commandRefused")).toEqual([]);
		applied.push(...lines);
		return lines;
	};
	send();
	return {
		context,
		send,
		use(tool: FaultTool, target: DrawnTarget): readonly string[] {
			const effect = effectOf(tool, target, context());
			if (effect.kind === "repair") return send(...effect.lines);
			const action =
				effect.kind === "linkMenu" ? effect.listActions()[0] : effect.kind === "action" ? effect.action : undefined;
			return action?.line === undefined ? [] : send(action.line);
		},
		faults: () => singleFaults(context()).flatMap(({ kind, text }) => (kind === "restart" ? [] : [text])),
		/** The pairs of nodes between which the kernel's network loses a message. */
		separated(): readonly (readonly [number, number])[] {
			const commands = applied.map((line) => parseCommand(line, plan));
			return pairsOf(plan).filter(([a, b]) => !probeRoundTrip(plan, commands, a, b));
		},
	};
}

function pairsOf({ nodes }: Plan): readonly (readonly [number, number])[] {
	return nodes.flatMap((_, a) => nodes.slice(0, a).map((_, b) => [a, b] as const));
}

const crosses = ({ nodes }: NodeGroup, [a, b]: readonly [number, number]): boolean =>
	nodes.includes(a) !== nodes.includes(b);

describe.each([regions, shards, planOf("github-2018")])("in $labId", (plan) => {
	const anyGroup = fc.constantFrom(...groupsOf(plan));
	const options = { seed: 1, numRuns: seedCount(6, 100) };

	test("exactly the groups that were cut off and not repaired are out of reach", async () => {
		const clicks = fc
			.uniqueArray(anyGroup, { minLength: 2, maxLength: 3 })
			.chain((cut) => fc.tuple(fc.constant(cut), fc.shuffledSubarray(cut, { minLength: cut.length })));
		const property = fc.property(clicks, ([cut, repaired]) => {
			// Repairing a group repairs those inside it, and some nodes must remain as the rest.
			fc.pre(!cut.some((a) => cut.some((b) => a !== b && a.nodes.every((node) => b.nodes.includes(node)))));
			fc.pre(new Set(cut.flatMap(({ nodes }) => nodes)).size < plan.nodes.length);
			const cluster = start(plan);
			const expectCutOff = (groups: readonly NodeGroup[]): void =>
				expect(cluster.separated()).toEqual(
					pairsOf(plan).filter((pair) => groups.some((group) => crosses(group, pair))),
				);
			for (const group of cut) cluster.use(cutTool, asTarget(group));
			expectCutOff(cut);
			for (const [index, group] of repaired.entries()) {
				cluster.use(repairTool, asTarget(group));
				expectCutOff(repaired.slice(index + 1));
			}
			expect(cluster.faults()).toEqual([]);
		});
		await fc.assert(property, options);
	});

	test("a typed partition stays as it is between all other nodes", async () => {
		const { length } = plan.nodes;
		// Side 2 is left unnamed.
		const anySides = fc
			.constantFrom(1, 2)
			.chain((max) => fc.array(fc.nat(max), { minLength: length, maxLength: length }));
		const property = fc.property(anySides, anyGroup, (sides, group) => {
			fc.pre(sides.includes(0) && sides.includes(1));
			const cluster = start(plan);
			const groups = [0, 1].map((side) => [...sides.keys()].filter((node) => sides[node] === side));
			cluster.send(formatCommand({ kind: "partition", groups }, plan));
			const before = cluster.separated();
			const wanted = pairsOf(plan).filter((pair) => crosses(group, pair) || before.map(String).includes(String(pair)));
			const isRefused = cluster.use(cutTool, asTarget(group)).length === 0;
			expect(cluster.separated()).toEqual(isRefused && sides.includes(2) ? before : wanted);
			cluster.use(repairTool, asTarget(group));
			const isOutside = (pair: readonly number[]): boolean => !pair.some((node) => group.nodes.includes(node));
			expect(cluster.separated().filter(isOutside)).toEqual(before.filter(isOutside));
		});
		await fc.assert(property, options);
	});
});

test("cutting a group off says why if unnamed nodes would have to take a side", () => {
	const cluster = start(shards);
	cluster.send("partition {a-1} {c-1}");
	expect(cutMenu(asTarget(named(shards, "Shard B")), cluster.context())[0]?.disabledReason).toMatch(
		/^Heal the current/,
	);
	expect(cluster.use(cutTool, asTarget(named(shards, "Shard A")))).toHaveLength(1);
});

test("a region is crashed with its folded nodes, and its repair leaves other faults", () => {
	const cluster = start(regions);
	const texas = asTarget(named(regions, "Texas"));
	const menu = leaves(cutMenu(texas, cluster.context()));
	cluster.send("crash tokyo-1", menu.find(({ label }) => label === "Link to Ireland")!.line!);
	const others = cluster.faults();
	cluster.use(crashTool, texas);
	expect(
		cluster
			.faults()
			.filter((text) => !others.includes(text))
			.sort(),
	).toEqual(["names-texas", "texas-1", "texas-2", "texas-3"].map((name) => `${name} is down`));
	cluster.send(menu.at(-1)!.line!);
	expect(targetsOf(repairTool, cluster.context())).toContainEqual(texas);
	expect(cluster.use(repairTool, texas)).toHaveLength(2);
	expect(cluster.faults()).toEqual(others);
	cluster.use(repairTool, texas);
	expect(cluster.faults()).toEqual(["tokyo-1 is down"]);
});

test("a hidden link is repaired at its node, or on a line that runs through it", () => {
	const cluster = start(shards);
	const node: DrawnTarget = { kind: "node", node: shards.nodes.findIndex(({ name }) => name === "b-1") };
	const { line, link } = cutMenu(node, cluster.context())[1]!;
	for (const target of [node, { kind: "links", links: [0, link!], name: "shop to b-1" }] as const) {
		cluster.send(line!);
		expect(cutMenu(node, cluster.context())[1]?.disabledReason).toMatch(/is cut already$/);
		const offered = menuOf(node, cluster.context()).find(({ id }) => id === "repair")?.lines;
		expect(cluster.use(repairTool, target)).toEqual(offered);
		expect(cluster.faults()).toEqual([]);
	}
});

test("Partition picks the rest of a group, and Pause takes all of it", () => {
	const cluster = start(shards);
	const group = named(shards, "Shard B");
	const context = { ...cluster.context(), picked: new Set(group.nodes.slice(0, 1)) };
	expect(effectOf(partitionTool, asTarget(group), context)).toMatchObject({ toggled: group.nodes.slice(1) });
	const pause = moreTools(shards).node.find(({ actionId }) => actionId === "pause")!;
	expect(cluster.use(pause, asTarget(group))).toEqual(["pause b-1 b-2"]);
});

test("a region's menu names the places that its links lead to, with their latency", () => {
	const menu = cutMenu(asTarget(named(regions, "Ireland")), start(regions).context());
	const rows = menu.map(({ label, detail = "" }) => `${label} ${detail}`.trim());
	expect(rows[0]).toBe("Cut Ireland off from everything");
	expect(rows).toEqual(expect.arrayContaining(["Link to Chicago (laptop) 40 ms", "Link to Tokyo 105 ms"]));
	expect(rows.at(-1)).toBe("4 links inside Ireland");
});

test.each(labIds)("short menus reach every link of %s", (lab) => {
	const plan = planOf(lab);
	const context = { plan, view: unknownView, picked: new Set<number>(), hasEnded: false };
	const longest = (actions: readonly Action[]): number =>
		Math.max(actions.length, ...actions.map(({ items }) => (items === undefined ? 0 : longest(items))));
	const menus = plan.nodes.map((_, node) => cutMenu({ kind: "node", node }, context));
	const items = leaves(menus.flat()).filter(({ link }) => link !== undefined);
	for (const { line, link } of items) expect(parseCommand(line!, plan)).toMatchObject({ kind: "cut", link });
	expect(new Set(items.map(({ link }) => link))).toEqual(new Set(plan.links.keys()));
	expect(Math.max(...menus.map(longest))).toBeLessThanOrEqual(9);
});

test("crashing, repairing and restarting a rack leave its spares off, and its menu can switch them on", () => {
	const plan = planOf("one-computer");
	const { context, send, use } = start(plan);
	const rack = asTarget(named(plan, "Rack A"));
	const lineOf = (id: string): string | undefined => menuOf(rack, context()).find((action) => action.id === id)?.line;
	use(crashTool, rack);
	expect(listFaultRows({ ...context().view, virtualUs: 0 }, [], plan).map(({ text }) => text)).toEqual([
		"Rack A is down",
	]);
	expect([...use(repairTool, rack), lineOf("restart")].join()).not.toMatch(/a[56]/);
	expect(lineOf("switchOn")).toBe("restart a5 a6");
	send("restart a5 a6");
	expect(lineOf("switchOn")).toBeUndefined();
});
