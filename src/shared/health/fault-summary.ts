/** All active faults as one clause for the status sentence: "shard B is down". Pure. */

import type { CommandKind } from "../command/command.ts";
import { nodeName } from "../command/command-targets.ts";
import { joinWithAnd } from "../command/wording.ts";
import { required } from "../errors.ts";
import { groupBy } from "../group-by.ts";
import type { QuorumNeed } from "../narration/narration.ts";
import type { Plan } from "../plan/plan.ts";
import { formatThousands } from "../units.ts";
import {
	describeLink,
	type FaultState,
	type Finding,
	findConditions,
	linkOf,
	nodeOf,
	nodesNoun,
} from "./active-faults.ts";

/** More nodes and groups are only counted. */
const namesMax = 3;
/** More kinds of faults are only counted. */
const clausesMax = 2;

type Sides = NonNullable<FaultState["partition"]>;

interface Lab {
	readonly plan: Plan;
	/** Those of the drawing. Each name is a singular: "shard B". */
	readonly groups: readonly { readonly name: string; readonly nodes: readonly number[] }[];
}

interface Predicate {
	readonly one: string;
	readonly many: string;
}

/** The same faults with their targets named, and with their targets counted. */
interface Wording {
	readonly named: string;
	readonly counted: string;
}

/** Whole groups stand for their nodes, the largest first. */
function namesOf(nodes: readonly number[], { plan, groups }: Lab): readonly string[] {
	const left = new Set(nodes);
	const names: string[] = [];
	for (const group of groups.toSorted((a, b) => b.nodes.length - a.nodes.length)) {
		if (group.nodes.length === 1 || !group.nodes.every((node) => left.has(node))) continue;
		names.push(group.name);
		for (const node of group.nodes) left.delete(node);
	}
	return [...names, ...[...left].map((node) => nodeName(node, plan))];
}

function describeNodes(nodes: readonly number[], { one, many }: Predicate, lab: Lab): Wording {
	const names = namesOf(nodes, lab);
	const named = `${joinWithAnd(names)} ${names.length === 1 ? one : many}`;
	if (names.length === 1) return { named, counted: named };
	const counted = `${formatThousands(nodes.length)} ${nodesNoun(nodes, lab.plan)} ${many}`;
	return { named: names.length <= namesMax ? named : counted, counted };
}

/** All sides but one are cut off. Not so if a node is on no side, because it reaches them all. */
export function cutOffSides(sides: Sides, lab: Lab): Sides {
	if (sides.flat().length < lab.plan.nodes.length) return [];
	return sides.toSorted((a, b) => namesOf(b, lab).length - namesOf(a, lab).length || b.length - a.length).slice(1);
}

/** "Tokyo is cut off"; null if there are no nodes, or too many to name. */
export function describeCutOff(nodes: readonly number[], lab: Lab): string | null {
	if (nodes.length === 0 || namesOf(nodes, lab).length > namesMax) return null;
	return describeNodes(nodes, { one: "is cut off", many: "are cut off" }, lab).named;
}

function describePartition(sides: Sides, lab: Lab): Wording {
	const plain = "the network is partitioned";
	const nodes = cutOffSides(sides, lab).flat();
	const named = describeCutOff(nodes, lab) ?? plain;
	return { named, counted: namesOf(nodes, lab).length === 1 ? named : plain };
}

/** A rack is down even if its spares are only off. */
function withoutOffNodes(lab: Lab, state: FaultState): Lab {
	const isOn = (node: number): boolean => state.nodes[node]?.status !== "off";
	const groups = lab.groups.map((group) => ({ ...group, nodes: group.nodes.filter(isOn) }));
	return { ...lab, groups: groups.filter(({ nodes }) => nodes.length > 0) };
}

function describeAlike(findings: readonly Finding[], state: FaultState, lab: Lab): Wording {
	const first = required(findings[0], "a fault");
	const { condition } = first;
	const nodes = findings.flatMap((finding) => nodeOf(finding) ?? []);
	if (nodes.length > 0) return describeNodes([...new Set(nodes)], condition, withoutOffNodes(lab, state));
	const address = linkOf(first);
	if (address === null) return describePartition(required(state.partition, "the partition"), lab);
	const linkCount = new Set(findings.map((finding) => linkOf(finding)?.link)).size;
	const counted = linkCount === 1 ? `a link ${condition.one}` : `${formatThousands(linkCount)} links ${condition.many}`;
	return {
		named: findings.length === 1 ? `the ${describeLink(address, lab.plan)} ${condition.one}` : counted,
		counted,
	};
}

