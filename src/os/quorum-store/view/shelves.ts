/** The latest items of each cart on its replicas, and the items that conflicts have lost. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { namesOf } from "../../../shared/view/node-shelves.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Detail, Shelf, Token } from "../../../shared/view/shelves.ts";
import type { QuorumModel, Replica } from "./model.ts";
import { cartShelf, listDrawnCarts, lostShelf, slotsPerCart } from "./outline.ts";
import { quorumShelfStrings as labels } from "./strings.ts";

const listedMax = 24;

interface Item {
	readonly id: string;
	/** The client and its shopper are empty for an item that the user has named. */
	readonly client: string;
	readonly shopper: string;
	readonly sequence: number;
	readonly text: string;
}

/** A shopper's item, such as `ann.1.1-7`, is drawn as "A7". */
function parseItem(id: string): Item {
	const [, shopper = "", client = "", digits = ""] = /^((.+)\.\d+\.\d+)[-/](\d+)$/.exec(id) ?? [];
	return {
		id,
		client,
		shopper,
		sequence: Number(digits),
		text: client === "" ? id : `${client.charAt(0).toUpperCase()}${digits.slice(-2)}`,
	};
}

/** The shoppers share the slots, so that both sides of a partition show. */
function selectLatest(ids: readonly string[], slots: number): readonly Item[] {
	const byShopper = Map.groupBy(ids.toSorted().map(parseItem), ({ shopper }) => shopper);
	const ranked = [...byShopper.values()].flatMap((items) =>
		items.sort((a, b) => a.sequence - b.sequence).map((item, position) => ({ item, age: items.length - position })),
	);
	const shown = new Set(ranked.toSorted((a, b) => a.age - b.age).slice(0, slots));
	return ranked.filter((each) => shown.has(each)).map(({ item }) => item);
}

function readLosses({ losses }: QuorumModel): Shelf {
	const tokens = losses.slice(-listedMax).map(
		(loss, slot): Token => ({
			slot,
			text: parseItem(loss.item).text,
			state: "bad",
			legend: labels.legend.lost,
			description: labels.lost(loss),
			event: loss.eventIndexes[0],
		}),
	);
	return { place: lostShelf, tokens, unlistedCount: losses.length - tokens.length };
}

const hasItem = ({ versions }: Replica, id: string): boolean => versions.some(({ items }) => items.includes(id));

export function readShelves(plan: Plan, model: QuorumModel): readonly Shelf[] {
	const carts = listDrawnCarts(plan);
	const slots = slotsPerCart(carts);
	const clients = namesOf(plan, nodesWith(plan, "quorum-client"));
	const rowsByNode = new Map<number, readonly (readonly Token[])[]>();
	for (const { key, owners } of carts) {
		const { replicas = [], items = [] } = model.keys.find((each) => each.key === key) ?? {};
		const latest = selectLatest(items, slots);
		for (const node of owners) {
			const rows = rowsByNode.get(node) ?? [];
			const row = latest.map(({ id, text, client }, position): Token => {
				const holders = replicas.filter((replica) => hasItem(replica, id));
				const own = holders.find((replica) => replica.node === node);
				const state = own === undefined ? "missing" : "held";
				return {
					slot: rows.length * slots + position,
					text,
					state,
					hue: Math.max(0, clients.indexOf(client)),
					legend: labels.legend[state],
					description: labels.item[state](id, key),
					event: (own ?? holders[0])?.eventIndex,
					eventNote: labels.latestChange,
				};
			});
			rowsByNode.set(node, [...rows, row]);
		}
	}
	return [
		...[...rowsByNode].map(([node, rows]) => ({ place: placeId(cartShelf, node), tokens: rows.flat() })),
		readLosses(model),
	];
}

/** A store's versions of each key, and its hints. */
export function listDetails(plan: Plan, { keys, hints }: QuorumModel, node: number): readonly Detail[] {
	const stored = keys.flatMap(({ key, replicas }) => {
		const { versions = [], eventIndex } = replicas.find((replica) => replica.node === node) ?? {};
		return versions.map((version, position) => ({
			label: versions.length > 1 ? labels.sibling(key, position + 1) : key,
			text: labels.version(version),
			event: eventIndex,
		}));
	});
	const hinted = hints
		.filter((hint) => hint.node === plan.nodes[node]?.name)
		.map((hint) => ({ label: labels.hint(hint), text: labels.hintedItems(hint.itemCount), event: hint.eventIndex }));
	return [...stored.slice(0, listedMax), ...hinted.slice(-listedMax)];
}
