/** Reduces the layout of a run's topology to the data of a thumbnail. */

import type { CallReply } from "../../contract/calls.ts";
import { thumbnailLinksMax, thumbnailNodesMax } from "../../contract/library-views.ts";
import type { Box } from "../../drawing/geometry/boxes.ts";
import type { Point } from "../../drawing/geometry/points.ts";
import { outlineLab } from "../../drawing/lab-outline.ts";
import { type ClusterLayoutRequest, layOutCluster } from "../../drawing/topology/cluster-layout.ts";
import { placedShelves, slotBox } from "../../drawing/topology/flow-painter/shelf-scene.ts";
import { isGroupItem } from "../../drawing/topology/topology-model.ts";
import { findUnusedNodes } from "../../drawing/topology/unused-nodes.ts";
import { captionsByName } from "../../os/profiles.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { sparesOf } from "../../shared/plan/spares.ts";
import { FileSummaries } from "../catalog/file-summaries.ts";

type ClusterThumbnail = CallReply<"labs.list">["labs"][number]["cluster"];

/** The drawing of a run in a small window. */
const size = { width: 728, height: 544 };

/** Single nodes grow into the room of their labels. The members of a group shrink, or they would merge. */
const symbolScales = { single: 1.4, member: 0.75 };

const roundPoint = ({ x, y }: Point): Point => ({ x: Math.round(x), y: Math.round(y) });
const roundBox = ({ left, top, right, bottom }: Box): Box => ({
	left: Math.round(left),
	top: Math.round(top),
	right: Math.round(right),
	bottom: Math.round(bottom),
});

function layOutThumbnail(request: ClusterLayoutRequest): ClusterThumbnail {
	const layout = layOutCluster(request);
	const { vertices, items, edges, regions } = layout;
	// If there are too many nodes, the largest groups lose members.
	const nodes = vertices
		.filter((vertex) => vertex !== undefined)
		.filter(({ item }) => item.kind !== "switch" || layout.kind === "wiring")
		.sort((a, b) => a.item.vertices.length - b.item.vertices.length)
		.slice(0, thumbnailNodesMax)
		.map(({ item, radius, ...centre }) => ({
			...roundPoint(centre),
			role: item.role.slice(0, 64),
			radius: Math.ceil(radius * (isGroupItem(item) || item.isBead ? symbolScales.member : symbolScales.single)),
		}));
	const { hiddenEdges, idleLanes, frames } = layout;
	const lines = [...edges.filter((_, edge) => !hiddenEdges.has(edge)), ...idleLanes];
	const groups = [...regions, ...frames.map(({ box }) => box), ...items.filter(isGroupItem).map(({ body }) => body)];
	const slots = placedShelves(layout).flatMap((shelf) =>
		Array.from({ length: shelf.isBar ? 1 : shelf.place.slots }, (_, slot) => slotBox(shelf, slot)),
	);
	const queues = items.flatMap(({ queue }) => queue ?? []);
	return {
		nodes,
		links: lines.slice(0, thumbnailLinksMax).map(({ points }) =>
			points
				.map(roundPoint)
				.map(({ x, y }) => `${x},${y}`)
				.join(" "),
		),
		frames: groups.slice(0, thumbnailNodesMax).map(roundBox),
		slots: [...queues, ...slots].slice(0, thumbnailNodesMax).map(roundBox),
	};
}

/** A layout can take 0.3 s, so it is cached by topology: sessions of the same lab share it with that lab. */
export function buildClusterThumbnail(plan: Plan, cache = new FileSummaries()): ClusterThumbnail {
	const hidden = new Set([...findUnusedNodes(plan), ...sparesOf(plan)]);
	const outline = outlineLab(plan, captionsByName);
	const topology = {
		outline,
		drawing: plan.drawing,
		regions: plan.regions,
		nodes: plan.nodes.map(({ name, role, region, position }) => ({ name, role, region, position })),
		switches: plan.switches,
		links: plan.links.map(({ a, b }) => ({ a, b })),
	};
	return cache.getOrCompute({ kind: "topology", id: [...hidden].join(), text: JSON.stringify(topology) }, () =>
		layOutThumbnail({ plan, outline, size, hidden }),
	);
}
