/** Captions for the database: the roles and the lag of its servers, or their keys. Pure. */

import { captionEach } from "../../shared/view/captions.ts";
import { findOverload } from "../../shared/view/gauges.ts";
import { instancesOf } from "../../shared/view/plan-nodes.ts";
import type { CaptionProps, CaptionSource, Captions } from "../../shared/view/view.ts";
import { monitorService, serverService } from "./fact-names.ts";
import { listDetails } from "./view/details.ts";
import { captionLogs, describeServer } from "./view/log-captions.ts";
import { logFacts, readShardLogs } from "./view/log-model.ts";
import { readLogs } from "./view/log-shelves.ts";
import { describeCapacity, hasShelves, outline, readGauges } from "./view/outline.ts";
import { databaseOutlineStrings as labels } from "./view/outline-strings.ts";
import { captionShards } from "./view/shard-captions.ts";
import { hasSeveralShards, shardFactNames } from "./view/shard-model.ts";
import { readKeys } from "./view/shard-shelves.ts";

export { profiles } from "./profile.ts";

export const captions: CaptionSource = {
	services: [serverService, monitorService],
	factNames: [...new Set([...logFacts, ...shardFactNames])],
	outline,
	readForTimeline,
	read(props) {
		const roles = captionRoles(props);
		const overload = roles.conclusion?.isProblem ? undefined : findOverload(props, serverService);
		const problem = overload && { text: labels.overloaded(overload.length, overload.name), isProblem: true };
		return {
			...roles,
			gauges: readGauges(props),
			detailsOf: (node) => listDetails(props, node),
			conclusion: problem ?? roles.conclusion,
		};
	},
};

/** Roles, also with several shards. The timeline shows overload by itself. */
function readForTimeline(props: CaptionProps): Captions {
	const logs = readShardLogs(props);
	if (!hasSeveralShards(props.plan)) return captionLogs(props, logs[0]?.rows ?? []);
	const byNode = captionEach(
		logs.flatMap(({ rows }) => rows),
		describeServer,
	);
	return { byNode, conclusion: captionShards(props).conclusion };
}

function captionRoles(props: CaptionProps): Captions {
	const isShelved = hasShelves(props.plan);
	if (hasSeveralShards(props.plan))
		return { ...captionShards(props), ...(isShelved && { ...readKeys(props), besideGauges: new Map() }) };
	const [shard] = readShardLogs(props);
	const roles = captionLogs(props, shard?.rows ?? []);
	if (shard !== undefined && isShelved) {
		// The shelves tell the lag.
		const withoutLag = shard.rows.map((row) => ({ ...row, behindCount: 0 }));
		return {
			...roles,
			shelves: readLogs(props, shard, { shown: "index" }),
			besideGauges: captionLogs(props, withoutLag).byNode,
		};
	}
	const servers = instancesOf(props.plan, serverService);
	if (servers.length > 1 || roles.conclusion?.isProblem) return roles;
	// It goes without saying that the only server is the primary.
	return { ...roles, besideGauges: captionEach(servers, (server) => describeCapacity(props, server)) };
}
