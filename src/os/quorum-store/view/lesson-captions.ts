/** What the lesson drawing says about one cart: the items in each replica, and what each shopper gets. Pure. */

import { parseDurationUs } from "../../../shared/units.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { listMembers, type Member, selectMemoryFacts } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import type { Shelf } from "../../../shared/view/shelves.ts";
import { readString } from "../../../shared/view/values.ts";
import type { Caption, Captions, ViewProps } from "../../../shared/view/view.ts";
import { itemAdded, readAnswered } from "../fact-names.ts";
import { lessonLeaderlessStrings as labels } from "./lesson-strings.ts";
import { configOf, quorumFacts, type Replica, readQuorum, readQuorums, storeService } from "./model.ts";
import { cartShelf, listDrawnCarts } from "./outline.ts";
import { readShelves } from "./shelves.ts";

type ModelInput = Omit<ViewProps, "command">;

export const cartFacts: readonly string[] = [...quorumFacts, readAnswered];

const clientService = "quorum-client";

export function captionCart(props: ModelInput): Captions {
	const model = readQuorum(props);
	const replicas = model.keys[0]?.replicas ?? [];
	const byNode = new Map(replicas.map((replica) => [replica.node, captionReplica(replica)]));
	for (const shopper of listMembers(props, clientService)) {
		const caption = replicas.length === 0 ? null : captionShopper(props, shopper, replicas);
		if (caption !== null) byNode.set(shopper.node, caption);
	}
	const shelves = readShelves(props.plan, model);
	const hasOneCart = listDrawnCarts(props.plan).length === 1;
	return { byNode, shelves: hasOneCart ? shelves.map((shelf) => countEarlierItems(shelf, replicas)) : shelves };
}

const countItems = ({ versions }: Replica): number => new Set(versions.flatMap(({ items }) => items)).size;

/** Makes the shelf add up to the caption, although it has only the latest items. */
function countEarlierItems(shelf: Shelf, replicas: readonly Replica[]): Shelf {
	const replica = replicas.find(({ node }) => placeId(cartShelf, node) === shelf.place);
	const heldCount = shelf.tokens.filter(({ state }) => state === "held").length;
	return replica === undefined ? shelf : { ...shelf, unlistedCount: countItems(replica) - heldCount };
}

function captionReplica(replica: Replica): Caption {
	const { missingCount } = replica;
	const count = countItems(replica);
	return missingCount === 0
		? { text: labels.items(count), tone: "good" }
		: { text: labels.missing(count, count + missingCount), tone: "bad" };
}

function captionShopper(props: ModelInput, { node }: Member, replicas: readonly Replica[]): Caption | null {
	const uptimeUs = props.atUs - (props.cluster?.nodes[node]?.restartedUs ?? 0);
	const lasts = readString(configOf(props.plan, clientService), "lasts");
	const isEndless = readString(configOf(props.plan, clientService), "endless") === "on";
	if (!isEndless && lasts !== "" && uptimeUs >= parseDurationUs(lasts)) return { text: labels.finished, tone: "plain" };
	const lastRead = selectMemoryFacts(props, readAnswered).find((entry) => entry.node === node);
	if (lastRead === undefined) return null;
	const { read, write } = readQuorums(props.plan);
	const reachableCount = countReachable(props, node, replicas);
	if (reachableCount < read) return { text: labels.cannotRead(reachableCount), tone: "bad" };
	const addedSince = selectMemoryFacts(props, itemAdded).filter(
		(entry) => entry.node === node && entry.index > lastRead.index,
	);
	const seenCount = lastRead.value.items.length + addedSince.length;
	return reachableCount < write
		? { text: labels.cannotAdd(seenCount), tone: "bad" }
		: { text: labels.saw(seenCount), tone: "plain" };
}

/** Any store passes a request on to the replicas, so the store that reaches the most of them counts. */
function countReachable(props: ModelInput, shopper: number, replicas: readonly Replica[]): number {
	const isSeparated = findSeparations(props);
	const reaches = (from: number, to: number): boolean => props.statusOf(to) === "up" && !isSeparated(from, to);
	const stores = listMembers(props, storeService).filter(({ node }) => reaches(shopper, node));
	return Math.max(0, ...stores.map((store) => replicas.filter(({ node }) => reaches(store.node, node)).length));
}
