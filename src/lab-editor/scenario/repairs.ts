/** Finds the faults of a time track that a repair is meant for. Pure. */

import { slotsEndedBy } from "../../shared/command/fault-slots.ts";
import type { LineMeaning } from "../../shared/command/line-parts.ts";
import { candidateCommands } from "./dry-run.ts";
import { isOnce, slotsOf, type Track, type TrackRow } from "./track.ts";

export interface RepairableFault {
	readonly row: TrackRow;
	readonly startUs: number;
	/** By its own duration; infinite without one. */
	readonly endUs: number;
	/** The repair ends it on all its targets, and so can take the place of its duration. */
	readonly isWhole: boolean;
}

/** The faults of which the repair could end at least a part, whatever its time, in the order of their start. */
export function findRepairable({ rows, scenario: { plan } }: Track, repair: LineMeaning): readonly RepairableFault[] {
	const commands = candidateCommands(repair.template, plan);
	const ownSlots = slotsOf(repair, plan);
	const faults = rows.flatMap((row): readonly RepairableFault[] => {
		const { meaning } = row.line;
		if (meaning === null || row.isRepair || !isOnce(row.line) || row.spans.length === 0) return [];
		const slots = slotsOf(meaning, plan);
		const ended = new Set([...ownSlots, ...commands.flatMap((command) => slotsEndedBy(command, slots))]);
		if (!slots.some((slot) => ended.has(slot))) return [];
		const endUs = meaning.atUs + (meaning.durationUs ?? Number.POSITIVE_INFINITY);
		const isWhole = row.canChangeDuration && slots.every((slot) => ended.has(slot));
		return [{ row, startUs: meaning.atUs, endUs, isWhole }];
	});
	return faults.toSorted((a, b) => a.startUs - b.startUs);
}

/**
 * The faults that should last until a repair instead of ending by themselves: those in force at its time, and the latest
 * before it.
 */
export function findDueFaults(faults: readonly RepairableFault[], atUs: number): readonly RepairableFault[] {
	const begun = faults.filter(({ startUs }) => startUs < atUs);
	return begun.filter(
		(fault) => fault.isWhole && Number.isFinite(fault.endUs) && (fault.endUs >= atUs || fault === begun.at(-1)),
	);
}
