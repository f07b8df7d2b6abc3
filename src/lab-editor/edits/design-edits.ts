/**
 * Edits a design within the rules of its task. Parts and links come from the task, and none of the editor's recipes or
 * wiring applies. Pure.
 */
import type { Machine } from "../../shared/design/machines.ts";
import { allowedLink, reviewDesign } from "../../shared/design/review.ts";
import { type DesignTask, isGiven, isOpenSetting, partTemplate } from "../../shared/design/task.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { serviceNodeOf } from "../advice/next-steps.ts";
import { findPathNeeds } from "../advice/path-needs.ts";
import { readGraph } from "../lab-graph.ts";
import type { Catalogue, EditResult, LabEdit, Outline, OutlineVertex } from "../model.ts";
import { asMap, asText, mapsAt } from "../raw-data.ts";
import { applyEdit, performEdit } from "./apply-edit.ts";
import type { Draft } from "./draft.ts";
import { assignRegion } from "./member-edits.ts";
import { removeValue, removeVertex, roundPoint } from "./node-edits.ts";
import { refuse, refuseMissing } from "./refusal.ts";

export interface DesignContext {
	readonly task: DesignTask;
	readonly catalogue: Catalogue;
}

type Machines = readonly Machine[];

const machinesOf = ({ text }: Draft, { task, catalogue }: DesignContext): Machines =>
	reviewDesign(task, text, catalogue).machines;

function copyOpenSettings(draft: Draft, task: DesignTask, { from, to }: Record<"from" | "to", Path>): void {
	for (const { value: target, path } of mapsAt(draft.data, [...to, "services"])) {
		const service = asText(target.service);
		const source = mapsAt(draft.data, [...from, "services"]).find(({ value }) => value.service === service);
		const config = asMap(source?.value.config);
		for (const key of Object.keys({ ...asMap(target.config), ...config })) {
			if (!isOpenSetting(task, { service, key })) continue;
			const value = config[key];
			if (value === undefined) draft.remove([...path, "config", key]);
			else draft.set([...path, "config", key], value);
		}
	}
}

/** By default that of the last machine: spreading them over the regions would solve the task for the student. */
export function regionOfNewMachine(
	{ rules }: DesignTask,
	machines: Machines,
	wanted: string | undefined,
): string | undefined {
	const { regions = [] } = rules;
	return [wanted, machines.at(-1)?.region, ...regions].find((name) => name && regions.includes(name));
}

/** A new machine has the settings of the last one of its kind. */
function addMachine(draft: Draft, edit: Extract<LabEdit, { kind: "addReadyPart" }>, context: DesignContext): Path {
	const { task } = context;
	const { graph } = draft;
	if (!task.rules.parts.some(({ id }) => id === edit.part)) refuse("fixed", "This task does not offer that part.");
	const machines = machinesOf(draft, context);
	const siblings = machines.filter(({ part }) => part?.id === edit.part);
	let number = 1;
	while (graph.vertex(`${edit.part}-${number}`) !== undefined) number++;
	const region = regionOfNewMachine(task, machines, edit.region);
	// Without a position, the plan finds a free place within the region.
	const position = region === edit.region ? edit.position : undefined;
	const node = {
		name: `${edit.part}-${number}`,
		...(region !== undefined && { region }),
		...(position !== undefined && { position: roundPoint(position) }),
		...partTemplate(task, edit.part),
	};
	// Services pair nodes by their order in the file, such as the nth BMC with the nth server.
	const next = siblings.find(({ name }) => Number(name.split("-").at(-1)) > number);
	const path = draft.insert(["nodes"], node, next && Number(graph.vertex(next.name)?.path[1]));
	const sibling = siblings.at(-1);
	const siblingPath = sibling && draft.graph.vertex(sibling.name)?.path;
	if (siblingPath !== undefined) copyOpenSettings(draft, task, { from: siblingPath, to: path });
	return path;
}

function addLink(draft: Draft, between: readonly [string, string], context: DesignContext): Path {
	if (!context.task.rules.links?.length) refuse("fixed", "In this task, the machines need no links of their own.");
	const ends = between.join(" and ");
	if (draft.graph.edge(...between) !== undefined) refuse("exists", `${ends} already have a link.`);
	const settings =
		allowedLink(context.task, machinesOf(draft, context), between) ??
		refuse("fixed", `This task allows no link between ${ends}.`);
	return draft.insert(["links"], { between, ...settings });
}

