/**
 * The scenario that a lab or one of its variants runs, read from the outline. It exists while the lab is under
 * construction and does not compile. Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import { required } from "../../shared/errors.ts";
import { toClockModel, toDiskPlan } from "../../shared/lab/hardware-settings.ts";
import type { Path } from "../../shared/lab/problems.ts";
import { nodeSchema, scenarioLinesMax } from "../../shared/lab/schema.ts";
import { bootDelayUsDefault } from "../../shared/lab/topology.ts";
import type { NodePlan, Plan } from "../../shared/plan/plan.ts";
import { tryParseDurationUs } from "../../shared/units.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import type { Catalogue, Outline, OutlineEntry } from "../model.ts";
import { entryOfPath } from "../outline.ts";
import { outlinePlan } from "../outline-plan.ts";
import { asMap, isRawMap, type Located, mapsAt, type RawMap, rawAt, scenarioKeyOf, stringsAt } from "../raw-data.ts";
import { findLeaderTargets, type LeaderTarget } from "./leader-targets.ts";
import { type LineContext, type LineReading, readLine } from "./scenario-line.ts";

export interface ScenarioLine extends LineReading {
	readonly path: Path;
	readonly written: string;
	/** The line is the lab's, and the scenario is a variant's. */
	readonly isInherited: boolean;
}

export interface Scenario extends LineContext {
	/** Empty for the lab itself. */
	readonly variant: string;
	readonly graph: LabGraph;
	/** Undefined while the lab has no valid duration. */
	readonly untilUs: number | undefined;
	readonly leaderTargets: readonly LeaderTarget[];
	/** In the order of the file. */
	readonly lines: readonly ScenarioLine[];
}

/** The lines that the lab, or this variant of it, runs. */
export function scenarioLinesOf(data: PlainValue, variant: Located<RawMap> | undefined): readonly Located<string>[] {
	const own = stringsAt(data, [scenarioKeyOf(asMap(data))]);
	if (variant === undefined) return own;
	const { value, path } = variant;
	const base = value[scenarioKeyOf(value)] === undefined ? own : stringsAt(data, [...path, scenarioKeyOf(value)]);
	return [...base, ...stringsAt(data, [...path, scenarioKeyOf(value, ["addScenario", "addStory"])])];
}

function resolveWithin(value: PlainValue | undefined, graph: LabGraph): unknown {
	if (typeof value === "string") return graph.resolve(value);
	if (!isRawMap(value)) return value;
	return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, resolveWithin(item, graph)]));
}

/** The settings that decide which commands a node accepts. An invalid one has its default. */
function readHardware(entry: RawMap, graph: LabGraph): Pick<NodePlan, "clock" | "disk" | "bootDelayUs"> {
	const clock = toClockModel(nodeSchema.shape.clock.safeParse(resolveWithin(entry.clock, graph)).data);
	const drives = Number.parseInt(graph.resolve(asMap(entry.disk).drives), 10);
	return {
		clock: typeof clock === "string" ? { kind: "perfect", offsetUs: 0 } : clock,
		disk: toDiskPlan(drives >= 0 ? { drives } : undefined),
		bootDelayUs: tryParseDurationUs(graph.resolve(entry.bootDelay)) ?? bootDelayUsDefault,
	};
}

function buildPlan(outline: Outline, graph: LabGraph, catalogue: Catalogue): Plan {
	const withEntry = <Item extends { readonly path: Path }>(item: Item): Item & { readonly entry: OutlineEntry } => ({
		...item,
		entry: required(entryOfPath(outline, item.path), "the entry of a vertex or link"),
	});
	const vertices = graph.vertices.map(withEntry);
	const plan = outlinePlan({ ...outline, vertices, edges: graph.edges.map(withEntry) }, catalogue);
	const nodes = plan.nodes.map((node) => {
		const { path } = required(graph.vertex(node.name), "the vertex of a node");
		return { ...node, ...readHardware(asMap(rawAt(outline.data, path)), graph) };
	});
	return { ...plan, nodes };
}

/** @param variantId an unknown one gives the lab's own scenario */
export function readScenario(outline: Outline, catalogue: Catalogue, variantId = ""): Scenario {
	const { data } = outline;
	const variant = mapsAt(data, ["variants"]).find(({ value }) => variantId !== "" && value.id === variantId);
	const graph = readGraph(data, asMap(variant?.value.parameters));
	const context: LineContext = { plan: buildPlan(outline, graph, catalogue), resolve: graph.resolve };
	const durationUs = tryParseDurationUs(graph.resolve(asMap(data).duration));
	const lines = scenarioLinesOf(data, variant)
		.slice(0, 2 * scenarioLinesMax)
		.map(({ value, path }) => ({
			...readLine(value, context),
			path,
			written: value,
			isInherited: variant !== undefined && path[0] !== "variants",
		}));
	return {
		...context,
		variant: variant === undefined ? "" : variantId,
		graph,
		untilUs: durationUs !== undefined && durationUs > 0 ? durationUs : undefined,
		leaderTargets: findLeaderTargets({ data, graph, plan: context.plan }, catalogue),
		lines,
	};
}
