/**
 * Arranges racks in a grid, and their machines in rows or cells. The arrangement is chosen for a reference canvas, so it
 * depends only on the plan. Pure.
 */
import { type Box, inflate, type Size } from "../../geometry/boxes.ts";
import type { MachinePlace, Rack, RackForm, RackView, RowPlace } from "./rack-view.ts";

export interface RackContent {
	/** The machines of each rack. None is empty. */
	readonly racks: readonly (readonly number[])[];
	readonly nameWidthPx: number;
	coreCountOf(node: number): number;
}

export interface Arrangement {
	readonly hasCells: boolean;
	readonly rackColumns: number;
	/** Of the machines in a rack. */
	readonly columns: number;
}

/** The room for racks in a window of 1280 by 720 pixels, beside the terminal. */
const reference = { width: 700, height: 386 };
/** Rows give way to cells from this many machines on, or if they would have to be drawn smaller than this. */
const rowLimits = { machineCount: 48, zoomMin: 0.68 };

const rackPaddingPx = 6;
const headingPx = 26;
const noteLinePx = 15;
/** In a narrower rack, the note stands under the title. */
const oneLineHeadingPxMin = 124;
const gapsPx = { beside: 14, stacked: 14, cells: 10 };
/** Between two columns of rows in one rack. */
const columnGapPx = 14;

const rows = {
	beside: { radius: 18, heightPxMin: 50, heightPxMax: 62, linePx: 21, nameLinePx: 0 },
	stacked: { radius: 14, heightPxMin: 62, heightPxMax: 74, linePx: 20, nameLinePx: 17 },
};
const row = { symbolGapPx: 7, nameGapPx: 5, lineGapPx: 3, coresPxMin: 118, copiesPxMin: 112, contentPxMax: 270 };
const cell = { min: { width: 17, height: 11 }, max: { width: 76, height: 44 }, gapPx: 3, rackPxMin: 84 };

function slotMin(form: RackForm, { nameWidthPx }: RackContent): Size {
	if (form === "cells") return cell.min;
	const { radius, heightPxMin } = rows[form];
	const contentPx =
		form === "beside" ? nameWidthPx + row.nameGapPx + row.coresPxMin : Math.max(nameWidthPx, row.copiesPxMin);
	return { width: radius * 2 + row.symbolGapPx + contentPx, height: heightPxMin };
}

function countsOf({ racks }: RackContent, { rackColumns, columns }: Arrangement) {
	const machinesMax = Math.max(1, ...racks.map(({ length }) => length));
	return { rackRows: Math.ceil(racks.length / rackColumns), rowCount: Math.ceil(machinesMax / columns) };
}

/** The least room in which the racks can be drawn. */
export function gridSizeMin(content: RackContent, arrangement: Arrangement, form: RackForm): Size {
	const { rackColumns, columns } = arrangement;
	const { rackRows, rowCount } = countsOf(content, arrangement);
	const slot = slotMin(form, content);
	const innerPx = columns * slot.width + (form === "cells" ? 0 : (columns - 1) * columnGapPx);
	const rackWidth = Math.max(cell.rackPxMin, innerPx + rackPaddingPx * 2);
	const rackHeight = headingPx + (form === "cells" ? noteLinePx : 0) + rowCount * slot.height + rackPaddingPx;
	const gapPx = gapsPx[form];
	return { width: rackColumns * (rackWidth + gapPx) - gapPx, height: rackRows * (rackHeight + gapPx) - gapPx };
}

export const formsOf = ({ hasCells }: Arrangement): readonly RackForm[] =>
	hasCells ? ["cells"] : ["beside", "stacked"];

/** How far the smallest drawing could be enlarged on the reference canvas. */
function zoomOf(content: RackContent, arrangement: Arrangement): number {
	const sizes = formsOf(arrangement).map((form) => gridSizeMin(content, arrangement, form));
	return Math.max(...sizes.map(({ width, height }) => Math.min(reference.width / width, reference.height / height)));
}

function bestArrangement(content: RackContent, hasCells: boolean): Arrangement {
	const machinesMax = Math.max(1, ...content.racks.map(({ length }) => length));
	let best = { arrangement: { hasCells, rackColumns: 1, columns: 1 }, score: 0 };
	// Of rows that fit equally well, racks side by side with one column each come first.
	for (let columns = 1; columns <= machinesMax; columns++)
		for (let rackColumns = content.racks.length; rackColumns >= 1; rackColumns--) {
			const arrangement = { hasCells, rackColumns, columns };
			const score = Math.min(hasCells ? Number.POSITIVE_INFINITY : 1, zoomOf(content, arrangement));
			if (score > best.score) best = { arrangement, score };
		}
	return best.arrangement;
}

export function arrangeRacks(content: RackContent): Arrangement {
	if (content.racks.flat().length >= rowLimits.machineCount) return bestArrangement(content, true);
	const inRows = bestArrangement(content, false);
	return zoomOf(content, inRows) >= rowLimits.zoomMin ? inRows : bestArrangement(content, true);
}

