/** The box around a node and its label, which a lesson uses as its button and marks when it asks for a click. Pure. */
import { type Box, enclose, inflate } from "../geometry/boxes.ts";
import type { PlacedVertex } from "./topology-layout.ts";

const paddingPx = 4;

export function nodeFrameOf({ x, y, radius, item, label }: PlacedVertex): Box {
	const isCrowded = item.kind === "summary" || item.kind === "folded";
	const symbol = inflate({ left: x, right: x, top: y, bottom: y }, radius * 1.15 + (isCrowded ? 0 : paddingPx));
	return enclose(symbol, label);
}
