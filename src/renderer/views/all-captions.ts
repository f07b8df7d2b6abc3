/** Listed by folder, because exports also run from the sources, where no bundler can discover the files. */
import { captions as broadcast } from "./broadcast/broadcast.captions.ts";
import { captions as carts } from "./carts/carts.captions.ts";
import { captions as clients } from "./clients/clients.captions.ts";
import { captions as clocks } from "./clocks/clocks.captions.ts";
import { captions as commit } from "./commit/commit.captions.ts";
import { captions as coupling } from "./coupling/coupling.captions.ts";
import { captions as deadlock } from "./deadlock/deadlock.captions.ts";
import { captions as drives } from "./drives/drives.captions.ts";
import { captions as elections } from "./elections/elections.captions.ts";
import { captions as files } from "./files/files.captions.ts";
import { captions as gossip } from "./gossip/gossip.captions.ts";
import { captions as jobs } from "./jobs/jobs.captions.ts";
import { captions as membership } from "./membership/membership.captions.ts";
import { captions as mutualExclusion } from "./mutual-exclusion/mutual-exclusion.captions.ts";
import { captions as pair } from "./pair/pair.captions.ts";
import { captions as quorumStore } from "./quorum-store/quorum-store.captions.ts";
import { captions as raft } from "./raft/raft.captions.ts";
import { captions as search } from "./search/search.captions.ts";
import { captions as shell } from "./shell/shell.captions.ts";
import { captions as snapshot } from "./snapshot/snapshot.captions.ts";
import { captions as streaming } from "./streaming/streaming.captions.ts";
import { captions as tickets } from "./tickets/tickets.captions.ts";
import type { CaptionSource } from "./view.ts";

export const allCaptions: Readonly<Record<string, CaptionSource>> = {
	broadcast,
	carts,
	clients,
	clocks,
	commit,
	coupling,
	deadlock,
	drives,
	elections,
	files,
	gossip,
	jobs,
	membership,
	"mutual-exclusion": mutualExclusion,
	pair,
	"quorum-store": quorumStore,
	raft,
	search,
	shell,
	snapshot,
	streaming,
	tickets,
};
