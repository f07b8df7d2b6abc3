/** Captions for a database with several shards: the keys on each server. Pure. */
import { captionEach, plain } from "../../../shared/view/captions.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { CaptionProps, Captions, ServiceConclusion } from "../../../shared/view/view.ts";
import { readKeyMap, readNewestMap, readShards, type Shard, type ShardServer } from "./shard-model.ts";
import { shardStrings as labels } from "./shard-strings.ts";

/** Other keys than those of the stopped shards may be out of reach too, for some clients or for all. */
function isCountUncertain(props: CaptionProps, shards: readonly Shard[]): boolean {
	const others = shards.filter(({ state }) => state !== "down");
	if (others.length === shards.length) return false;
	const isSeparated = findSeparations(props);
	const isCutOff = ({ node, isPrimary }: ShardServer): boolean =>
		isPrimary && props.plan.nodes.some((_, other) => isSeparated(node, other));
	return others.some(({ state, servers }) => state === "noPrimary" || servers.some(isCutOff));
}

function findProblem(props: CaptionProps, shards: readonly Shard[]): ServiceConclusion | undefined {
	const keyCount = shards.some(({ state }) => state === "down") ? readKeyMap(props)?.unavailableCount : 0;
	if (keyCount) return { text: labels.outOfReach(keyCount), isProblem: true };
	const [text] = [
		...shards.filter(({ state }) => state === "down").map(({ name }) => labels.shardDown(name)),
		...shards.filter(({ state }) => state === "noPrimary").map(({ name }) => labels.shardWithoutPrimary(name)),
		...shards.filter(({ wiped }) => wiped.length > 0).map(({ name }) => labels.shardWiped(name)),
	];
	return text === undefined ? undefined : { text, isProblem: true };
}

export function captionShards(props: CaptionProps): Captions {
	const inUse = readNewestMap(props)?.shards;
	if (inUse === undefined) return { byNode: new Map() };
	const shards = readShards(props);
	const needed = shards.filter(({ name, count }) => count > 0 || inUse.includes(name));
	const servers = shards.flatMap((shard) =>
		shard.servers.map((each) => ({ ...each, isSpare: !needed.includes(shard) })),
	);
	return {
		byNode: captionEach(
			servers,
			({ held, isSpare }) => held && plain(isSpare ? labels.spare : labels.keys(held.value.count)),
		),
		conclusion: isCountUncertain(props, needed)
			? undefined
			: (findProblem(props, needed) ?? { text: labels.inUse(inUse.length) }),
	};
}
