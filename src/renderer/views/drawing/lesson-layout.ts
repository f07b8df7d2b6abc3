/** The layout of a run, without the nodes that a lesson hides. Pure. */
import { type Box, boundingBox, type Size } from "../../../drawing/geometry/boxes.ts";
import { outlineLab } from "../../../drawing/lab-outline.ts";
import { layOutCluster } from "../../../drawing/topology/cluster-layout.ts";
import { type TopologyLayout, toCanvas } from "../../../drawing/topology/topology-layout.ts";
import { findUnusedNodes } from "../../../drawing/topology/unused-nodes.ts";
import { boxesOfItem } from "../../../drawing/topology/wiring-layout/placement.ts";
import { captionsByName } from "../../../os/profiles.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { namesOf } from "../../../shared/view/node-shelves.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import type { CaptionSource } from "../../../shared/view/view.ts";

export interface LessonLayoutOptions {
	/** Names and globs of the nodes to omit. */
	readonly hide?: readonly string[];
	/** A group is unfolded if this has the exact name of one of its nodes, because beads have no labels. */
	readonly highlight?: readonly string[];
	readonly expanded?: ReadonlySet<number>;
	/** Default: all spares. */
	readonly offSpares?: readonly number[] | undefined;
	readonly outlineForLesson?: CaptionSource["outlineForLesson"];
	/** Those of a walkthrough. A group is unfolded if it has both ends of one, because beads leave no room for an arrow. */
	readonly messages?: readonly (readonly [from: number, to: number])[] | undefined;
}

/** For a step that introduces the nodes: what they hold is left out, and no single node is folded away. */
export const withoutContents = (outline: LabOutline): LabOutline => ({
	...outline,
	groups: outline.groups.filter(({ isFolded, nodes }) => !isFolded || nodes.length > 1),
	isBare: true,
	shelves: [],
	places: outline.places.filter(({ kind }) => kind !== "queue"),
});

export const withOnlyNodes = (outline: LabOutline): LabOutline => ({ ...outline, shelves: [], places: [] });

function findHiddenVertices(plan: Plan, hide: readonly string[]): ReadonlySet<number> {
	const { nodesMatching, neighboursOf, linkBetween } = planIndexOf(plan);
	const hidden = new Set([...findUnusedNodes(plan), ...hide.flatMap((pattern) => nodesMatching(pattern))]);
	const firstSwitch = plan.nodes.length;
	// A switch whose nodes are all hidden is needed only if other switches reach each other through it.
	const isUnused = (vertex: number): boolean => {
		const shown = neighboursOf(vertex).filter((other) => !hidden.has(other));
		const isBypassed = shown.every(
			(a) => a >= firstSwitch && shown.every((b) => a === b || linkBetween(a, b) !== undefined),
		);
		return isBypassed && (shown.length === 0 || shown.length < neighboursOf(vertex).length);
	};
	for (const index of plan.switches.keys()) if (isUnused(firstSwitch + index)) hidden.add(firstSwitch + index);
	return hidden;
}

/** More than the layout's own margin. With less, walls are clipped. */
const spreadMarginPx = 20;
/** The distances between nodes grow by at most this multiple. */
const spreadFactorMax = 1.2;

/** Spreads unframed nodes over the whole canvas, which makes room for the labels of a walkthrough. */
function spread(layout: TopologyLayout): TopologyLayout {
	const { kind, size, frames, freeShelves } = layout;
	const items = layout.items.filter(({ kind }) => kind !== "switch");
	// The wiring fills its canvas already.
	if (kind === "wiring") return layout;
	if (items.length < 2 || frames.length > 0 || freeShelves.length > 0) return layout;
	const whole = boundingBox(items.flatMap(boxesOfItem)) as Box;
	const [origin, corner] = [toCanvas({ x: 0, y: 0 }, size), toCanvas({ x: 1, y: 1 }, size)];
	const stretch = (axis: "x" | "y", [startPx, endPx]: readonly [number, number], lengthPx: number) => {
		const first = Math.min(...items.map((item) => item[axis]));
		const spanPx = Math.max(1, Math.max(...items.map((item) => item[axis])) - first);
		const freePx = lengthPx - (endPx - startPx);
		const addedPx = Math.max(0, Math.min(freePx - 2 * spreadMarginPx, spreadFactorMax * spanPx));
		return (px: number): number => {
			const movedPx = px - startPx + (freePx - addedPx) / 2 + ((px - first) / spanPx) * addedPx;
			return (movedPx - origin[axis]) / (corner[axis] - origin[axis]);
		};
	};
	const toX = stretch("x", [whole.left, whole.right], size.width);
	const toY = stretch("y", [whole.top, whole.bottom], size.height);
	return layout.withPinned(new Map(items.map(({ vertices, x, y }) => [vertices[0], { x: toX(x), y: toY(y) }])));
}

export function layOutLesson(plan: Plan, size: Size, options: LessonLayoutOptions = {}): TopologyLayout {
	const { hide = [], highlight = [], expanded = new Set(), messages = [], offSpares, outlineForLesson } = options;
	const hidden = findHiddenVertices(plan, hide);
	const isShown = (node: number): boolean => !hidden.has(node);
	const ofLab = outlineLab(plan, captionsByName);
	const whole = outlineForLesson?.(ofLab, plan) ?? ofLab;
	const groups = whole.groups.flatMap((group) => {
		const nodes = group.nodes.filter(isShown);
		const hasInnerArrow = messages.some((ends) => ends.every((node) => nodes.includes(node)));
		const hasNamedNode = namesOf(plan, nodes).some((name) => highlight.includes(name));
		return nodes.length === 0 ? [] : { ...group, nodes, isFolded: group.isFolded && !hasInnerArrow && !hasNamedNode };
	});
	const shelves = whole.shelves.flatMap((place) => {
		const nodes = place.nodes.filter(isShown);
		return nodes.length === 0 && place.nodes.length > 0 ? [] : { ...place, nodes };
	});
	// A lesson draws all messages in one colour, so its key must not name another.
	const outline = {
		...whole,
		groups,
		shelves,
		markedNames: [],
		places: whole.places.filter(({ node }) => isShown(node)),
	};
	// A question can ask the student to select a token, or any single link.
	return spread(
		layOutCluster({ plan, outline, size, hidden, expanded, offSpares, keepsTokens: true, sharesLines: false }),
	);
}

/** Draws these links even if they are healthy and lead to a switch or into a group. */
export function revealLinks(layout: TopologyLayout, isWanted: (link: number) => boolean): TopologyLayout {
	const { edges, idleLanes } = layout;
	if (layout.hiddenEdges.size === 0) return layout;
	const hiddenEdges = new Set([...layout.hiddenEdges].filter((edge) => !edges[edge]?.links.some(isWanted)));
	return { ...layout, hiddenEdges, idleLanes: hiddenEdges.size > 0 ? idleLanes : [] };
}
