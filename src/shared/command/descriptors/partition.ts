/** Commands that split the network and join it again. Pure. */
import type { Plan } from "../../plan/plan.ts";
import { pluraliseUngrouped } from "../../plural.ts";
import type { Cursor } from "../../text/scanner.ts";
import type { Target } from "../addresses.ts";
import { nodeName, takeTargets, verticesOf } from "../command-targets.ts";
import {
	type CommandDescriptor,
	type NoArguments,
	noArguments,
	type ResolvedTargets,
	type TypedTargets,
} from "../descriptor.ts";
import { joinWithAnd } from "../wording.ts";

const namedGroupsMax = 3;
const partlyHealed = "partition partly healed";

const healGrammar = { verb: "heal", ...noArguments, examples: [""], parse: () => ({}) } as const;

/** Ends the partition and leaves the links as they are. */
const healPartition: CommandDescriptor<"none", NoArguments, "partitionHealed"> = {
	target: "none",
	help: "Ends the partition.",
	grammar: { ...healGrammar, keyword: "partition" },
	inverse: null,
	describe: () => "the partition is healed",
	events: {
		partitionHealed: {
			role: "repair",
			text: () => "partition healed",
			recount: () => ({ topic: "healed partitions", text: "the partition was healed", label: "partition healed" }),
			mark: () => "partition healed",
		},
	},
	menu: {
		section: "partition",
		link: ({ view }) =>
			view.underPartition === undefined
				? []
				: [{ id: "healPartition", label: "Heal partition", icon: "heal", command: {} }],
	},
};

/** Ends the partition and heals every link. */
const healAll: CommandDescriptor<"none", NoArguments, "networkHealed"> = {
	target: "none",
	help: "Ends the partition, and heals all links.",
	grammar: { ...healGrammar, keyword: "all" },
	inverse: null,
	describe: () => "the network is healed",
	events: {
		networkHealed: {
			role: "repair",
			text: () => "network healed",
			recount: () => ({
				topic: "repairs of the whole network",
				text: "the whole network was healed",
				label: "network healed",
			}),
			mark: () => "network healed",
		},
	},
	menu: { section: "network", group: () => [{ id: "healAll", label: "Heal network", icon: "heal", command: {} }] },
};

/** In a partition, this pattern stands for the nodes that no other group names. */
export const restPattern = "*";

export const isRest = ({ pattern, standing }: Target): boolean => pattern === restPattern && standing === null;

function takeGroups(cursor: Cursor, plan: Plan): TypedTargets["groups"] {
	const groups: (readonly Target[])[] = [];
	const groupedNodes = new Set<number>();
	while (groups.length === 0 || (cursor.peek().kind !== "end" && cursor.peek().text !== "for")) {
		const openBrace = cursor.peek();
		if (cursor.take("open") === undefined) cursor.fail(openBrace, "{ and the nodes of a group");
		const nodes = takeTargets(cursor, plan);
		if (cursor.take("close") === undefined) cursor.fail(cursor.peek(), "another node or }");
		if (nodes.some(isRest) && groups.flat().some(isRest))
			cursor.failAt(openBrace.at, `only one group can have ${restPattern}, which stands for all other nodes`);
		for (const node of verticesOf(nodes.filter((target) => target.standing === null && !isRest(target)))) {
			if (groupedNodes.has(node)) cursor.failAt(openBrace.at, `${plan.nodes[node]?.name} is in two groups`);
			groupedNodes.add(node);
		}
		groups.push(nodes);
	}
	const vertices = [...plan.nodes.keys()].filter((node) => !groupedNodes.has(node));
	const narrowed = groups.map((group) => group.map((target) => (isRest(target) ? { ...target, vertices } : target)));
	if (groups.length < 2) cursor.fail(cursor.peek(), "a second group in braces, such as {*} for all other nodes");
	if (narrowed.filter((group) => verticesOf(group).length > 0).length < 2)
		cursor.failAt(cursor.peek().at, "no node is left for the other group");
	return { groups: narrowed };
}

/** The groups that separate these nodes from the rest; null if either side is empty. */
function separateFromRest(plan: Plan, nodes: Iterable<number>): ResolvedTargets["groups"] | null {
	const selected = new Set(nodes);
	const inside = [...plan.nodes.keys()].filter((node) => selected.has(node));
	const outside = [...plan.nodes.keys()].filter((node) => !selected.has(node));
	return inside.length === 0 || outside.length === 0 ? null : { groups: [inside, outside] };
}

/** A larger group is counted instead of named. */
const namedNodesMax = 3;

export function describeGroups(groups: readonly (readonly number[])[], plan: Plan): string {
	const [smaller, larger] = groups.toSorted((a, b) => a.length - b.length);
	if (groups.length > 2 || smaller === undefined || larger === undefined)
		return `${groups.length} groups cannot reach each other`;
	const describe = (nodes: readonly number[], noun: string): string =>
		nodes.length > namedNodesMax
			? pluraliseUngrouped(nodes.length, noun)
			: joinWithAnd(nodes.map((node) => nodeName(node, plan)));
	return `${describe(smaller, "node")} cannot reach ${describe(larger, "other node")}`;
}

/** Nodes in different groups cannot reach each other; ungrouped nodes reach all nodes. */
const partition: CommandDescriptor<"groups", NoArguments, "networkPartitioned"> = {
	target: "groups",
	help: "The groups cannot reach each other; nodes in no group reach all. Replaces an earlier partition.",
	verbPhrase: (target) => `cut ${target} off from the others`,
	grammar: { verb: "partition", ...noArguments, examples: ["{a b} {c d e}"], parse: takeGroups },
	inverse: { kind: "repair", command: healPartition },
	active: {
		network({ plan, partition: groups }) {
			if (groups === null) return [];
			const text = `is partitioned: ${describeGroups(groups, plan)}`;
			return [{ one: text, many: text, repair: { button: { label: "Heal", icon: "heal" }, fault: {} } }];
		},
	},
	describe: (groups) => `a partition separates ${groups}`,
	events: {
		networkPartitioned: {
			role: "fault",
			order: 120,
			noun: ["partition", "partitions"],
			text: (event) => `network partitioned: ${event.groups()}`,
			recount({ body, nodeCount, nodeList, isUndoing }) {
				const groups = (Array.isArray(body) ? body : []).filter((group) => Array.isArray(group));
				const [first = "nodes", ...others] = groups.slice(0, namedGroupsMax).map(nodeList);
				const text =
					groups.length > namedGroupsMax
						? `a partition split the network into ${groups.length} groups`
						: `a partition separated ${first} from ${others.join(", and both from ")}`;
				const [smallest = []] = groups.toSorted((a, b) => a.length - b.length);
				// A node that is on no side still reaches both.
				const isCutOff = groups.length === 2 && groups.flat().length >= nodeCount;
				const title = isCutOff ? `a partition cut off ${nodeList(smallest)}` : text;
				if (isUndoing)
					return { topic: "healed partitions", text: "the partition was partly healed", title, label: partlyHealed };
				return { topic: "partitions", text, title, label: "partition" };
			},
			mark: () => "partition",
			repairMark: () => partlyHealed,
		},
	},
	menu: {
		section: "network",
		node({ plan, nodes }) {
			const command = separateFromRest(plan, nodes);
			return command === null ? [] : [{ id: "isolate", label: "Isolate node", icon: "isolate", command }];
		},
		group({ plan, nodes }) {
			const command = separateFromRest(plan, nodes);
			return command === null ? [] : [{ id: "partition", label: "Partition from the rest", icon: "isolate", command }];
		},
	},
};

export const partitionCommands = { partition, healPartition, healAll };
