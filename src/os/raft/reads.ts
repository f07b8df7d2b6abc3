/**
 * Reads without a log entry: by a round of heartbeats (ReadIndex), or by the leader's lease. leadership.ts stores the
 * rounds and the lease. Pure.
 *
 * @source thesis 6.4 (ReadIndex), 6.4.1 (leases)
 */
import type { RaftState } from "./state.ts";

/**
 * Asks for permission to answer a read from the state machine. A later `ready` returns it.
 * @param byLease relies on the lease, and so on the clocks of all servers (thesis 6.4.1)
 */
export function read(state: RaftState, id: number, byLease: boolean): void {
	const { leadership, hasCommittedInTerm, commit, transferee, nowUs } = state;
	if (leadership === null) state.permits.push({ id, index: -1 });
	else if (byLease && hasCommittedInTerm && transferee === null && leadership.hasLease(nowUs))
		state.permits.push({ id, index: commit });
	// Until an entry of its own term is committed, the leader does not know which earlier entries are (thesis 6.4, step
	// 1).
	else leadership.read(id, hasCommittedInTerm ? commit : -1);
}
