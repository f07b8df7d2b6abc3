import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../../../test/support/kernel/tiny-plan.ts";
import { commandKinds, descriptors } from "../../../../shared/command/command.ts";
import { commandVerbs, parseCommand } from "../../../../shared/command/command-grammar.ts";
import { linkProperties } from "../../../../shared/command/link-properties.ts";
import { noNodeFaults } from "../../../../shared/events/node-faults.ts";
import type { LinkView, NodeView } from "../../../../shared/events/snapshot.ts";
import { type Action, cutOffCommand, flattenActions, unknownView } from "./actions.ts";
import { groupActions, linkActions, messageActions, nodeActions } from "./menus.ts";

const emptyNode = { services: [] };
const plan = tinyPlan({ nodes: { a: emptyNode, b: emptyNode, c: emptyNode }, links: [{ a: "a", b: "b" }] }, new Map());
const up = { status: "up", factorMilli: 1_000 } as NodeView;
const degraded = { ...up, faults: { ...noNodeFaults, diskFactor: 100, isDiskFull: true, errorPpm: 1 } };
const down = { ...up, status: "down" } as NodeView;
const healthy: LinkView = { name: "", forward: "up", backward: "up", dropped: 0, changes: [] };
const changed: LinkView = { ...healthy, changes: ["lossRatio 0.1", "floorUs 5"] };

/** The menus of every kind of target in each of its states. */
const menus: readonly (readonly Action[])[] = [
	nodeActions({ ...plan, names: ["http.request"] }, 0, up),
	...[up, down, degraded, { ...up, status: "paused" } as NodeView, { ...up, factorMilli: 4_000 } as NodeView].map(
		(view) => nodeActions(plan, 0, view),
	),
	...[
		undefined,
		healthy,
		changed,
		{ ...healthy, forward: "cut" } as LinkView,
		{ ...healthy, forward: "blocked", underPartition: { forward: "up", backward: "up" } } as LinkView,
		{ ...healthy, forward: "clogged", backward: "clogged" } as LinkView,
	].map((view) => linkActions(plan, 0, view)),
	messageActions(plan, { from: 0, sequence: 42, lostUs: null }),
	groupActions(plan, [0, 1], {}),
	groupActions(plan, [0, 1, 2], [up, down, up]),
];
const actions = menus.flatMap(flattenActions);
const commands = actions.flatMap(({ line, commandPrefix }) => line ?? commandPrefix ?? []);

test("every action is a valid command or a prefix of one", () => {
	const lines = actions.flatMap(({ line }) => line ?? []);
	expect(lines.length).toBeGreaterThan(60);
	for (const line of lines) expect(() => parseCommand(line, plan), line).not.toThrow();
	const suffixes = ["10%", "5ms", "200ppm", "2x", "10Mbit/s", "hello", "+2s", "0"];
	for (const { commandPrefix } of actions) {
		if (commandPrefix === undefined) continue;
		const accepted = suffixes.filter((suffix) => {
			try {
				return parseCommand(`${commandPrefix}${suffix}`, plan) !== null;
			} catch {
				return false;
			}
		});
		expect(accepted, commandPrefix).not.toEqual([]);
	}
});

test("the menus cover every command verb and link property", () => {
	// The summary offers skip, and the Clock tool drift.
	expect(new Set(commands.map((line) => line.split(" ")[0]))).toEqual(
		new Set(commandVerbs.filter((verb) => !["hold", "skip", "drift"].includes(verb))),
	);
	for (const property of linkProperties) expect(commands.some((line) => line.includes(` ${property} `))).toBe(true);
	for (const line of ["fail drive a 0", "cut a -> b", "cut b -> a", "heal a -> b", "clog b -> a", "heal all"])
		expect(commands).toContain(line);
});

test("every command with menu items is in a section that a menu shows", () => {
	const offered = actions.flatMap(({ line }) => (line === undefined ? [] : [parseCommand(line, plan).kind]));
	// Their items open the palette or the Clock tool.
	const indirect = ["ask", "clockStep", "clockDrift"];
	const expected = commandKinds.filter((kind) => descriptors[kind].menu !== null && !indirect.includes(kind));
	expect(new Set(offered)).toEqual(new Set(expected));
});

test("the node menu offers each degradation, and the recovery while it is active", () => {
	const linesOf = (menu: readonly Action[] | undefined): readonly string[] =>
		flattenActions(menu ?? []).flatMap(({ line }) => line ?? []);
	expect(linesOf(menus[0])).toEqual(
		expect.arrayContaining(["fill disk a", "slow disk a 100x", "fail requests a 100%", "slow a 10000x"]),
	);
	expect(linesOf(nodeActions(plan, 0, degraded))).toEqual(
		expect.arrayContaining(["free disk a", "slow disk a 1x", "fail requests a 0%"]),
	);
	expect(linesOf(nodeActions(plan, 0, up))).not.toContain("fail requests a 100%");
});

