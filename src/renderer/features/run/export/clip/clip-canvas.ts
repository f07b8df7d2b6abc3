/** Paints the frames of a clip: the status sentence, the cluster and its legend, the terminal, a note and the time. */
import { filmWidthPx, paintFilmAside } from "../../../../../drawing/film/film-painter.ts";
import { type Box, inflate, type Size } from "../../../../../drawing/geometry/boxes.ts";
import type { DrawingPalette } from "../../../../../drawing/palette.ts";
import { measureOn } from "../../../../../drawing/surface.ts";
import { truncate } from "../../../../../drawing/text/fit.ts";
import type { LegendEntry } from "../../../../../drawing/topology/legend.ts";
import { offSparesIn } from "../../../../../drawing/topology/spare-tiles.ts";
import { symbolBoxOf } from "../../../../../drawing/topology/story/story-scene.ts";
import { paintCluster } from "../../../../../drawing/topology/topology-svg.ts";
import { required } from "../../../../../shared/errors.ts";
import { formatListedTime } from "../../../../../shared/time-text.ts";
import { measureTextWidth } from "../../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../../drawing/canvas-surface.ts";
import { strings } from "../../../../strings.ts";
import type { Stop } from "../../state/notes/stops.ts";
import type { StatusSentence } from "../../status/status-sentence.ts";
import type { LayoutBySpares } from "../../topology/layout-registry.ts";
import { paintTerminal, terminalWidthPx } from "../terminal-painter.ts";
import type { ClipFrame, ClipRange } from "./clip-frames.ts";
import type { ClipMoment } from "./clip-moment.ts";
import { noteBandHeightPx, paintNote } from "./note-band.ts";

const marginPx = 12;
const statusBar = { heightPx: 48, fontPx: 21, washOpacity: 0.12 };
const legend = { heightPx: 30, fontPx: 14, symbolGapPx: 6, entryGapPx: 16 };
const timeBar = { heightPx: 40, fontPx: 16, titlePx: 240, clockPx: 96, trackPx: 6, pinPx: 10, pinFontPx: 12 };
const ringGapPx = 4;
/** A smaller drawing is centred, and a larger one is scaled down. */
const stageMin = { width: 720, height: 400 };
const stageMax = { width: 1_280, height: 800 };
/** The status sentence needs this. */
const widthPxMin = 960;

export interface ClipLook {
	readonly title: string;
	readonly nodeNames: readonly string[];
	readonly range: ClipRange;
	readonly layoutWith: LayoutBySpares;
	/** A frame with more nodes is scaled down if it needs more room. */
	readonly drawingSize: Size;
	readonly palette: DrawingPalette;
	readonly hasTerminal: boolean;
	/** The terminal takes its place if there are both. */
	readonly hasFilm: boolean;
	/** Those within the range. */
	readonly stops: readonly Stop[];
	/** Of the whole run, by which the notes are numbered. */
	readonly stopCount: number;
}

export class ClipCanvas {
	readonly size: Size;
	readonly #look: ClipLook;
	readonly #stage: Size;
	readonly #noteBandPx: number;
	readonly #context: CanvasRenderingContext2D;
	readonly #surface: CanvasSurface;
	/** Entries stay while there is room, or the legend would flicker as messages come and go. */
	#legend: readonly LegendEntry[] = [];

