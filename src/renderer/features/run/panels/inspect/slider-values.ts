/** The sliders for a crowd's load and for the latency of links: their values, scales and commands. Pure. */
import { formatCommand } from "../../../../../shared/command/command-format.ts";
import { formatLink, linksMatching } from "../../../../../shared/command/command-targets.ts";
import { formatLinkProperty } from "../../../../../shared/command/link-properties.ts";
import { parseLoggedRule } from "../../../../../shared/command/logged-command.ts";
import { required } from "../../../../../shared/errors.ts";
import { type LinkSide, linkDirections, type ProjectionSnapshot } from "../../../../../shared/events/snapshot.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../../shared/plan/plan-index.ts";
import { formatRateRequest, labVisitorRate, visitorRateMax } from "../../../../../shared/plan/visitor-rate.ts";
import { currentLinkModel } from "../../../../../shared/projection/network-state.ts";
import type { SliderScale } from "../slider/slider-scale.ts";

export interface RunSlider {
	readonly value: number;
	/** The lab's value. */
	readonly normal: number;
	readonly scale: SliderScale;
	/** The one command that sets a value. */
	lineFor(value: number): string;
}

export interface LatencySlider extends RunSlider {
	/** The names or patterns of the ends. */
	readonly ends: readonly [string, string];
	readonly isOneWay: boolean;
	/** Its links have different latencies at present; `value` is the longest. */
	readonly isMixed: boolean;
}

/** Of the lab's rate. */
const loadFactorMax = 3;
const loadStopsMin = 12;
const latencyScale = { kind: "logarithmic", min: 1_000, max: 2_000_000 } as const;
/** More links share one slider, if a pattern names them. */
const separateLinksMax = 4;

/** The largest of 1, 2, 5, 10, 20 and so on that is at most `limit`, and at least 1. */
function roundStep(limit: number): number {
	const decade = 10 ** Math.floor(Math.log10(Math.max(1, limit)));
	return decade * ([5, 2].find((mantissa) => mantissa * decade <= limit) ?? 1);
}

/** Null unless the node is a crowd. */
export function loadSlider(node: number, plan: Plan, view: Pick<ProjectionSnapshot, "nodes">): RunSlider | null {
	const normal = labVisitorRate(plan, node);
	if (normal === undefined) return null;
	const max = Math.min(visitorRateMax, Math.max(loadStopsMin, normal * loadFactorMax));
	return {
		value: view.nodes[node]?.visitorRate ?? normal,
		normal,
		scale: { kind: "linear", min: 0, max, step: roundStep(max / loadStopsMin) },
		lineFor: (rate) => formatCommand({ kind: "ask", node, line: formatRateRequest(rate) }, plan),
	};
}

type Links = Pick<ProjectionSnapshot, "links">;

function latenciesOf(link: number, side: LinkSide, plan: Plan, view: Links) {
	const planned = required(plan.links[link], "the link of a slider");
	return { value: currentLinkModel(planned, view.links[link], side).floorUs, normal: planned[side].floorUs };
}

function setLatencyLine(target: string, valueUs: number, normalUs: number): string {
	return `set link ${target} ${formatLinkProperty({ property: "floorUs", value: valueUs === normalUs ? null : valueUs })}`;
}

/** One slider, or one for each direction if they differ. */
function slidersOfLink(link: number, plan: Plan, view: Links): readonly LatencySlider[] {
	const { a, b } = required(plan.links[link], "the link of a slider");
	const nameOf = (vertex: number): string => required(planIndexOf(plan).vertexNames[vertex], "the end of a link");
	const [forward, backward] = [latenciesOf(link, "forward", plan, view), latenciesOf(link, "backward", plan, view)];
	const isOneWay = forward.value !== backward.value || forward.normal !== backward.normal;
	return (isOneWay ? linkDirections : (["both"] as const)).map((direction) => {
		const { value, normal } = direction === "backward" ? backward : forward;
		return {
			ends: direction === "backward" ? [nameOf(b), nameOf(a)] : [nameOf(a), nameOf(b)],
			isOneWay,
			isMixed: false,
			value,
			normal,
			scale: latencyScale,
			lineFor: (us) => setLatencyLine(formatLink(plan, link, direction), us, normal),
		};
	});
}

/** The name itself, or the common beginning of several names with a star. */
function patternOf(names: readonly string[]): string {
	const [first = "", ...others] = new Set(names);
	let prefix = first;
	while (!others.every((name) => name.startsWith(prefix))) prefix = prefix.slice(0, -1);
	return others.length === 0 ? first : `${prefix}*`;
}

/** Null unless two patterns name exactly these links, and the lab gives them all one latency. */
function sharedSlider(links: readonly number[], plan: Plan, view: Links): LatencySlider | null {
	const names = planIndexOf(plan).vertexNames;
	const endPattern = (end: "a" | "b"): string =>
		patternOf(links.map((link) => names[required(plan.links[link], "the link of a slider")[end]] ?? ""));
	const ends = [endPattern("a"), endPattern("b")] as const;
	const template = parseLoggedRule(`cut ${ends.join(" ")}`, plan)?.template;
	const named = template?.kind === "cut" ? linksMatching(template, plan) : [];
	if (named.length !== links.length) return null;
	const latencies = links.flatMap((link) => linkDirections.map((side) => latenciesOf(link, side, plan, view)));
	const { normal } = required(latencies[0], "a latency");
	if (latencies.some((other) => other.normal !== normal)) return null;
	const value = latencies.reduce((longest, other) => Math.max(longest, other.value), 0);
	const isMixed = latencies.some((other) => other.value !== value);
	const lineFor = (us: number): string => setLatencyLine(ends.join(" "), us, normal);
	return { ends, isOneWay: false, isMixed, value, normal, scale: latencyScale, lineFor };
}

/** @param links one link, the hops of a route, or all links that one line stands for */
export function latencySliders(links: readonly number[], plan: Plan, view: Links): readonly LatencySlider[] {
	const shared = links.length > separateLinksMax ? sharedSlider(links, plan, view) : null;
	return shared === null ? links.flatMap((link) => slidersOfLink(link, plan, view)) : [shared];
}
