/** View model for a simulated year of drive failures, from the coordinator's daily samples. Pure. */
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "../../../os/drives/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../parts/members.ts";
import { readNumber, readString } from "../parts/values.ts";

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
	readonly unitsPerStripe: number;
	/** Units needed to read a stripe. */
	readonly unitsNeeded: number;
	/** Number of fixed drive sets that stripes are placed on; 0 for random placement. */
	readonly driveSets: number;
	/** Index of the event that published the stripe layout, or -1. */
	readonly layoutEventIndex: number;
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
	const layout = selectFacts(props, stripesPlaced).at(-1);
	const recovery = selectFacts(props, stripesFound).at(-1);
	const losses = selectFacts(props, stripesLost).map(
		({ index: eventIndex, value }): DriveLoss => ({
			eventIndex,
			reason: readString(value, "why"),
			count: readNumber(value, "count"),
		}),
	);
	return {
		drives: readNumber(latest, "drives"),
		stripes: readNumber(latest, "stripes"),
		unitsPerStripe: readNumber(layout?.value, "units"),
		unitsNeeded: readNumber(layout?.value, "needed"),
		driveSets: readNumber(layout?.value, "sets"),
		layoutEventIndex: layout?.index ?? -1,
		days: samples.map(
			({ value, index: eventIndex }): DriveDay => ({
				day: readNumber(value, "day"),
				failedDrives: readNumber(value, "dead"),
				replaced: readNumber(value, "replaced"),
				unresponsiveNodes: readNumber(value, "silent"),
				incompleteStripes: readNumber(value, "missing"),
				lostStripes: readNumber(value, "lost"),
				repairGigabytes: readNumber(value, "movedGigabytes"),
				eventIndex,
			}),
		),
		recovered:
			recovery === undefined ? null : { count: readNumber(recovery.value, "count"), eventIndex: recovery.index },
		losses: losses.sort((a, b) => b.count - a.count),
	};
}
