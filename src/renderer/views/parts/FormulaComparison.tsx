/** Compares a measured count with a textbook formula: two bars on one scale and a result badge. */
import type { ReactElement } from "react";
import { Badge } from "./Badge.tsx";
import { Bar } from "./Bar.tsx";
import { comparisonStrings as labels } from "./strings.ts";
import "./formula-comparison.css";
import { FactLink } from "./FactLink.tsx";
import type { SourceEvents } from "./highlight.ts";

export interface FormulaComparisonProps {
	/** Name of the measured quantity. */
	readonly title: string;
	readonly sourceEvents?: SourceEvents;
	/** Null before the first measurement. */
	readonly measured: number | null;
	/** Display text of the formula. */
	readonly formula: string;
	/** Predicted value or range; null if theory gives none. */
	readonly expected: number | readonly [least: number, most: number] | null;
	/** Worst case. Defaults to the upper end of `expected`. */
	readonly worstCase?: number | null;
	/** Whether the prediction is an upper bound. If false it is a mean, and no badge is shown. */
	readonly isUpperBound?: boolean;
}

/** Tolerance for fractional means. */
const tolerance = 0.001;

const rounded = (count: number): string => String(Math.round(count * 10) / 10);

/** Shows more digits if rounding would make a count that misses a limit look equal to it. */
function measuredText(measured: number, limits: readonly number[]): string {
	const isAmbiguous = limits.some(
		(limit) => rounded(limit) === rounded(measured) && Math.abs(limit - measured) > tolerance,
	);
	return isAmbiguous ? String(Number(measured.toFixed(3))) : rounded(measured);
}

export function FormulaComparison({
	title,
	sourceEvents = [],
	measured,
	formula,
	expected,
	worstCase = null,
	isUpperBound = true,
}: FormulaComparisonProps): ReactElement {
	const [low, high] = expected === null ? [0, 0] : typeof expected === "number" ? [expected, expected] : expected;
	const scale = Math.max(measured ?? 0, high, worstCase ?? 0, 1) * 1.05;
	const limit = worstCase ?? high;
	const isWithin = !isUpperBound || measured === null || expected === null || measured <= limit + tolerance;
	const expectedText =
		expected === null ? labels.noPrediction : low === high ? rounded(high) : labels.range(rounded(low), rounded(high));
	return (
		<div className="book">
			<p className="book-title">
				<FactLink sourceEvents={sourceEvents} className="view-link">
					{title}
				</FactLink>
				{isUpperBound && measured !== null && expected !== null && (
					<ResultBadge isWithin={isWithin} isBelow={measured < low - tolerance} />
				)}
			</p>
			<dl>
				<dt>{labels.measured}</dt>
				<dd>
					<Bar
						label={labels.measured}
						tone={isWithin ? "accent" : "bad"}
						ratio={(measured ?? 0) / scale}
						text={measured === null ? labels.none : measuredText(measured, [low, limit])}
					/>
				</dd>
				<dt>
					{labels.expected} <span className="book-formula">{formula}</span>
				</dt>
				<dd>
					<Bar
						label={labels.expected}
						tone="quiet"
						ratio={high / scale}
						text={expectedText}
						{...(worstCase === null ? {} : { limitRatio: worstCase / scale })}
					/>
				</dd>
			</dl>
			{worstCase !== null && <p className="book-most">{labels.worstCase(rounded(worstCase))}</p>}
		</div>
	);
}

/** A count below the range is not an error: a member was not asked or did not reply. */
function ResultBadge({ isWithin, isBelow }: { readonly isWithin: boolean; readonly isBelow: boolean }): ReactElement {
	if (!isWithin) return <Badge tone="bad" icon="cross" text={labels.above} />;
	return isBelow ? (
		<Badge tone="quiet" icon="empty" text={labels.below} />
	) : (
		<Badge tone="good" icon="check" text={labels.within} />
	);
}
