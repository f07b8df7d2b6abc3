/**
 * Paints the scrubber: elapsed and recorded ranges, labelled past and planned faults, and the time cursor.
 * Repaints once something has moved by half a pixel.
 */

import { computeTicks, xOf } from "../../../../application/drawing/time-scale.ts";
import type { ControlMark } from "../../../../shared/events/control-mark.ts";
import { measureTextWidth, monoFont, prepareCanvas, sansFont, scaledCanvasSize } from "../../../drawing/canvas.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import { centredLayout, type LabelledMarks, labelAllMarks } from "../../../parts/fault-marks.ts";
import type { BarMark } from "../../../parts/fault-wording.ts";
import type { Store } from "../../../state/store.ts";
import { readPalette } from "../../../state/theme.ts";
import { type RunState, shownUs } from "../state/run-state.ts";
import { listBarMarks } from "./scrubber-model.ts";

/** Height of the row of fault labels. The other vertical positions are measured from its bottom. */
const labelRowPx = 14;
const labelGapPx = 10;
const labelFont = `650 12px ${sansFont}`;
const plannedLabelFont = `italic 450 12px ${sansFont}`;
const trackY = 15;
const marginPx = 8;
const tickFont = `11px ${monoFont}`;

/** The cursor's radius with its outline, and a margin. */
const cursorReachPx = 12;

interface PaintInputs {
	/** Of the displayed time and of the end of the recording, in steps of half a pixel. */
	readonly xs: readonly number[];
	readonly rest: readonly unknown[];
}

const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
	a.length === b.length && a.every((item, index) => Object.is(item, b[index]));

interface MarkLayout {
	readonly key: string;
	readonly marks: readonly BarMark[];
	readonly labels: readonly LabelledMarks[];
}

export class ScrubberPainter implements Drawing {
	readonly #store: Store<RunState>;
	readonly #canvas: HTMLCanvasElement;
	readonly #options: { readonly showsPlanned: boolean };
	/** Cached, because measuring on every frame would force a layout. */
	#size = { width: 0, height: 0, scale: 1 };
	#painted: PaintInputs = { xs: [], rest: [] };
	#layout: MarkLayout | null = null;
	/** The time ahead at which the user holds the thumb. */
	#previewUs: number | null = null;

	constructor(store: Store<RunState>, canvas: HTMLCanvasElement, options: { readonly showsPlanned: boolean }) {
		this.#options = options;
		this.#store = store;
		this.#canvas = canvas;
		this.resize();
	}

	resize(): void {
		this.#size = scaledCanvasSize(this.#canvas);
	}

	get usPerPx(): number {
		return this.#scale.toUs / Math.max(1, this.#scale.widthPx);
	}

	preview(atUs: number | null): void {
		this.#previewUs = atUs;
	}

