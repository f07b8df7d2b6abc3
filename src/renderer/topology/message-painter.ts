/**
 * Paints messages in flight. Shape as well as colour shows the kind: envelope for a message, ring for a reply, cross for lost, two
 * bars for held, and a second sheet behind a duplicate. Each shape is cached as a sprite.
 */
import { duplicateSheetOutline, duplicateSheetStroke } from "../../shared/drawing/duplicate-icon.ts";
import type { MessageForm, MessageStyle } from "../../shared/drawing/flights.ts";
import type { Point } from "../../shared/drawing/message-path.ts";
import type { Palette } from "../state/theme.ts";

function drawForm(context: CanvasRenderingContext2D, form: MessageForm, s: number, palette: Palette): void {
	context.lineCap = "round";
	context.lineJoin = "round";
	switch (form) {
		case "message":
			context.fillStyle = palette.message;
			context.strokeStyle = palette.paper;
			context.lineWidth = 1.2;
			context.beginPath();
			context.roundRect(-s, -s * 0.72, s * 2, s * 1.44, s * 0.3);
			context.fill();
			context.stroke();
			context.strokeStyle = palette.raised;
			context.lineWidth = Math.max(1.4, s * 0.26);
			context.beginPath();
			context.moveTo(-s * 0.68, -s * 0.34);
			context.lineTo(0, s * 0.16);
			context.lineTo(s * 0.68, -s * 0.34);
			context.stroke();
			return;
		case "reply":
			context.fillStyle = palette.raised;
			context.strokeStyle = palette.reply;
			context.lineWidth = Math.max(2, s * 0.36);
			context.beginPath();
			context.arc(0, 0, s * 0.8, 0, Math.PI * 2);
			context.fill();
			context.stroke();
			return;
		case "lost":
			for (const [colour, width] of [
				[palette.paper, s * 0.8],
				[palette.bad, Math.max(2, s * 0.42)],
			] as const) {
				context.strokeStyle = colour;
				context.lineWidth = width;
				context.beginPath();
				context.moveTo(-s * 0.75, -s * 0.75);
				context.lineTo(s * 0.75, s * 0.75);
				context.moveTo(s * 0.75, -s * 0.75);
				context.lineTo(-s * 0.75, s * 0.75);
				context.stroke();
			}
			return;
		case "held":
			context.fillStyle = palette.paper;
			context.fillRect(-s, -s, s * 2, s * 2);
			context.fillStyle = palette.warning;
			context.fillRect(-s * 0.8, -s * 0.8, s * 0.6, s * 1.6);
			context.fillRect(s * 0.2, -s * 0.8, s * 0.6, s * 1.6);
	}
}

function drawSheet(context: CanvasRenderingContext2D, s: number, palette: Palette): void {
	context.lineJoin = "round";
	context.fillStyle = palette.paper;
	context.strokeStyle = palette.warning;
	context.lineWidth = Math.max(duplicateSheetStroke.px, s * duplicateSheetStroke.ratio);
	context.beginPath();
	for (const { x, y } of duplicateSheetOutline) context.lineTo(x * s, y * s);
	context.fill();
	context.stroke();
}

/** Sprite cache for one size, palette and pixel ratio. */
export class MessageSprites {
	readonly #sprites = new Map<string, HTMLCanvasElement>();
	#cacheInputs: readonly unknown[] = [];

	paint(context: CanvasRenderingContext2D, { x, y }: Point, look: MessageStyle, sizePx: number, palette: Palette): void {
		const half = sizePx * 1.6 + 2;
		context.drawImage(this.#spriteOf(look, sizePx, half, palette), x - half, y - half, half * 2, half * 2);
	}

	#spriteOf({ form, isCopy }: MessageStyle, sizePx: number, half: number, palette: Palette): HTMLCanvasElement {
		const ratio = window.devicePixelRatio;
		if (this.#cacheInputs[0] !== sizePx || this.#cacheInputs[1] !== palette || this.#cacheInputs[2] !== ratio) {
			this.#sprites.clear();
			this.#cacheInputs = [sizePx, palette, ratio];
		}
		const key = `${form} ${isCopy}`;
		const cached = this.#sprites.get(key);
		if (cached !== undefined) return cached;
		const sprite = document.createElement("canvas");
		sprite.width = sprite.height = Math.ceil(half * 2 * ratio);
		const context = sprite.getContext("2d");
		if (context !== null) {
			context.scale(sprite.width / (half * 2), sprite.height / (half * 2));
			context.translate(half, half);
			if (isCopy) drawSheet(context, sizePx, palette);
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
