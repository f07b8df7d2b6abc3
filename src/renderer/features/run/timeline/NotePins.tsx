/** The numbered pins of the notes above the time bar. A click goes to the note's time. */
import type { ReactElement } from "react";
import { placePins } from "../../../../drawing/note-pin.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { horizonUs, shownUs } from "../state/run-state.ts";

/** `--pin-size` in scrubber-bar.css. */
const pitchPx = 24;

/** @param widthPx that of the bar's band */
export function NotePins({ widthPx }: { readonly widthPx: number }): ReactElement | null {
	const run = useRun();
	const all = useRunState((state) => state.pinnedNotes);
	const untilUs = useRunState(horizonUs);
	const isWatching = useRunState((state) => state.mode === "watching");
	const stopNumber = useStore(run.watch.store, ({ current }) => current?.number);
	const shownNumber = useRunState((state) => state.pinnedNotes.find(({ atUs }) => atUs === shownUs(state))?.number);
	if (all.length === 0) return null;
	const pins = placePins(all, ({ atUs }) => widthPx * Math.min(1, atUs / Math.max(1, untilUs)), {
		pitchPx,
		rightPx: widthPx,
	});
	// The lab's faults have their labels above the band.
	const isRaised = run.plan.freePlay === undefined;
	return (
		<div className={isRaised ? "note-pins is-raised" : "note-pins"}>
			{pins.map(({ x, notes }) => {
				const [{ number, atUs, note }] = notes;
				const isShared = notes.length > 1;
				const time = formatAccountTime(atUs);
				const label = isShared
					? strings.notes.sharedPinLabel(number, notes.length, time)
					: strings.notes.pinLabel(number, time);
				const current = notes.find((each) => each.number === (isWatching ? stopNumber : shownNumber));
				const isLater = (each: (typeof notes)[number]): boolean =>
					current !== undefined && (isWatching ? each.number > current.number : each.atUs > current.atUs);
				// Further clicks on a shared pin step through its notes.
				const target = notes.find(isLater) ?? notes[0];
				const openNote = (): void => {
					void run.pause();
					run.seek(target.atUs);
					run.panels.setSide("notes");
				};
				return (
					<button
						key={number}
						type="button"
						className="note-number"
						style={{ left: x }}
						aria-label={label}
						aria-current={current !== undefined}
						title={isWatching || isShared ? label : note.text}
						onClick={isWatching ? () => run.watch.show(target) : openNote}
					>
						{isShared ? `${number}+` : number}
					</button>
				);
			})}
		</div>
	);
}
