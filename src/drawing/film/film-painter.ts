/** Paints a player's screen: a title bar, the film, and its buffer. The window, lessons and exports share it. Pure. */
import { usPerSecond } from "../../shared/units.ts";
import { bufferedUsOf, type FilmScreen, formatPosition } from "../../shared/view/film-screen.ts";
import { palettes } from "../palette.ts";
import { type Area, measureOn, type Surface } from "../surface.ts";
import { truncate } from "../text/fit.ts";
import { filmLabels as labels } from "./film-labels.ts";
import { paintFilmPicture } from "./film-picture.ts";

/** Like the terminal, it is dark whatever the theme. */
const palette = palettes.dark;
const barPx = 34;
const progressPx = 4;
const bufferPx = 78;
const paddingPx = 12;
const cornerPx = 10;
const fontPx = 15;
const smallFontPx = 14;
const pictureRatio = 9 / 16;
/** Of the picture's height: above the train. */
const noticeRatio = 0.38;
const cell = { heightPx: 15, gapPx: 4, cornerPx: 4, countMax: 12 };
/** The spinner shows one quarter of its ring after the other. */
const spinnerArcs = ["M0-1A1 1 0 0 1 1 0", "M1 0A1 1 0 0 1 0 1", "M0 1A1 1 0 0 1-1 0", "M-1 0A1 1 0 0 1 0-1"];
const spinnerStepUs = usPerSecond / 8;

export interface FilmLook {
	readonly hasBuffer: boolean;
	/** For reduced motion: only the texts and the bars change. */
	readonly isStill?: boolean;
}

/** The width in exports. */
export const filmWidthPx = 380;

export const filmHeightPx = (widthPx: number, { hasBuffer }: FilmLook): number =>
	Math.round(barPx + widthPx * pictureRatio + progressPx + (hasBuffer ? bufferPx : cornerPx));

export function paintFilmScreen(surface: Surface, screen: FilmScreen, area: Area, look: FilmLook): void {
	const frame = { ...area, cornerRadiusPx: cornerPx };
	const footPx = progressPx + (look.hasBuffer ? bufferPx : cornerPx);
	const picture = { ...area, y: area.y + barPx, height: area.height - barPx - footPx };
	const pictureBottom = picture.y + picture.height;
	surface.rect(frame, { fill: palette.surface, stroke: palette.faint });
	paintTitle(surface, screen, area);
	surface.clipped(picture, () => paintPicture(surface, screen, picture, look));
	paintProgress(surface, screen, { ...area, y: pictureBottom, height: progressPx }, look);
	if (!look.hasBuffer) return;
	const inner = { x: area.x + paddingPx, width: area.width - 2 * paddingPx };
	paintBuffer(surface, screen, { ...inner, y: pictureBottom + progressPx, height: bufferPx });
}

/** At the top of an exported picture's side, which may be higher or lower than the screen. */
export function paintFilmAside(surface: Surface, screen: FilmScreen, side: Area): void {
	const look = { hasBuffer: true };
	const heightPxMin = barPx + progressPx + 2 * bufferPx;
	const height = Math.max(heightPxMin, Math.min(side.height, filmHeightPx(side.width, look)));
	paintFilmScreen(surface, screen, { ...side, height }, look);
}

function paintTitle(surface: Surface, screen: FilmScreen, { x, y, width }: Area): void {
	const baseline = y + barPx * 0.66;
	const title = { sizePx: fontPx + 1, weight: 650 };
	surface.text(labels.title, { ...title, x: x + paddingPx, y: baseline, fill: palette.ink });
	const font = { sizePx: smallFontPx };
	const roomPx = width - 2.5 * paddingPx - surface.widthOf(labels.title, title);
	const choices = [labels.position(screen), formatPosition(screen.positionUs)];
	const position = choices.find((text) => surface.widthOf(text, font) <= roomPx);
	if (screen.lengthUs > 0 && position !== undefined)
		surface.text(position, { ...font, x: x + width - paddingPx, y: baseline, anchor: "end", fill: palette.soft });
}

