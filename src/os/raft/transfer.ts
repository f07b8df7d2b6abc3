/**
 * Transfer of leadership. The leader refuses new commands, sends its successor all missing entries, and tells it to
 * start an election at once. If the successor does not win within an election timeout, the leader continues. Pure.
 *
 * @source thesis 3.10
 */
import { required } from "../../shared/errors.ts";
import type { RaftState } from "./state.ts";

/** @returns whether the transfer has started: only the leader can start one, and only to another voter */
export function transfer(state: RaftState, to: string): boolean {
	if (state.role !== "leader" || to === state.self || !state.membership.isVoter(to)) return false;
	state.transferee = to;
	state.transferUntilUs = state.nowUs + state.options.electionUs;
	// The successor can win while this leader still works, so its lease is no longer safe (thesis 6.4.1).
	state.ownLeadership.endLease();
	handOver(state, to);
	return true;
}

/**
 * Sent when the successor's log is complete (thesis 3.10, step 3). With a shorter log, its new term would depose this
 * leader, and it could still lose the election.
 */
export function handOver(state: RaftState, to: string): void {
	const { match } = required(state.ownLeadership.progressOf(to), "the successor's progress");
	if (match === state.log.lastIndex) state.send(to, { kind: "timeoutNow", term: state.term });
}

/**
 * The successor did not win in time (thesis 3.10). Without this limit, a crashed successor would leave the leader
 * refusing commands for ever.
 */
export function endTransfer(state: RaftState): void {
	if (state.transferee !== null && state.nowUs >= state.transferUntilUs) state.transferee = null;
}