	/** The marks of the label above a position, given in CSS pixels. */
	marksAt(offsetX: number): readonly BarMark[] {
		const atUs = ((offsetX * this.#size.width) / this.#canvas.clientWidth - marginPx) * this.usPerPx;
		const { marks, labels } = this.#markLayout;
		const label = labels.find(({ fromUs, toUs }) => fromUs <= atUs && atUs <= toUs);
		const times = new Set(label?.markers.map((marker) => marker.atUs));
		return marks.filter((mark) => times.has(mark.atUs));
	}

	update(): boolean {
		return false;
	}

	repaintUrgency(): "now" | false {
		const { xs, rest } = this.#readInputs();
		return isSameList(xs, this.#painted.xs) && isSameList(rest, this.#painted.rest) ? false : "now";
	}

	#readInputs(): PaintInputs {
		const state = this.#store.get();
		const { virtualUs, untilUs, forkUs } = state.run;
		return {
			xs: [shownUs(state), virtualUs].map((us) => Math.round(this.#xAt(us) * 2) / 2),
			rest: [
				untilUs,
				forkUs,
				state.marks,
				state.plannedFaults,
				this.#previewUs ?? state.runAhead,
				state.divergence,
				this.#size,
				readPalette(),
				window.devicePixelRatio,
			],
		};
	}

	/** Repaints only around the cursor if nothing else has changed. The whole bar would damage most of the window. */
	paint(): void {
		const previous = this.#painted;
		this.#painted = this.#readInputs();
		const xs = [...previous.xs, ...this.#painted.xs];
		const columns = isSameList(previous.rest, this.#painted.rest)
			? { fromX: Math.min(...xs) - cursorReachPx, toX: Math.max(...xs) + cursorReachPx }
			: undefined;
		const context = prepareCanvas(this.#canvas, this.#size, columns);
		if (context !== null) this.#draw(context);
	}

	#xAt(us: number): number {
		return marginPx + xOf(this.#scale, us);
	}

	get #scale(): { readonly fromUs: number; readonly toUs: number; readonly widthPx: number } {
		return { fromUs: 0, toUs: Math.max(1, this.#store.get().run.untilUs), widthPx: this.#size.width - marginPx * 2 };
	}

	/** Memoised, because placing the labels is slow. */
	get #markLayout(): MarkLayout {
		const state = this.#store.get();
		const { toUs, widthPx } = this.#scale;
		const planned = state.plannedFaults.map(({ atUs, kind, mark, subject }) => [atUs, kind, mark, subject]);
		const key = [state.marks.length, state.marks.at(-1)?.index, toUs, widthPx, planned].join();
		if (this.#layout?.key !== key) {
			const layout = centredLayout(toUs, (text) => (measureTextWidth(text, labelFont) + labelGapPx) * this.usPerPx);
			const marks = listBarMarks(state, this.#options);
			this.#layout = { key, marks, labels: labelAllMarks(marks, layout) };
		}
		return this.#layout;
	}

	#draw(context: CanvasRenderingContext2D): void {
		const state = this.#store.get();
		const { untilUs, virtualUs, forkUs } = state.run;
		const width = this.#size.width;
		const height = this.#size.height - labelRowPx;
		const palette = readPalette();
		const { marks, labels } = this.#markLayout;
		context.textAlign = "center";
		for (const { text, fromUs, toUs, markers, isPlanned = false } of labels) {
			const colour = markers.every(({ isHealed }) => isHealed) ? palette.good : palette.bad;
			context.font = isPlanned ? plannedLabelFont : labelFont;
			context.fillStyle = isPlanned ? palette.soft : colour;
			context.fillText(text, this.#xAt((fromUs + toUs) / 2), labelRowPx - 3);
		}
		context.translate(0, labelRowPx);
		const drawTrack = (toUs: number, colour: string): void => {
			context.strokeStyle = colour;
			context.lineWidth = 7;
			context.lineCap = "round";
			context.beginPath();
			context.moveTo(this.#xAt(0), trackY);
			context.lineTo(this.#xAt(toUs), trackY);
			context.stroke();
		};
		drawTrack(untilUs, palette.line);
		drawTrack(virtualUs, palette.faint);
		drawTrack(shownUs(state), palette.ink);
		context.font = tickFont;
		context.fillStyle = palette.soft;
		for (const tick of computeTicks(this.#scale, 110))
			context.fillText(tick.label, Math.min(width - 16, Math.max(12, marginPx + tick.xPx)), height - 1);
		if (forkUs > 0) paintFork(context, this.#xAt(forkUs), palette.accent);
		if (state.divergence !== null) paintDivergence(context, this.#xAt(state.divergence.atUs), palette.bad);
		for (const { atUs, mark, isPlanned = false } of marks) {
			if (isPlanned) paintPlannedMark(context, this.#xAt(atUs), mark, palette.soft);
			else paintMark(context, this.#xAt(atUs), mark, mark === "repair" ? palette.good : palette.bad);
		}
		const goalUs = this.#previewUs ?? state.runAhead?.toUs;
		if (goalUs !== undefined) paintGoal(context, this.#xAt(goalUs), palette.ink);
		context.fillStyle = palette.select;
		context.strokeStyle = palette.ink;
		context.lineWidth = 2.5;
		context.beginPath();
		context.arc(this.#xAt(shownUs(state)), trackY, 8, 0, Math.PI * 2);
		context.fill();
		context.stroke();
	}
}

function paintFork(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 2.5;
	context.setLineDash([3, 3]);
	context.beginPath();
	context.moveTo(x, 2);
	context.lineTo(x, trackY + 8);
	context.stroke();
	context.setLineDash([]);
}

function paintDivergence(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.fillStyle = colour;
	context.beginPath();
	context.moveTo(x, trackY - 9);
	context.lineTo(x + 7, trackY);
	context.lineTo(x, trackY + 9);
	context.lineTo(x - 7, trackY);
	context.fill();
}

/** A dashed ring where the cursor will stop. */
function paintGoal(context: CanvasRenderingContext2D, x: number, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 2;
	context.setLineDash([4, 3]);
	context.beginPath();
	context.arc(x, trackY, 8, 0, Math.PI * 2);
	context.stroke();
	context.setLineDash([]);
}

/** A fault points down, a repair up. */
function traceMark(context: CanvasRenderingContext2D, x: number, mark: ControlMark): void {
	context.beginPath();
	if (mark === "repair") {
		context.moveTo(x - 4.5, 9);
		context.lineTo(x, 2);
		context.lineTo(x + 4.5, 9);
	} else {
		context.moveTo(x - 5, 1);
		context.lineTo(x + 5, 1);
		context.lineTo(x, 10);
	}
	context.closePath();
}

/** A fault is filled, a repair is hollow. */
function paintMark(context: CanvasRenderingContext2D, x: number, mark: ControlMark, colour: string): void {
	context.fillStyle = colour;
	context.strokeStyle = colour;
	context.lineWidth = 2;
	traceMark(context, x, mark);
	if (mark === "repair") context.stroke();
	else context.fill();
}

/** A thin, dotted outline. */
function paintPlannedMark(context: CanvasRenderingContext2D, x: number, mark: ControlMark, colour: string): void {
	context.strokeStyle = colour;
	context.lineWidth = 1.25;
	context.lineCap = "butt";
	context.setLineDash([2.5, 1.25]);
	traceMark(context, x, mark);
	context.stroke();
	context.setLineDash([]);
}
