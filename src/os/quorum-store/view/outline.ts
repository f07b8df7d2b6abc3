/** Which stores have room for which carts, by the hash ring that the stores use. Pure. */

import { HashRing } from "../../../shared/hashing/hash-ring.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { namesOf, placeOnEach, placeOnLab } from "../../../shared/view/node-shelves.ts";
import type { LabOutline, ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import { cartsDefault, placesDefault } from "../fact-names.ts";
import { configOf, readQuorums, storeService } from "./model.ts";
import { quorumShelfStrings as labels } from "./strings.ts";

export const cartShelf = "cart-replica";
export const lostShelf = "quorum-lost";
const lostItemsMax = 4;
/** The inspector lists further carts. */
const cartsMax = 2;
const itemSample = "A99";

export interface DrawnCart {
	readonly key: string;
	readonly owners: readonly number[];
}

const cartsByPlan = new WeakMap<Plan, readonly DrawnCart[]>();

function findCarts(plan: Plan): readonly DrawnCart[] {
	const stores = nodesWith(plan, storeService);
	const counts = instancesOf(plan, "quorum-client").map(({ config }) => readNumber(config, "carts", cartsDefault));
	if (stores.length === 0 || counts.length === 0) return [];
	const names = namesOf(plan, stores);
	const ring = new HashRing(names, readNumber(configOf(plan, storeService), "places", placesDefault));
	return Array.from({ length: Math.min(cartsMax, Math.max(...counts)) }, (_, position) => {
		const key = `cart-${position + 1}`;
		const owners = ring.preference(key).slice(0, readQuorums(plan).replicas);
		return { key, owners: stores.filter((node) => owners.includes(plan.nodes[node]?.name ?? "")) };
	});
}

export function listDrawnCarts(plan: Plan): readonly DrawnCart[] {
	const carts = cartsByPlan.get(plan) ?? findCarts(plan);
	cartsByPlan.set(plan, carts);
	return carts;
}

export const slotsPerCart = (carts: readonly DrawnCart[]): number => (carts.length === 1 ? 6 : 4);

export function outline(plan: Plan): ServiceOutline {
	const carts = listDrawnCarts(plan);
	const stores = [...new Set(carts.flatMap(({ owners }) => owners))];
	const replicas = stores.flatMap((node) => {
		const rowNames = carts.filter(({ owners }) => owners.includes(node)).map(({ key }) => key);
		return placeOnEach(cartShelf, [node], {
			slots: rowNames.length * slotsPerCart(carts),
			...(carts.length > 1 && { rowNames }),
			sample: itemSample,
			noun: labels.noun,
		});
	});
	const canLose = readString(configOf(plan, storeService), "versions") === "clock";
	return {
		shelves: [
			...replicas,
			...placeOnLab(lostShelf, canLose ? stores : [], {
				slots: lostItemsMax,
				sample: itemSample,
				title: labels.lostTitle,
				showsGaps: true,
				noun: labels.noun,
			}),
		],
	};
}

/** Each shopper stands alone, because a lesson's partition separates them. */
export function outlineForLesson(whole: LabOutline, plan: Plan): LabOutline {
	const nodes = [nodesWith(plan, "quorum-client"), nodesWith(plan, storeService)];
	// One more slot counts the earlier items.
	const shelves = whole.shelves.map((place) =>
		place.owner === "node" && place.rowNames === undefined ? { ...place, slots: place.slots + 1 } : place,
	);
	return { ...whole, shelves, groups: [], ...(nodes[0]?.length !== 0 && { tiers: { kind: "columns", nodes } }) };
}
