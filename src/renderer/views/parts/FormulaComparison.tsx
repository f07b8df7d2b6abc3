/** Compares a measured count with a textbook formula: two bars on one scale and a result badge. */
import type { ReactElement } from "react";
import { viewBook as labels } from "../../strings/views/parts.ts";
import { Badge } from "./Badge.tsx";
import { Bar } from "./Bar.tsx";
import "./against-book.css";
import { Stated } from "./FactLink.tsx";
import type { StatedBy } from "./highlight.ts";

export interface AgainstBookProps {
	/** Name of the measured quantity. */
	readonly title: string;
	/** Source events of the count. */
	readonly by?: StatedBy;
	/** Null before the first measurement. */
	readonly counted: number | null;
	/** Display text of the formula. */
	readonly formula: string;
	/** Predicted value or range; null if theory gives none. */
	readonly expected: number | readonly [least: number, most: number] | null;
	/** Worst case. Defaults to the upper end of `expected`. */
	readonly most?: number | null;
	/** Whether the prediction is an upper bound. If false it is a mean, and no badge is shown. */
	readonly isBound?: boolean;
}

/** Tolerance for fractional means. */
const tolerance = 0.001;

const rounded = (count: number): string => String(Math.round(count * 10) / 10);

export function AgainstBook({ title, by = [], counted, formula, expected, most = null, isBound = true }: AgainstBookProps): ReactElement {
	const [low, high] = expected === null ? [0, 0] : typeof expected === "number" ? [expected, expected] : expected;
	const scale = Math.max(counted ?? 0, high, most ?? 0, 1) * 1.05;
	const limit = most ?? high;
	const isWithin = !isBound || counted === null || expected === null || counted <= limit + tolerance;
	const expectedText = expected === null ? labels.noNumber : low === high ? rounded(high) : labels.range(rounded(low), rounded(high));
	return (
		<div className="book">
			<p className="book-title">
				<Stated by={by} className="view-link">
					{title}
				</Stated>
				{isBound && counted !== null && expected !== null && <ResultBadge isWithin={isWithin} isBelow={counted < low - tolerance} />}
			</p>
			<dl>
				<dt>{labels.counted}</dt>
				<dd>
					<Bar
						label={labels.counted}
						tone={isWithin ? "accent" : "bad"}
						ratio={(counted ?? 0) / scale}
						text={counted === null ? labels.none : rounded(counted)}
					/>
				</dd>
				<dt>
					{labels.book} <span className="book-formula">{formula}</span>
				</dt>
				<dd>
					<Bar label={labels.book} tone="quiet" ratio={high / scale} text={expectedText} {...(most === null ? {} : { limitRatio: most / scale })} />
				</dd>
			</dl>
			{most !== null && <p className="book-most">{labels.most(rounded(most))}</p>}
		</div>
	);
}

/** A count below the range is not an error: a member was not asked or did not reply. */
function ResultBadge({ isWithin, isBelow }: { readonly isWithin: boolean; readonly isBelow: boolean }): ReactElement {
	if (!isWithin) return <Badge tone="bad" icon="cross" text={labels.beyond} />;
	return isBelow ? <Badge tone="quiet" icon="empty" text={labels.below} /> : <Badge tone="good" icon="check" text={labels.within} />;
}
