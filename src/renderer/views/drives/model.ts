/** View model for a simulated year of drive failures, from the coordinator's daily samples. Pure. */
import { stateSampled, stripesFound, stripesLost, stripesPlaced } from "../../../os/drives/fact-names.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { entriesOf } from "../parts/members.ts";
import { numberIn, textIn } from "../parts/values.ts";

export const drivesFacts = [stripesPlaced, stateSampled, stripesLost, stripesFound];

export interface DriveDay {
	readonly day: number;
	readonly dead: number;
	/** Cumulative number of failed drives replaced by spares. */
	readonly replaced: number;
	readonly silent: number;
	readonly missing: number;
	readonly lost: number;
	readonly movedGigabytes: number;
	/** Index of the source event. */
	readonly index: number;
}

export interface DriveLoss {
	readonly index: number;
	readonly why: string;
	readonly count: number;
}

export interface DriveYear {
	readonly drives: number;
	readonly stripes: number;
	readonly units: number;
	/** Units needed to read a stripe. */
	readonly needed: number;
	/** Number of fixed drive sets that stripes are placed on; 0 for random placement. */
	readonly sets: number;
	/** Index of the event that published the stripe layout, or -1. */
	readonly layoutIndex: number;
	readonly days: readonly DriveDay[];
	readonly losses: readonly DriveLoss[];
	/** Latest count of stripes that were presumed lost and reappeared; null if none. */
	readonly recovered: { readonly count: number; readonly index: number } | null;
}

export function readDriveYear(facts: readonly FactEntry[], nameOf: (entry: FactEntry) => string): DriveYear | null {
	const props = { facts, nameOf };
	const samples = [...entriesOf(props, stateSampled)].sort((a, b) => (a.key < b.key ? -1 : 1));
	const latest = samples.at(-1)?.value;
	if (latest === undefined) return null;
	const layout = entriesOf(props, stripesPlaced).at(-1);
	const recovery = entriesOf(props, stripesFound).at(-1);
	const losses = entriesOf(props, stripesLost).map(({ index, value }): DriveLoss => ({ index, why: textIn(value, "why"), count: numberIn(value, "count") }));
	return {
		drives: numberIn(latest, "drives"),
		stripes: numberIn(latest, "stripes"),
		units: numberIn(layout?.value, "units"),
		needed: numberIn(layout?.value, "needed"),
		sets: numberIn(layout?.value, "sets"),
		layoutIndex: layout?.index ?? -1,
		days: samples.map(
			({ value, index }): DriveDay => ({
				day: numberIn(value, "day"),
				dead: numberIn(value, "dead"),
				replaced: numberIn(value, "replaced"),
				silent: numberIn(value, "silent"),
				missing: numberIn(value, "missing"),
				lost: numberIn(value, "lost"),
				movedGigabytes: numberIn(value, "movedGigabytes"),
				index,
			}),
		),
		recovered: recovery === undefined ? null : { count: numberIn(recovery.value, "count"), index: recovery.index },
		losses: losses.sort((a, b) => b.count - a.count),
	};
}
