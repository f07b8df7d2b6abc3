/** What the flow view makes of a scene's traffic: one flow for each lane, and the nodes that fail. Plain data. Pure. */

import type { Flow, FlowFailure } from "../../../shared/events/traffic.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import type { Arrow } from "../../../shared/view/shelves.ts";
import type { Point } from "../../geometry/points.ts";
import { drawingLabels } from "../../labels.ts";
import { isClient } from "../flow-layout/blocks.ts";
import { firstNodeOf, type Lane, type NodeRoute } from "../flow-view.ts";
import { offsetLine } from "../link-lines.ts";
import { describeRacks } from "../racks/rack-text.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { LinkLook, NodeLook, TopologyScene } from "../topology-scene.ts";
import { describeShelves, holderOf } from "./shelf-scene.ts";

export interface DrawnFlow {
	readonly lane: Lane;
	/** Those of the lane, or beside them if there is also a flow in the other direction. */
	readonly points: readonly Point[];
	readonly widthPx: number;
	readonly count: number;
	readonly servedCount: number;
	readonly failedCount: number;
	/** See `Flow`. Its outcomes then get no number. */
	readonly isUncertain: boolean;
	/** Undefined unless most requests fail. */
	readonly failure: FlowFailure | undefined;
}

/** Up to this many requests a second, their messages are drawn too. */
export const envelopeRateMax = 5;
/** Widths in radii of a node. The lab's usual rate is taken to be at least `rateMin`, so that slow labs stay thin. */
const width = { usualRatio: 0.5, ratioMax: 1.1, pxMin: 2.5, rateMin: 30 };

const sumOf = (flows: readonly Flow[], amountOf: (flow: Flow) => number): number =>
	flows.reduce((sum, flow) => sum + amountOf(flow), 0);

/** How the flows fail, if taken together most of their requests do. */
function failureOf(flows: readonly Flow[]): FlowFailure | undefined {
	const failing = flows.filter(({ isFailing }) => isFailing).sort((a, b) => b.failedCount - a.failedCount);
	const servedCount = sumOf(flows, (flow) => flow.servedCount);
	const doMostFail = servedCount === 0 || sumOf(flows, (flow) => flow.failedCount) > servedCount;
	return doMostFail || failing.length === flows.length ? failing[0]?.failure : undefined;
}

const reverseOf = ({ laneOf }: TopologyLayout, { from, to }: Lane): Lane | undefined =>
	laneOf(firstNodeOf(to), firstNodeOf(from));

/** Between a server and a folded group that is off the way of the work. Its flow is drawn only when it fails. */
export function isHousekeeping({ vertices }: TopologyLayout, { from, to }: Lane): boolean {
	const items = [from, to].flatMap((end) => vertices[firstNodeOf(end)]?.item ?? []);
	return items.some(({ kind, isAside }) => kind === "folded" && isAside) && !items.some(isClient);
}

/** Nothing is sent on it any more. It only recalls a recent failure. */
export const isFading = ({ count, failedCount }: DrawnFlow): boolean => count === 0 && failedCount === 0;

/** The lanes between servers on which an arrow already shows what is being sent. */
function transferLanes(layout: TopologyLayout, { arrows = [], nodes }: TopologyScene): ReadonlySet<Lane | undefined> {
	const lanes = arrows.flatMap(({ kind, from, to }) => {
		const [a = -1, b = -1] = [holderOf(layout, from), holderOf(layout, to)];
		if (kind !== "transfer" || [nodes[a], nodes[b]].some((look) => look === undefined || isClient(look))) return [];
		return [layout.laneOf(a, b), layout.laneOf(b, a)];
	});
	return new Set(lanes);
}

/**
 * The lanes that an open switch replaces, each with one of its arrows. A lane that several nodes share keeps its flow
 * as long as any of them sends on it.
 */
