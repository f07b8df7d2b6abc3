/** The ever more compact forms that a timeline tries, until it fits its height. Text never shrinks. Pure. */

export type TimelineStyle = "export" | "report" | "window";

export interface Density {
	readonly lanePx: number;
	readonly gapPx: number;
	/** Between the lanes of a close-up, for the arrows' labels. */
	readonly arrowGapPx: number;
	readonly workRowPx: number;
	readonly pointsMax: number;
	readonly networkRowsMax: number;
	readonly lanesMax: number;
	readonly dropsPlainLanes: boolean;
	readonly foldsEqualLanes: boolean;
}

const roomy: Density = {
	lanePx: 24,
	gapPx: 6,
	arrowGapPx: 39,
	workRowPx: 17,
	pointsMax: 8,
	networkRowsMax: 4,
	lanesMax: 12,
	dropsPlainLanes: false,
	foldsEqualLanes: true,
};
const thin: Partial<Density> = { lanePx: 15, gapPx: 4, arrowGapPx: 26, workRowPx: 15 };
const lastResorts: readonly Partial<Density>[] = [
	{ pointsMax: 4, arrowGapPx: 18 },
	{ dropsPlainLanes: true, arrowGapPx: 15 },
	{ networkRowsMax: 2, lanesMax: 8 },
	{ pointsMax: 2, lanesMax: 5 },
];

/** Each step keeps the savings of those before it. */
function accumulate(steps: readonly Partial<Density>[]): readonly Density[] {
	return steps.map((_, i) => Object.assign({ ...roomy }, ...steps.slice(0, i + 1)));
}

export const densities: { readonly [style in Exclude<TimelineStyle, "window">]: readonly Density[] } = {
	export: accumulate([
		{ arrowGapPx: 52 },
		{ arrowGapPx: 39 },
		{ gapPx: 4, arrowGapPx: 32, workRowPx: 15 },
		thin,
		{ pointsMax: 6, arrowGapPx: 22 },
		...lastResorts,
	]),
	report: accumulate([{ ...thin, pointsMax: 6 }, ...lastResorts]),
};

/** The window merges equal nodes only if a lane would get less than this, with its gap. */
export const windowPitchPxMin = 20;
const windowGapPx = 3;
const windowSizesPxMax = { lane: 72, closeUpLane: 24, workRow: 44 };
const gapRatio = 0.16;

/** The most compact form in the window. It scrolls, and so drops nothing. */
export const windowDensity: Density = {
	...roomy,
	lanePx: windowPitchPxMin - windowGapPx,
	gapPx: windowGapPx,
	arrowGapPx: 15,
	workRowPx: 16,
	pointsMax: 0,
	lanesMax: Number.POSITIVE_INFINITY,
	foldsEqualLanes: false,
};

interface Room {
	readonly sparePx: number;
	readonly laneCount: number;
	readonly workRowCount: number;
	readonly isCloseUp: boolean;
}

/** Shares the height that `windowDensity` leaves among the rows. */
export function fillRoom(tight: Density, { sparePx, laneCount, workRowCount, isCloseUp }: Room): Density {
	const workRowPx = Math.min(windowSizesPxMax.workRow, tight.workRowPx + sparePx / (laneCount + workRowCount) / 2);
	const growthPx = (sparePx - (workRowPx - tight.workRowPx) * workRowCount) / Math.max(1, laneCount);
	if (isCloseUp) {
		const lanePx = Math.min(windowSizesPxMax.closeUpLane, tight.lanePx + growthPx / 4);
		const restPx = (growthPx - (lanePx - tight.lanePx)) * laneCount;
		return { ...tight, workRowPx, lanePx, arrowGapPx: tight.arrowGapPx + restPx / Math.max(1, laneCount - 1) };
	}
	const pitchPx = windowPitchPxMin + growthPx;
	const lanePx = Math.min(windowSizesPxMax.lane, pitchPx - Math.max(windowGapPx, pitchPx * gapRatio));
	return { ...tight, workRowPx, lanePx, gapPx: pitchPx - lanePx };
}
