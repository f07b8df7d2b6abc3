/** The run screen's buttons for writing a note and for watching a session. */
import { MessageSquarePlus, Pause, Play } from "lucide-react";
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { writeNote } from "../actions/write-note.ts";

export function NewNoteButton(): ReactElement {
	const run = useRun();
	return (
		<button
			type="button"
			className="button quiet"
			title={`${strings.notes.newHint} (o)`}
			onClick={() => writeNote(run)}
		>
			<MessageSquarePlus aria-hidden="true" /> {strings.notes.new}
		</button>
	);
}

/** Takes the place of Play. */
export function WatchButton(): ReactElement {
	const { watch } = useRun();
	const isPlaying = useRunState((state) => state.isReplaying);
	const goal = useStore(watch.store, ({ offersStart, next }) =>
		offersStart ? strings.watch.start : strings.watch.playTo(next),
	);
	const [label, Icon] = isPlaying ? [strings.transport.pause, Pause] : [goal, Play];
	return (
		<button
			type="button"
			className="button primary play"
			title={`${label} (Space)`}
			onClick={() => void watch.toggle()}
		>
			<Icon aria-hidden="true" /> {label}
		</button>
	);
}
