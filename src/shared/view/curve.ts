/** A measured curve with its texts: all that the window, a note and the report need to show it. Part of the session format. */
import { type Infer, list, text, z } from "../encoding/schema.ts";

export const curvePointsMax = 16;

/** Bounded, because a session can be forged. */
const amount = z.number().min(0).max(1e12);
const sentence = text(500);

const curvePoint = z.strictObject({
	x: amount,
	/** The mean and the range of the point's runs. */
	y: amount,
	low: amount,
	high: amount,
	label: text(40),
	hasFailures: z.boolean(),
	ideal: amount.optional(),
});
export type CurvePoint = Infer<typeof curvePoint>;

export const curve = z.strictObject({
	question: sentence,
	headline: sentence,
	detail: sentence,
	/** How it was measured. */
	method: sentence,
	xTitle: sentence,
	yTitle: sentence,
	unit: z.enum(["times", "percent", "ms"]),
	/** All tested values, ascending. Until the measurement has finished, some have no point. */
	xs: list(amount, curvePointsMax).min(1),
	points: list(curvePoint, curvePointsMax),
	/** The arguments with which `quorate measure SESSION` repeats it. */
	arguments: list(text(20_000), 32),
});
export type Curve = Infer<typeof curve>;

export const curveUnitSuffixes = { times: "×", percent: "%", ms: "" } as const;

/** The cells of the points, below a row of headings. */
export function curveTable({ xTitle, yTitle, unit, points }: Curve): readonly (readonly string[])[] {
	const format = (value: number): string =>
		`${Number(value.toFixed(unit === "times" ? 2 : 1))}${curveUnitSuffixes[unit]}`;
	const hasIdeal = points.some(({ ideal }) => ideal !== undefined);
	const rows = points.map(({ x, y, low, high, label, ideal }) => [
		String(x),
		format(y),
		`${format(low)} to ${format(high)}`,
		...(hasIdeal ? [ideal === undefined ? "" : format(ideal)] : []),
		label,
	]);
	return [[xTitle, yTitle, "Range", ...(hasIdeal ? ["Ideal"] : []), "Result"], ...rows];
}