function splitRow(place: MachinePlace, form: keyof typeof rows, { nameWidthPx }: RackContent): RowPlace {
	const { box } = place;
	const { radius, linePx, nameLinePx } = rows[form];
	const middleY = (box.top + box.bottom) / 2;
	const symbol = { left: box.left, right: box.left + radius * 2, top: middleY - radius, bottom: middleY + radius };
	const left = symbol.right + row.symbolGapPx;
	const right = Math.min(box.right, left + Math.max(row.contentPxMax, nameWidthPx + row.nameGapPx + row.coresPxMin));
	const top = middleY - (nameLinePx + linePx * 2 + row.lineGapPx) / 2;
	const coresLine = { left, right, top: top + nameLinePx, bottom: top + nameLinePx + linePx };
	const copiesTop = coresLine.bottom + row.lineGapPx;
	const copies = { left, right, top: copiesTop, bottom: copiesTop + linePx };
	if (form === "stacked")
		return { ...place, symbol, name: { left, right, top, bottom: coresLine.top }, cores: coresLine, copies };
	const name = { ...coresLine, right: left + nameWidthPx };
	return { ...place, symbol, name, cores: { ...coresLine, left: name.right + row.nameGapPx }, copies };
}

interface GridRequest {
	readonly arrangement: Arrangement;
	readonly form: RackForm;
	/** At least `gridSizeMin`. */
	readonly room: Box;
}

/** Sizes that all racks share. */
function measure(content: RackContent, { arrangement, form, room }: GridRequest) {
	const { rackColumns, columns } = arrangement;
	const { rackRows, rowCount } = countsOf(content, arrangement);
	const gapPx = gapsPx[form];
	const width = (room.right - room.left + gapPx) / rackColumns - gapPx;
	const isNoteBelow = form === "cells" && width < oneLineHeadingPxMin;
	const headPx = headingPx + (isNoteBelow ? noteLinePx : 0);
	const roomPx = (room.bottom - room.top + gapPx) / rackRows - gapPx - headPx - rackPaddingPx;
	const innerPx = width - rackPaddingPx * 2;
	const pitchX = form === "cells" ? Math.min(cell.max.width, innerPx / columns) : (innerPx + columnGapPx) / columns;
	const pitchYMax = form === "cells" ? Math.min(cell.max.height, pitchX) : rows[form].heightPxMax;
	const pitch = { x: pitchX, y: Math.min(pitchYMax, roomPx / rowCount) };
	return { gapPx, width, height: headPx + rowCount * pitch.y + rackPaddingPx, headPx, isNoteBelow, pitch, rowCount };
}

export function placeRacks(content: RackContent, request: GridRequest, header: RackView["header"]): RackView {
	const { arrangement, form, room } = request;
	const { rackColumns, columns } = arrangement;
	const { gapPx, width, height, headPx, isNoteBelow, pitch, rowCount } = measure(content, request);
	const racks = content.racks.map((nodes, index): Rack => {
		const left = room.left + (index % rackColumns) * (width + gapPx);
		const top = room.top + Math.floor(index / rackColumns) * (height + gapPx);
		const box = { left, top, right: left + width, bottom: top + height };
		const title = { ...inflate(box, -rackPaddingPx - 2), top: top + rackPaddingPx, bottom: top + headingPx - 2 };
		const note = isNoteBelow ? { ...title, top: title.bottom, bottom: title.bottom + noteLinePx } : title;
		const gutters = { leftX: left - gapPx / 2, rightX: box.right + gapPx / 2, aboveY: top - gapPx / 2 };
		return { nodes, box, title, note, gutters };
	});
	const places = racks.flatMap((rack) =>
		rack.nodes.map((node, index): MachinePlace => {
			// Cells read from left to right, and rows from the top down.
			const column = form === "cells" ? index % columns : Math.floor(index / rowCount);
			const line = form === "cells" ? Math.floor(index / columns) : index % rowCount;
			const left = rack.box.left + rackPaddingPx + column * pitch.x;
			const top = rack.box.top + headPx + line * pitch.y;
			const slot = { left, top, right: left + pitch.x, bottom: top + pitch.y };
			const common = { node, rack, coreCount: content.coreCountOf(node) };
			if (form === "cells") return { ...common, box: inflate(slot, -cell.gapPx / 2), gutters: rack.gutters };
			const gutters = {
				leftX: column === 0 ? rack.gutters.leftX : left - columnGapPx / 2,
				rightX: column === columns - 1 ? rack.gutters.rightX : slot.right - columnGapPx / 2,
				aboveY: top,
			};
			return { ...common, box: { ...slot, right: slot.right - columnGapPx }, gutters };
		}),
	);
	if (form === "cells") return { header, racks, form, machines: new Map(places.map((place) => [place.node, place])) };
	const machines = new Map(places.map((place) => [place.node, splitRow(place, form, content)]));
	return { header, racks, form, machines };
}

/** A click on the gap between two cells hits one of them. */
export const cellHitBox = ({ box }: MachinePlace): Box => inflate(box, cell.gapPx / 2 + 0.01);
