/** What the lesson drawing says about one cart: the items in each replica, and what each shopper gets. Pure. */

import { parseDurationUs } from "../../../shared/units.ts";
import { listMembers, type Member, selectMemoryFacts } from "../../../shared/view/members.ts";
import { findSeparations } from "../../../shared/view/reachability.ts";
import { readString } from "../../../shared/view/values.ts";
import type { Caption, Captions, ViewProps } from "../../../shared/view/view.ts";
import { itemAdded, readAnswered } from "../fact-names.ts";
import { lessonLeaderlessStrings as labels } from "./lesson-strings.ts";
import { configOf, quorumFacts, type Replica, readQuorum, readQuorums, storeService } from "./model.ts";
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
	return { byNode, shelves: readShelves(props.plan, model) };
}

function captionReplica({ versions, missingCount }: Replica): Caption {
	const count = new Set(versions.flatMap(({ items }) => items)).size;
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
