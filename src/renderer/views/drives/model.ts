/** View model for a simulated year of drive failures, from the coordinator's daily samples. Pure. */
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "../../../os/drives/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts, type TypedEntry } from "../parts/members.ts";

export const drivesFacts = [stripesPlaced, stateSampled, stripesLost, stripesFound];

export interface DriveDay {
	readonly day: number;
	readonly failedDrives: number;
	/** Cumulative number of failed drives replaced by spares. */
	readonly replaced: number;
	readonly unresponsiveNodes: number;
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
	return {
		drives: latest.drives,
		stripes: latest.stripes,
		layout: selectFacts(props, stripesPlaced).at(-1),
		days: samples.map(
			({ value, index: eventIndex }): DriveDay => ({
				day: value.day,
				failedDrives: value.dead,
				replaced: value.replaced,
				unresponsiveNodes: value.silent,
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
