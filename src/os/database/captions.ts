/** Captions for the database: the roles and the lag of its servers, or their keys. Pure. */
import type { CaptionSource } from "../../shared/view/view.ts";
import { monitorService, serverService } from "./fact-names.ts";
import { captionLogs } from "./view/log-captions.ts";
import { readShardLogs, roleFacts } from "./view/log-model.ts";
import { outline } from "./view/outline.ts";
import { captionShards } from "./view/shard-captions.ts";
import { hasSeveralShards, shardFactNames } from "./view/shard-model.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: [serverService, monitorService],
	factNames: [...new Set([...roleFacts, ...shardFactNames])],
	outline,
	read(props) {
		if (hasSeveralShards(props.plan)) return captionShards(props);
		return captionLogs(props, readShardLogs(props)[0]?.rows ?? []);
	},
};
