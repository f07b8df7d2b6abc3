/**
 * Lays out the strip above the timeline's lanes, which shows the bands (fault intervals) of links and of the network.
 * Bands in a row do not overlap, and a band keeps its row when the timeline is panned. Pure.
 */
import { type Band, isNodeBand } from "../bands.ts";

export interface BandStrip {
	/** The row of each band, except overflow bands. */
	readonly rows: ReadonlyMap<Band, number>;
	/** Includes the overflow row. */
	readonly rowCount: number;
	/** Bands that got no row; shown only as a count. */
	readonly overflow: readonly Band[];
}

export const stripRowPx = 17;

/** Includes padding below the rows; 0 for an empty strip. */
export function stripHeightPx({ rowCount }: BandStrip): number {
	return rowCount === 0 ? 0 : rowCount * stripRowPx + 4;
}

export const emptyStrip: BandStrip = { rows: new Map(), rowCount: 0, overflow: [] };

/**
 * @param bands sorted by start time
 * @param rowsMax if more rows are needed, the last one becomes the overflow row
 */
export function layOutStrip(bands: readonly Band[], rowsMax: number): BandStrip {
	const networkBands = bands.filter((band) => !isNodeBand(band));
	const unlimited = packIntoRows(networkBands, networkBands.length);
	if (unlimited.rowCount <= rowsMax) return { ...unlimited, overflow: [] };
	const limited = packIntoRows(networkBands, Math.max(0, rowsMax - 1));
	return {
		...limited,
		rowCount: limited.rowCount + 1,
		overflow: networkBands.filter((band) => !limited.rows.has(band)),
	};
}

/** Network faults have no position in logical time, so a single row shows their count. */
export function logicalTimeStrip(bands: readonly Band[]): BandStrip {
	const overflow = bands.filter((band) => !isNodeBand(band));
	return overflow.length === 0 ? emptyStrip : { rows: new Map(), rowCount: 1, overflow };
}

function packIntoRows(
	bands: readonly Band[],
	rowsMax: number,
): { readonly rows: ReadonlyMap<Band, number>; readonly rowCount: number } {
	const rows = new Map<Band, number>();
	const rowEndsUs: number[] = [];
	for (const band of bands) {
		const freeRow = rowEndsUs.findIndex((rowEndUs) => rowEndUs <= band.fromUs);
		const row = freeRow >= 0 ? freeRow : rowEndsUs.length;
		if (row >= rowsMax) continue;
		rowEndsUs[row] = band.toUs ?? Number.POSITIVE_INFINITY;
		rows.set(band, row);
	}
	return { rows, rowCount: rowEndsUs.length };
}

/** Merges overlapping bands into intervals and counts the bands in each. */
export function mergeBands(
	bands: readonly Band[],
): readonly { readonly fromUs: number; readonly toUs: number | null; readonly count: number }[] {
	const merged: { fromUs: number; toUs: number | null; count: number }[] = [];
	for (const { fromUs, toUs } of bands) {
		const last = merged.at(-1);
		if (last !== undefined && (last.toUs === null || fromUs <= last.toUs)) {
			last.toUs = toUs === null || last.toUs === null ? null : Math.max(last.toUs, toUs);
			last.count++;
		} else merged.push({ fromUs, toUs, count: 1 });
	}
	return merged;
}
