/** View model for the carts lesson drawing: where each cart is stored, its items and its losses. Pure. */

import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { type NodeModel, nodesRunning } from "../drawing/node-models.ts";
import { readCarts } from "./model.ts";

export interface CartModel {
	readonly number: string;
	readonly itemCount: number;
	/** Number of confirmed items that later disappeared. */
	readonly lostCount: number;
	/** The server lost this cart in a crash. */
	readonly isLost: boolean;
	/** The event that a click selects: the last response to the customer. */
	readonly eventIndex: number;
}

export interface ShopModel {
	readonly servers: readonly (NodeModel & { readonly carts: readonly CartModel[] })[];
	/** Null if servers store carts in memory. */
	readonly database: { readonly nodes: readonly NodeModel[]; readonly carts: readonly CartModel[] } | null;
	readonly lostItems: number;
	readonly affectedCustomers: number;
}

interface ShopInput {
	readonly plan: Plan;
	readonly facts: readonly FactEntry[];
	readonly view: ProjectionSnapshot | undefined;
}

/** `shoppers-4` becomes `4`. */
const cartNumber = (cart: string): string => cart.slice(cart.lastIndexOf("-") + 1);

export function buildShopModel({ plan, facts, view }: ShopInput): ShopModel {
	const webServers = nodesRunning("cart-server", plan, view);
	const { rows, servers, database } = readCarts({
		plan,
		facts,
		statusOf: (node) => webServers.find((server) => server.node === node)?.status ?? "up",
		nameOf: ({ name }) => plan.names[name] ?? "",
	});
	const answers = new Map(rows.map((row) => [row.cart, row]));
	const toCartModel = (
		{ cart, itemCount, eventIndex }: { readonly cart: string; readonly itemCount: number; readonly eventIndex: number },
		serverName: string | null,
	): CartModel => {
		const answer = answers.get(cart);
		const isFromThisServer = answer !== undefined && (serverName === null || answer.servedBy === serverName);
		return {
			number: cartNumber(cart),
			itemCount,
			lostCount: isFromThisServer ? answer.lost.length : 0,
			isLost: false,
			eventIndex: answer?.eventIndex ?? eventIndex,
		};
	};
	const rowsWithLoss = rows.filter(({ lost }) => lost.length > 0);
	return {
		servers: webServers.map((server) => {
			const storage = servers.find(({ node }) => node === server.node);
			const lostCarts = (storage?.lostCarts ?? []).map(
				(cart): CartModel => ({ ...toCartModel(cart, server.name), lostCount: 0, isLost: true }),
			);
			return {
				...server,
				carts: [...(storage?.carts ?? []).map((cart) => toCartModel(cart, server.name)), ...lostCarts],
			};
		}),
		database:
			database === null
				? null
				: { nodes: nodesRunning("store", plan, view), carts: database.map((cart) => toCartModel(cart, null)) },
		lostItems: rowsWithLoss.reduce((sum, { lost }) => sum + lost.length, 0),
		affectedCustomers: rowsWithLoss.length,
	};
}
