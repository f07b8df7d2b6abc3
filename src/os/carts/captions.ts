/** Captions for shopping carts: the carts that a crash of each server would lose. Pure. */

import { captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource, Captions } from "../../shared/view/view.ts";
import { databaseFacts } from "./view/database.ts";
import { outlineForLesson } from "./view/lesson.ts";
import { type CartsModel, cartFacts, readCarts } from "./view/model.ts";
import { placeShelves, readDetails, readShelves } from "./view/shelves.ts";
import { cartsCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = cartsCaptionStrings;

export const captions: CaptionSource = {
	services: ["cart-server"],
	factNames: [...cartFacts, ...databaseFacts],
	outline: (plan) => ({ shelves: placeShelves(plan) }),
	outlineForLesson,
	read(props) {
		const shop = readCarts(props);
		return {
			byNode: captionServers(shop),
			shelves: readShelves(props, shop),
			detailsOf: (node) => readDetails(shop, node),
		};
	},
	readForLesson: (props) => ({ byNode: captionServers(readCarts(props)) }),
};

function captionServers({ servers }: CartsModel): Captions["byNode"] {
	return captionEach(servers, ({ location, carts }) =>
		plain(location === "memory" ? labels.inMemory(carts.length) : labels.stateless),
	);
}
