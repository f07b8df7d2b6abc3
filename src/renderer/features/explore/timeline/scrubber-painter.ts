/**
 * Paints the scrubber: elapsed and recorded ranges, labelled fault markers and the time cursor. Checks the run every
 * frame and repaints once something has moved by half a pixel.
 */

import { computeTicks, xOf } from "../../../../shared/drawing/time-scale.ts";
import { type RunMark, runMarkOf } from "../../../../shared/drawing/timeline/run-marks.ts";
import { measureTextWidth, monoFont, prepareCanvas, sansFont, scaledCanvasSize } from "../../../drawing/canvas.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import { centredLayout, type LabelledMarks, labelAllMarks } from "../../../parts/fault-marks.ts";
import type { Store } from "../../../state/store.ts";
import { readPalette } from "../../../state/theme.ts";
import { type RunState, shownUs } from "../state/run-state.ts";

/** Height of the row of fault labels. The other vertical positions are measured from its bottom. */
const labelRowPx = 14;
const labelGapPx = 10;
const labelFont = `650 12px ${sansFont}`;
const trackY = 15;
const marginPx = 8;
const tickFont = `11px ${monoFont}`;

export class ScrubberPainter implements Drawing {
	readonly #store: Store<RunState>;
	readonly #canvas: HTMLCanvasElement;
	/** Cached, because measuring on every frame would force a layout. */
	#size = { width: 0, height: 0, scale: 1 };
	#paintedInputs: readonly unknown[] = [];
	#labelCache: { readonly key: string; readonly labels: readonly LabelledMarks[] } | null = null;

	constructor(store: Store<RunState>, canvas: HTMLCanvasElement) {
		this.#store = store;
		this.#canvas = canvas;
		this.resize();
	}

	resize(): void {
		this.#size = scaledCanvasSize(this.#canvas);
	}

	update(): boolean {
		return false;
	}

	repaintUrgency(): "now" | false {
		const state = this.#store.get();
		const halfPx = ([shownUs(state), state.run.virtualUs] as const).map((us) => Math.round(this.#xAt(us) * 2));
		const inputs = [
			...halfPx,
			state.run.untilUs,
			state.run.forkUs,
			state.marks,
			state.divergence,
			this.#size,
			readPalette(),
		];
		if (inputs.every((part, i) => Object.is(part, this.#paintedInputs[i]))) return false;
		this.#paintedInputs = inputs;
		return "now";
	}

	#xAt(us: number): number {
		return marginPx + xOf(this.#scale, us);
	}

	get #scale(): { readonly fromUs: number; readonly toUs: number; readonly widthPx: number } {
		return { fromUs: 0, toUs: Math.max(1, this.#store.get().run.untilUs), widthPx: this.#size.width - marginPx * 2 };
	}

	/** Memoised by content: a running run replaces `marks` twice a second, mostly with an equal list. */
	get #labels(): readonly LabelledMarks[] {
		const { marks, plan } = this.#store.get();
		const { toUs, widthPx } = this.#scale;
		const key = [marks.length, marks.at(-1)?.index, toUs, widthPx].join();
		if (this.#labelCache?.key !== key) {
			const layout = centredLayout(
				toUs,
				(text) => ((measureTextWidth(text, labelFont) + labelGapPx) / Math.max(1, widthPx)) * toUs,
			);
			const drawn = marks.filter(({ kind }) => runMarkOf(kind) !== null);
			this.#labelCache = { key, labels: labelAllMarks(drawn, plan, layout) };
		}
		return this.#labelCache.labels;
	}

	paint(): void {
		const context = prepareCanvas(this.#canvas, this.#size);
		if (context === null) return;
		const state = this.#store.get();
		const { untilUs, virtualUs, forkUs } = state.run;
		const width = this.#size.width;
		const height = this.#size.height - labelRowPx;
		const palette = readPalette();
		context.font = labelFont;
		context.textAlign = "center";
		for (const { text, fromUs, toUs, markers } of this.#labels) {
			context.fillStyle = markers.every(({ isHealed }) => isHealed) ? palette.good : palette.bad;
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
		for (const { atUs, kind } of state.marks) {
			const mark = runMarkOf(kind);
			if (mark !== null) paintMark(context, this.#xAt(atUs), mark, palette.bad, palette.good);
		}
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

/** A fault points down and is filled, a repair points up and is hollow. */
function paintMark(
	context: CanvasRenderingContext2D,
	x: number,
	mark: RunMark,
	faultColour: string,
	repairColour: string,
): void {
	const isRepair = mark === "repair";
	context.fillStyle = faultColour;
	context.strokeStyle = repairColour;
	context.lineWidth = 2;
	context.beginPath();
	if (isRepair) {
		context.moveTo(x - 4.5, 9);
		context.lineTo(x, 2);
		context.lineTo(x + 4.5, 9);
	} else {
		context.moveTo(x - 5, 1);
		context.lineTo(x + 5, 1);
		context.lineTo(x, 10);
	}
	context.closePath();
	if (isRepair) context.stroke();
	else context.fill();
}
