/** Captions for shopping carts: the carts that a crash of each server would lose. Pure. */

import { captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { cartFacts, readCarts } from "./view/model.ts";
import { cartsCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = cartsCaptionStrings;

export const captions: CaptionSource = {
	services: ["cart-server"],
	factNames: cartFacts,
	read(props) {
		const byNode = captionEach(readCarts(props).servers, ({ location, carts }) =>
			plain(location === "memory" ? labels.inMemory(carts.length) : labels.stateless),
		);
		return { byNode };
	},
};
