/** Captions for a database with several shards: the keys on each server. Pure. */
import { captionEach, plain } from "../../../shared/view/captions.ts";
import type { CaptionProps, Captions, ServiceConclusion } from "../../../shared/view/view.ts";
import { readKeyMap, readNewestMap, readShards, type Shard } from "./shard-model.ts";
import { shardStrings as labels } from "./shard-strings.ts";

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
		conclusion: findProblem(props, needed) ?? { text: labels.inUse(inUse.length) },
	};
}
