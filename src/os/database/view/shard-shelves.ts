/** The keys on each shard, and those that the last change of the shards has moved. Pure. */

import { asMap } from "../../../shared/encoding/plain-value.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import type { Arrow, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { clientService, keyArrived } from "../fact-names.ts";
import { type KeyMap, type PlacedKey, readKeyMap, readShards, type Shard } from "./shard-model.ts";
import { keyShelfStrings as labels, shardStrings } from "./shard-strings.ts";

const slotsMin = 4;
const slotsMax = 8;
/** Beyond an even share of the keys, because hashing is uneven and some shards may be spare. */
const extraSlots = 2;
/** Modulo moves keys between nearly all pairs of shards. They then leave no trace and no arrow. */
const tracedPairsMax = 6;

const placeOf = (shard: string): string => `keys:${shard}`;

/** @param shards the servers of each shard */
export function placeKeys(plan: Plan, shards: ReadonlyMap<string, readonly number[]>): readonly ShelfPlace[] {
	const keys = instancesOf(plan, clientService).flatMap(({ config }) => Object.keys(asMap(asMap(config).keys ?? null)));
	const slots = Math.min(slotsMax, Math.max(slotsMin, Math.ceil(new Set(keys).size / shards.size) + extraSlots));
	return [...shards].map(([name, nodes]) => ({
		id: placeOf(name),
		owner: "group",
		nodes,
		slots,
		sample: labels.from("pepper", "W"),
		hasNote: true,
		noun: labels.noun,
	}));
}

/** `left`: another shard has the key now. */
interface ShelvedKey extends Pick<PlacedKey, "key" | "other"> {
	readonly state: PlacedKey["state"] | "left";
}

/** In the order in which they lie on a shelf, whose end is cut off when it is full. */
const tokenStates = { arrived: "new", lost: "missing", stays: "held", leaving: "pending", left: "moved" } as const;

function listKeys({ keys }: KeyMap, { name, keys: held }: Shard): readonly ShelvedKey[] {
	if (keys === null) return held.map((key) => ({ key, state: "stays", other: null }));
	const own = keys.filter(({ shard }) => shard === name);
	const arrived = keys.filter(({ state }) => state === "arrived");
	const isTraced = new Set(arrived.map(({ other, shard }) => `${other} ${shard}`)).size <= tracedPairsMax;
	const left = arrived
		.filter(({ key, other }) => isTraced && other === name && !held.includes(key))
		.map(({ key, shard }): ShelvedKey => ({ key, state: "left", other: shard }));
	const order = Object.keys(tokenStates);
	return [...own, ...left].sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state) || (a.key < b.key ? -1 : 1));
}

function describeShard(map: KeyMap, { name, count, state, wiped }: Shard): Shelf["note"] {
	const lostCount =
		map.keys?.filter((key) => key.shard === name && key.state === "lost").length ??
		wiped.reduce((sum, log) => sum + log.count, 0);
	if (lostCount > 0) return { texts: labels.count(lostCount, map.keys ? labels.lost : labels.wiped), tone: "bad" };
	if (state === "down" && count > 0) return { texts: labels.count(count, labels.outOfReach), tone: "bad" };
	if (!map.inUse.includes(name))
		return { texts: [count === 0 ? shardStrings.spare : shardStrings.beingRemoved], tone: "plain" };
	if (state === "noPrimary") return { texts: [shardStrings.shardStates.noPrimary], tone: "warning" };
	return { texts: [shardStrings.keys(count)], tone: "plain" };
}

/** One for each pair of shards. */
function listMoves(byShard: ReadonlyMap<string, readonly ShelvedKey[]>): readonly Arrow[] {
	return [...byShard].flatMap(([from, keys]) => {
		const left = keys.filter(({ state }) => state === "left");
		return [...Map.groupBy(left, ({ other }) => other ?? "")].map(([to, moved]): Arrow => {
			const arrivalSlot = (byShard.get(to) ?? []).findLastIndex(({ state }) => state === "arrived");
			return {
				from: { place: placeOf(from), slot: keys.findLastIndex((key) => moved.includes(key)) },
				to: { place: placeOf(to), slot: arrivalSlot },
				kind: "transfer",
				legend: labels.movedTo,
				description: labels.move({ count: moved.length, from, to }),
			};
		});
	});
}

/** With `namesSources`, a key that has arrived says from where, which takes twice the width. */
export function readKeys(props: CaptionProps, { namesSources = true } = {}): Pick<Captions, "shelves" | "arrows"> {
	const map = readKeyMap(props);
	if (map === null) return { shelves: readShards(props).map(({ name }) => ({ place: placeOf(name), tokens: [] })) };
	const arrivals = new Map(selectFacts(props, keyArrived).map(({ value, index }) => [value.key, index]));
	const byShard = new Map(map.shards.map((shard) => [shard.name, listKeys(map, shard)]));
	const shelves = map.shards.map((shard): Shelf => {
		const tokens = (byShard.get(shard.name) ?? []).map(
			({ key, state, other }, slot): Token => ({
				slot,
				text: state === "arrived" && namesSources ? labels.from(key, other ?? "") : key,
				state: tokenStates[state],
				legend: labels.legends[state],
				description: `${key}${labels.fates[state]}${other ?? ""}`,
				event: state === "arrived" || state === "left" ? arrivals.get(key) : shard.events[0],
				eventNote: state === "arrived" || state === "left" ? undefined : labels.latestList,
			}),
		);
		const unlistedCount = Math.max(0, shard.count - shard.keys.length);
		return { place: placeOf(shard.name), tokens, unlistedCount, note: describeShard(map, shard) };
	});
	return { shelves, arrows: listMoves(byShard) };
}
