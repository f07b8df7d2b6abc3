/**
 * View model for the files lesson drawing: which servers in which regions hold a replica, and what the user sees. Pure.
 */
import { openingEnded } from "../../../os/files/fact-names.ts";
import { lineTyped } from "../../../os/shell/fact-names.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { type NodeModel, nodesRunning } from "../drawing/node-models.ts";
import { selectFacts } from "../parts/members.ts";
import { readLaptops } from "../shell/model.ts";
import { filesFacts, readFilesMap } from "./model.ts";

export const fileLocationFacts: readonly string[] = [...filesFacts, openingEnded, lineTyped];

/** Outcome of the user's last save or open command. */
export type FileState = "none" | "saving" | "saved" | "notSaved" | "opening" | "opened" | "lost" | "unavailable";

export interface RegionModel {
	readonly name: string;
	readonly servers: readonly (NodeModel & { readonly hasReplica: boolean })[];
}

export interface FileLocations {
	readonly regions: readonly RegionModel[];
	readonly replicaCount: number;
	readonly user: {
		readonly laptop: string;
		readonly file: string;
		readonly state: FileState;
		/** The command that saved the file. */
		readonly saveCommand: string;
	} | null;
}

interface FileLocationsInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly view: ProjectionSnapshot | undefined;
}

export function buildFileLocations({ plan, facts, view }: FileLocationsInput): FileLocations {
	const servers = nodesRunning("files-blocks", plan, view);
	const nameOf = ({ name }: FactEntry): string => plan.names[name] ?? "";
	const statusOf = (node: number): NodeModel["status"] =>
		servers.find((server) => server.node === node)?.status ?? "up";
	const regions = readFilesMap({ plan, facts, statusOf, nameOf }).regions.map(({ name, machines }) => ({
		name,
		servers: machines.map(({ node, name: server, status, drives }): RegionModel["servers"][number] => ({
			node,
			name: server,
			status,
			hasReplica: status === "up" && drives.some(({ replicas }) => replicas.length > 0),
		})),
	}));
	const replicaCount = regions.reduce(
		(sum, region) => sum + region.servers.filter(({ hasReplica }) => hasReplica).length,
		0,
	);
	return { regions, replicaCount, user: readUser({ plan, facts, nameOf }) };
}

function readUser({
	plan,
	facts,
	nameOf,
}: {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly nameOf: (entry: FactEntry) => string;
}): FileLocations["user"] {
	const [laptop] = readLaptops({ plan, facts, nameOf });
	if (laptop === undefined) return null;
	const fileCommands = laptop.history.filter(({ line }) => /^(save|open) /.test(line));
	const saveCommand = fileCommands.findLast(({ line }) => line.startsWith("save "))?.line ?? "";
	const last = fileCommands.at(-1);
	const outcome = selectFacts({ facts, nameOf }, openingEnded).at(-1)?.value.outcome;
	const getState = (): FileState => {
		if (last === undefined) return "none";
		const isSave = last.line.startsWith("save ");
		if (last.output === null) return isSave ? "saving" : "opening";
		if (last.ok) return isSave ? "saved" : "opened";
		return isSave ? "notSaved" : outcome === "lost" ? "lost" : "unavailable";
	};
	return { laptop: laptop.name, file: saveCommand.split(" ")[1] ?? "", state: getState(), saveCommand };
}