	constructor(look: ClipLook) {
		const { width, height } = look.drawingSize;
		const sidePx = look.hasTerminal ? terminalWidthPx : look.hasFilm ? filmWidthPx : 0;
		const besidePx = marginPx * 2 + (sidePx === 0 ? 0 : sidePx + marginPx);
		this.#look = look;
		const scale = Math.min(1, stageMax.width / width, stageMax.height / height);
		this.#stage = {
			width: Math.max(stageMin.width, widthPxMin - besidePx, Math.ceil(width * scale)),
			height: Math.max(stageMin.height, Math.ceil(height * scale)),
		};
		const canvas = document.createElement("canvas");
		this.#context = required(canvas.getContext("2d", { willReadFrequently: true }), "a canvas for the clip");
		this.#surface = new CanvasSurface(this.#context, measureTextWidth);
		const widthPx = this.#stage.width + besidePx;
		const texts = look.stops.map(({ text }) => text);
		this.#noteBandPx = noteBandHeightPx(this.#surface, texts, widthPx - 2 * marginPx);
		const footPx = legend.heightPx + (texts.length > 0 ? this.#noteBandPx + marginPx : 0) + timeBar.heightPx;
		this.size = { width: widthPx, height: statusBar.heightPx + marginPx + this.#stage.height + footPx };
		Object.assign(canvas, this.size);
	}

	paint({ atUs, stop }: ClipFrame, { cluster, sentence, terminal }: ClipMoment): void {
		const { palette } = this.#look;
		const [surface, stage] = [this.#surface, this.#stage];
		const whole = this.#look.layoutWith(offSparesIn(cluster.view));
		const layout = { ...whole.withPartition(cluster.view.partition), spreadClient: undefined };
		const scale = Math.min(1, stage.width / layout.size.width, stage.height / layout.size.height);
		const top = statusBar.heightPx + marginPx;
		const [right, bottom] = [this.size.width - marginPx, top + stage.height + legend.heightPx];
		const left = marginPx + Math.round((stage.width - layout.size.width * scale) / 2);
		const drawingTop = top + Math.round((stage.height - layout.size.height * scale) / 2);
		surface.rect({ x: 0, y: 0, ...this.size }, { fill: palette.paper });
		const { key, notable } = this.#paintAt(left, drawingTop, () => {
			this.#context.scale(scale, scale);
			return paintCluster({ surface, palette, layout }, cluster.scene, cluster);
		});
		this.#paintStatus(sentence);
		this.#paintLegend([...key, ...notable], bottom - legend.heightPx / 2);
		this.#paintTime(atUs);
		if (terminal !== null) {
			const box = { left: right - terminalWidthPx, top, right, bottom: bottom - marginPx / 2 };
			paintTerminal(surface, terminal, { box, atUs });
		} else if (cluster.scene.screen !== undefined) {
			const side = { x: right - filmWidthPx, y: top, width: filmWidthPx, height: stage.height };
			paintFilmAside(surface, cluster.scene.screen, side);
		}
		if (stop === null) return;
		const vertex = layout.vertices[stop.node];
		const toCanvas = (box: Box): Box => ({
			left: left + box.left * scale,
			top: drawingTop + box.top * scale,
			right: left + box.right * scale,
			bottom: drawingTop + box.bottom * scale,
		});
		const target = vertex && inflate(toCanvas(symbolBoxOf(vertex)), ringGapPx);
		const band = { left: marginPx, top: bottom, right, bottom: bottom + this.#noteBandPx };
		paintNote(surface, { heading: this.#headingOf(stop), text: stop.text, band, target }, palette);
	}

	readPixels(): Uint8ClampedArray {
		return this.#context.getImageData(0, 0, this.size.width, this.size.height).data;
	}

	toDataUrl(): string {
		return this.#context.canvas.toDataURL();
	}

	/** The ring around the node is small on a slide, so the heading names the node too. */
	#headingOf(stop: Stop): string {
		const heading = strings.watch.heading(stop, this.#look.stopCount);
		const name = this.#look.nodeNames[stop.node];
		return name === undefined ? heading : `${heading} · ${name}`;
	}

	#paintAt<Result>(x: number, y: number, paint: () => Result): Result {
		this.#context.save();
		this.#context.translate(x, y);
		const result = paint();
		this.#context.restore();
		return result;
	}

	#paintStatus({ tone, headline, text }: StatusSentence): void {
		const { palette } = this.#look;
		const surface = this.#surface;
		const band = { x: 0, y: 0, width: this.size.width, height: statusBar.heightPx };
		surface.rect(band, { fill: palette.paper });
		surface.rect(band, { fill: palette[tone], fillOpacity: statusBar.washOpacity });
		surface.rect({ ...band, y: band.height - 2, height: 2 }, { fill: palette[tone] });
		const heading = text === "" ? headline : `${headline}: `;
		const headingPx = (sizePx: number): number => surface.widthOf(heading, { sizePx, weight: 700 });
		const neededPx = headingPx(statusBar.fontPx) + surface.widthOf(text, { sizePx: statusBar.fontPx });
		const x = marginPx * 1.5;
		const sizePx = Math.floor(statusBar.fontPx * Math.min(1, (band.width - 2 * x) / neededPx));
		const y = Math.round(band.height / 2 + sizePx * 0.3);
		surface.text(heading, { x, y, sizePx, weight: 700, fill: palette[tone] });
		surface.text(text, { x: x + headingPx(sizePx), y, sizePx, fill: palette.ink });
	}

	#paintLegend(current: readonly LegendEntry[], y: number): void {
		const { palette } = this.#look;
		const surface = this.#surface;
		const font = { sizePx: legend.fontPx };
		const widthOf = ({ widthPx, text }: LegendEntry): number =>
			widthPx + legend.symbolGapPx + surface.widthOf(text, font) + legend.entryGapPx;
		const all = [...this.#legend, ...current.filter(({ text }) => !this.#legend.some((old) => old.text === text))];
		this.#legend = all.reduce((sum, entry) => sum + widthOf(entry), 0) <= this.#stage.width ? all : current;
		let x = 0;
		for (const entry of this.#legend) {
			if (x + widthOf(entry) > this.#stage.width) break;
			this.#paintAt(Math.round(marginPx * 1.5 + x + entry.widthPx / 2), y, () => {
				entry.paint(surface, palette);
				const textX = entry.widthPx / 2 + legend.symbolGapPx;
				surface.text(entry.text, { ...font, x: textX, y: legend.fontPx * 0.35, fill: palette.soft });
			});
			x += widthOf(entry);
		}
	}

