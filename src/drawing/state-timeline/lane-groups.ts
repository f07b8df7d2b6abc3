/** Decides which nodes get a lane, and which share one. Pure. */

import { required } from "../../shared/errors.ts";
import { groupBy } from "../../shared/group-by.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import type { Look, Sheet } from "./marks.ts";
import { groupByLook, joinSegments, type Segment } from "./segments.ts";
import type { CloseUp, StateTimelineData, TimelinePoint } from "./timeline-data.ts";

export interface LaneGroup {
	readonly nodes: readonly [number, ...number[]];
	/** Their histories differ, so the lane counts them: "3 of 50 down". */
	readonly isCounting?: boolean;
}

export interface GroupingInput extends Pick<Sheet, "plan" | "axis" | "columns"> {
	readonly data: StateTimelineData;
	readonly segments: readonly (readonly Segment[])[];
	readonly points: readonly TimelinePoint[];
	readonly lanesMax: number;
	readonly dropsPlainLanes: boolean;
	readonly foldsEqualLanes: boolean;
	/** Those of the drawing. Nodes of different ones share a lane only as a last resort. */
	readonly nodeGroups?: readonly NodeGroup[] | undefined;
	/** These lanes are kept, and only split. */
	readonly previous: readonly LaneGroup[];
}

const unfoldedLanesMax = 5;
const startUpUs = 200_000;
/** Changes that are drawn this close count as simultaneous. */
const tolerancePx = 3;

const kindOf = ({ nodes }: Plan, node: number): string =>
	nodes[node]?.services.map(({ service }) => service).join() ?? "";
const isLeadingLook = (look: Look): boolean => look === "leading" || look === "leadingTroubled";

/** Whether the caption changes once the node has started. */
function isChanging(segments: readonly Segment[]): boolean {
	return segments.some(({ text, fromUs }, i) => i > 0 && fromUs > startUpUs && text !== segments[i - 1]?.text);
}

/** A client without faults, which the rows of work stand for. */
function isOnlyWork(node: number, { data, segments }: Pick<GroupingInput, "data" | "segments">): boolean {
	const isPlain = segments[node]?.every(({ look }) => look === "plain") === true;
	return data.work !== null && data.nodes[node]?.isClient === true && isPlain;
}

/** -1 for none. As in the drawing, a node belongs to the first group that has it. */
export const groupIndexOf = (nodeGroups: GroupingInput["nodeGroups"], node: number): number =>
	(nodeGroups ?? []).findIndex(({ nodes }) => nodes.includes(node));

export const isUnusedSpare = ({ nodes }: StateTimelineData, node: number): boolean =>
	nodes[node]?.switchedOnUs === null;

function selectNodes({ plan, data, segments, points, dropsPlainLanes, columns }: GroupingInput): readonly number[] {
	const has = (node: number, test: (segment: Segment) => boolean): boolean => segments[node]?.some(test) === true;
	const isEventful = (node: number): boolean => has(node, ({ look }) => look !== "plain");
	const all = [...data.nodes.keys()].filter((node) => !isUnusedSpare(data, node));
	const servers = all.filter((node) => !isOnlyWork(node, { data, segments }));
	if (columns !== undefined) return data.nodes.length <= unfoldedLanesMax || servers.length === 0 ? all : servers;
	if (dropsPlainLanes && servers.some(isEventful)) return servers.filter(isEventful);
	if (servers.length <= unfoldedLanesMax) return servers.length === 0 ? all : servers;
	const isTelling = (node: number): boolean =>
		isEventful(node) || isChanging(segments[node] ?? []) || points.some(({ nodes }) => nodes[0] === node);
	// Their peers show what would have been normal.
	const kinds = new Set(servers.filter(isTelling).map((node) => kindOf(plan, node)));
	return kinds.size === 0 ? servers : servers.filter((node) => kinds.has(kindOf(plan, node)));
}

/** Splits nodes into those with the same services, the same sides of partitions and the same looks at the same times. */
function splitByHistory(
	nodes: readonly number[],
	{ plan, axis, data, segments, nodeGroups }: GroupingInput,
): readonly LaneGroup[] {
	const partitions = data.bands.filter(({ kind }) => kind === "partition");
	const histories = nodes.map((node) => {
		const runs = groupByLook(segments[node] ?? []).map(joinSegments);
		const sides = partitions.map(({ groups }) => groups.findIndex((group) => group.includes(node)));
		const key = JSON.stringify([
			kindOf(plan, node),
			groupIndexOf(nodeGroups, node),
			sides,
			runs.map(({ look }) => look),
		]);
		return { node, key, edgesPx: runs.map(({ fromUs }) => axis.xOf(fromUs)) };
	});
	return groupBy(histories, ({ key }) => key).flatMap((similar) => {
		const groups: { readonly nodes: [number, ...number[]]; readonly edgesPx: readonly number[] }[] = [];
		for (const { node, edgesPx } of similar) {
			const equal = groups.find((group) =>
				group.edgesPx.every((xPx, i) => Math.abs(xPx - required(edgesPx[i], "an edge")) <= tolerancePx),
			);
			if (equal === undefined) groups.push({ nodes: [node], edgesPx });
			else equal.nodes.push(node);
		}
		return groups.map((group) => ({ nodes: group.nodes }));
	});
}