function paintPicture(surface: Surface, screen: FilmScreen, area: Area, { isStill }: FilmLook): void {
	const { phase, positionUs, lengthUs, pieceUs, waitedUs } = screen;
	if (pieceUs > 0) paintFilmPicture(surface, area, { positionUs: isStill ? lengthUs / 4 : positionUs, lengthUs });
	if (phase === "playing") return;
	surface.rect(area, { fill: palette.paper, fillOpacity: pieceUs > 0 ? 0.68 : 1 });
	const [x, y] = [area.x + area.width / 2, area.y + area.height * noticeRatio];
	const isWaiting = phase === "stalled" || phase === "starting";
	const radiusPx = isWaiting ? Math.min(24, area.height / 7) : 0;
	if (isWaiting) {
		const turn = isStill ? 0 : Math.floor(waitedUs / spinnerStepUs) % spinnerArcs.length;
		const ring = { stroke: palette.ink, widthPx: radiusPx / 4.5 };
		const centre = { x, y: y - radiusPx * 0.8, scale: radiusPx };
		surface.circle(centre.x, centre.y, radiusPx, { ...ring, strokeOpacity: 0.3 });
		surface.path(spinnerArcs[turn] ?? "", centre, ring);
	}
	const font = { sizePx: fontPx + 3, weight: 650 };
	const notice = truncate(labels.notice(screen), area.width - paddingPx, measureOn(surface, font));
	const baseline = isWaiting ? y + radiusPx * 0.4 + font.sizePx * 1.2 : y + font.sizePx * 0.35;
	surface.text(notice, { ...font, x, y: baseline, anchor: "middle", fill: palette.ink });
}

function paintProgress(surface: Surface, screen: FilmScreen, area: Area, { hasBuffer }: FilmLook): void {
	const { positionUs, lengthUs } = screen;
	const paintUntil = (us: number, fill: string): void =>
		surface.rect({ ...area, width: lengthUs === 0 ? 0 : (area.width * us) / lengthUs }, { fill });
	surface.rect(area, { fill: palette.line });
	if (hasBuffer) paintUntil(positionUs + bufferedUsOf(screen), palette.faint);
	paintUntil(positionUs, palette.ink);
}

function paintBuffer(surface: Surface, screen: FilmScreen, area: Area): void {
	const isStalled = screen.phase === "stalled";
	const line = { sizePx: fontPx, y: area.y + 22 };
	const stallsFill = isStalled ? palette.bad : screen.stallCount > 0 ? palette.warning : palette.good;
	surface.text(labels.buffer(screen), { ...line, x: area.x, weight: 650, fill: isStalled ? palette.bad : palette.ink });
	surface.text(labels.stalls(screen), { ...line, x: area.x + area.width, anchor: "end", fill: stallsFill });
	const cells = { ...area, y: area.y + 33, height: cell.heightPx };
	paintPieces(surface, screen, cells);
	if (isStalled && screen.buffer.length === 0)
		surface.text(labels.waiting(screen), { sizePx: smallFontPx, x: area.x, y: nameYOf(cells), fill: palette.soft });
}

const nameYOf = ({ y, height }: Area): number => y + height + 18;

/** One cell for each piece, the next one first. Below each run of pieces is the name of their source. */
function paintPieces(surface: Surface, { buffer, bufferUsMax, pieceUs }: FilmScreen, area: Area): void {
	// The piece on the screen does not count against the player's limit.
	const count = pieceUs === 0 ? 1 : Math.max(buffer.length, Math.ceil(bufferUsMax / pieceUs) + 1);
	const gapPx = count > cell.countMax ? 0 : cell.gapPx;
	const pitchPx = (area.width + gapPx) / count;
	const cellAt = (index: number, length = 1): Area => ({
		...area,
		x: area.x + index * pitchPx,
		width: length * pitchPx - gapPx,
		cornerRadiusPx: gapPx === 0 ? 0 : cell.cornerPx,
	});
	const empty = { stroke: palette.faint, dash: [3, 3] };
	if (gapPx === 0) surface.rect(area, empty);
	else for (let index = 0; index < count; index++) surface.rect(cellAt(index), empty);
	const font = { sizePx: smallFontPx };
	let freeX = area.x;
	for (const [index, { durationUs, source, isNearby }] of buffer.entries()) {
		const fill = isNearby ? palette.good : palette.accent;
		const whole = cellAt(index);
		const width = (whole.width * durationUs) / pieceUs;
		surface.rect({ ...whole, x: whole.x + whole.width - width, width }, { fill, stroke: fill });
		const x = Math.min(Math.max(whole.x, freeX), area.x + area.width - surface.widthOf(source, font));
		if (source === buffer[index - 1]?.source || x < freeX) continue;
		surface.text(source, { ...font, x, y: nameYOf(area), fill });
		freeX = x + surface.widthOf(source, font) + paddingPx / 2;
	}
}
