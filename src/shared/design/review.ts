/**
 * Finds what a design has changed although its task fixes it. It compares meanings, so groups, order and spelling are
 * the student's choice. The compiler reports all other mistakes. Pure.
 */
import { joinWithAnd } from "../command/wording.ts";
import { asMap, type PlainMap, type PlainValue } from "../encoding/plain-value.ts";
import { required } from "../errors.ts";
import { designLimits } from "../lab/design-section.ts";
import { toLinkModel } from "../lab/hardware-settings.ts";
import type { LabProblem, Path } from "../lab/problems.ts";
import type { LabSections } from "../lab/sections.ts";
import { valueAt } from "../lab/shape.ts";
import type { Topology } from "../lab/topology.ts";
import type { LinkModel } from "../plan/plan.ts";
import { globMatches } from "../plan/plan-index.ts";
import { pluralise } from "../plural.ts";
import { withoutFiles } from "../program/attached-files.ts";
import {
	type ConfigurableService,
	compareNode,
	isSameData,
	listMachines,
	type Machine,
	type ReviewContext,
	totalCost,
	type Violation,
} from "./machines.ts";
import { type Cluster, type DesignTask, designFileName, isGiven, readCluster } from "./task.ts";

export interface DesignReview {
	readonly machines: readonly Machine[];
	readonly cost: number;
	/** With any of these, the design is refused. Exceeding the budget is none. */
	readonly problems: readonly LabProblem[];
}

type Ends = readonly [string, string];

/** A design may leave these sections out. */
const fixedSections: readonly (readonly [key: string, noun: string, read: (lab: LabSections) => unknown])[] = [
	["duration", "length of a run", ({ head }) => head.duration],
	["exploreRaces", "order of events", ({ head }) => head.exploreRaces === true],
	["checks", "checks", ({ checks }) => checks.entries.map(({ value }) => [value.id, value.expression])],
	["scenario", "scenario", ({ story }) => story.map(({ value }) => value)],
	["story", "scenario", ({ story }) => story.map(({ value }) => value)],
	["design", "parts, the budget and the faults", ({ design }) => design],
	["search", "faults", ({ search }) => search],
	["freePlay", "settings of free play", ({ freePlay }) => freePlay],
	["variants", "variants", ({ variants }) => variants.entries],
];

function* reviewSections({ data, sections }: Cluster, task: DesignTask): Iterable<Violation> {
	for (const [key, noun, read] of fixedSections) {
		if (data[key] === undefined || isSameData(read(sections), read(task.sections))) continue;
		const advice = key === "duration" ? `It must stay ${task.data.duration}.` : `Undo the change, or delete “${key}”.`;
		yield { path: [key], message: `The task fixes the ${noun}. ${advice}` };
	}
}

/** Something that must be the same in the task and in the design. */
interface FixedItem {
	/** Unique, such as `the region texas`. */
	readonly label: string;
	readonly path: Path;
	readonly content: unknown;
}

interface Link {
	/** In alphabetical order. */
	readonly ends: Ends;
	/** From the first end, and back. */
	readonly models: readonly LinkModel[];
	readonly path: Path;
}

const verticesOf = ({ nodes, switches }: Topology): readonly { readonly name: string; readonly region: number }[] => [
	...nodes.map(({ plan }) => plan),
	...switches,
];

function listLinks(topology: Topology): readonly Link[] {
	const vertices = verticesOf(topology);
	return topology.links.map(({ a, b, forward, backward }, index) => {
		const first = required(vertices[a], "the end of a link").name;
		const second = required(vertices[b], "the end of a link").name;
		const path = required(topology.linkPaths[index], "the entry of a link");
		return first < second
			? { ends: [first, second], models: [forward, backward], path }
			: { ends: [second, first], models: [backward, forward], path };
	});
}

function listFixedItems({ sections, topology }: Cluster, task: DesignTask): readonly FixedItem[] {
	const given = topology.nodes.filter(({ plan }) => isGiven(task, plan.name));
	const fixedNames = new Set([...given.map(({ plan }) => plan), ...topology.switches].map(({ name }) => name));
	const placesOf = (noun: string, { entries }: LabSections["regions" | "switches"]): FixedItem[] =>
		entries.map(({ value: { position: _, ...content }, path }) => ({
			label: `${noun} ${content.name}`,
			path,
			content,
		}));
	return [
		...given.map(({ plan, entry }) => ({
			label: `the node ${plan.name}`,
			path: entry.path,
			content: topology.regions[plan.region],
		})),
		...placesOf("the region", sections.regions),
		...placesOf("the switch", sections.switches),
		...listLinks(topology)
			.filter(({ ends }) => ends.every((end) => fixedNames.has(end)))
			.map(({ ends, models, path }) => ({ label: `the link between ${ends.join(" and ")}`, path, content: models })),
	];
}

function* reviewFixedItems(design: Cluster, context: ReviewContext): Iterable<Violation> {
	const { task } = context;
	const unseen = new Map(listFixedItems(task, task).map((item) => [item.label, item]));
	for (const { label, path, content } of listFixedItems(design, task)) {
		const expected = unseen.get(label);
		unseen.delete(label);
		if (expected === undefined) yield { path, message: `The task does not let you add ${label}.` };
		else if (!isSameData(content, expected.content))
			yield { path, message: `The task fixes ${label}, so you cannot change it.` };
	}
	const [missing] = unseen.values();
	if (missing !== undefined)
		yield { path: missing.path.slice(0, 1), message: `The task fixes ${missing.label}, so it must stay.` };
	for (const node of design.topology.nodes) {
		const original = task.topology.nodes.find(({ plan }) => plan.name === node.plan.name);
		if (original !== undefined && isGiven(task, node.plan.name))
			yield* compareNode(node, original.entry.value, context);
	}
}

