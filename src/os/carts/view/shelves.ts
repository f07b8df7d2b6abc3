/** The shop's shelves: the carts where they are kept, and the items that shoppers have missed. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Detail, Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import { readNumber, readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { shoppersDefault } from "../fact-names.ts";
import { databaseServiceOf, readDatabaseAccess } from "./database.ts";
import type { CartRow, CartsModel, ServerStorage, StoredCart } from "./model.ts";
import { cartsShelfStrings as labels } from "./strings.ts";

const databasePlace = "carts.database";
const memoryPlace = (node: number): string => `carts.memory:${node}`;
const missedPlace = (node: number): string => `carts.missed:${node}`;

const memorySlotsMax = 6;
const databaseSlotsMax = 12;
const missedSlots = 4;
const detailsMax = 24;

type Answers = ReadonlyMap<string, CartRow>;

/** `shoppers-4` becomes `4`. */
const numberOf = (cart: string): string => /-(\d+)$/.exec(cart)?.[1] ?? cart;
const inOrder = (tokens: readonly Omit<Token, "slot">[]): readonly Token[] =>
	tokens.map((token, slot) => ({ ...token, slot }));

function countShoppers(plan: Plan): number {
	const counts = instancesOf(plan, "shoppers").map(({ config }) => readNumber(config, "shoppers", shoppersDefault));
	return counts.reduce((sum, count) => sum + count, 0);
}

const countMemorySlots = (plan: Plan): number => Math.min(countShoppers(plan), memorySlotsMax);

export function placeShelves(plan: Plan): readonly ShelfPlace[] {
	const servers = instancesOf(plan, "cart-server");
	const stateful = servers.filter(({ config }) => readString(config, "carts") === "memory");
	const places: ShelfPlace[] = [];
	for (const { node } of stateful)
		places.push({
			...labels.carts,
			id: memoryPlace(node),
			owner: "node",
			nodes: [node],
			slots: countMemorySlots(plan),
			isCountInCaption: true,
		});
	for (const node of nodesWith(plan, "shoppers"))
		places.push({
			...labels.items,
			id: missedPlace(node),
			owner: "node",
			nodes: [node],
			slots: missedSlots,
			countsMissing: true,
		});
	const nodes = nodesWith(plan, databaseServiceOf(plan));
	if (stateful.length < servers.length && nodes.length > 0) {
		const slots = Math.min(countShoppers(plan), databaseSlotsMax);
		const title = databaseServiceOf(plan) === "store" ? {} : { title: labels.written };
		places.push({ ...labels.carts, ...title, id: databasePlace, owner: "group", nodes, slots, hasNote: true });
	}
	return places;
}

export function readShelves(props: CaptionProps, { rows, servers, database }: CartsModel): readonly Shelf[] {
	const answers = new Map(rows.map((row) => [row.cart, row]));
	const damaged = rows.filter(({ lost }) => lost.length > 0);
	const slots = countMemorySlots(props.plan);
	return [
		...servers.map((server) => shelveMemory(server, answers, slots)),
		...(database === null ? [] : [shelveDatabase(props, database, answers)]),
		...[...Map.groupBy(damaged, ({ node }) => node)].map(([node, own]) => shelveMissed(node, own)),
	];
}

/** Selects the last answer to its shopper, which is the event that reveals a loss. */
function describeCart({ cart, items, eventIndex }: StoredCart, answers: Answers): Omit<Token, "slot"> {
	const answer = answers.get(cart);
	const lacking = answer?.lost.filter((item) => !items.includes(item)) ?? [];
	return {
		...labels.cart(numberOf(cart), { items, lacking }),
		key: cart,
		state: lacking.length > 0 ? "bad" : "held",
		event: answer?.eventIndex ?? eventIndex,
	};
}

/**
 * A crash publishes nothing about the carts that it erases. So one whose shopper has not come back selects the answer
 * in which another shopper of that server found the loss.
 */
function shelveMemory({ node, carts, lostCarts }: ServerStorage, answers: Answers, slots: number): Shelf {
	const revealed = lostCarts.flatMap(({ cart }) => answers.get(cart) ?? []).filter(({ lost }) => lost.length > 0);
	// Lost carts add up in free play, and must not displace those in use.
	const shown = carts.length === 0 ? lostCarts : lostCarts.toReversed().slice(0, Math.max(0, slots - carts.length));
	const lost = shown.map(({ cart, items, eventIndex }) => {
		const answer = revealed.find((each) => each.cart === cart) ?? revealed[0];
		return {
			...labels.lostCart(numberOf(cart), items),
			key: cart,
			state: "missing" as const,
			event: answer?.eventIndex ?? eventIndex,
			eventNote: answer === undefined || answer.cart === cart ? undefined : labels.revealedBy(numberOf(answer.cart)),
		};
	});
	return { place: memoryPlace(node), tokens: inOrder([...carts.map((cart) => describeCart(cart, answers)), ...lost]) };
}

function shelveDatabase(props: CaptionProps, carts: readonly StoredCart[], answers: Answers): Shelf {
	const access = readDatabaseAccess(props);
	const tokens = inOrder(carts.map((cart) => describeCart(cart, answers)));
	// Without carts, the database is usually still electing its first leader.
	if (access.kind === "primaries" || carts.length === 0) return { place: databasePlace, tokens };
	if (access.kind === "serving") {
		const cutOffCount = access.runningCount - access.userCount;
		const note = cutOffCount === 0 ? undefined : ({ texts: labels.cutOff(cutOffCount), tone: "warning" } as const);
		return { place: databasePlace, tokens, note };
	}
	return {
		place: databasePlace,
		tokens: tokens.map((token) => ({ ...token, state: "unreachable", legend: labels.outOfReach })),
		note: { texts: labels.stopped(access.kind), tone: "bad" },
	};
}

function shelveMissed(node: number, rows: readonly CartRow[]): Shelf {
	const missed = rows.toReversed().flatMap((row) => row.lost.map((item) => ({ item, row })));
	const tokens = missed.slice(0, missedSlots).map(({ item, row }) => ({
		...labels.missed(item, numberOf(row.cart)),
		state: "missing" as const,
		event: row.eventIndex,
	}));
	return { place: missedPlace(node), tokens: inOrder(tokens), unlistedCount: missed.length - tokens.length };
}

/** What the node's shoppers last saw in their carts. */
export function readDetails({ rows }: CartsModel, node: number): readonly Detail[] {
	return rows
		.filter((row) => row.node === node)
		.slice(-detailsMax)
		.map((row) => ({ ...labels.answer(numberOf(row.cart), row), event: row.eventIndex }));
}
