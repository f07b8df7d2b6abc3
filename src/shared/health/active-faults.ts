/**
 * The faults that have an effect in a snapshot, each as a sentence with the command that ends it. The conditions, the
 * wording and the repairs come from the command descriptors. Pure.
 */

import type { LinkAddress } from "../command/addresses.ts";
import { type Command, type CommandKind, commandKinds, descriptors, inverseOf } from "../command/command.ts";
import { formatCommand } from "../command/command-format.ts";
import { nodeName } from "../command/command-targets.ts";
import type { FaultCondition, RepairButton } from "../command/descriptor.ts";
import { nodeSlot, settingsOf } from "../command/fault-slots.ts";
import { required } from "../errors.ts";
import type { Detour, ProjectionSnapshot } from "../events/snapshot.ts";
import { isOneComputer, nodeNounOf } from "../plan/node-noun.ts";
import type { Plan } from "../plan/plan.ts";
import { planIndexOf } from "../plan/plan-index.ts";
import { routeText } from "../projection/routes.ts";
import { formatThousands } from "../units.ts";

export interface Repair extends RepairButton {
	/** The command line. */
	readonly line: string;
}

export interface ActiveFault {
	/** Unique in a list, and the same for as long as the fault lasts. */
	readonly key: string;
	readonly kind: CommandKind;
	/** Null for a fault of the network, of a link, or of many nodes. */
	readonly node: number | null;
	/** Null for a fault of the network, of a node, or of many links. */
	readonly link: LinkAddress | null;
	/** What it has changed (fault-slots.ts). Empty if it has `members`. */
	readonly slots: readonly string[];
	/** "web-3 is down" */
	readonly text: string;
	/** "is down". With `members`, that of the first. */
	readonly predicate: string;
	/** Null if no command ends the fault; `text` then says why. */
	readonly repair: Repair | null;
	/** A sentence about the detour that messages take because of the fault; empty if there is none. */
	readonly detour: string;
	/** The single faults that this one stands for; empty if it is a single fault itself. */
	readonly members: readonly ActiveFault[];
}

export type FaultState = Pick<ProjectionSnapshot, "nodes" | "links" | "partition">;

/** A condition of one node, one link or the network. */
export interface Finding {
	readonly kind: CommandKind;
	readonly target:
		| { readonly nodes: readonly [number] }
		| { readonly node: number }
		| LinkAddress
		| { readonly [key: string]: never };
	readonly condition: FaultCondition<object>;
}

/** This many like faults become one entry. */
const foldedCountMin = 4;
const pluralsByRole = new Map([
	["server", "servers"],
	["web", "servers"],
	["client", "clients"],
	["worker", "workers"],
]);

function findOnLink(kind: CommandKind, link: number, state: FaultState, plan: Plan): readonly Finding[] {
	const view = required(state.links[link], "a link of the snapshot");
	const find = (direction: "forward" | "backward"): readonly FaultCondition<object>[] =>
		descriptors[kind].active?.link?.({ plan, link, direction, view }) ?? [];
	const forward = find("forward");
	const backward = find("backward");
	const isIn = (conditions: readonly FaultCondition<object>[], { one }: FaultCondition<object>): boolean =>
		conditions.some((other) => other.one === one);
	const toFinding = (direction: LinkAddress["direction"], condition: FaultCondition<object>): Finding => ({
		kind,
		target: { link, direction },
		condition,
	});
	return [
		...forward.map((condition) => toFinding(isIn(backward, condition) ? "both" : "forward", condition)),
		...backward.filter((condition) => !isIn(forward, condition)).map((condition) => toFinding("backward", condition)),
	];
}

function findAll(kind: CommandKind, state: FaultState, plan: Plan): readonly Finding[] {
	const { network, node: findOnNode, link, isListedWhileDown = false } = descriptors[kind].active ?? {};
	const findings: Finding[] = [];
	for (const condition of network?.({ plan, partition: state.partition }) ?? [])
		findings.push({ kind, target: {}, condition });
	if (findOnNode !== undefined)
		for (const [node, view] of state.nodes.entries()) {
			if (view.status === "down" && !isListedWhileDown) continue;
			for (const condition of findOnNode({ plan, node, view }))
				findings.push({ kind, target: descriptors[kind].target === "node" ? { node } : { nodes: [node] }, condition });
		}
	if (link !== undefined)
		for (const index of state.links.keys()) findings.push(...findOnLink(kind, index, state, plan));
	return findings;
}

/** In the order of the command registry. */
export function findConditions(state: FaultState, plan: Plan): readonly Finding[] {
	return commandKinds.flatMap((kind) => findAll(kind, state, plan));
}

function repairCommandOf({ kind, target, condition: { repair } }: Finding, plan: Plan): Command | null {
	if (repair === null) return null;
	if ("ending" in repair) return { kind, ...target, ...repair.ending } as Command;
	return required(inverseOf({ kind, ...target, ...repair.fault } as Command, plan), `the inverse of ${kind}`);
}

export function nodeOf({ target }: Finding): number | undefined {
	if ("node" in target) return target.node;
	return "nodes" in target ? target.nodes?.[0] : undefined;
}

export const linkOf = ({ target }: Finding): LinkAddress | null => ("link" in target ? (target as LinkAddress) : null);

