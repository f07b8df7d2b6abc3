/** The links that the editor adds by itself, from the needs that the services declare. Pure. */
import { isProgramReference } from "../shared/lab/program-references.ts";
import { programService } from "../shared/program/program.ts";
import type { Vertex } from "./lab-graph.ts";
import type { Catalogue } from "./model.ts";
import { starterService } from "./palette/palette.ts";
import type { RawMap } from "./raw-data.ts";

/** An end is a service, `role:NAME`, or `program` for every program of the user. */
export interface ServiceLink {
	readonly between: readonly [string, string];
	/** Replace the defaults of a new link. */
	readonly settings?: RawMap;
}

/** Services whose instances form one cluster and must all reach each other. */
export function clusterServices(catalogue: Catalogue): Catalogue {
	return [{ name: starterService }, ...catalogue.filter(({ needs }) => needs?.isCluster)];
}

/** Only decides the order of the new lines in the lab's text. The links of other services come last. */
const writingOrder: readonly string[] = [
	"store-load",
	"quorum-client",
	"pair",
	"pair-customer",
	"bmc",
	"files-user",
	"files-steward",
	"files-blocks",
	"drives",
	"audience",
	"player",
	"name-service",
	"edge",
	"jobs",
	"shell",
];

export function findServiceLinks(catalogue: Catalogue): readonly ServiceLink[] {
	const rank = (name: string): number =>
		writingOrder.includes(name) ? writingOrder.indexOf(name) : writingOrder.length;
	const withinClusters = clusterServices(catalogue).map(({ name }): ServiceLink => ({ between: [name, name] }));
	const declared = catalogue
		.toSorted((a, b) => rank(a.name) - rank(b.name))
		.flatMap(({ name, needs }) =>
			(needs?.linksTo ?? []).map(({ to, ...settings }): ServiceLink => ({ between: [name, to], settings })),
		);
	return [...withinClusters, ...declared];
}

export function isLinkEnd({ kind, role, services }: Vertex, end: string): boolean {
	if (kind !== "node") return false;
	if (end === programService) return services.some(isProgramReference);
	return end === `role:${role}` || services.includes(end);
}
