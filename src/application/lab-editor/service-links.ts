/** The services that find each other anywhere in a lab, and whose nodes must therefore reach each other. Pure. */
import { isProgramReference } from "../../shared/lab/program-references.ts";
import { programService } from "../../shared/program/program.ts";
import type { Vertex } from "./lab-graph.ts";
import { clusterServices } from "./palette/palette.ts";
import type { RawMap } from "./raw-data.ts";

/** An end is a service, `role:NAME`, or `program` for every program of the user. */
export interface ServiceLink {
	readonly between: readonly [string, string];
	/** Replace the defaults of a new link. */
	readonly settings?: RawMap;
}

function links(service: string, others: readonly string[], settings?: RawMap): readonly ServiceLink[] {
	return others.map((other) => ({ between: [service, other], ...(settings && { settings }) }));
}

/** The name service's default list of servers. */
const doors = "role:door";

export const serviceLinks: readonly ServiceLink[] = [
	...clusterServices.flatMap((service) => links(service, [service])),
	...links("store-load", ["store"]),
	...links("quorum-client", ["quorum-store"]),
	...links("pair", ["pair", "pair-witness", "pair-database", "power-switch"]),
	...links("pair-customer", ["pair"]),
	...links("bmc", ["power-switch", "power-supply"]),
	...links("files-user", ["store", "files-steward", "files-blocks"]),
	...links("files-steward", ["store", "files-blocks"]),
	...links("files-blocks", ["files-blocks"]),
	...links("drives", ["drives-coordinator", "drives"]),
	...links("audience", ["name-service", doors], { latency: "5ms" }),
	...links("player", ["name-service", doors], { latency: "5ms" }),
	...links("name-service", [doors]),
	...links("edge", ["origin"], { latency: "60ms" }),
	...links("jobs", ["store", "jobs", "files-steward", "files-blocks"]),
	...links("shell", ["store", "jobs", "files-steward", "files-blocks", "balancer"]),
	...links("coupling-lead", ["coupling-worker"]),
	...links(programService, ["lin-kv", "seq-kv", "lww-kv", "lin-tso"]),
];

export function isLinkEnd({ kind, role, services }: Vertex, end: string): boolean {
	if (kind !== "node") return false;
	if (end === programService) return services.some(isProgramReference);
	return end === `role:${role}` || services.includes(end);
}
