/** A progress bar with a value label and an optional limit line. */

import type { CSSProperties, ReactElement } from "react";
import type { Tone } from "../../../shared/view/view.ts";

export interface BarProps {
	/** Accessible name. */
	readonly label: string;
	/** Clamped to 0..1. */
	readonly ratio: number;
	/** Shown next to the bar. Defaults to a percentage. */
	readonly text?: string;
	readonly tone?: Tone;
	/** Position of the limit line, 0..1. */
	readonly limitRatio?: number;
}

const clampRatio = (ratio: number): number => (Number.isFinite(ratio) ? Math.min(1, Math.max(0, ratio)) : 0);

export function Bar({ label, ratio, text, tone = "good", limitRatio }: BarProps): ReactElement {
	const clamped = clampRatio(ratio);
	const style = { "--share": clamped, "--limit": limitRatio ?? 0 } as CSSProperties;
	return (
		<span className="view-bar">
			<span
				className={`view-bar-box tone-${tone} ${limitRatio === undefined ? "" : "has-limit"}`}
				style={style}
				aria-hidden="true"
			/>
			<span className="number">
				<span className="hidden-visually">{label} </span>
				{text ?? `${Math.round(clamped * 100)}%`}
			</span>
		</span>
	);
}
