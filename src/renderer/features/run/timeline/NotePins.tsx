/** The numbered pins of the notes above the time bar. A click goes to the note's time. */
import type { ReactElement } from "react";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { horizonUs, shownUs } from "../state/run-state.ts";

/** The bar has no room for more. */
const pinsMax = 100;
/** A pin makes way for this many neighbours on each side, and for more only partly. */
const neighboursMax = 8;

/** A CSS length that keeps a pin at its time, unless earlier pins push it on, or later ones back from the end. */
function offsetOf(ratios: readonly number[], position: number): string {
	const earlier = ratios.slice(Math.max(0, position - neighboursMax), position + 1).reverse();
	const pushed = earlier.map((ratio, steps) => `${(ratio * 100).toFixed(3)}% + ${steps} * var(--pin-size)`);
	const laterCount = Math.min(neighboursMax, ratios.length - 1 - position);
	return `min(max(${pushed.join(", ")}), 100% - ${laterCount} * var(--pin-size))`;
}

export function NotePins(): ReactElement | null {
	const run = useRun();
	const notes = useRunState((state) => state.pinnedNotes).slice(0, pinsMax);
	const untilUs = useRunState(horizonUs);
	const isWatching = useRunState((state) => state.mode === "watching");
	const stopNumber = useStore(run.watch.store, ({ current }) => current?.number);
	const shownNumber = useRunState((state) => state.pinnedNotes.find(({ atUs }) => atUs === shownUs(state))?.number);
	if (notes.length === 0) return null;
	const ratios = notes.map(({ atUs }) => Math.min(1, atUs / Math.max(1, untilUs)));
	// The lab's faults have their labels above the band.
	const isRaised = run.plan.freePlay === undefined;
	return (
		<div className={isRaised ? "note-pins is-raised" : "note-pins"}>
			{notes.map((pinned, position) => {
				const { number, atUs, note } = pinned;
				const label = strings.notes.pinLabel(number, formatAccountTime(atUs));
				const openNote = (): void => {
					void run.pause();
					run.seek(atUs);
					run.panels.setSide("notes");
				};
				return (
					<button
						key={number}
						type="button"
						className="note-number"
						style={{ left: offsetOf(ratios, position) }}
						aria-label={label}
						aria-current={number === (isWatching ? stopNumber : shownNumber)}
						title={isWatching ? label : note.text}
						onClick={isWatching ? () => run.watch.show(pinned) : openNote}
					>
						{number}
					</button>
				);
			})}
		</div>
	);
}
