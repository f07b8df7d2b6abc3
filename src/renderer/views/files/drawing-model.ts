/**
 * View model for the files lesson drawing: which servers in which regions hold a replica, and what the user sees. Pure.
 */
import { copiesFound, copyHeld, openingEnded } from "../../../os/files/fact-names.ts";
import { filesFacts, type MachineBox, type RegionBox, readFilesMap } from "../../../os/files/view/model.ts";
import { lineTyped } from "../../../os/shell/fact-names.ts";
import { readLaptops } from "../../../os/shell/view/model.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { type NodeModel, nodesRunning } from "../drawing/node-models.ts";

export const fileLocationFacts: readonly string[] = [...filesFacts, openingEnded, lineTyped];

/** Outcome of the user's last save or open command. */
export type FileState = "none" | "saving" | "saved" | "notSaved" | "opening" | "opened" | "lost" | "unavailable";

/** `offline`: on the disk of a server that is down or paused. `destroyed`: the disk that had it was wiped. */
export type ReplicaState = "none" | "available" | "offline" | "destroyed";

export interface RegionModel {
	readonly name: string;
	readonly servers: readonly (NodeModel & { readonly replica: ReplicaState })[];
	readonly availableCount: number;
	readonly offlineCount: number;
	/** All its servers have restarted with wiped drives. */
	readonly isRebuilt: boolean;
}

export interface FileLocations {
	readonly regions: readonly RegionModel[];
	readonly user: {
		readonly laptop: string;
		readonly file: string;
		readonly state: FileState;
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
	const { regions } = readFilesMap({ plan, facts, statusOf, nameOf, cluster: view });
	// Drives are also empty at the first boot.
	const rebuiltNodes = new Set(
		selectFacts({ facts, nameOf }, copiesFound)
			.filter(({ node, value }) => view?.nodes[node]?.restartedUs !== undefined && value.wiped.every(Boolean))
			.map(({ node }) => node),
	);
	const wipedHolders = new Set(
		selectFacts({ facts, nameOf }, copyHeld)
			.filter(({ node, atUs }) => atUs <= (view?.nodes[node]?.hardware?.wiped?.lastUs ?? -1))
			.map(({ node }) => node),
	);
	return {
		regions: regions.map((region) => toRegionModel(region, { rebuiltNodes, wipedHolders })),
		user: readUser({ plan, facts, nameOf }),
	};
}

interface Wipes {
	readonly rebuiltNodes: ReadonlySet<number>;
	/** Nodes that stored a replica before their last wipe. */
	readonly wipedHolders: ReadonlySet<number>;
}

function toRegionModel({ name, machines }: RegionBox, { rebuiltNodes, wipedHolders }: Wipes): RegionModel {
	const servers: RegionModel["servers"] = machines.map((machine) => ({
		node: machine.node,
		name: machine.name,
		status: machine.status,
		replica: replicaStateOf(machine) ?? (wipedHolders.has(machine.node) ? "destroyed" : "none"),
	}));
	const count = (state: ReplicaState): number => servers.filter(({ replica }) => replica === state).length;
	const isRebuilt = servers.every(({ node }) => rebuiltNodes.has(node));
	return { name, servers, availableCount: count("available"), offlineCount: count("offline"), isRebuilt };
}

function replicaStateOf({ status, drives }: MachineBox): ReplicaState | null {
	// A booting server has not yet published what survived on its drives, which may have been wiped.
	if (status === "booting" || drives.every(({ replicas }) => replicas.length === 0)) return null;
	return status === "up" ? "available" : "offline";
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
	return { laptop: laptop.name, file: saveCommand.split(" ")[1] ?? "", state: getState() };
}
