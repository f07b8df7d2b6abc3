/** View model for the carts lesson drawing: where each cart is stored, its items and its losses. Pure. */

import { databaseServiceOf, readDatabaseAccess } from "../../../os/carts/view/database.ts";
import { type CartRow, type CartsModel, readCarts, type StoredCart } from "../../../os/carts/view/model.ts";
import { hasQuorumInReach, readServerRows } from "../../../os/store/view/model.ts";
import type { ProjectionSnapshot } from "../../../shared/events/snapshot.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { type NodeModel, nodesRunning } from "../drawing/node-models.ts";

export interface CartModel {
	readonly number: string;
	readonly itemCount: number;
	/** Items to cross out. Each lost item is counted in one cart only. */
	readonly lostCount: number;
	/** `lost`: its server lost it in a crash. `new`: it replaces a lost cart. */
	readonly state: "kept" | "lost" | "new";
	/** The event that a click selects: the last response to the customer, or the response that revealed a loss. */
	readonly eventIndex: number;
}

export interface DatabaseModel {
	readonly nodes: readonly NodeModel[];
	readonly runningCount: number;
	/** What stops it. A majority must be running, with its votes in reach of one node. */
	readonly lacks: "majority" | "primary" | null;
	readonly carts: readonly CartModel[];
}

export interface ShopModel {
	readonly servers: readonly (NodeModel & { readonly carts: readonly CartModel[] })[];
	/** Null if servers store carts in memory. */
	readonly database: DatabaseModel | null;
	readonly losses: CartsModel["losses"];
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
	const storeNodes = nodesRunning(databaseServiceOf(plan), plan, view);
	const props: Omit<ViewProps, "command"> = {
		plan,
		facts,
		atUs: view?.virtualUs ?? 0,
		cluster: view,
		statusOf: (node) => [...webServers, ...storeNodes].find((server) => server.node === node)?.status ?? "up",
		nameOf: ({ name }) => plan.names[name] ?? "",
	};
	const { rows, servers, database, losses } = readCarts(props);
	const answers = new Map(rows.map((row) => [row.cart, row]));
	const lostCartNames = new Set(servers.flatMap(({ lostCarts }) => lostCarts.map(({ cart }) => cart)));
	const toLiveCart = ({ cart, items, eventIndex }: StoredCart, serverName: string | null): CartModel => {
		const answer = answers.get(cart);
		const isNew = lostCartNames.has(cart);
		const showsLoss = !isNew && answer !== undefined && (serverName === null || answer.servedBy === serverName);
		return {
			number: cartNumber(cart),
			itemCount: items.length,
			lostCount: showsLoss ? answer.lost.length : 0,
			state: isNew ? "new" : "kept",
			eventIndex: answer?.eventIndex ?? eventIndex,
		};
	};
	const serverModels = webServers.map((server) => {
		const { carts = [], lostCarts = [] } = servers.find(({ node }) => node === server.node) ?? {};
		return {
			...server,
			carts: [...carts.map((cart) => toLiveCart(cart, server.name)), ...toLostCarts(lostCarts, answers)],
		};
	});
	const databaseCarts = (database ?? []).map((cart) => toLiveCart(cart, null));
	return {
		servers: serverModels,
		database: database === null ? null : toDatabase(props, storeNodes, databaseCarts),
		losses,
	};
}

/**
 * The carts that one server lost. A crash publishes nothing about them, so a cart whose customer has not come back
 * selects the response in which another customer of that server found the loss.
 */
function toLostCarts(carts: readonly StoredCart[], answers: ReadonlyMap<string, CartRow>): readonly CartModel[] {
	const lossEventOf = ({ cart }: StoredCart): number | undefined => {
		const answer = answers.get(cart);
		return answer !== undefined && answer.lost.length > 0 ? answer.eventIndex : undefined;
	};
	const anyLossEvent = carts.map(lossEventOf).find((index) => index !== undefined);
	return carts.map((cart) => ({
		number: cartNumber(cart.cart),
		itemCount: 0,
		lostCount: cart.items.length,
		state: "lost",
		eventIndex: lossEventOf(cart) ?? anyLossEvent ?? cart.eventIndex,
	}));
}

function toDatabase(
	props: Omit<ViewProps, "command">,
	nodes: readonly NodeModel[],
	carts: readonly CartModel[],
): DatabaseModel {
	const runningCount = nodes.filter(({ status }) => status === "up").length;
	if (databaseServiceOf(props.plan) !== "store")
		return { nodes, runningCount, lacks: readDatabaseAccess(props).kind === "noPrimary" ? "primary" : null, carts };
	const hasMajority = runningCount > nodes.length / 2 && hasQuorumInReach(readServerRows(props));
	return { nodes, runningCount, lacks: hasMajority ? null : "majority", carts };
}