function* reviewMachines(machines: readonly Machine[], { data }: Cluster, task: DesignTask): Iterable<Violation> {
	const { regions = [], parts } = task.rules;
	const choice = `in ${regions.length === 1 ? "the region" : "one of the regions"} ${joinWithAnd(regions)}`;
	const place = regions.length === 0 ? "outside the regions" : choice;
	for (const { name, region, path, violations } of machines) {
		yield* violations;
		const isPlaced = region === undefined ? regions.length === 0 : regions.includes(region);
		if (!isPlaced) yield { path: [...path, "region"], message: `${name} must be ${place}.` };
		if (valueAt(data, [...path, "latency"]) !== undefined)
			yield { path: [...path, "latency"], message: `The task fixes the latency between ${name} and its region.` };
	}
	for (const { id, title, max = designLimits.machines } of parts) {
		const surplus = machines.filter(({ part }) => part?.id === id)[max];
		const message = `The task allows at most ${pluralise(max, "machine")} of the kind “${title}”.`;
		if (surplus !== undefined) yield { path: surplus.path, message };
	}
}

/** @returns the index of the first of the task's rules that allows this link, or -1 */
function findLinkRule({ rules, topology }: DesignTask, machines: readonly Machine[], ends: Ends): number {
	const machineOf = (name: string): Machine | undefined => machines.find((machine) => machine.name === name);
	const fixedRegionOf = (name: string): string | undefined =>
		topology.regions[verticesOf(topology).find((vertex) => vertex.name === name)?.region ?? -1];
	const regions = new Set(ends.flatMap((name) => (machineOf(name) ?? { region: fixedRegionOf(name) }).region ?? []));
	// A direct link would bypass the latency between the regions.
	if (regions.size > 1 || ends.every((name) => machineOf(name) === undefined)) return -1;
	const matches = (targets: string | readonly string[], name: string): boolean => {
		const machine = machineOf(name);
		return [targets]
			.flat()
			.some((target) => (machine ? target === "machine" || target === machine.part?.id : globMatches(target, name)));
	};
	const [a, b] = ends;
	return (rules.links ?? []).findIndex(
		({ between: [first, second] }) =>
			(matches(first, a) && matches(second, b)) || (matches(first, b) && matches(second, a)),
	);
}

/** The values that a new link must have, as the task writes them. Undefined if the task does not allow the link. */
export function allowedLink(task: DesignTask, machines: readonly Machine[], ends: Ends): PlainMap | undefined {
	const rule = valueAt(task.data, ["design", "links", findLinkRule(task, machines, ends)]) as PlainValue | undefined;
	if (rule === undefined) return undefined;
	const { between: _, ...values } = asMap(rule);
	return values;
}

function* reviewLinks(machines: readonly Machine[], { topology }: Cluster, task: DesignTask): Iterable<Violation> {
	for (const { ends, models, path } of listLinks(topology)) {
		const linked = machines.filter(({ name }) => ends.includes(name));
		if (path[0] !== "links" || linked.length === 0 || linked.some(({ part }) => part === undefined)) continue;
		const rule = task.rules.links?.[findLinkRule(task, machines, ends)];
		const label = `link between ${ends.join(" and ")}`;
		if (rule === undefined) yield { path, message: `The task does not allow a ${label}.` };
		else if (models.some((model) => !isSameData(model, toLinkModel(rule)))) {
			const values = Object.entries(allowedLink(task, machines, ends) ?? {}).map(
				([key, value]) => `${key}: ${typeof value === "string" ? value : JSON.stringify(value)}`,
			);
			yield { path, message: `The task fixes the values of the ${label}. It must have only ${values.join(", ")}.` };
		}
	}
}

function findViolations(machines: readonly Machine[], design: Cluster, context: ReviewContext): readonly Violation[] {
	const surplus = machines[designLimits.machines];
	if (surplus !== undefined)
		return [{ path: surplus.path, message: `A design can have at most ${designLimits.machines} machines.` }];
	return [
		...reviewSections(design, context.task),
		...reviewFixedItems(design, context),
		...reviewMachines(machines, design, context.task),
		...reviewLinks(machines, design, context.task),
	];
}

/** Also works while the design does not compile. Only a design that compiles is proved valid by its review. */
export function reviewDesign(
	task: DesignTask,
	designText: string,
	services: Iterable<ConfigurableService>,
): DesignReview {
	const context = { task, services: [...services] };
	const design = readCluster(withoutFiles(designText), designFileName);
	const machines = listMachines(design.topology, context);
	const problems = design.source.problems.createEmpty();
	// An entry with a typing mistake would seem to be removed.
	const violations = design.isWellFormed ? findViolations(machines, design, context) : [];
	for (const { path, message } of violations) {
		const range = design.source.locate(path);
		problems.add(range.offset, message, range);
	}
	return { machines, cost: totalCost(machines), problems: problems.list() };
}
