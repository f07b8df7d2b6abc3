/** View model for a simulated year of drive failures, from the coordinator's daily samples. Pure. */

import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { listMembers, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "../fact-names.ts";

export const drivesFacts = [stripesPlaced, stateSampled, stripesLost, stripesFound];

export interface DriveDay {
	readonly day: number;
	readonly atUs: number;
	readonly failedDrives: number;
	/** Cumulative number of failed drives replaced by spares. */
	readonly replaced: number;
	/** Nodes whose heartbeats have been missing for long enough. */
	readonly consideredDead: number;
	readonly incompleteStripes: number;
	readonly lostStripes: number;
	readonly repairGigabytes: number;
	/** Index of the source event. */
	readonly eventIndex: number;
}

export interface DriveLoss {
	readonly eventIndex: number;
	readonly reason: string;
	readonly count: number;
}

export interface DriveYear {
	readonly drives: number;
	readonly stripes: number;
	/** Undefined until it is published. */
	readonly layout: TypedEntry<typeof stripesPlaced> | undefined;
	readonly days: readonly DriveDay[];
	readonly losses: readonly DriveLoss[];
	/** The coordinator publishes this count at once, so it can be newer than the last of `days`. */
	readonly lostStripes: number;
	/** Latest count of stripes that were presumed lost and reappeared; null if none. */
	readonly recovered: { readonly count: number; readonly eventIndex: number } | null;
}

export function readDriveYear(facts: readonly FactEntry[], nameOf: (entry: FactEntry) => string): DriveYear | null {
	const props = { facts, nameOf };
	const samples = [...selectFacts(props, stateSampled)].sort((a, b) => (a.key < b.key ? -1 : 1));
	const latest = samples.at(-1)?.value;
	if (latest === undefined) return null;
	const recovery = selectFacts(props, stripesFound).at(-1);
	const losses = selectFacts(props, stripesLost).map(
		({ index: eventIndex, value }): DriveLoss => ({ eventIndex, reason: value.why, count: value.count }),
	);
	const [lastTotal] = [...selectFacts(props, stripesLost), ...selectFacts(props, stripesFound)]
		.filter(({ index }) => index > (samples.at(-1)?.index ?? -1))
		.sort((a, b) => b.index - a.index);
	return {
		lostStripes: lastTotal?.value.total ?? latest.lost,
		drives: latest.drives,
		stripes: latest.stripes,
		layout: selectFacts(props, stripesPlaced).at(-1),
		days: samples.map(
			({ value, atUs, index: eventIndex }): DriveDay => ({
				day: value.day,
				atUs,
				failedDrives: value.dead,
				replaced: value.replaced,
				consideredDead: value.silent,
				incompleteStripes: value.missing,
				lostStripes: value.lost,
				repairGigabytes: value.movedGigabytes,
				eventIndex,
			}),
		),
		recovered: recovery === undefined ? null : { count: recovery.value.count, eventIndex: recovery.index },
		losses: losses.sort((a, b) => b.count - a.count),
	};
}

export interface DriveFaults {
	readonly downNodes: number;
	/** Including spares, and drives that a spare has replaced. */
	readonly failedDrives: number;
}

/** The true counts, from the cluster's state. The coordinator learns of these faults later, if at all. */
export function countDriveFaults(props: Pick<ViewProps, "plan" | "statusOf" | "cluster">): DriveFaults {
	const members = listMembers(props, "drives");
	return {
		downNodes: members.filter(({ status }) => status === "down").length,
		failedDrives: members.reduce((sum, { node }) => sum + (props.cluster?.nodes[node]?.hardware?.failedDrives ?? 0), 0),
	};
}