test("only a web server's menu offers draining", () => {
	const nodes = plan.nodes.map((node) => ({ ...node, services: [{ service: "web-server", config: null }] }));
	const asksOf = (menu: readonly Action[]): readonly string[] =>
		flattenActions(menu).flatMap(({ line }) => (line?.startsWith("ask ") ? [line] : []));
	expect(asksOf(nodeActions({ ...plan, nodes }, 0, up))).toEqual(['ask a "drain"', 'ask a "undrain"']);
	expect(asksOf(nodeActions(plan, 0, up))).toEqual([]);
});

test("IDs, labels and shortcuts are unique within a menu", () => {
	for (const menu of menus) {
		const keys = flattenActions(menu).flatMap(({ key }) => key ?? []);
		expect(new Set(keys).size).toBe(keys.length);
		for (const list of [menu, ...menu.flatMap(({ items }) => (items === undefined ? [] : [items]))]) {
			expect(new Set(list.map(({ id }) => id)).size).toBe(list.length);
			expect(new Set(list.map(({ label }) => label)).size).toBe(list.length);
		}
	}
});

describe("default actions", () => {
	test("a running node offers crash, and a down node offers restart", () => {
		expect(nodeActions(plan, 0, up)[0]?.line).toBe("crash a");
		expect(nodeActions(plan, 0, down)[0]?.line).toBe("restart a");
		expect(nodeActions(plan, 0, { ...up, status: "paused" } as NodeView)[1]?.line).toBe("resume a");
	});

	test("a cut link offers heal, also per direction", () => {
		const cut = linkActions(plan, 0, { ...healthy, forward: "cut" } as LinkView);
		expect(cut[0]?.line).toBe("heal a b");
		expect(flattenActions(cut).map(({ line }) => line)).toContain("heal a -> b");
		expect(flattenActions(cut).map(({ line }) => line)).toContain("cut b -> a");
	});

	test("a changed link offers a reset to the lab's value", () => {
		expect(flattenActions(linkActions(plan, 0, changed)).map(({ line }) => line)).toContain(
			"set link a b floorUs default",
		);
		expect(flattenActions(linkActions(plan, 0, healthy)).map(({ id }) => id)).not.toContain("floorUsAsMade");
	});
});

test("a lost message offers no commands", () => {
	expect(
		messageActions(plan, { from: 0, sequence: 42, lostUs: 5 }).flatMap(
			({ line, commandPrefix }) => line ?? commandPrefix ?? [],
		),
	).toEqual([]);
});

test("a partition separates the selected nodes, unless all are selected", () => {
	const state = { plan, view: unknownView, picked: new Set<number>() };
	expect(cutOffCommand([2, 0], state)).toEqual({ line: "partition {a c} {b}" });
	expect(cutOffCommand([0, 1, 2], state)).toEqual({ disabledReason: "Leave at least one node on the other side" });
	expect(groupActions(plan, [0, 1, 2], {}).map(({ id }) => id)).not.toContain("partition");
});

describe("disabled actions give a reason", () => {
	const starting = { ...up, status: "booting" } as NodeView;
	const paused = { ...up, status: "paused" } as NodeView;
	const reasons = (menu: readonly Action[]): readonly string[] =>
		menu.flatMap(({ id, disabledReason }) => (disabledReason === undefined ? [] : [`${id}: ${disabledReason}`]));

	test("for a node", () => {
		expect(reasons(nodeActions(plan, 0, up))).toEqual([]);
		expect(reasons(nodeActions(plan, 0, undefined))).toEqual([]);
		expect(reasons(nodeActions(plan, 0, paused))).toEqual([]);
		expect(reasons(nodeActions(plan, 0, down))).toEqual([
			"pause: a is down. Only a running node can be paused",
			"ask: a is down and cannot answer",
		]);
		expect(reasons(nodeActions(plan, 0, starting))).toEqual([
			"pause: a is starting. Only a running node can be paused",
			"ask: a is starting and cannot answer",
		]);
	});

	test("for a group, only if no member can perform the action", () => {
		expect(reasons(groupActions(plan, [0, 1], [up, down]))).toEqual(["resume: none is paused"]);
		expect(reasons(groupActions(plan, [0, 1], [down, down]))).toEqual([
			"crash: all are already down",
			"pause: none is running",
			"resume: none is paused",
		]);
		expect(reasons(groupActions(plan, [0, 1], [starting, starting]))).toContain("restart: all are already starting");
	});

	test("for a link", () => {
		expect(reasons(linkActions(plan, 0, { ...healthy, forward: "clogged", backward: "clogged" }))).toEqual([
			"hold: it already holds messages",
		]);
		expect(reasons(linkActions(plan, 0, { ...healthy, forward: "clogged" }))).toEqual([]);
	});
});
