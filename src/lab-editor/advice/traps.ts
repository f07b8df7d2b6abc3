/** Finds valid settings that rarely do what their author expects. Pure. */
import { selectNodes } from "../../shared/check/check-nodes.ts";
import { parseScheduled } from "../../shared/command/command-grammar.ts";
import { isHiddenFault, parseHiddenFault } from "../../shared/command/hidden-fault.ts";
import { standingBefore } from "../../shared/command/written-line.ts";
import { lateCommandWarnings } from "../../shared/lab/compile.ts";
import { referencePattern } from "../../shared/lab/parameters.ts";
import type { ProblemContent } from "../../shared/lab/problem-cause.ts";
import type { Path } from "../../shared/lab/problems.ts";
import type { ServiceInfo } from "../../shared/lab/services.ts";
import type { JitterModel, Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import { formatDurationText } from "../../shared/time-text.ts";
import { canLead, clustersOf } from "../clusters.ts";
import { findReferences } from "../edits/references.ts";
import { type LabGraph, readGraph } from "../lab-graph.ts";
import type { Outline } from "../model.ts";
import { asText, type Located, mapsAt, type RawMap, rawAt } from "../raw-data.ts";
import { scenarioLinesOf } from "../scenario/scenario.ts";
import { type LineReading, readLine } from "../scenario/scenario-line.ts";

export interface TrapContext {
	readonly outline: Outline;
	readonly plan: Plan;
	/** The variant from which the plan was compiled. */
	readonly variant: Located<RawMap> | undefined;
	readonly services: readonly ServiceInfo[];
}

export interface Trap extends ProblemContent {
	readonly path: Path;
}

/** The lines that the plan runs, as they are written and as the time track reads them. */
export function readLines({ outline, plan, variant }: TrapContext): readonly (Located<string> & LineReading)[] {
	const { resolve } = readGraph(outline.data, plan.parameters);
	return scenarioLinesOf(outline.data, variant).map((line) => ({
		...line,
		...readLine(line.value, { plan, resolve }),
	}));
}

export function findLateCommands(context: TrapContext): readonly Trap[] {
	const { plan } = context;
	if (lateCommandWarnings(plan).length === 0) return [];
	return scenarioLinesOf(context.outline.data, context.variant).flatMap(({ value, path }) => {
		const line = value.replace(referencePattern, (_, name: string) => asText(plan.parameters[name]));
		try {
			const parsed = isHiddenFault(line)
				? { story: [], hiddenFaults: [parseHiddenFault(line, plan)] }
				: { story: [parseScheduled(line, plan)], hiddenFaults: [] };
			return lateCommandWarnings({ ...plan, ...parsed }).map((text) => ({
				path,
				message: `${text}; use an earlier time or a longer duration`,
				cause: { code: "command-late" },
			}));
		} catch (error) {
			// The compiler accepted the line only after repairing it.
			if (error instanceof GrammarError) return [];
			throw error;
		}
	});
}

/** Smaller jitter shifts durations by less than the usual timeouts and checks notice. */
const largeJitterUs = 100_000;

/** Roughly the difference between a short and a long delay. */
function spreadUs(jitter: JitterModel): number {
	switch (jitter.kind) {
		case "constant":
			return 0;
		case "uniform":
			return jitter.maxUs;
		case "exponential":
			return 3 * jitter.meanUs;
		case "normal":
			return 4 * jitter.deviationUs;
		case "lognormal":
			return Math.round(4 * jitter.sigma * jitter.medianUs);
		case "empirical":
			return (jitter.quantilesUs.at(-1) as number) - (jitter.quantilesUs[0] as number);
	}
}

/** The `jitter` values that may apply to messages from one vertex to another, in order of precedence. */
function jitterPaths(
	{ outline: { data }, variant }: TrapContext,
	graph: LabGraph,
	from: string,
	to: string,
): readonly Path[] {
	const has = (link: Path, side: number, name: string): boolean =>
		graph.endAt([...link, "between", side]).some((vertex) => vertex.name === name);
	const overrides = (variant === undefined ? [] : mapsAt(data, [...variant.path, "links"]))
		.toReversed()
		.flatMap(({ path }) => {
			const direction =
				has(path, 0, from) && has(path, 1, to)
					? "forward"
					: has(path, 0, to) && has(path, 1, from)
						? "backward"
						: undefined;
			return direction === undefined ? [] : [[...path, direction], path];
		});
	const edge = graph.edge(from, to);
	const own = edge === undefined ? [] : [[...edge.path, edge.between[0] === from ? "forward" : "backward"], edge.path];
	return [...overrides, ...own].map((path) => [...path, "jitter"]);
}

/** Head-of-line blocking: on a FIFO link each message inherits the largest delay of those sent shortly before it. */
export function findFifoJitter(context: TrapContext): readonly Trap[] {
	const { outline, plan, variant } = context;
	const names = planIndexOf(plan).vertexNames;
	const directions = plan.links.flatMap(({ a, b, forward, backward }) => [
		{ from: names[a] as string, to: names[b] as string, model: forward },
		{ from: names[b] as string, to: names[a] as string, model: backward },
	]);
	const blocking = directions.filter(({ model }) => model.fifo && spreadUs(model.jitter) >= largeJitterUs);
	if (blocking.length === 0) return [];
	const graph = readGraph(outline.data, plan.parameters);
	const traps = new Map<string, Trap>();
	for (const { from, to, model } of blocking) {
		const path = jitterPaths(context, graph, from, to).find(
			(candidate) => rawAt(outline.data, candidate) !== undefined,
		) ??
			variant?.path ?? ["links"];
		if (traps.has(path.join())) continue;
		const message =
			`messages from ${from} to ${to} keep their order, and their delays differ by about ${formatDurationText(spreadUs(model.jitter))}. ` +
			"A slow message holds up all messages behind it (head-of-line blocking), so on a busy link nearly all of them are slow. " +
			"For independent delays, set fifo: false on this link";
		traps.set(path.join(), { path, message });
	}
	return [...traps.values()];
}

/** Finds each `leader of` whose nodes have several leaders, because they include a shard and another cluster. */
export function findAmbiguousLeaders({ outline: { data }, plan, services }: TrapContext): readonly Trap[] {
	const graph = readGraph(data, plan.parameters);
	const catalogue = services.map(({ name, names, settings, needs }) => ({ name, names, settings, needs }));
	const clusters = catalogue.filter(canLead).flatMap((service) => [...clustersOf(graph, service)]);
	return findReferences(data, catalogue).flatMap(({ path, target, from }): Trap | readonly Trap[] => {
		const standing = standingBefore(asText(rawAt(data, path)), from);
		if (standing === undefined) return [];
		const names = new Set(selectNodes(plan, graph.resolve(target)).map((node) => plan.nodes[node]?.name));
		const selected = clusters.filter(([, members]) => members.some(({ name }) => names.has(name)));
		if (selected.length < 2 || selected.every(([shard]) => shard === "")) return [];
		const message = `the nodes of ${target} have ${selected.length} leaders, but “${standing} of” knows only one; use a pattern for a single shard or cluster`;
		return { path, message };
	});
}
