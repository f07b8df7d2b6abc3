/** Faults of a node's drives. Pure. */
import type { Plan } from "../../plan/plan.ts";
import { pluraliseUngrouped } from "../../plural.ts";
import { tryParseFactorMilli } from "../../text/quantities.ts";
import type { Cursor } from "../../text/scanner.ts";
import { formatThousands } from "../../units.ts";
import type { Target } from "../addresses.ts";
import { checkRange, nodesGrammar, takeTargetsAndQuantity, verticesOf } from "../command-targets.ts";
import type { CommandDescriptor, NoArguments, NodeContext, TypedTargets } from "../descriptor.ts";
import { agreeing } from "../wording.ts";

const diskFactorMax = 100_000;
/** Maximum number of drives with a menu item. The others are reached through the palette. */
const drivesShownMax = 4;

/** The smallest number of drives among the targets; at least 1. */
function requireDrives(
	cursor: Cursor,
	plan: Plan,
	{ nodes, at }: { readonly nodes: readonly Target[]; readonly at: number },
): number {
	const driveCount = Math.min(...verticesOf(nodes).map((node) => plan.nodes[node]?.disk.drives ?? 0));
	if (driveCount === 0) cursor.failAt(at, "one of these nodes has no drives");
	return driveCount;
}

function takeNodesWithDrives(cursor: Cursor, plan: Plan): TypedTargets["nodes"] {
	const { at } = cursor.peek();
	const { nodes } = nodesGrammar.parse(cursor, plan);
	requireDrives(cursor, plan, { nodes, at });
	return { nodes };
}

const countDrives = ({ plan, node }: NodeContext): number => plan.nodes[node]?.disk.drives ?? 0;

const wipe: CommandDescriptor<"nodes", NoArguments, "diskWiped"> = {
	target: "nodes",
	help: "Deletes everything on the disk.",
	verbPhrase: (target) => `wipe ${target}`,
	grammar: { verb: "wipe", ...nodesGrammar },
	inverse: null,
	describe: agreeing("loses its disk", "lose their disks"),
	events: {
		diskWiped: {
			role: "fault",
			order: 70,
			noun: ["disk wipe", "disk wipes"],
			isMomentary: true,
			text: (event) => `disk of ${event.self} wiped`,
			recount: ({ subject, agree }) => ({
				topic: "disk wipes",
				text: `the ${agree("disk", "disks")} of ${subject} ${agree("was", "were")} wiped`,
				label: `${subject}: disk wiped`,
			}),
			mark: (name) => `${name} disk wiped`,
		},
	},
	menu: {
		section: "disk",
		node: ({ nodes }) => [{ id: "wipe", label: "Wipe disk", icon: "wipe", command: { nodes } }],
		group: ({ nodes }) => [{ id: "wipe", label: "Wipe disks", icon: "wipe", command: { nodes } }],
	},
};

const failureTexts: { readonly [cause: string]: string } = { wear: " from wear", start: " when its node restarted" };

