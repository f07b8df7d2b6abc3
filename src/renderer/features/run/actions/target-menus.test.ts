/** The menus of all targets are short, and still hold every command that the longer menus of release 0.8 had. */
import { describe, expect, test } from "vitest";
import { tinyPlan } from "../../../../../test/support/kernel/tiny-plan.ts";
import { labIds, labPlan } from "../../../../../test/support/runs/lab-run.ts";
import { runModes } from "../../../../contract/window-actions.ts";
import { noNodeFaults } from "../../../../shared/events/node-faults.ts";
import { type LinkView, type NodeView, unchangedHardware } from "../../../../shared/events/snapshot.ts";
import type { FaultState } from "../../../../shared/health/active-faults.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { cutTool, type DrawnTarget } from "../state/commands/tool.ts";
import { effectOf } from "../tools/tool-effect.ts";
import { type Action, unknownView } from "./actions.ts";
import { menuOf } from "./target-menus.ts";
import { groupsOf } from "./targets.ts";

const leaves = (menu: readonly Action[]): readonly Action[] =>
	menu.flatMap((action) => (action.items === undefined ? [action] : leaves(action.items)));
const longest = (menu: readonly Action[]): number =>
	Math.max(menu.length, ...menu.map(({ items = [] }) => (items.length === 0 ? 0 : longest(items))));

const message: DrawnTarget = { kind: "message", flight: { from: 0, to: 1, sequence: 7, lostUs: null } as FlightView };
const up = { status: "up", factorMilli: 1_000, faults: noNodeFaults, hardware: unchangedHardware } as NodeView;
const brokenNodes: readonly NodeView[] = [
	up,
	{ ...up, status: "off" },
	{ ...up, status: "down" },
	{ ...up, status: "paused", factorMilli: 4_000, faults: { ...noNodeFaults, isDiskFull: true, errorPpm: 1 } },
];
const brokenLinks: readonly LinkView[] = [
	{ name: "", forward: "cut", backward: "up", dropped: 0, changes: [] },
	{
		name: "",
		forward: "blocked",
		backward: "blocked",
		underPartition: { forward: "up", backward: "up" },
		dropped: 0,
		changes: ["lossRatio 0.1", "floorUs 5"],
	},
];

/** Neighbours get different faults, so that a group offers all its repairs at once. */
const brokenView = ({ nodes, links }: Plan, shift: number): FaultState => ({
	nodes: nodes.map((_, node) => brokenNodes[(node + shift) % brokenNodes.length]!),
	links: links.map((_, link) => brokenLinks[(link + shift) % brokenLinks.length]!),
	partition: [[0], [...nodes.keys()].slice(1)],
});

/** The first of each type, because a lab can have thousands of equal nodes. */
function sampleNodes({ nodes }: Plan): readonly DrawnTarget[] {
	const types = Map.groupBy(nodes.keys(), (node) => {
		const { role, disk, services } = nodes[node]!;
		return JSON.stringify([role, disk.drives, services.map(({ service }) => service)]);
	});
	return [...types.values()].map(([node]) => ({ kind: "node", node: node! }));
}

function sampleGroups(plan: Plan): readonly DrawnTarget[] {
	const bySize = new Map(groupsOf(plan).map((group) => [group.nodes.length, group]));
	return [...bySize.values()].map((group) => ({ kind: "group", group }));
}

test.each(labIds)("no menu of a target in %s has more than nine entries, in any state and mode", (lab) => {
	const plan = labPlan(lab, { freePlay: true });
	const owners = [...sampleNodes(plan), ...sampleGroups(plan)];
	// More than two levels of submenus can hold.
	const links = [...plan.links.keys()].slice(0, 90);
	const targets: readonly DrawnTarget[] = [
		...owners,
		...links.slice(0, 1).map((link): DrawnTarget => ({ kind: "link", link })),
		{ kind: "links", links, name: "all" },
		{ kind: "wall" },
		message,
	];
	for (const view of [unknownView, ...brokenNodes.map((_, shift) => brokenView(plan, shift))]) {
		const state = { plan, view, picked: new Set<number>(), hasEnded: false };
		for (const target of targets)
			for (const mode of runModes)
				expect(longest(menuOf(target, state, mode)), `${target.kind} while ${mode}`).toBeLessThanOrEqual(9);
		if (view !== unknownView) continue;
		for (const owner of owners) {
			const effect = effectOf(cutTool, owner, state);
			expect(effect.kind === "linkMenu" && longest(effect.listActions())).toBeLessThanOrEqual(9);
		}
	}
});

describe.each(runModes)("while %s", (mode) => {
	const small = tinyPlan(
		{ nodes: { a: { services: [] }, b: { services: [] }, c: { services: [] } }, links: [{ a: "a", b: "b" }] },
		new Map(),
	);
	const nodes = small.nodes.map((node) => ({ ...node, services: [{ service: "web-server", config: null }] }));
	const plan = { ...small, nodes, names: ["http.request"] };
	const menu = (target: DrawnTarget): readonly Action[] =>
		menuOf(target, { plan, view: unknownView, picked: new Set() }, mode);
	const reachable = (target: DrawnTarget): readonly string[] => leaves(menu(target)).map(({ label }) => label);
	const node: DrawnTarget = { kind: "node", node: 0 };
	const group = { kind: "group", group: { id: "g", name: "g", title: "g", nodes: [0, 1] } } as unknown as DrawnTarget;

	test("a server's menu reaches all its faults, also when a broken link needs one more entry", () => {
		expect(menu(node).map(({ label }) => label)).toEqual([
			...["Crash", "Pause", "Slow down", "Isolate node", "Fail requests", "Disk", "Change clock…", "Ask"],
			"Other command…",
		]);
		const faults = [
			...["Fail all requests", "Fail half of requests", "Fail a share…", "Drain server", "Stop draining"],
			...["Wipe disk", "Fail drive permanently", "Fill disk", "Slow disk 100×", "Slow disk by…", "Other request…"],
		];
		expect(reachable(node)).toEqual(expect.arrayContaining(faults));
		// The link to a switch is the node's own.
		const switched = { ...plan, switches: [{ name: "s" }], links: [{ ...plan.links[0], b: 3 }] } as unknown as Plan;
		const view = { ...unknownView, links: brokenLinks.slice(0, 1) };
		const withRepair = leaves(menuOf(node, { plan: switched, view, picked: new Set() }, mode));
		expect(withRepair.map(({ label }) => label)).toEqual(reachable(node).toSpliced(1, 0, "Repair link"));
	});

	test("a group's menu reaches all its commands", () => {
		expect(reachable(group)).toEqual(
			expect.arrayContaining([
				...["Restart", "Crash", "Resume", "Pause", "Partition from the rest", "Heal network", "Slow down 10×"],
				...["Change clocks by…", "Wipe disks", "Select for partition"],
			]),
		);
	});

	test("the menus of a link and a message reach all their faults, and a panel only where there is one", () => {
		const ofLink = reachable({ kind: "link", link: 0 });
		const settings = ["Duplicate messages…", "Corrupt messages…", "Reorder messages…", "Bandwidth…"];
		expect(ofLink).toEqual(expect.arrayContaining(["Cut a → b only", "Hold b → a only", ...settings]));
		expect(ofLink.includes("Inspect")).toBe(mode !== "comparing");
		expect(reachable(message)).toEqual([
			...["Drop message", "Delay by 200 ms", "Delay by 2 s", "Delay by…"],
			...(mode === "comparing" ? [] : ["Inspect", "Show message events"]),
		]);
		expect(reachable(group)).toContain(mode === "comparing" ? "Cut link" : "a — b");
	});
});