function slotsOf(finding: Finding): readonly string[] {
	const { kind, target, condition } = finding;
	const node = nodeOf(finding);
	if (node !== undefined) return [nodeSlot(kind, node)];
	const { repair } = condition;
	const values = repair === null ? {} : "ending" in repair ? repair.ending : repair.fault;
	return settingsOf({ kind, ...target, ...values } as Command).map(({ slot }) => slot);
}

function describeSubject(finding: Finding, plan: Plan): string {
	const node = nodeOf(finding);
	if (node !== undefined) return nodeName(node, plan);
	const address = linkOf(finding);
	return address === null ? "The network" : `The ${describeLink(address, plan)}`;
}

/** "link between a and b" */
export function describeLink(address: LinkAddress, plan: Plan): string {
	const { a, b } = required(plan.links[address.link], "the link of a fault");
	const ends = address.direction === "backward" ? [b, a] : [a, b];
	const [from, to] = ends.map((vertex) => planIndexOf(plan).vertexNames[vertex]);
	return address.direction === "both" ? `link between ${from} and ${to}` : `link from ${from} to ${to}`;
}

function describeDetour(finding: Finding, state: FaultState, plan: Plan): string {
	const address = linkOf(finding);
	if (finding.kind !== "cut" || address === null) return "";
	const isAffected = ({ direction }: Detour): boolean =>
		address.direction === "both" || address.direction === direction;
	const detour = state.links[address.link]?.detours?.find(isAffected);
	if (detour === undefined) return "";
	const route = routeText(plan, detour.route);
	return `Messages take a detour${detour.pairCount > 1 ? ", such as" : ":"} ${route}`;
}

function toSingleFault(finding: Finding, state: FaultState, plan: Plan): ActiveFault {
	const { kind, condition } = finding;
	const text = `${describeSubject(finding, plan)} ${condition.one}`;
	const command = repairCommandOf(finding, plan);
	const repair =
		command === null || condition.repair === null
			? null
			: { ...condition.repair.button, line: formatCommand(command, plan) };
	const target = { node: nodeOf(finding) ?? null, link: linkOf(finding), slots: slotsOf(finding) };
	const detour = describeDetour(finding, state, plan);
	return { key: text, kind, ...target, text, predicate: condition.one, repair, detour, members: [] };
}

/** One command for all of the findings. No command takes a list of links, so these heal the whole network. */
function repairOfAll(findings: readonly Finding[], plan: Plan): Repair | null {
	const first = required(findings[0], "a folded fault");
	const command = repairCommandOf(first, plan);
	if (command === null || first.condition.repair === null) return null;
	if (!("nodes" in command))
		return { label: "Heal network", icon: "heal", line: formatCommand({ kind: "healAll" }, plan) };
	const { icon } = first.condition.repair.button;
	const nodes = findings.flatMap((finding) => nodeOf(finding) ?? []);
	const label = descriptors[first.kind].active?.repairAllLabel ?? "Reset all";
	return { label, icon, line: formatCommand({ ...command, nodes }, plan) };
}

function pluralNoun(findings: readonly Finding[], plan: Plan): string {
	if (findings.some((finding) => linkOf(finding) !== null)) return "links";
	const nodes = findings.flatMap((finding) => nodeOf(finding) ?? []);
	return nodesNoun(nodes, plan);
}

/** The plural for several nodes: "servers". */
export function nodesNoun(nodes: readonly number[], plan: Plan): string {
	if (isOneComputer(plan)) return nodeNounOf(plan).many;
	const roles = nodes.map((node) => plan.nodes[node]?.role ?? "");
	const [plural, ...others] = new Set(roles.map((role) => pluralsByRole.get(role)));
	return plural === undefined || others.length > 0 ? "nodes" : plural;
}

function fold(key: string, findings: readonly Finding[], state: FaultState, plan: Plan): readonly ActiveFault[] {
	const members = findings.map((finding) => toSingleFault(finding, state, plan));
	if (members.length < foldedCountMin) return members;
	const { kind, condition } = required(findings[0], "a folded fault");
	// The two directions of a link can have different values.
	const count = new Set(findings.map((finding) => nodeOf(finding) ?? linkOf(finding)?.link)).size;
	const text = `${formatThousands(count)} ${pluralNoun(findings, plan)} ${condition.many}`;
	const detourCount = members.filter((member) => member.detour !== "").length;
	const detour = detourCount === 0 ? "" : `Messages take a detour round ${formatThousands(detourCount)} of them`;
	const repair = repairOfAll(findings, plan);
	return [{ key, kind, node: null, link: null, slots: [], text, predicate: condition.one, repair, detour, members }];
}

/** Faults are alike if they read the same and one command ends them all. */
function likenessOf(finding: Finding, plan: Plan): string {
	const repair = nodeOf(finding) === undefined ? null : repairCommandOf(finding, plan);
	return JSON.stringify([finding.kind, finding.condition.many, { ...repair, nodes: null }]);
}

/** @returns the faults in the order of the command registry, those that a command ends first */
export function listActiveFaults(state: FaultState, plan: Plan): readonly ActiveFault[] {
	const groups = new Map<string, Finding[]>();
	for (const finding of findConditions(state, plan)) {
		const likeness = likenessOf(finding, plan);
		const group = groups.get(likeness) ?? [];
		group.push(finding);
		groups.set(likeness, group);
	}
	const faults = [...groups].flatMap(([key, findings]) => fold(key, findings, state, plan));
	return [...faults.filter(({ repair }) => repair !== null), ...faults.filter(({ repair }) => repair === null)];
}
