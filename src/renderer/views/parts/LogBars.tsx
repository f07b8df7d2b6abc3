/** Grouped duration bars on a logarithmic scale. Bars in a group differ by hatching as well as colour. */
import { type CSSProperties, Fragment, type ReactElement, type ReactNode } from "react";
import type { Tone } from "../../../shared/view/view.ts";
import "./log-bars.css";
import { formatNanoseconds } from "../../../shared/time-text.ts";
import { highlightClass, useHighlight } from "./FactLink.tsx";
import type { SourceEvents } from "./highlight.ts";
import { type LogScale, positionOnScale, scaleTicks } from "./log-scale.ts";
import { memoRow } from "./memo-row.ts";

export interface LogRow {
	readonly id: string;
	readonly name: string;
	/** Null if not measured yet. */
	readonly durationNs: number | null;
	readonly tone: Tone;
	readonly isHatched?: boolean;
	readonly sourceEvents?: SourceEvents;
	/** Shown next to the duration. */
	readonly note?: ReactNode;
}

export interface LogGroup {
	readonly id: string;
	readonly heading: ReactNode;
	readonly rows: readonly LogRow[];
}

export interface LogBarsProps {
	readonly label: string;
	readonly scale: LogScale;
	readonly groups: readonly LogGroup[];
	readonly axisLabel: string;
}

const cssVariable = (name: "--share" | "--at", ratio: number): CSSProperties => ({ [name]: ratio }) as CSSProperties;

export function LogBars({ label, scale, groups, axisLabel }: LogBarsProps): ReactElement {
	return (
		<ul className="log-bars" aria-label={label}>
			{groups.map(({ id, heading, rows }) => (
				<Fragment key={id}>
					<li className="log-group is-first">{heading}</li>
					{rows.map((row) => (
						<Row key={row.id} row={row} scale={scale} />
					))}
				</Fragment>
			))}
			<li className="log-axis" aria-hidden="true">
				<span className="log-name">{axisLabel}</span>
				<span className="log-track">
					{scaleTicks(scale).map(({ ratio, text }) => (
						<span key={text} className="log-tick" style={cssVariable("--at", ratio)}>
							{text}
						</span>
					))}
				</span>
				<span />
			</li>
		</ul>
	);
}

const Row = memoRow(function Row({
	row: { name, durationNs, tone, isHatched, sourceEvents = [], note },
	scale,
}: {
	readonly row: LogRow;
	readonly scale: LogScale;
}): ReactElement {
	return (
		<li className={highlightClass(useHighlight(sourceEvents))}>
			<span className="log-name">{name}</span>
			<span className={`log-track tone-${tone}`} aria-hidden="true">
				{durationNs !== null && (
					<span
						className={`log-fill ${isHatched ? "is-hatched" : ""}`}
						style={cssVariable("--share", positionOnScale(scale, durationNs))}
					/>
				)}
			</span>
			<span className="log-text number">
				{durationNs !== null && <span>{formatNanoseconds(durationNs)}</span>}
				{note}
			</span>
		</li>
	);
});
