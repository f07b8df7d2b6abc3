/**
 * Paints messages in flight. Shape as well as colour shows the kind: envelope for a message, ring for a reply, cross for lost, two
 * bars for held, and a second sheet behind a duplicate. Each shape is cached as a sprite.
 */
import { duplicateSheetOutline, duplicateSheetStroke } from "../../shared/drawing/duplicate-icon.ts";
import type { MessageForm, MessageStyle } from "../../shared/drawing/flights.ts";
import type { Point } from "../../shared/drawing/message-path.ts";
import type { Palette } from "../state/theme.ts";

function drawForm(context: CanvasRenderingContext2D, form: MessageForm, sizePx: number, palette: Palette): void {
	context.lineCap = "round";
	context.lineJoin = "round";
	switch (form) {
		case "message":
			context.fillStyle = palette.message;
			context.strokeStyle = palette.paper;
			context.lineWidth = 1.2;
			context.beginPath();
			context.roundRect(-sizePx, -sizePx * 0.72, sizePx * 2, sizePx * 1.44, sizePx * 0.3);
			context.fill();
			context.stroke();
			context.strokeStyle = palette.raised;
			context.lineWidth = Math.max(1.4, sizePx * 0.26);
			context.beginPath();
			context.moveTo(-sizePx * 0.68, -sizePx * 0.34);
			context.lineTo(0, sizePx * 0.16);
			context.lineTo(sizePx * 0.68, -sizePx * 0.34);
			context.stroke();
			return;
		case "reply":
			context.fillStyle = palette.raised;
			context.strokeStyle = palette.reply;
			context.lineWidth = Math.max(2, sizePx * 0.36);
			context.beginPath();
			context.arc(0, 0, sizePx * 0.8, 0, Math.PI * 2);
			context.fill();
			context.stroke();
			return;
		case "lost":
			for (const [colour, width] of [
				[palette.paper, sizePx * 0.8],
				[palette.bad, Math.max(2, sizePx * 0.42)],
			] as const) {
				context.strokeStyle = colour;
				context.lineWidth = width;
				context.beginPath();
				context.moveTo(-sizePx * 0.75, -sizePx * 0.75);
				context.lineTo(sizePx * 0.75, sizePx * 0.75);
				context.moveTo(sizePx * 0.75, -sizePx * 0.75);
				context.lineTo(-sizePx * 0.75, sizePx * 0.75);
				context.stroke();
			}
			return;
		case "held":
			context.fillStyle = palette.paper;
			context.fillRect(-sizePx, -sizePx, sizePx * 2, sizePx * 2);
			context.fillStyle = palette.warning;
			context.fillRect(-sizePx * 0.8, -sizePx * 0.8, sizePx * 0.6, sizePx * 1.6);
			context.fillRect(sizePx * 0.2, -sizePx * 0.8, sizePx * 0.6, sizePx * 1.6);
	}
}

function drawDuplicateSheet(context: CanvasRenderingContext2D, sizePx: number, palette: Palette): void {
	context.lineJoin = "round";
	context.fillStyle = palette.paper;
	context.strokeStyle = palette.warning;
	context.lineWidth = Math.max(duplicateSheetStroke.px, sizePx * duplicateSheetStroke.ratio);
	context.beginPath();
	for (const { x, y } of duplicateSheetOutline) context.lineTo(x * sizePx, y * sizePx);
	context.fill();
	context.stroke();
}

/** Sprite cache for one size, palette and pixel ratio. */
export class MessageSprites {
	readonly #sprites = new Map<string, HTMLCanvasElement>();
	#cacheInputs: readonly unknown[] = [];

	paint(context: CanvasRenderingContext2D, { x, y }: Point, style: MessageStyle, sizePx: number, palette: Palette): void {
		const halfSidePx = sizePx * 1.6 + 2;
		context.drawImage(this.#getOrCreateSprite(style, sizePx, halfSidePx, palette), x - halfSidePx, y - halfSidePx, halfSidePx * 2, halfSidePx * 2);
	}

	#getOrCreateSprite({ form, isCopy }: MessageStyle, sizePx: number, halfSidePx: number, palette: Palette): HTMLCanvasElement {
		const pixelRatio = window.devicePixelRatio;
		if (this.#cacheInputs[0] !== sizePx || this.#cacheInputs[1] !== palette || this.#cacheInputs[2] !== pixelRatio) {
			this.#sprites.clear();
			this.#cacheInputs = [sizePx, palette, pixelRatio];
		}
		const key = `${form} ${isCopy}`;
		const cached = this.#sprites.get(key);
		if (cached !== undefined) return cached;
		const sprite = document.createElement("canvas");
		sprite.width = sprite.height = Math.ceil(halfSidePx * 2 * pixelRatio);
		const context = sprite.getContext("2d");
		if (context !== null) {
			context.scale(sprite.width / (halfSidePx * 2), sprite.height / (halfSidePx * 2));
			context.translate(halfSidePx, halfSidePx);
			if (isCopy) drawDuplicateSheet(context, sizePx, palette);
			drawForm(context, form, form === "lost" ? sizePx * 1.2 : sizePx, palette);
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
