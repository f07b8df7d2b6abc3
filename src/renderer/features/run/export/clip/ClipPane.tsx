/** The export dialog's pane for a clip: a range of the run as an animated GIF. */
import { type ReactElement, useState } from "react";
import { useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { stopsOfNotes } from "../../state/notes/stops.ts";
import type { PaneProps } from "../export-settings.ts";
import { Checkbox, Pane, PreviewFrame } from "../PaneParts.tsx";
import { showsTerminal } from "../terminal-moment.ts";
import { usePreview } from "../use-preview.ts";
import { stopsMax, stopsWithin } from "./clip-frames.ts";
import { readRange, typedRangeOf } from "./clip-range.ts";
import { type ClipOptions, previewClip } from "./make-clip.ts";
import { RangeFields } from "./RangeFields.tsx";
import { useClipExport } from "./use-clip-export.ts";

const labels = strings.export.clip;

function checkNoteCount(options: ClipOptions): ClipOptions | { readonly problem: string } {
	return stopsWithin(options.stops, options.range).length > stopsMax
		? { problem: labels.tooManyNotes(stopsMax) }
		: options;
}

export function ClipPane({ settings, change, visible }: PaneProps): ReactElement {
	const run = useRun();
	// A playing run would move the end of the range while the user chooses.
	const [{ endUs, notes, hasTerminal }] = useState(() => ({
		endUs: run.state.run.virtualUs,
		notes: stopsOfNotes(run.state.pinnedNotes),
		hasTerminal: showsTerminal(run),
	}));
	const { theme, clipRange, hasClipNotes } = settings;
	const typed = clipRange ?? typedRangeOf({ fromUs: 0, toUs: endUs });
	const range = readRange(typed, endUs);
	const checked =
		"problem" in range ? range : checkNoteCount({ range, theme, hasTerminal, stops: hasClipNotes ? notes : [] });
	const options = "problem" in checked ? null : checked;
	const preview = usePreview(options, (signal) => previewClip(run, options as ClipOptions, signal));
	const { doneRatio, start, cancel } = useClipExport();
	const save = { label: labels.save, keepsDialog: true, perform: async () => options !== null && start(options) };
	const aside =
		doneRatio === null ? (
			<span role="status" className={options === null ? "tone-warning" : "soft"}>
				{"problem" in checked ? checked.problem : preview.value && labels.length(preview.value.durationMs)}
			</span>
		) : (
			<>
				<label className="export-option">
					{labels.making}
					<progress value={doneRatio} />
				</label>
				{/* biome-ignore lint/a11y/noAutofocus: the button that had the focus is disabled now */}
				<button type="button" className="button" autoFocus onClick={cancel}>
					{labels.cancel}
				</button>
			</>
		);
	return (
		<Pane actions={[save]} isDisabled={options === null || doneRatio !== null} aside={aside}>
			{options === null && preview.value === undefined ? (
				<div className="export-preview" />
			) : (
				<PreviewFrame preview={preview}>
					{({ url }) => <img className="of-topology" src={url} alt={labels.preview} />}
				</PreviewFrame>
			)}
			<fieldset className="export-options export-clip" aria-label={labels.options} disabled={doneRatio !== null}>
				<RangeFields {...{ typed, endUs, visible }} stops={notes} onChange={(next) => change({ clipRange: next })} />
				{notes.length > 0 && (
					<Checkbox
						label={strings.export.replay.notes}
						isChecked={hasClipNotes}
						onChange={(isChecked) => change({ hasClipNotes: isChecked })}
					/>
				)}
				<Checkbox
					label={strings.export.dark}
					isChecked={theme === "dark"}
					onChange={(isDark) => change({ theme: isDark ? "dark" : "light" })}
				/>
			</fieldset>
		</Pane>
	);
}
