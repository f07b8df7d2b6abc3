/** Caption sources by the view name given in a lesson's `::show` block. */
import { commitSaid } from "./said/commit.ts";
import { electionsSaid } from "./said/elections.ts";
import { gossipSaid } from "./said/gossip.ts";
import { membershipSaid } from "./said/membership.ts";
import { mutexSaid } from "./said/mutual-exclusion.ts";
import { quorumStoreSaid } from "./said/quorum-store.ts";
import { snapshotSaid } from "./said/snapshot.ts";
import { ticketsSaid } from "./said/tickets.ts";
import type { SaidSource } from "./said-types.ts";

const sources: { readonly [view: string]: SaidSource } = {
	commit: commitSaid,
	elections: electionsSaid,
	gossip: gossipSaid,
	membership: membershipSaid,
	"mutual-exclusion": mutexSaid,
	"quorum-store": quorumStoreSaid,
	snapshot: snapshotSaid,
	tickets: ticketsSaid,
};

/** Null if the view is not drawn as a captioned cluster. */
export function saidSourceOf(view: string): SaidSource | null {
	return sources[view] ?? null;
}
