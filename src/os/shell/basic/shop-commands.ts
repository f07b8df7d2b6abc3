/** The commands for a shop and for films: cart, play, stop. */
import type { NodeContext, Task } from "../../../core/node-api.ts";
import { CartClient } from "../../carts/client.ts";
import { itemsMax, textLengthMax } from "../../carts/contract.ts";
import { Targets } from "../../common/http/targets.ts";
import { playFilm, stopFilm } from "../../edge/player-client.ts";
import { type Answer, bad, type Command, good, unavailable } from "./command.ts";

const cartUsage = "usage: cart, cart add ITEM, cart remove ITEM";

/** @param entryPoints select the nodes that receive the requests of customers */
export function cartCommand(ctx: NodeContext, entryPoints: readonly string[]): Command {
	// The default balancer can be on the shell's own node.
	const targets = new Targets("shell", [...ctx.peers, ctx.self], entryPoints);
	const cart = new CartClient(ctx, { targets, cart: ctx.self.name });
	return {
		word: "cart",
		usage: "[add|remove ITEM]",
		means: "show or change your cart",
		argumentsMax: 2,
		run: ([action, item]) => {
			if (action === undefined) return shop(cart, undefined, "");
			if ((action !== "add" && action !== "remove") || item === undefined) return bad(cartUsage);
			return item === "" || item.length > textLengthMax
				? bad(`the name of an item must have 1 to ${textLengthMax} characters`)
				: shop(cart, action, item);
		},
	};
}

function* shop(cart: CartClient, action: "add" | "remove" | undefined, item: string): Task<Answer> {
	const result = yield* action === "add" ? cart.add(item) : action === "remove" ? cart.remove(item) : cart.show();
	if (!result.ok)
		return bad(result.error === "refused" ? `the shop refused this; a cart can hold ${itemsMax} items` : unavailable);
	const { items } = result.value;
	return good(items.length === 0 ? "your cart is empty" : `in your cart: ${items.join(", ")}`);
}

export function filmCommands(ctx: NodeContext, patienceUs: number): readonly Command[] {
	return [
		{
			word: "play",
			usage: "FILM",
			means: "watch a film",
			argumentsMax: 1,
			run: ([film]) =>
				film === undefined ? bad("no film given; usage: play FILM") : playFilm(ctx, film, { patienceUs }),
		},
		{ word: "stop", usage: "", means: "stop the film", argumentsMax: 0, run: () => stopFilm(ctx) },
	];
}
