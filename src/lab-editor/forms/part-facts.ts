/** Facts about the system that a node's entry belongs to, for the controls beside its settings. Pure. */
import { clustersOf } from "../clusters.ts";
import { isAt, readGraph } from "../lab-graph.ts";
import type { Catalogue, Outline, OutlineEntry } from "../model.ts";
import { readyPartsOf } from "../recipes/ready-parts.ts";
import { clusterServices } from "../service-links.ts";

const runs = ({ services }: OutlineEntry, service: string): boolean =>
	services.some((entry) => entry.service === service);

const pairServices = ["pair", "pair-witness", "pair-database", "power-switch", "bmc"];
/** Services that need an exact number of nodes. */
const fixedSizeServices = [...pairServices, "drives-coordinator", "db-monitor"];

export const isResizable = (entry: OutlineEntry): boolean =>
	entry.kind === "node" && !fixedSizeServices.some((service) => runs(entry, service));

export interface SharedCluster {
	readonly service: string;
	/** Of the whole cluster. */
	readonly nodeCount: number;
	/** The other entries with members. */
	readonly others: readonly OutlineEntry[];
}

/** A lab has one cluster for each service or shard, however many entries run it. */
export function sharedClusters(
	{ entries, data }: Outline,
	entry: OutlineEntry,
	catalogue: Catalogue,
): readonly SharedCluster[] {
	return [...clusterServices(catalogue), { name: "files-blocks" }]
		.filter(({ name }) => runs(entry, name))
		.map((service) => {
			const clusters = [...clustersOf(readGraph(data), service).values()];
			const members = clusters.find((cluster) => cluster.some((node) => isAt(node, entry.path))) ?? [];
			const others = entries.filter((other) => other !== entry && members.some((node) => isAt(node, other.path)));
			return { service: service.name, nodeCount: members.length, others };
		})
		.filter(({ others }) => others.length > 0);
}

/** @returns undefined unless the entry has the servers of a pair; null if the pair has no witness */
export function witnessOf({ entries }: Outline, entry: OutlineEntry): OutlineEntry | null | undefined {
	return runs(entry, "pair") ? (entries.find((other) => runs(other, "pair-witness")) ?? null) : undefined;
}

/** Says what a ready-wired part will join. Empty if it will be a system of its own. */
export function joinNoteOf({ entries }: Outline, partId: string, catalogue: Catalogue): string {
	const part = readyPartsOf(catalogue).find(({ id }) => id === partId);
	const service = part?.members.find(({ stem }) => stem === part.main)?.services[0].service ?? "";
	return entries.some((entry) => runs(entry, service)) ? (part?.joinNote ?? "") : "";
}
