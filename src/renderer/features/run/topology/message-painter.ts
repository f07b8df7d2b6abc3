/** Paints messages in flight. Each symbol is cached as a sprite, because a frame may have hundreds. */
import type { MessageStyle } from "../../../../drawing/flights.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { paintMessage } from "../../../../drawing/topology/small-symbols.ts";
import { measureTextWidth } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import type { Palette } from "../../../state/theme.ts";

export const messageStyleKey = ({ form, isCopy, isRoutine, isMarked }: MessageStyle): string =>
	`${form} ${isCopy} ${isRoutine} ${isMarked}`;

/** Sprite cache for one size, palette and pixel ratio. */
export class MessageSprites {
	readonly #sprites = new Map<string, HTMLCanvasElement>();
	#cacheInputs: readonly unknown[] = [];

	paint(
		context: CanvasRenderingContext2D,
		{ x, y }: Point,
		style: MessageStyle,
		sizePx: number,
		palette: Palette,
	): void {
		const halfSidePx = sizePx * 1.6 + 2;
		context.drawImage(
			this.#getOrCreateSprite(style, sizePx, halfSidePx, palette),
			x - halfSidePx,
			y - halfSidePx,
			halfSidePx * 2,
			halfSidePx * 2,
		);
	}

	#getOrCreateSprite(style: MessageStyle, sizePx: number, halfSidePx: number, palette: Palette): HTMLCanvasElement {
		const pixelRatio = window.devicePixelRatio;
		if (this.#cacheInputs[0] !== sizePx || this.#cacheInputs[1] !== palette || this.#cacheInputs[2] !== pixelRatio) {
			this.#sprites.clear();
			this.#cacheInputs = [sizePx, palette, pixelRatio];
		}
		const key = messageStyleKey(style);
		const cached = this.#sprites.get(key);
		if (cached !== undefined) return cached;
		const sprite = document.createElement("canvas");
		sprite.width = sprite.height = Math.ceil(halfSidePx * 2 * pixelRatio);
		const context = sprite.getContext("2d");
		if (context !== null) {
			context.scale(sprite.width / (halfSidePx * 2), sprite.height / (halfSidePx * 2));
			context.translate(halfSidePx, halfSidePx);
			paintMessage(new CanvasSurface(context, measureTextWidth), style, { x: 0, y: 0, sizePx }, palette);
		}
		this.#sprites.set(key, sprite);
		return sprite;
	}
}

/** Paints a ring around a selected message, a cause (dashed) or an effect. */
export function paintMessageHalo(
	context: CanvasRenderingContext2D,
	{ x, y }: Point,
	sizePx: number,
	{ colour, isDashed }: { readonly colour: string; readonly isDashed: boolean },
): void {
	context.strokeStyle = colour;
	context.lineWidth = 2.6;
	context.setLineDash(isDashed ? [3, 3] : []);
	context.beginPath();
	context.arc(x, y, sizePx * 1.7, 0, Math.PI * 2);
	context.stroke();
	context.setLineDash([]);
}
