/**
 * Paints the scrubber: elapsed and recorded ranges, outages and reasons, the lab's and the user's faults, and the time
 * cursor. Repaints once something has moved by half a pixel.
 */

import { withoutOverrides } from "../../../../drawing/text/direction.ts";
import { computeTicks, xOf } from "../../../../drawing/time-scale.ts";
import type { Period } from "../../../../shared/health/health.ts";
import { measureTextWidth, prepareCanvas, sansFont, scaledCanvasSize } from "../../../drawing/canvas.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import { type LabelledMarks, labelAllMarks, startAlignedLayout } from "../../../parts/fault-marks.ts";
import { type BarMark, endsFault } from "../../../parts/fault-wording.ts";
import type { Store } from "../../../state/store.ts";
import { type Palette, readPalette } from "../../../state/theme.ts";
import { strings } from "../../../strings.ts";
import { keepIfEqual } from "../state/feeds/marks-feed.ts";
import type { Account } from "../state/feeds/turning-point-feed.ts";
import { horizonUs, type RunState, shownUs } from "../state/run-state.ts";
import {
	type BarSpan,
	describeMarks,
	describePeriods,
	listBarMarks,
	listBarReasons,
	listBarSpans,
} from "./scrubber-model.ts";
import {
	bandHeightPx,
	bandY,
	cursorRadiusPx,
	labelFont,
	labRow,
	paintDivergence,
	paintFork,
	paintGoal,
	paintOutage,
	paintPin,
	paintReason,
	paintRepair,
	type Row,
	rowOf,
	trackY,
	userRow,
} from "./scrubber-shapes.ts";

/** The captions of the rows are in the left margin. scrubber-bar.css aligns the input with both margins. */
const leftPx = 38;
const rightPx = 11;
const labelGapPx = 10;
const plannedLabelFont = `450 13px ${sansFont}`;
const tickFont = `450 13px ${sansFont}`;
const periodWidthPxMin = 3;
/** The cursor, the tick label that it hides, and the word of an outage that has just become long enough for it. */
const cursorReachPx = 80;
/** A pointer this close to a mark describes it. */
const hoverReachPx = 6;

interface PaintInputs {
	/** Of the displayed time and of the end of the recording, in steps of half a pixel. */
	readonly xs: readonly number[];
	readonly rest: readonly unknown[];
}

const isSameList = (a: readonly unknown[], b: readonly unknown[]): boolean =>
	a.length === b.length && a.every((item, index) => Object.is(item, b[index]));

/** Without their texts, whose changing counts need no repainting. */
interface BarPeriods {
	readonly outages: readonly Period[];
	readonly reasons: readonly Period[];
}

interface MarkLayout {
	readonly key: readonly unknown[];
	readonly marks: readonly BarMark[];
	readonly labels: ReadonlyMap<Row, readonly LabelledMarks[]>;
	readonly spans: readonly BarSpan[];
}

export class ScrubberPainter implements Drawing {
	readonly #store: Store<RunState>;
	readonly #account: Store<Account>;
	readonly #canvas: HTMLCanvasElement;
	readonly #options: { readonly showsPlanned: boolean };
	/** Cached, because measuring on every frame would force a layout. */
	#size = { width: 0, height: 0, scale: 1 };
	#painted: PaintInputs = { xs: [], rest: [] };
	#layout: MarkLayout | null = null;
	#listedPeriods: (BarPeriods & { readonly source: unknown }) | null = null;
	/** The time ahead at which the user holds the thumb. */
	#previewUs: number | null = null;

	constructor(
		store: Store<RunState>,
		account: Store<Account>,
		canvas: HTMLCanvasElement,
		options: { readonly showsPlanned: boolean },
	) {
		this.#options = options;
		this.#store = store;
		this.#account = account;
		this.#canvas = canvas;
		this.resize();
	}

	resize(): void {
		this.#size = scaledCanvasSize(this.#canvas);
	}

	/** In CSS pixels. */
	get bandWidthPx(): number {
		return this.#scale.widthPx * this.#size.scale;
	}

	get usPerPx(): number {
		return this.#scale.toUs / Math.max(1, this.#scale.widthPx);
	}

	preview(atUs: number | null): void {
		this.#previewUs = atUs;
	}