/**
 * Leaves out the nodes that are starting again, because they have been repaired.
 * @returns clauses that each cover all faults, the most detailed first; none if there is no fault, or too many kinds
 */
export function summariseFaults(state: FaultState, lab: Lab): readonly string[] {
	const findings = findConditions(state, lab.plan).filter(({ kind }) => kind !== "restart");
	return summarise(findings, state, lab);
}

/**
 * The possessive for some nodes in the sentence after `summariseFaults`: "its" or "their" if that has no other subject.
 * @returns null if they have no short name
 */
export function possessiveOf(nodes: readonly number[], state: FaultState, lab: Lab): string | null {
	const findings = findConditions(state, lab.plan).filter(({ kind }) => kind !== "restart");
	const faulty = findings.flatMap((finding) => nodeOf(finding) ?? []);
	const isOneClause = faulty.length === findings.length && new Set(findings.map(({ kind }) => kind)).size === 1;
	const running = withoutOffNodes(lab, state);
	if (isOneClause && nodes.every((node) => faulty.includes(node))) {
		const names = namesOf(faulty, running);
		if (names.length === 1) return "its";
		if (nodes.length > 1) return "their";
	}
	const [name, ...others] = namesOf(nodes, running);
	return name === undefined || others.length > 0 ? null : `${name}'s`;
}

const unavailable: Predicate = { one: "is unavailable", many: "are unavailable" };

const stoppingKinds: readonly CommandKind[] = ["crash", "restart", "pause"];
const separatingKinds: readonly CommandKind[] = ["partition", "cut", "hold"];

/**
 * Like `summariseFaults`, for the faults that cost a service its quorum. A member that is starting again is still
 * missing, so the last clauses count it with those that are down. If "3 nodes are down" would leave out other nodes
 * that are down, the members can only be named.
 */
export function summariseQuorumFaults(
	{ members = [], isCutOff = false, lacksSpace = false }: QuorumNeed,
	state: FaultState,
	lab: Lab,
): readonly string[] {
	const conditions = findConditions(state, lab.plan);
	const findings = conditions.filter((finding) => {
		const node = nodeOf(finding);
		if (node === undefined) return isCutOff && separatingKinds.includes(finding.kind);
		return members.includes(node) && (lacksSpace ? finding.kind === "fillDisk" : stoppingKinds.includes(finding.kind));
	});
	const kinds = new Set(findings.map(({ kind }) => kind));
	const nodes = findings.flatMap((finding) => nodeOf(finding) ?? []);
	const isPart = conditions
		.flatMap((other) => (kinds.has(other.kind) ? (nodeOf(other) ?? []) : []))
		.some((other) => !nodes.includes(other) && nodesNoun([...nodes, other], lab.plan) === nodesNoun(nodes, lab.plan));
	if (isPart && namesOf(nodes, withoutOffNodes(lab, state)).length > namesMax) return [];
	const clausesOf = (some: readonly Finding[]): readonly string[] =>
		summarise(some, state, lab).slice(0, isPart ? 1 : undefined);
	if (!kinds.has("restart")) return clausesOf(findings);
	const merged = findings.map(
		(finding): Finding =>
			finding.kind === "crash" || finding.kind === "restart"
				? { ...finding, kind: "crash", condition: { ...finding.condition, ...unavailable } }
				: finding,
	);
	return [...clausesOf(findings), ...clausesOf(merged)];
}

function summarise(findings: readonly Finding[], state: FaultState, lab: Lab): readonly string[] {
	if (findings.length === 0) return [];
	const kinds = groupBy(findings, ({ kind, condition }) => `${kind} ${condition.many}`);
	if (kinds.length > clausesMax) return [];
	const wordings = kinds.map((alike) => describeAlike(alike, state, lab));
	const join = (form: keyof Wording): string => wordings.map((wording) => wording[form]).join(", and ");
	return [join("named"), join("counted")];
}
