/** Listed by folder, because exports also run from the sources, where no bundler can discover the files. */

import { clientCaptionsFor } from "../shared/view/client-captions.ts";
import type { CaptionSource } from "../shared/view/view.ts";
import { captions as broadcast } from "./broadcast/captions.ts";
import { captions as carts } from "./carts/captions.ts";
import { captions as commit } from "./commit/captions.ts";
import { captions as coupling } from "./coupling/captions.ts";
import { captions as deadlock } from "./deadlock/captions.ts";
import { captions as drives } from "./drives/captions.ts";
import { captions as streaming } from "./edge/captions.ts";
import { captions as elections } from "./elections/captions.ts";
import { captions as files } from "./files/captions.ts";
import { captions as gossip } from "./gossip/captions.ts";
import { captions as jobs } from "./jobs/captions.ts";
import { captions as clocks } from "./logical-clocks/captions.ts";
import { captions as membership } from "./membership/captions.ts";
import { captions as mutualExclusion } from "./mutual-exclusion/captions.ts";
import { captions as pair } from "./pair/captions.ts";
import { serviceProfiles } from "./profiles.ts";
import { captions as quorumStore } from "./quorum-store/captions.ts";
import { captions as search } from "./search/captions.ts";
import { captions as shell } from "./shell/captions.ts";
import { captions as snapshot } from "./snapshot/captions.ts";
import { captions as raft } from "./store/captions.ts";
import { captions as tickets } from "./tickets/captions.ts";

export const captionsByName: ReadonlyMap<string, CaptionSource> = new Map(
	Object.entries({
		broadcast,
		carts,
		clients: clientCaptionsFor(serviceProfiles),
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
	}),
);