/** Permanently fails the drive with this zero-based index on each node. */
const failDrive: CommandDescriptor<"nodes", { readonly drive: number }, "driveFailed"> = {
	target: "nodes",
	help: "Breaks one drive permanently. Drives are numbered from 0.",
	verbPhrase: (target) => `make ${target} lose a drive`,
	grammar: {
		verb: "fail",
		keyword: "drive",
		examples: ["web-3 0"],
		parse(cursor, plan) {
			const parse = (text: string): number | undefined => (/^\d{1,9}$/.test(text) ? Number(text) : undefined);
			const { nodes, token, value } = takeTargetsAndQuantity(cursor, plan, parse, "the number of a drive, from 0");
			const max = requireDrives(cursor, plan, { nodes, at: token.at }) - 1;
			checkRange(cursor, token, value, { min: 0, max, rangeText: max === 0 ? "0, the only drive" : `0 to ${max}` });
			return { nodes, drive: value };
		},
		format: ({ drive }) => String(drive),
		complete: () => ["0"],
	},
	inverse: null,
	active: {
		nodeLabel: "drive failed",
		node({ view }) {
			const count = view.hardware?.failedDrives ?? 0;
			if (count === 0) return [];
			// A service may have replaced the drive with a spare, which the cluster's state does not show.
			const one = `has had ${pluraliseUngrouped(count, "permanent drive failure")}`;
			return [{ one, many: "have had permanent drive failures", repair: null }];
		},
		isListedWhileDown: true,
	},
	describe: () => null,
	events: {
		driveFailed: {
			role: "fault",
			order: 80,
			noun: ["failed drive", "failed drives"],
			text: (event) =>
				`drive ${event.number("drive")} of ${event.self} failed${failureTexts[event.text("cause")] ?? ""}`,
			recount: ({ subject, agree, number, text }) => ({
				topic: "failed drives",
				text: `drive ${number("drive")} of ${agree("", "each of ")}${subject} failed${failureTexts[text("cause")] ?? ""}`,
				commonText: `a drive failed${failureTexts[text("cause")] ?? ""}`,
				label: `${subject}: drive failed`,
			}),
			mark: (name) => `${name} drive fails`,
		},
	},
	menu: {
		section: "disk",
		node(context) {
			const count = countDrives(context);
			const items = Array.from({ length: Math.min(count, drivesShownMax) }, (_, drive) => ({
				id: `failDrive${drive}`,
				label: count === 1 ? "Fail drive permanently" : `Fail drive ${drive} permanently`,
				icon: "drive" as const,
				command: { nodes: context.nodes, drive },
			}));
			if (count <= drivesShownMax) return items;
			const label = `Fail one of ${count} drives…`;
			return [...items, { id: "failDriveBy", label, icon: "command", prompt: context.names }];
		},
	},
};

const freeDisk: CommandDescriptor<"nodes", NoArguments, "diskFreed"> = {
	target: "nodes",
	help: "The drives have free space again.",
	verbPhrase: (target) => `give ${target} free disk space`,
	grammar: { verb: "free", keyword: "disk", ...nodesGrammar, parse: takeNodesWithDrives },
	inverse: null,
	describe: () => null,
	events: {
		diskFreed: {
			role: "repair",
			text: (event) => `disk of ${event.self} has free space again`,
			recount: ({ subject }) => ({
				topic: "freed disks",
				text: `${subject} had free disk space again`,
				label: `${subject}: disk freed`,
			}),
			mark: (name) => `${name} disk freed`,
		},
	},
	menu: {
		section: "disk",
		node: ({ nodes, faults }) =>
			faults.isDiskFull
				? [{ id: "freeDisk", label: "Free disk", icon: "drive", hasSeparator: true, command: { nodes } }]
				: [],
	},
};

/** Other data takes all free space of the node's drives. */
const fillDisk: CommandDescriptor<"nodes", NoArguments, "diskFilled"> = {
	target: "nodes",
	help: "Writes that need more space fail. Reading, deleting and overwriting still work.",
	verbPhrase: (target) => `give ${target} a full disk`,
	grammar: { verb: "fill", keyword: "disk", ...nodesGrammar, parse: takeNodesWithDrives },
	inverse: { kind: "repair", command: freeDisk },
	active: {
		nodeLabel: "disk full",
		node({ view }) {
			if (view.faults?.isDiskFull !== true) return [];
			const button = { label: "Free disk", icon: "drive" } as const;
			return [{ one: "has a full disk", many: "have full disks", repair: { button, fault: {} } }];
		},
		repairAllLabel: "Free all",
	},
	describe: agreeing("has a full disk", "have full disks"),
	events: {
		diskFilled: {
			role: "fault",
			order: 50,
			noun: ["full disk", "full disks"],
			text: (event) => `disk of ${event.self} is full`,
			recount: ({ subject }) => ({
				topic: "full disks",
				text: `${subject} ran out of disk space`,
				label: `${subject}: disk full`,
			}),
			mark: (name) => `${name} disk full`,
			activeLabel: ({ isDiskFull }) => (isDiskFull ? "disk full" : null),
		},
	},
	menu: {
		section: "disk",
		node: (context) =>
			context.faults.isDiskFull || countDrives(context) === 0
				? []
				: [
						{
							id: "fillDisk",
							label: "Fill disk",
							icon: "drive",
							hasSeparator: true,
							command: { nodes: context.nodes },
						},
					],
	},
};

