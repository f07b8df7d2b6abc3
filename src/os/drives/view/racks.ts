/** The racks of a plan, and their state. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

export interface Rack {
	/** Empty if its nodes are in none. */
	readonly region: string;
	readonly name: string;
	readonly nodes: readonly number[];
	/** Excludes spares. */
	readonly driveCount: number;
}

export interface RackState extends Rack {
	/** Drives that have failed so far, including spares and those that a spare has replaced. */
	readonly failedDrives: number;
	/** Number of nodes that are not down. */
	readonly liveNodes: number;
	/** The disks of all its nodes have been wiped. */
	readonly isWiped: boolean;
}

export function listRacks(plan: Plan): readonly Rack[] {
	const racks = new Map<string, Rack>();
	for (const { node, config } of instancesOf(plan, "drives")) {
		const { name, region, disk } = plan.nodes[node] as Plan["nodes"][number];
		const location = { region: plan.regions[region] ?? "", name: readString(config, "rack", name) };
		const key = `${location.region} ${location.name}`;
		const { nodes = [], driveCount = 0 } = racks.get(key) ?? {};
		const ownCount = disk.drives - readNumber(config, "spares");
		racks.set(key, { ...location, nodes: [...nodes, node], driveCount: driveCount + ownCount });
	}
	return [...racks.values()];
}

export function readRacks({
	plan,
	cluster,
	statusOf,
}: Pick<ViewProps, "plan" | "cluster" | "statusOf">): readonly RackState[] {
	return listRacks(plan).map((rack) => {
		const hardware = rack.nodes.map((node) => cluster?.nodes[node]?.hardware);
		return {
			...rack,
			failedDrives: hardware.reduce((sum, each) => sum + (each?.failedDrives ?? 0), 0),
			liveNodes: rack.nodes.filter((node) => statusOf(node) !== "down").length,
			isWiped: hardware.every((each) => each?.wiped !== undefined),
		};
	});
}
