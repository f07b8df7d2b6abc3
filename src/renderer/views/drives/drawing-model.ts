/** View model for the drives lesson drawing: the racks of each region, and data health. Pure. */
import { stateSampled } from "../../../os/drives/fact-names.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import { nodesRunning } from "../drawing/node-models.ts";

export interface RackModel {
	readonly region: string;
	readonly name: string;
	readonly nodes: readonly string[];
	/** Excludes spares. */
	readonly driveCount: number;
	/** Drives that have failed so far, including spares and those that a spare has replaced. */
	readonly failedDrives: number;
	/** Number of nodes that are not down. */
	readonly liveNodes: number;
	/** The disks of all its nodes have been wiped. */
	readonly isWiped: boolean;
}

export interface DriveRacks {
	readonly regions: readonly { readonly name: string; readonly racks: readonly RackModel[] }[];
	/**
	 * Stripe counts from the coordinator's latest sample; null before the first. `blocks`: all stripes; `missing`: those
	 * that lack a replica or fragment; `lost`: those with too few left to be read.
	 */
	readonly health: { readonly blocks: number; readonly missing: number; readonly lost: number } | null;
}

interface DriveRacksInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly view: ProjectionSnapshot | undefined;
}

export function buildDriveRacks({ plan, facts, view }: DriveRacksInput): DriveRacks {
	const racks = new Map<string, RackModel>();
	for (const { node, name, status } of nodesRunning("drives", plan, view)) {
		const { region, services, disk } = plan.nodes[node] as Plan["nodes"][number];
		const config = services.find(({ service }) => service === "drives")?.config;
		const location = { region: plan.regions[region] ?? "", name: readString(config, "rack", name) };
		const key = `${location.region} ${location.name}`;
		const rack: RackModel = racks.get(key) ?? {
			...location,
			nodes: [],
			driveCount: 0,
			failedDrives: 0,
			liveNodes: 0,
			isWiped: true,
		};
		racks.set(key, {
			...rack,
			nodes: [...rack.nodes, name],
			driveCount: rack.driveCount + disk.drives - readNumber(config, "spares"),
			failedDrives: rack.failedDrives + (view?.nodes[node]?.hardware?.failedDrives ?? 0),
			liveNodes: rack.liveNodes + (status === "down" ? 0 : 1),
			isWiped: rack.isWiped && view?.nodes[node]?.hardware?.wiped !== undefined,
		});
	}
	const sample = selectFacts({ facts, nameOf: ({ name }) => plan.names[name] ?? "" }, stateSampled).at(-1)?.value;
	return {
		regions: [...Map.groupBy(racks.values(), ({ region }) => region)].map(([name, regionRacks]) => ({
			name,
			racks: regionRacks,
		})),
		health: sample === undefined ? null : { blocks: sample.stripes, missing: sample.missing, lost: sample.lost },
	};
}