/** Disk operations take `factor` times as long; a whole number. */
const slowDisk: CommandDescriptor<"nodes", { readonly factor: number }, "diskSlowed"> = {
	target: "nodes",
	help: "Disk operations, waiting ones too, take longer, by a whole factor up to 100000x. 1x ends this.",
	verbPhrase: (target) => `give ${target} a slow disk`,
	grammar: {
		verb: "slow",
		keyword: "disk",
		examples: ["web-3 100x"],
		parse(cursor, plan) {
			const { at } = cursor.peek();
			const { nodes, token, value } = takeTargetsAndQuantity(
				cursor,
				plan,
				tryParseFactorMilli,
				"a factor such as 100x",
			);
			requireDrives(cursor, plan, { nodes, at });
			const factor = value / 1_000;
			const rangeText = `a whole factor from 1x to ${diskFactorMax}x`;
			checkRange(cursor, token, Number.isInteger(factor) ? factor : 0, { min: 1, max: diskFactorMax, rangeText });
			return { nodes, factor };
		},
		format: ({ factor }) => `${factor}x`,
		complete: () => ["10x", "100x", "1x"],
	},
	inverse: { kind: "reset", label: "Reset disk speed", values: () => ({ factor: 1 }) },
	active: {
		nodeLabel: "slow disk",
		node({ view }) {
			const factor = view.faults?.diskFactor ?? 1;
			if (factor === 1) return [];
			const repair = { button: { label: "Reset disk speed", icon: "turtle" }, fault: { factor } } as const;
			const slower = `${formatThousands(factor)}× slower`;
			return [{ one: `has a ${slower} disk`, many: `have ${slower} disks`, repair }];
		},
	},
	describe: (subject, { factor }) => `the disk of ${subject} takes ${factor} times as long`,
	events: {
		diskSlowed: {
			role: "fault",
			order: 40,
			noun: ["disk speed change", "disk speed changes"],
			text: (event) =>
				event.number("factor") === 1
					? `disk of ${event.self} works at normal speed again`
					: `disk of ${event.self} now needs ${event.number("factor")}x the time`,
			recount({ subject, agree, number }) {
				const isRepair = number("factor") === 1;
				const change = isRepair ? "returned to normal speed" : `became ${number("factor")} times slower`;
				const label = `${subject}: disk ${isRepair ? "normal" : "slow"}`;
				return {
					topic: "disk speed changes",
					text: `the ${agree("disk", "disks")} of ${subject} ${change}`,
					label,
					isRepair,
				};
			},
			mark: (name) => `${name} disk slow`,
			repairMark: (name) => `${name} disk normal`,
			activeLabel: ({ diskFactor }) => (diskFactor === 1 ? null : `disk slow ${diskFactor}×`),
		},
	},
	menu: {
		section: "disk",
		node(context) {
			const { nodes, names, faults } = context;
			if (countDrives(context) === 0) return [];
			return [
				faults.diskFactor === 1
					? { id: "slowDisk", label: "Slow disk 100×", icon: "turtle", command: { nodes, factor: 100 } }
					: { id: "fastDisk", label: "Normal disk speed", icon: "turtle", command: { nodes, factor: 1 } },
				{ id: "slowDiskBy", label: "Slow disk by…", icon: "command", prompt: names },
			];
		},
	},
};

export const diskCommands = { wipe, failDrive, fillDisk, freeDisk, slowDisk };
