/** The mark of a token. Each state has its own fill or outline, so that none relies on colour. Pure. */
import type { Token, TokenState } from "../../../shared/view/shelves.ts";
import { areaOf, type Box, inflate } from "../../geometry/boxes.ts";
import type { DrawingColour } from "../../palette.ts";
import { hatchStrokes } from "../../surface.ts";
import type { Painter } from "../node-painter.ts";

interface TokenStyle {
	/** By default, that of the token's hue. */
	readonly colour?: DrawingColour;
	readonly fillOpacity: number;
	readonly widthPx: number;
	readonly dash?: readonly number[];
	readonly text: DrawingColour;
}

const styles: { readonly [state in TokenState]: TokenStyle } = {
	held: { fillOpacity: 0.28, widthPx: 1.2, text: "ink" },
	new: { colour: "accent", fillOpacity: 1, widthPx: 1.2, text: "raised" },
	pending: { fillOpacity: 0, widthPx: 1.8, dash: [4, 2.5], text: "ink" },
	moved: { colour: "faint", fillOpacity: 0, widthPx: 1.3, dash: [1.5, 2.5], text: "soft" },
	missing: { colour: "bad", fillOpacity: 0.1, widthPx: 1.8, dash: [8, 3], text: "bad" },
	bad: { colour: "bad", fillOpacity: 1, widthPx: 2, text: "raised" },
	unreachable: { colour: "faint", fillOpacity: 0.1, widthPx: 1, text: "soft" },
	active: { colour: "message", fillOpacity: 0, widthPx: 2, text: "message" },
	done: { colour: "message", fillOpacity: 1, widthPx: 1.2, text: "raised" },
};
const hues: readonly DrawingColour[] = ["good", "select", "message", "accent"];
export const tokenCornerPx = 4.5;
const hatchOpacity = 0.4;

export type TokenLook = Pick<Token, "state" | "hue">;

export function tokenColourOf({ state, hue }: TokenLook): DrawingColour {
	const usual = state === "pending" ? "accent" : "good";
	return styles[state].colour ?? (hue === undefined ? undefined : hues[hue % hues.length]) ?? usual;
}

export const tokenTextColourOf = ({ state }: TokenLook): DrawingColour => styles[state].text;

export function paintTokenMark({ surface, palette }: Omit<Painter, "layout">, box: Box, look: TokenLook): void {
	const { fillOpacity, widthPx, dash } = styles[look.state];
	const colour = palette[tokenColourOf(look)];
	const area = areaOf(box, Math.min(tokenCornerPx, (box.right - box.left) / 3));
	surface.rect(area, { fill: palette.raised });
	surface.rect(area, { fill: colour, fillOpacity, stroke: colour, widthPx, ...(dash && { dash }) });
	if (look.state === "unreachable")
		surface.lines(hatchStrokes(areaOf(inflate(box, -1), 0)), {
			stroke: colour,
			strokeOpacity: hatchOpacity,
			widthPx: 1.5,
		});
}
