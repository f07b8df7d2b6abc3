/**
 * Records the canvas calls (text, strokes, fills and images) of each canvas's latest frame. Tests assert on these calls
 * because pixels vary between machines.
 */
import type { Page } from "playwright-core";

export interface PaintedText {
	readonly text: string;
	/** The text's anchor point in CSS pixels: its left end, centre or right end, depending on alignment. */
	readonly x: number;
	readonly y: number;
	/** The font size on the screen, in CSS pixels. */
	readonly sizePx: number;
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

/** The canvas on which Cytoscape draws. */
export const graphLayer = 'canvas[data-id="layer2-node"]';

/** Init script that wraps the 2D context's methods. `clearRect` starts a new frame. */
const recorderScript = `(() => {
	const frames = new WeakMap();
	const blank = () => ({ words: [], lines: [], outlines: [], fills: [], icons: [], stamps: [] });
	const currentFrame = (canvas) => {
		if (!frames.has(canvas)) frames.set(canvas, blank());
		return frames.get(canvas);
	};
	const svgPaths = new WeakMap();
	const Path = window.Path2D;
	window.Path2D = class Path2D extends Path {
		constructor(...args) {
			super(...args);
			if (typeof args[0] === "string") svgPaths.set(this, args[0]);
		}
	};
	const spyOn = (name, record) => {
		const original = CanvasRenderingContext2D.prototype[name];
		CanvasRenderingContext2D.prototype[name] = function (...args) {
			if (this.globalCompositeOperation !== "destination-out") record(this, currentFrame(this.canvas), args);
			return original.apply(this, args);
		};
	};
	const formatStroke = ({ strokeStyle }, dashes) => (strokeStyle + " " + dashes.join()).trim();
	spyOn("clearRect", (context) => frames.set(context.canvas, blank()));
	spyOn("fillText", (context, { words }, [text, x, y]) => {
		// Cytoscape places a text by its bottom.
		const descent = context.canvas.matches('${graphLayer}') ? context.measureText(text).alphabeticBaseline : 0;
		const at = context.getTransform().transformPoint({ x, y: y - descent });
		const { a, b } = context.getTransform();
		const sizePx = (Number(/([0-9.]+)px/.exec(context.font)[1]) * Math.hypot(a, b)) / devicePixelRatio;
		words.push({ text, x: at.x / devicePixelRatio, y: at.y / devicePixelRatio, sizePx });
	});
	spyOn("stroke", (context, { lines, icons }, [path]) => {
		lines.push(formatStroke(context, context.getLineDash()));
		if (svgPaths.has(path)) icons.push(svgPaths.get(path));
	});
	const openPaths = new WeakMap();
	const spyOnPathCommand = (name, letter, boundingPoints) =>
		spyOn(name, (context, _, args) => {
			const openPath = openPaths.get(context);
			if (openPath === undefined) return;
			openPath.form += letter;
			for (const [x, y] of boundingPoints(args)) {
				const at = context.getTransform().transformPoint({ x, y });
				openPath.xs.push(at.x / devicePixelRatio);
				openPath.ys.push(at.y / devicePixelRatio);
			}
		});
	spyOn("beginPath", (context) => openPaths.set(context, { form: "", xs: [], ys: [] }));
	spyOnPathCommand("moveTo", "M", ([x, y]) => [[x, y]]);
	spyOnPathCommand("lineTo", "L", ([x, y]) => [[x, y]]);
	spyOnPathCommand("arc", "A", ([x, y, r]) => [[x - r, y - r], [x + r, y + r]]);
	spyOnPathCommand("ellipse", "E", ([x, y, rx, ry]) => [[x - rx, y - ry], [x + rx, y + ry]]);
	spyOnPathCommand("roundRect", "R", ([x, y, width, height]) => [[x, y], [x + width, y + height]]);
	spyOnPathCommand("closePath", "Z", () => []);
	spyOn("stroke", (context, { outlines }, [path]) => {
		const openPath = openPaths.get(context);
		if (path !== undefined || openPath === undefined || openPath.xs.length === 0) return;
		const [xs, ys] = [openPath.xs, openPath.ys];
		outlines.push({ form: openPath.form, left: Math.min(...xs), top: Math.min(...ys), right: Math.max(...xs), bottom: Math.max(...ys) });
	});
	spyOn("strokeRect", (context, { lines }) => lines.push(formatStroke(context, context.getLineDash())));
	spyOn("fill", (context, { fills }) => fills.push(context.fillStyle));
	spyOn("fillRect", (context, { fills }) => fills.push(context.fillStyle));
	spyOn("drawImage", (_, { stamps }, [image]) => {
		const { lines, fills } = currentFrame(image);
		stamps.push([...new Set([...lines, ...fills].map((line) => line.split(" ")[0]))]);
	});
	window.paintedOn = (canvas) => {
		const graph = canvas?.matches(".topology-graph + *") && canvas.previousElementSibling.querySelector('${graphLayer}');
		if (!graph) return currentFrame(canvas);
		const [under, over] = [currentFrame(graph), currentFrame(canvas)];
		return Object.fromEntries(Object.keys(over).map((calls) => [calls, [...under[calls], ...over[calls]]]));
	};
})()`;

/** Starts recording canvas calls at the next page load. Disposing of the result ends this for later loads. */
export function installCanvasRecorder(page: Page): Promise<AsyncDisposable> {
	return page.addInitScript(recorderScript);
}

/**
 * Returns the calls of a canvas's latest frame. The cluster's canvas comes with Cytoscape's, which lies under it.
 * @param index 0-based index among the selector's matches
 */
export function lastCanvasFrame(page: Page, selector: string, index = 0): Promise<CanvasFrame> {
	return page.evaluate(
		({ canvasSelector, canvasIndex }) => {
			interface Browser {
				readonly document: { querySelectorAll(selector: string): ArrayLike<unknown> };
				paintedOn(canvas: unknown): CanvasFrame;
			}
			const { document, paintedOn } = globalThis as unknown as Browser;
			return paintedOn(document.querySelectorAll(canvasSelector)[canvasIndex]);
		},
		{ canvasSelector: selector, canvasIndex: index },
	);
}