	#paintTime(atUs: number): void {
		const { title, range, palette, stops } = this.#look;
		const surface = this.#surface;
		const top = this.size.height - timeBar.heightPx;
		const y = top + timeBar.heightPx / 2;
		const font = { sizePx: timeBar.fontPx, weight: 600, y: y + timeBar.fontPx * 0.35, fill: palette.ink };
		surface.rect({ x: 0, y: top, width: this.size.width, height: timeBar.heightPx }, { fill: palette.surface });
		const measure = measureOn(surface, font);
		const name = truncate(title, timeBar.titlePx, measure);
		surface.text(name, { ...font, x: marginPx * 1.5 });
		const clockX = Math.round(marginPx * 1.5 + measure(name) + timeBar.clockPx);
		const lengthUs = range.toUs - range.fromUs;
		surface.text(formatListedTime(atUs, lengthUs), { ...font, x: clockX, anchor: "end" });
		const left = clockX + marginPx * 2;
		const width = this.size.width - marginPx * 2 - left;
		const offsetOf = (us: number): number => Math.round((width * (us - range.fromUs)) / lengthUs);
		const track = { x: left, y: y - timeBar.trackPx / 2, height: timeBar.trackPx, cornerRadiusPx: timeBar.trackPx / 2 };
		surface.rect({ ...track, width }, { fill: palette.line });
		surface.rect({ ...track, width: offsetOf(atUs) }, { fill: palette.ink });
		const pinFont = { sizePx: timeBar.pinFontPx, weight: 700, y: y + timeBar.pinFontPx * 0.35, fill: palette.raised };
		for (const stop of stops) {
			const x = left + offsetOf(stop.atUs);
			surface.circle(x, y, timeBar.pinPx, { fill: palette.accent });
			surface.text(String(stop.number), { ...pinFont, x, anchor: "middle" });
		}
	}
}