function performDesignEdit(draft: Draft, edit: LabEdit, context: DesignContext): Path | undefined {
	const { task, catalogue } = context;
	switch (edit.kind) {
		case "addReadyPart":
			return addMachine(draft, edit, context);
		case "connect":
			return addLink(draft, edit.between, context);
		case "setRegion": {
			const given = edit.names.find((name) => isGiven(task, name));
			if (given !== undefined) refuse("fixed", `${given} is given, so you cannot change its region.`);
			// A machine that is dragged out of the only region enlarges its frame.
			if (edit.region === undefined && task.rules.regions?.length === 1) return undefined;
			const moved = edit.names.map((name) => draft.graph.vertex(name) ?? refuseMissing());
			assignRegion(draft, moved, edit.region);
			return undefined;
		}
		case "remove":
			removeValue(draft, edit.path, catalogue);
			return undefined;
		case "removeVertex":
			removeVertex(draft, edit.name, catalogue);
			return undefined;
		default:
			return performEdit(draft, edit, catalogue);
	}
}

/**
 * Like `applyEdit`, where `addReadyPart` names a part of the task. Refuses edits that change something fixed. Problems
 * that the text has already do not block other edits.
 */
export function applyDesignEdits(text: string, edits: readonly LabEdit[], context: DesignContext): EditResult {
	const { task, catalogue } = context;
	const result = applyEdit(text, edits, catalogue, (draft, edit) => performDesignEdit(draft, edit, context));
	if (!result.isApplied) return result;
	const before = reviewDesign(task, text, catalogue).problems;
	const after = reviewDesign(task, result.text, catalogue).problems;
	const added = after.find(({ message }) => !before.some((known) => known.message === message));
	if (added === undefined || after.length <= before.length) return result;
	return { isApplied: false, code: "fixed", message: added.message };
}

export interface ReviewedDesign {
	readonly task: DesignTask;
	readonly outline: Outline;
	readonly machines: Machines;
}

/** The machines of the same part, or the given nodes with the same services. Includes the node itself. */
export function nodesOfKind(
	{ task, outline, machines }: ReviewedDesign,
	node: OutlineVertex,
): readonly OutlineVertex[] {
	const kindOf = ({ name, entry }: OutlineVertex): string =>
		JSON.stringify([
			isGiven(task, name),
			machines.find((machine) => machine.name === name)?.part?.id,
			entry.services.map(({ service }) => service),
		]);
	return outline.vertices.filter((other) => other.kind === "node" && kindOf(other) === kindOf(node));
}

/** Repeats the change of a service's setting on all nodes of that kind. Other edits stay as they are. */
export function forAllOfKind(design: ReviewedDesign, edit: LabEdit): readonly LabEdit[] {
	if (!("path" in edit) || !edit.path.includes("config")) return [edit];
	const [, index, ...setting] = edit.path;
	const node = design.outline.vertices.find(({ kind, entry }) => kind === "node" && entry.path[1] === index);
	if (node === undefined) return [edit];
	const entries = new Set(nodesOfKind(design, node).map(({ entry }) => entry));
	return [...entries].map(({ path }) => ({ ...edit, path: [...path, ...setting] }));
}

/** The nodes and switches to which the task allows a link that does not exist yet. */
export function linkableTo({ task, outline, machines }: ReviewedDesign, node: string): readonly string[] {
	const linked = outline.edges.flatMap(({ between }) => (between.includes(node) ? between : []));
	return outline.vertices
		.map(({ name }) => name)
		.filter((name) => name !== node && !linked.includes(name))
		.filter((name) => allowedLink(task, machines, [node, name]) !== undefined);
}

/** For an unconnected node: the allowed links that services need, or all allowed ones if they need none yet. */
export function proposeLinks(design: ReviewedDesign, node: string, catalogue: Catalogue): readonly string[] {
	const graph = readGraph(design.outline.data);
	const nodes = graph.vertices
		.filter(({ kind }) => kind === "node")
		.map((vertex) => serviceNodeOf(design.outline, graph, vertex));
	const partners = findPathNeeds(nodes, catalogue).flatMap(({ node: sender, receivers }) => {
		if (sender === node) return receivers;
		return receivers.includes(node) ? [sender] : [];
	});
	const allowed = linkableTo(design, node);
	const needed = allowed.filter((name) => partners.includes(name));
	return needed.length > 0 ? needed : allowed;
}
