/** The ever more compact forms that a timeline tries, until it fits its height. Text never shrinks. Pure. */

export type TimelineStyle = "export" | "report" | "drawer";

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

export const densities: { readonly [style in TimelineStyle]: readonly Density[] } = {
	export: accumulate([
		{ arrowGapPx: 52 },
		{ arrowGapPx: 39 },
		{ gapPx: 4, arrowGapPx: 32, workRowPx: 15 },
		thin,
		{ pointsMax: 6, arrowGapPx: 22 },
		...lastResorts,
	]),
	report: accumulate([{ ...thin, pointsMax: 6 }, ...lastResorts]),
	// It scrolls, and so drops nothing.
	drawer: accumulate([
		{ pointsMax: 0, lanePx: 36, arrowGapPx: 60, workRowPx: 26 },
		{ lanePx: 24, arrowGapPx: 39, workRowPx: 17 },
		thin,
		{ lanePx: 13, gapPx: 2, arrowGapPx: 15, workRowPx: 13 },
	]),
};