export function switchedLanes(
	layout: TopologyLayout,
	{ arrows = [], flows = [] }: TopologyScene,
): ReadonlyMap<Lane, Arrow> {
	const switches = arrows
		.filter(({ kind }) => kind === "open")
		.flatMap((arrow) => {
			const [from, to] = [holderOf(layout, arrow.from), holderOf(layout, arrow.to)];
			return from === undefined || to === undefined ? [] : [{ arrow, from, to }];
		});
	if (switches.length === 0) return new Map();
	const laneOf = ({ from, to }: Pick<Flow, "from" | "to">): Lane | undefined => layout.laneOf(from, to);
	const isSwitchedOff = (flow: Flow): boolean => switches.some(({ from, to }) => from === flow.from && to === flow.to);
	const inUse = new Set(flows.filter((flow) => flow.count > 0 && !isSwitchedOff(flow)).map(laneOf));
	return new Map(
		switches.flatMap((each) => {
			const lane = laneOf(each);
			return lane === undefined || inUse.has(lane) ? [] : [[lane, each.arrow] as const];
		}),
	);
}

/** The failing ones come last, and are painted on top. */
export function drawnFlows(layout: TopologyLayout, scene: TopologyScene): readonly DrawnFlow[] {
	if (layout.kind !== "flows") return [];
	const { outline, style, laneOf } = layout;
	const usualRate = Math.max(width.rateMin, outline.usualRate);
	const transfers = transferLanes(layout, scene);
	const switched = switchedLanes(layout, scene);
	const byLane = Map.groupBy(scene.flows ?? [], ({ from, to }) => laneOf(from, to));
	const drawn = [...byLane].flatMap(([lane, parts]): DrawnFlow[] => {
		const count = sumOf(parts, (flow) => flow.count);
		const failure = failureOf(parts);
		if (
			lane === undefined ||
			switched.has(lane) ||
			(failure === undefined && (count === 0 || transfers.has(lane) || isHousekeeping(layout, lane)))
		)
			return [];
		const ratio = Math.min(width.ratioMax, width.usualRatio * Math.sqrt(count / usualRate));
		const failedCount = sumOf(parts, (flow) => flow.failedCount);
		// Between peers, the flows that only recall a failure or point at a cross would make a tangle.
		const isInRing = parts.every(({ from, to }) => [from, to].every((node) => layout.vertices[node]?.item.isInRing));
		const isExplained = count <= envelopeRateMax && parts.every(({ to }) => scene.nodes[to]?.state === "down");
		if (isInRing && (count + failedCount === 0 || isExplained)) return [];
		// Stripes need some width.
		const widthPx = Math.max(width.pxMin * (failure === undefined ? 1 : 2), style.radius * ratio);
		const points = byLane.has(reverseOf(layout, lane)) ? offsetLine(lane.points, widthPx / 2 + 3) : lane.points;
		const servedCount = sumOf(parts, (flow) => flow.servedCount);
		const isUncertain = parts.some((flow) => flow.isUncertain === true);
		return [{ lane, points, widthPx, count, failure, servedCount, failedCount, isUncertain }];
	});
	return drawn.sort((a, b) => Number(a.failure !== undefined) - Number(b.failure !== undefined));
}

/** Both directions of the lanes that have too many messages to follow. */
export function busyLanes(layout: TopologyLayout, scene: TopologyScene): ReadonlySet<Lane> {
	const busy = drawnFlows(layout, scene).filter(({ count }) => count > envelopeRateMax);
	return new Set(busy.flatMap(({ lane }) => [lane, reverseOf(layout, lane) ?? lane]));
}

/** A hairline promises that a message can cross, so a lane has none while all its routes are broken. */
export function openLanes(layout: TopologyLayout, scene: TopologyScene): readonly Lane[] {
	const { links, partition, isQuiet } = scene;
	const switched = switchedLanes(layout, scene);
	const sideOf = new Map(partition?.flatMap((nodes, side) => nodes.map((node) => [node, side] as const)));
	const isOpen = (route: NodeRoute): boolean =>
		route.links.every((link) => links[link]?.state === "up" || links[link]?.state === "changed") &&
		(!sideOf.has(route.from) || !sideOf.has(route.to) || sideOf.get(route.from) === sideOf.get(route.to));
	const lanes = isQuiet ? [] : layout.idleLanes;
	return lanes.filter((lane) => lane.routes.some(isOpen) && !switched.has(lane));
}