/** Turns the kind with the most lanes into one that counts, until few enough are left. Leaders keep their lanes longest. */
function limitLanes(
	all: readonly LaneGroup[],
	{ plan, segments, lanesMax, nodeGroups }: GroupingInput,
): readonly LaneGroup[] {
	const hasLed = ({ nodes }: LaneGroup): boolean =>
		segments[nodes[0]]?.some(({ look }) => isLeadingLook(look)) === true;
	const keys: readonly ((group: LaneGroup) => unknown)[] = [
		(group) => (hasLed(group) ? group : `${kindOf(plan, group.nodes[0])} ${groupIndexOf(nodeGroups, group.nodes[0])}`),
		(group) => (hasLed(group) ? group : kindOf(plan, group.nodes[0])),
		(group) => kindOf(plan, group.nodes[0]),
		hasLed,
	];
	let groups = all;
	for (const keyOf of keys)
		for (const same of groupBy(groups, keyOf).sort((a, b) => b.length - a.length)) {
			if (groups.length <= lanesMax || same.length === 1) break;
			const [first, ...others] = same;
			const nodes: [number, ...number[]] = [...first.nodes, ...others.flatMap((group) => group.nodes)];
			groups = [
				...groups.filter((group) => !same.includes(group)),
				{ nodes: nodes.sort((a, b) => a - b), isCounting: true },
			];
		}
	return groups;
}

const unfolded = (nodes: readonly number[]): readonly LaneGroup[] => nodes.map((node) => ({ nodes: [node] }));

/** One lane for each chosen node. A user who hides only a few has not asked for the idle ones, which had no lane. */
export function chooseLanes(
	nodes: readonly number[],
	automatic: readonly LaneGroup[],
	plan: Plan,
): readonly LaneGroup[] {
	const usual = new Set(automatic.flatMap((group) => group.nodes));
	const kept = nodes.filter((node) => usual.has(node));
	const asksForAll = plan.nodes.every((_, node) => nodes[node] === node);
	const hidesFew = !asksForAll && nodes.length > Math.max(unfoldedLanesMax, plan.nodes.length / 2);
	return unfolded(hidesFew && kept.length > 0 ? kept : nodes);
}

export function groupLanes(input: GroupingInput): readonly LaneGroup[] {
	if (!input.foldsEqualLanes) return unfolded(selectNodes(input));
	const placed = new Set(input.previous.flatMap(({ nodes }) => nodes));
	const added = selectNodes(input).filter((node) => !placed.has(node));
	const groups = [
		...input.previous.flatMap((group) => (group.isCounting ? [group] : splitByHistory(group.nodes, input))),
		...(placed.size + added.length <= unfoldedLanesMax ? unfolded(added) : splitByHistory(added, input)),
	];
	return limitLanes(groups, input).toSorted((a, b) => a.nodes[0] - b.nodes[0]);
}

const separateClientsMax = 2;

/** The nodes with an arrow or a turning point, clients first. Many clients of one kind share a lane. */
export function groupCloseUpLanes({ arrows }: CloseUp, { plan, data, points }: GroupingInput): readonly LaneGroup[] {
	const isClient = (node: number): boolean => data.nodes[node]?.isClient === true;
	const involved = [
		...arrows.flatMap(({ from, to }) => [from, to]),
		...points.flatMap((point) => point.nodes.slice(0, 1)),
	];
	const nodes = [...new Set(involved)]
		.filter((node) => node in data.nodes)
		.sort((a, b) => Number(isClient(b)) - Number(isClient(a)) || a - b);
	const foldsClients =
		data.work !== null &&
		nodes.filter(isClient).length > separateClientsMax &&
		!arrows.some(({ from, to }) => isClient(from) && isClient(to));
	const isFolded = (node: number): boolean =>
		foldsClients && isClient(node) && !data.bands.some((band) => band.node === node);
	return groupBy(nodes, (node) => (isFolded(node) ? kindOf(plan, node) : node)).map((same) => ({ nodes: same }));
}