	/** Lines about the marks and periods near a pointer, and the marks of the label that it is over. */
	describeAt({ clientX, clientY }: Pick<MouseEvent, "clientX" | "clientY">): readonly string[] {
		const box = this.#canvas.getBoundingClientRect();
		const atUs = (((clientX - box.x) * this.#size.width) / box.width - leftPx) * this.usPerPx;
		const row = this.#hasOwners && clientY - box.y > box.height / 2 ? userRow : labRow;
		const { marks, labels } = this.#markLayout;
		const label = labels.get(row)?.find(({ fromUs, toUs }) => fromUs <= atUs && atUs <= toUs);
		const times = new Set(label?.markers.map((marker) => marker.atUs));
		const reachUs = hoverReachPx * this.usPerPx;
		const lines = describeMarks(marks.filter((mark) => times.has(mark.atUs) || Math.abs(mark.atUs - atUs) <= reachUs));
		if (atUs - reachUs > this.#store.get().run.virtualUs) return lines;
		return [...lines, ...describePeriods(this.#account.get().health, { fromUs: atUs - reachUs, toUs: atUs + reachUs })];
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
		const { virtualUs, forkUs } = state.run;
		return {
			xs: [shownUs(state), virtualUs].map((us) => Math.round(this.#xAt(us) * 2) / 2),
			rest: [
				horizonUs(state),
				forkUs,
				this.#markLayout,
				this.#periods.outages,
				this.#periods.reasons,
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
		return leftPx + xOf(this.#scale, us);
	}

	get #scale(): { readonly fromUs: number; readonly toUs: number; readonly widthPx: number } {
		return {
			fromUs: 0,
			toUs: Math.max(1, horizonUs(this.#store.get())),
			widthPx: this.#size.width - leftPx - rightPx,
		};
	}

	/** Memoised, because placing the labels is slow. */
	get #markLayout(): MarkLayout {
		const state = this.#store.get();
		const { faults: periods } = this.#account.get().health;
		const { toUs, widthPx } = this.#scale;
		const key = [this.#readMarkCount(), state.marks, state.plannedFaults, periods, toUs, widthPx];
		if (this.#layout === null || !isSameList(this.#layout.key, key)) {
			const read = { ...state, marks: state.marks.slice(0, this.#readMarkCount()) };
			const shownPeriods = this.#hasOwners ? periods : periods.map((period) => ({ ...period, owner: null }));
			const options = { ...this.#options, periods: shownPeriods };
			const marks = listBarMarks(read, options).map((mark) => (this.#hasOwners ? mark : { ...mark, owner: null }));
			const faults = marks.filter((mark) => !endsFault(mark));
			const widthUsOf = (text: string): number => (measureTextWidth(text, labelFont) + labelGapPx) * this.usPerPx;
			const layOut = startAlignedLayout(toUs, widthUsOf);
			const labelsOf = (row: Row): readonly LabelledMarks[] =>
				labelAllMarks(
					faults.filter(({ owner }) => rowOf(owner) === row),
					layOut,
				);
			const labels = new Map([labRow, userRow].map((row) => [row, labelsOf(row)]));
			this.#layout = { key, marks, labels, spans: listBarSpans(marks, shownPeriods, state.plan) };
		}
		return this.#layout;
	}

	/** In the workbench, the faults of a test are added like the user's, so all share one row. */
	get #hasOwners(): boolean {
		return this.#store.get().run.isScratch !== true;
	}

	/** Only the account knows the row of a mark, so a newer mark waits for it. */
	#readMarkCount(): number {
		const { marks } = this.#store.get();
		const { status, health } = this.#account.get();
		return status === "failed" ? marks.length : marks.findLastIndex(({ index }) => index < health.eventCount) + 1;
	}

	#draw(context: CanvasRenderingContext2D): void {
		const state = this.#store.get();
		const palette = readPalette();
		this.#drawRows(context, palette);
		this.#drawBand(context, palette);
		if (state.run.forkUs > 0) paintFork(context, this.#xAt(state.run.forkUs), palette.accent);
		if (state.divergence !== null) paintDivergence(context, this.#xAt(state.divergence.atUs), palette.bad);
		const goalUs = this.#previewUs ?? state.runAhead?.toUs;
		if (goalUs !== undefined) paintGoal(context, this.#xAt(goalUs), palette.ink);
		context.fillStyle = palette.select;
		context.strokeStyle = palette.ink;
		context.lineWidth = 2;
		context.beginPath();
		context.arc(this.#xAt(shownUs(state)), trackY, cursorRadiusPx, 0, Math.PI * 2);
		context.fill();
		context.stroke();
	}

	#drawRows(context: CanvasRenderingContext2D, palette: Palette): void {
		const { marks, labels, spans } = this.#markLayout;
		context.textAlign = "left";
		for (const [row, rowLabels] of labels) {
			context.font = labelFont;
			context.fillStyle = palette.soft;
			if (this.#hasOwners && rowLabels.length > 0) context.fillText(strings.overview.owners[row.owner], 0, row.textY);
			for (const { text, fromUs, isPlanned = false } of rowLabels) {
				context.font = isPlanned ? plannedLabelFont : labelFont;
				context.fillStyle = isPlanned ? palette.soft : palette.bad;
				context.fillText(withoutOverrides(text), this.#xAt(fromUs), row.textY);
			}
		}
		context.lineWidth = 3;
		for (const { owner, fromUs, toUs, isPlanned } of spans) {
			context.strokeStyle = isPlanned ? palette.soft : palette.bad;
			context.setLineDash(isPlanned ? [3, 3] : []);
			context.beginPath();
			context.moveTo(this.#xAt(fromUs), rowOf(owner).lineY);
			context.lineTo(this.#xAt(toUs ?? Math.max(fromUs, this.#store.get().run.virtualUs)), rowOf(owner).lineY);
			context.stroke();
		}
		context.setLineDash([]);
		for (const { owner, toUs, isRepaired = false } of spans)
			if (isRepaired && toUs !== null) paintRepair(context, this.#xAt(toUs), rowOf(owner).lineY, palette.good);
		for (const mark of marks)
			if (!endsFault(mark)) paintPin(context, this.#xAt(mark.atUs), mark, mark.isPlanned ? palette.soft : palette.bad);
	}

	#drawBand(context: CanvasRenderingContext2D, palette: Palette): void {
		const state = this.#store.get();
		const { virtualUs } = state.run;
		const toColumns = ({ fromUs, endUs }: Period): { readonly fromX: number; readonly toX: number } => {
			const fromX = this.#xAt(fromUs);
			return { fromX, toX: Math.max(fromX + periodWidthPxMin, this.#xAt(endUs ?? virtualUs)) };
		};
		const outages = this.#periods.outages.map(toColumns);
		const [startX, endX, cursorX] = [this.#xAt(0), this.#xAt(horizonUs(state)), this.#xAt(shownUs(state))];
		const covers = [...outages, { fromX: cursorX - cursorRadiusPx, toX: cursorX + cursorRadiusPx }];
		const ticks = computeTicks(this.#scale, 80).flatMap(({ xPx, label }) => {
			const reachPx = measureTextWidth(label, tickFont) / 2 + 4;
			const x = Math.min(endX - reachPx, Math.max(startX + reachPx, startX + xPx));
			return covers.some(({ fromX, toX }) => fromX < x + reachPx && x - reachPx < toX) ? [] : { x, label };
		});
		// Each part of the band writes the ticks in a colour of its own.
		const drawPart = (fromX: number, toX: number, colour: string, textColour: string): void => {
			context.save();
			context.beginPath();
			context.roundRect(fromX, bandY, Math.max(0, toX - fromX), bandHeightPx, 3);
			context.clip();
			context.fillStyle = colour;
			context.fill();
			context.fillStyle = textColour;
			for (const { x, label } of ticks) context.fillText(label, x, trackY + 4.5);
			context.restore();
		};
		context.font = tickFont;
		context.textAlign = "center";
		drawPart(startX, endX, palette.line, palette.ink);
		drawPart(startX, this.#xAt(virtualUs), palette.soft, palette.paper);
		drawPart(startX, cursorX, palette.ink, palette.paper);
		for (const { fromX, toX } of outages) paintOutage(context, fromX, toX, palette);
		for (const { fromX, toX } of this.#periods.reasons.map(toColumns)) paintReason(context, fromX, toX, palette);
	}

	get #periods(): BarPeriods {
		const { health } = this.#account.get();
		if (this.#listedPeriods?.source !== health) {
			const { outages = [], reasons = [] } = this.#listedPeriods ?? {};
			const withoutText = ({ fromUs, endUs }: Period): Period => ({ fromUs, endUs });
			this.#listedPeriods = {
				source: health,
				outages: keepIfEqual(outages, health.outages.map(withoutText)),
				reasons: keepIfEqual(reasons, listBarReasons(health.reasons).map(withoutText)),
			};
		}
		return this.#listedPeriods;
	}
}
