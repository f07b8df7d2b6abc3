/**
 * Records the canvas calls (text, strokes, fills and images) of each canvas's latest frame. Tests assert on these calls because
 * pixels vary between machines.
 */
import type { Page } from "playwright-core";

interface PaintedText {
	readonly text: string;
	/** The text's anchor point in CSS pixels: its left end, centre or right end, depending on alignment. */
	readonly x: number;
	readonly y: number;
}

/** A stroked path. */
export interface PaintedOutline {
	/** One letter per path command: `A` arc, `E` ellipse, `L` line, `M` move, `R` rounded rectangle, `Z` close. */
	readonly form: string;
	/** Bounding box in CSS pixels. */
	readonly left: number;
	readonly top: number;
	readonly right: number;
	readonly bottom: number;
}

export interface CanvasFrame {
	readonly words: readonly PaintedText[];
	/** Colour and dash pattern of each stroke, such as `#b8360a 9,6`; only the colour if it is solid. */
	readonly lines: readonly string[];
	/** Shapes of the strokes that were built from path commands. */
	readonly outlines: readonly PaintedOutline[];
	readonly fills: readonly string[];
	/** SVG path strings of stroked `Path2D` objects, which are the icons. */
	readonly icons: readonly string[];
	/** The colours of each canvas that was copied in with `drawImage`. */
	readonly stamps: readonly (readonly string[])[];
}

/** Init script that wraps the 2D context's methods. `clearRect` starts a new frame. */
const recorderScript = `(() => {
	const paintings = new WeakMap();
	const blank = () => ({ words: [], lines: [], outlines: [], fills: [], icons: [], stamps: [] });
	const paintingOf = (canvas) => {
		if (!paintings.has(canvas)) paintings.set(canvas, blank());
		return paintings.get(canvas);
	};
	const texts = new WeakMap();
	const Path = window.Path2D;
	window.Path2D = class Path2D extends Path {
		constructor(...given) {
			super(...given);
			if (typeof given[0] === "string") texts.set(this, given[0]);
		}
	};
	const listen = (name, note) => {
		const own = CanvasRenderingContext2D.prototype[name];
		CanvasRenderingContext2D.prototype[name] = function (...given) {
			note(this, paintingOf(this.canvas), given);
			return own.apply(this, given);
		};
	};
	const lineOf = ({ strokeStyle }, dashes) => (strokeStyle + " " + dashes.join()).trim();
	listen("clearRect", (context) => paintings.set(context.canvas, blank()));
	listen("fillText", (context, { words }, [text, x, y]) => {
		const at = context.getTransform().transformPoint({ x, y });
		words.push({ text, x: at.x / devicePixelRatio, y: at.y / devicePixelRatio });
	});
	listen("stroke", (context, { lines, icons }, [path]) => {
		lines.push(lineOf(context, context.getLineDash()));
		if (texts.has(path)) icons.push(texts.get(path));
	});
	const pens = new WeakMap();
	const draw = (name, letter, reachOf) =>
		listen(name, (context, _, given) => {
			const pen = pens.get(context);
			if (pen === undefined) return;
			pen.form += letter;
			for (const [x, y] of reachOf(given)) {
				const at = context.getTransform().transformPoint({ x, y });
				pen.xs.push(at.x / devicePixelRatio);
				pen.ys.push(at.y / devicePixelRatio);
			}
		});
	listen("beginPath", (context) => pens.set(context, { form: "", xs: [], ys: [] }));
	draw("moveTo", "M", ([x, y]) => [[x, y]]);
	draw("lineTo", "L", ([x, y]) => [[x, y]]);
	draw("arc", "A", ([x, y, r]) => [[x - r, y - r], [x + r, y + r]]);
	draw("ellipse", "E", ([x, y, rx, ry]) => [[x - rx, y - ry], [x + rx, y + ry]]);
	draw("roundRect", "R", ([x, y, width, height]) => [[x, y], [x + width, y + height]]);
	draw("closePath", "Z", () => []);
	listen("stroke", (context, { outlines }, [path]) => {
		const pen = pens.get(context);
		if (path !== undefined || pen === undefined || pen.xs.length === 0) return;
		const [xs, ys] = [pen.xs, pen.ys];
		outlines.push({ form: pen.form, left: Math.min(...xs), top: Math.min(...ys), right: Math.max(...xs), bottom: Math.max(...ys) });
	});
	listen("strokeRect", (context, { lines }) => lines.push(lineOf(context, context.getLineDash())));
	listen("fill", (context, { fills }) => fills.push(context.fillStyle));
	listen("fillRect", (context, { fills }) => fills.push(context.fillStyle));
	listen("drawImage", (_, { stamps }, [image]) => {
		const { lines, fills } = paintingOf(image);
		stamps.push([...new Set([...lines, ...fills].map((line) => line.split(" ")[0]))]);
	});
	window.paintedOn = paintingOf;
})()`;

/** Starts recording canvas calls at the next page load. */
export async function installCanvasRecorder(page: Page): Promise<void> {
	await page.addInitScript(recorderScript);
}

/**
 * Returns the calls of a canvas's latest frame.
 * @param index 0-based index among the selector's matches
 */
export function lastCanvasFrame(page: Page, selector: string, index = 0): Promise<CanvasFrame> {
	return page.evaluate(
		({ wanted, at }) => {
			interface Browser {
				readonly document: { querySelectorAll(selector: string): ArrayLike<unknown> };
				paintedOn(canvas: unknown): CanvasFrame;
			}
			const { document, paintedOn } = globalThis as unknown as Browser;
			return paintedOn(document.querySelectorAll(wanted)[at]);
		},
		{ wanted: selector, at: index },
	);
}
