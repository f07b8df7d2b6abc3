/**
 * Draws each drive's wear-out time from the seed alone, before the run starts, so that commands cannot shift it.
 *
 * Uses a constant failure rate, as storage models usually do, instead of the bathtub curve of real drives.
 * @source Patterson, Gibson, Katz: A Case for Redundant Arrays of Inexpensive Disks (SIGMOD 1988), section 6
 */
import type { Plan } from "../../shared/plan/plan.ts";
import { usMax } from "../../shared/units.ts";
import { sampleExponential } from "../distributions/samplers.ts";
import { type Philox, purposes } from "../random.ts";

const yearUs = 365 * 86_400_000_000;

export interface DriveWearOut {
	readonly atUs: number;
	readonly node: number;
	readonly drive: number;
}

/** Sorted by time. */
export function drawDriveWearOuts(plan: Plan, philox: Philox): readonly DriveWearOut[] {
	const wearOuts: DriveWearOut[] = [];
	for (const [node, { disk }] of plan.nodes.entries()) {
		const { drives, annualFailures = 0 } = disk;
		for (let drive = 0; annualFailures > 0 && drive < drives; drive++) {
			philox.draw(purposes.disk, (node << 12) | drive, 0, 2);
			const atUs = sampleExponential(yearUs / annualFailures, philox.w0);
			if (atUs < usMax) wearOuts.push({ atUs, node, drive });
		}
	}
	return wearOuts.sort((a, b) => a.atUs - b.atUs || a.node - b.node || a.drive - b.drive);
}
