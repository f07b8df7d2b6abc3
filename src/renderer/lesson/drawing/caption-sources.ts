/** Caption sources by the view name given in a lesson's `::show` block. */

import type { CaptionSource } from "./caption-types.ts";
import { commitCaptions } from "./said/commit.ts";
import { electionCaptions } from "./said/elections.ts";
import { gossipCaptions } from "./said/gossip.ts";
import { membershipCaptions } from "./said/membership.ts";
import { mutexCaptions } from "./said/mutual-exclusion.ts";
import { quorumStoreCaptions } from "./said/quorum-store.ts";
import { snapshotCaptions } from "./said/snapshot.ts";
import { ticketCaptions } from "./said/tickets.ts";

const sources: { readonly [view: string]: CaptionSource } = {
	commit: commitCaptions,
	elections: electionCaptions,
	gossip: gossipCaptions,
	membership: membershipCaptions,
	"mutual-exclusion": mutexCaptions,
	"quorum-store": quorumStoreCaptions,
	snapshot: snapshotCaptions,
	tickets: ticketCaptions,
};

/** Null if the view is not drawn as a captioned cluster. */
export function captionSourceFor(view: string): CaptionSource | null {
	return sources[view] ?? null;
}