/** The queue of a server that has only a bar. The backlog of one that calls others is mostly theirs. */
function unboxedQueueOf(node: number, { places, calls }: LabOutline, { backlogs }: TopologyScene): number {
	const length = backlogs?.find((backlog) => backlog.node === node)?.length ?? 0;
	if (length === 0 || calls.some(({ from }) => from.includes(node))) return 0;
	const own = places.filter((place) => place.node === node);
	return own.length > 0 && own.every(({ kind }) => kind === "bar") ? length : 0;
}

function stubFaultOf(look: LinkLook | undefined): readonly string[] {
	const state = look?.state ?? "up";
	return state === "up" || state === "blocked" ? [] : [drawingLabels.ownLink(drawingLabels.linkStates[state])];
}

/** In the flow view, gauges replace the estimates of load and queue, and a node whose requests fail is marked. */
export function sceneForLayout(layout: TopologyLayout, scene: TopologyScene): TopologyScene {
	if (layout.kind === "wiring") return scene;
	const { outline, innerLinks, vertices, linksOf } = layout;
	const isInFold = ({ from, to }: Flow): boolean =>
		vertices[to]?.item.kind === "folded" && vertices[from]?.item === vertices[to].item;
	const flows = scene.flows?.filter((flow) => !isInFold(flow)) ?? [];
	const sent = Map.groupBy(flows, ({ from }) => from);
	// A request that was lost on the way says nothing about its receiver.
	const arriving = flows.filter(({ failure, count, failedCount }) => failure !== "lost" && count + failedCount > 0);
	const received = Map.groupBy(arriving, ({ to }) => to);
	const nodes = scene.nodes.map((look, node): NodeLook => {
		const isRunning = !["down", "booting", "paused", "off"].includes(look.state);
		const own = (isClient(look) ? sent : received).get(node) ?? [];
		// A client whose retries succeed elsewhere does not fail.
		const isServed = isClient(look) && look.caption?.tone === "good";
		const kind = vertices[node]?.item.kind;
		const loadRatio = (kind === "summary" && layout.kind === "flows") || kind === "grid" ? look.loadRatio : null;
		// A stub has no room for a label.
		const stubFaults = linksOf(node).flatMap((link) => (innerLinks.has(link) ? stubFaultOf(scene.links[link]) : []));
		return {
			...look,
			...(stubFaults.length > 0 && { faults: [...stubFaults, ...(look.faults ?? [])] }),
			loadRatio,
			queueLength: kind === "node" && !vertices[node]?.item.isBead ? unboxedQueueOf(node, outline, scene) : 0,
			isFailing: isRunning && !isServed && failureOf(own) !== undefined,
		};
	});
	return { ...scene, nodes };
}

/** Such as "45 a second" and "all time out". */
export function flowPhrases({ count, servedCount, failedCount, failure, isUncertain }: DrawnFlow): readonly string[] {
	const labels = drawingLabels.flows;
	const rate = count > 0 ? [labels.rate(count)] : [];
	if (failure !== undefined && count <= 1) return [labels.failures[failure]];
	if (isUncertain) return failure === undefined ? rate : [...rate, labels.failures[failure]];
	if (failure !== undefined) return [...rate, labels.failingShare(servedCount === 0, failure)];
	return failedCount > 0 ? [...rate, labels.failedCount(failedCount)] : rate;
}

/** The flows, gauges, shelves and arrows as text, for screen readers. */
export function describeWork(layout: TopologyLayout, scene: TopologyScene): readonly string[] {
	if (layout.kind === "racks") return describeRacks(layout, scene);
	const flows = (scene.hidesRates ? [] : drawnFlows(layout, scene)).map(
		(flow) => `${drawingLabels.flows.between(flow.lane.from.name, flow.lane.to.name)}: ${flowPhrases(flow).join(", ")}`,
	);
	const texts = new Map(scene.gauges?.map((gauge) => [gauge.place, gauge.texts[0]]));
	const filled = layout.outline?.places.filter(({ id }) => texts.has(id)) ?? [];
	const gauges = groupBy(filled, ({ node }) => node).map(
		(places) => `${scene.nodes[places[0].node]?.name}: ${places.map(({ id }) => texts.get(id)).join(", ")}`,
	);
	const arrows = scene.arrows?.map(({ description }) => description) ?? [];
	return [...flows, ...gauges, ...describeShelves(layout, scene), ...arrows];
}
