/** The controls for the range of a clip: the whole run, its visible part, or from a time or a note to another. */
import type { ReactElement } from "react";
import { formatLabDurationText, tryParseRunTimeUs } from "../../../../../shared/time-text.ts";
import { strings } from "../../../../strings.ts";
import type { Stop } from "../../state/notes/stops.ts";
import type { Scope } from "../scope.ts";
import { type TypedRange, typedRangeOf } from "./clip-range.ts";

const labels = strings.export;

interface RangeFieldsProps {
	readonly typed: TypedRange;
	readonly endUs: number;
	readonly visible: Scope;
	readonly stops: readonly Stop[];
	onChange(typed: TypedRange): void;
}

export function RangeFields({ typed, endUs, visible, stops, onChange }: RangeFieldsProps): ReactElement {
	const parts = {
		whole: typedRangeOf({ fromUs: 0, toUs: endUs }),
		visible: typedRangeOf({ fromUs: visible.fromUs ?? 0, toUs: Math.min(visible.toUs ?? endUs, endUs) }),
	};
	const offered = visible.fromUs === null ? (["whole"] as const) : (["whole", "visible"] as const);
	const chosen = offered.find((part) => parts[part].from === typed.from && parts[part].to === typed.to);
	return (
		<>
			<fieldset className="segmented" aria-label={labels.part}>
				{offered.map((part) => (
					<button key={part} type="button" aria-pressed={part === chosen} onClick={() => onChange(parts[part])}>
						{labels.parts[part]}
					</button>
				))}
			</fieldset>
			{(["from", "to"] as const).map((end) => (
				<span key={end} className="export-option">
					<label className="export-option">
						{labels.clip.ends[end]}
						<input
							className="input"
							value={typed[end]}
							onChange={({ target }) => onChange({ ...typed, [end]: target.value })}
						/>
					</label>
					{stops.length > 0 && (
						<select
							className="select"
							aria-label={labels.clip.noteEnds[end]}
							value={stops.find(({ atUs }) => atUs === tryParseRunTimeUs(typed[end]))?.atUs ?? ""}
							onChange={({ target }) => onChange({ ...typed, [end]: formatLabDurationText(Number(target.value)) })}
						>
							<option value="" disabled>
								{labels.clip.chooseNote}
							</option>
							{stops.map(({ number, atUs }) => (
								<option key={number} value={atUs}>
									{labels.clip.note(number)}
								</option>
							))}
						</select>
					)}
				</span>
			))}
		</>
	);
}
