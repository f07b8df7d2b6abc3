/** UI strings for a database with several shards. */
import { pluralise } from "../../../shared/plural.ts";

export const shardStrings = {
	title: "Keys",
	description: "The keys that each shard holds, with their hashes. The bar shows the load of its busiest server.",
	shard: (name: string) => `Shard ${name}`,
	keys: (count: number) => pluralise(count, "key"),
	inUse: (count: number) => `${pluralise(count, "shard is", "shards are")} in use`,
	moving: "Keys are moving",
	moved: (count: number) => `Last change: ${pluralise(count, "key")} moved`,
	unavailable: (count: number) => `${pluralise(count, "key is", "keys are")} unavailable`,
	lost: (count: number) => `${pluralise(count, "key is", "keys are")} lost`,
	wiped: (count: number) => `${pluralise(count, "key was", "keys were")} wiped`,
	shardStates: { down: "unavailable", noPrimary: "no primary" },
	spare: "spare",
	beingRemoved: "being removed",
	primary: "(primary)",
	load: (ratio: number) => `load ${Math.round(ratio * 100)}%`,
	remainder: (remainder: number) => `remainder ${remainder}`,
	division: (hash: number, divisor: number) => `${hash} mod ${divisor} = ${hash % divisor}`,
	ringShare: (ratio: number) => `${Math.round(ratio * 100)}% of the ring`,
	keyNotes: { stays: "", leaving: "moving to", arrived: "from", lost: "lost" },
	point: (shard: string, hash: number) => `${shard} at ${hash}`,
	pointsEach: (count: number) => [pluralise(count, "point"), "each"],
	outOfReach: (count: number) => `${pluralise(count, "key is", "keys are")} out of reach`,
	shardDown: (name: string) => `shard ${name} is unavailable`,
	shardWithoutPrimary: (name: string) => `shard ${name} has no primary`,
	shardWiped: (name: string) => `shard ${name} lost its data`,
} as const;

export const keyShelfStrings = {
	latestList: "The event below is the latest list of this shard’s keys.",
	noun: ["key", "keys"],
	legends: { stays: "key", arrived: "moved here", lost: "lost key", leaving: "about to move", left: "moved away" },
	/** Between a key and the name of the other shard, if there is one. */
	fates: {
		stays: "",
		arrived: ", moved here from shard ",
		lost: ", lost",
		leaving: ", about to move to shard ",
		left: ", moved to shard ",
	},
	from: (key: string, shard: string) => `${key} from ${shard}`,
	count: (count: number, fate: string) => [`${pluralise(count, "key")} ${fate}`, `${count} ${fate}`],
	lost: "lost",
	wiped: "wiped",
	outOfReach: "out of reach",
	movedTo: "moved to",
	move: ({ count, from, to }: { readonly count: number; readonly from: string; readonly to: string }) =>
		`${pluralise(count, "key")} moved from shard ${from} to shard ${to}`,
} as const;
