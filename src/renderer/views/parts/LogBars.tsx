/** Grouped duration bars on a logarithmic scale. Bars in a group differ by hatching as well as colour. */
import { type CSSProperties, Fragment, type ReactElement, type ReactNode } from "react";
import type { Tone } from "../../../shared/drawing/node-state.ts";
import "./log-bars.css";
import { highlightClass, useHighlight } from "./FactLink.tsx";
import type { SourceEvents } from "./highlight.ts";
import { type LogScale, nanosText, ratioOn, ticksOn } from "./log-scale.ts";
import { memoRow } from "./memo-row.ts";

export interface LogRow {
	readonly id: string;
	readonly name: string;
	/** Null if not measured yet. */
	readonly ns: number | null;
	readonly tone: Tone;
	readonly isHatched?: boolean;
	readonly by?: SourceEvents;
	/** Shown next to the duration. */
	readonly note?: ReactNode;
}

export interface LogGroup {
	readonly id: string;
	readonly head: ReactNode;
	readonly rows: readonly LogRow[];
}

export interface LogBarsProps {
	readonly label: string;
	readonly scale: LogScale;
	readonly groups: readonly LogGroup[];
	readonly axis: string;
}

const cssVariable = (name: "--share" | "--at", ratio: number): CSSProperties => ({ [name]: ratio }) as CSSProperties;

export function LogBars({ label, scale, groups, axis }: LogBarsProps): ReactElement {
	return (
		<ul className="log-bars" aria-label={label}>
			{groups.map(({ id, head, rows }) => (
				<Fragment key={id}>
					<li className="log-head is-first">{head}</li>
					{rows.map((row) => (
						<Row key={row.id} row={row} scale={scale} />
					))}
				</Fragment>
			))}
			<li className="log-axis" aria-hidden="true">
				<span className="log-name">{axis}</span>
				<span className="log-track">
					{ticksOn(scale).map(({ ratio, text }) => (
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
	row: { name, ns, tone, isHatched, by = [], note },
	scale,
}: {
	readonly row: LogRow;
	readonly scale: LogScale;
}): ReactElement {
	return (
		<li className={highlightClass(useHighlight(by))}>
			<span className="log-name">{name}</span>
			<span className={`log-track tone-${tone}`} aria-hidden="true">
				{ns !== null && <span className={`log-fill ${isHatched ? "is-hatched" : ""}`} style={cssVariable("--share", ratioOn(scale, ns))} />}
			</span>
			<span className="log-text number">
				{ns !== null && <span>{nanosText(ns)}</span>}
				{note}
			</span>
		</li>
	);
});
