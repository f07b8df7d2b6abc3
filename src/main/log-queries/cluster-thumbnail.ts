/** Reduces a plan's topology to the size of a thumbnail. */
import type { CallReply } from "../../application/contract/calls.ts";
import { thumbnailLinksMax, thumbnailNodesMax } from "../../application/contract/library-views.ts";
import type { Plan } from "../../shared/plan/plan.ts";

type ClusterThumbnail = CallReply<"labs.list">["labs"][number]["cluster"];

/** Takes the first nodes, then switches up to the limit, and the links between them. */
export function buildClusterThumbnail({ nodes, switches, links }: Plan): ClusterThumbnail {
	const indexByVertex = new Map<number, number>();
	const included: { role: string; region: number }[] = [];
	const vertices = [...nodes, ...switches.map(({ region }) => ({ role: "switch", region }))];
	for (const [vertex, { role, region }] of vertices.slice(0, thumbnailNodesMax).entries()) {
		indexByVertex.set(vertex, included.length);
		included.push({ role: role.slice(0, 64), region });
	}
	const pairs: [number, number][] = [];
	for (const { a, b } of links) {
		const from = indexByVertex.get(a);
		const to = indexByVertex.get(b);
		if (from !== undefined && to !== undefined && pairs.length < thumbnailLinksMax) pairs.push([from, to]);
	}
	return { nodes: included, links: pairs };
}
