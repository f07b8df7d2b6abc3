/** View model for the clock synchronisation drawing: each corrected clock's error, now and when it was set. Pure. */
import { clockSet } from "../../../os/time-sync/fact-names.ts";
import { latestByNode, listMembers, type Member, selectMemoryFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";

export const syncFacts = [clockSet];

export interface CorrectedClock extends Member {
	/** Relative to simulation time; positive means ahead. */
	readonly errorUs: number;
	/** Null if the node has not set its clock since it started. */
	readonly lastSet: {
		readonly atUs: number;
		readonly roundTripUs: number;
		readonly errorUs: number;
		/** Change of the error since then. */
		readonly driftUs: number;
	} | null;
}

/**
 * @param skewsUs the current error of each node's uncorrected clock, by node index
 * @returns the time server first
 */
export function readCorrectedClocks(
	props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">,
	skewsUs: readonly number[],
): readonly CorrectedClock[] {
	const adjustments = latestByNode(selectMemoryFacts(props, clockSet));
	return listMembers(props, "time-sync").flatMap((member): readonly CorrectedClock[] => {
		const skewUs = skewsUs[member.node];
		if (skewUs === undefined) return [];
		const adjustment = adjustments.get(member.node);
		if (adjustment === undefined) return [{ ...member, errorUs: skewUs, lastSet: null }];
		const { atUs, value } = adjustment;
		const errorUs = skewUs + value.correctionUs;
		const errorThenUs = value.timeUs - atUs;
		const lastSet = { atUs, roundTripUs: value.roundTripUs, errorUs: errorThenUs, driftUs: errorUs - errorThenUs };
		return [{ ...member, errorUs, lastSet }];
	});
}
