/** The notes panel: the form for a new note, this branch's pinned notes, and then all others, each by time. */
import { Play } from "lucide-react";
import { type FormEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { pinTimeUs } from "../../../../../shared/session/note-pins.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { focusWorkplace } from "../../../../parts/focus.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import type { NoteView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { noteFieldId } from "../../actions/write-note.ts";
import { noPlace } from "../../state/notes/run-notes.ts";
import { NoteCard } from "./NoteCard.tsx";
import { NoteField } from "./NoteField.tsx";
import { useNoteDraft } from "./use-note-draft.ts";
import "./notes.css";

const labels = strings.notes;

/** Not the id, which changes when the note of a live run reaches the file. Its field would then lose the focus. */
function keyOf(note: NoteView, notes: readonly NoteView[]): string {
	return `${note.wallMs} ${notes.filter(({ wallMs }) => wallMs === note.wallMs).indexOf(note)}`;
}

export function Notes(): ReactElement {
	const run = useRun();
	const notes = useRunState((state) => state.notes);
	const pinnedNotes = useRunState((state) => state.pinnedNotes);
	const pinned = new Set(pinnedNotes.map(({ note }) => note));
	const branches = useRunState((state) => state.branchOrigins);
	const timeOf = ({ pin, branch }: NoteView): number =>
		pin === undefined ? Number.MAX_SAFE_INTEGER : pinTimeUs(pin, branch, branches);
	const others = notes.filter((note) => !pinned.has(note)).sort((a, b) => timeOf(a) - timeOf(b));
	const cards = [
		...pinnedNotes.map(({ note, ...place }) => ({ note, place })),
		...others.map((note) => ({ note, place: null })),
	];
	useEffect(() => {
		void run.notes.refresh();
	}, [run]);
	return (
		<Scroll label={labels.label}>
			<div className="panel-body">
				<NewNote />
				{notes.length === 0 && <p className="soft">{labels.none}</p>}
				{cards.map(({ note, place }) => (
					<NoteCard key={keyOf(note, notes)} note={note} place={place} />
				))}
				{pinnedNotes.length > 0 && (
					<button type="button" className="button" onClick={() => void run.watch.start()}>
						<Play aria-hidden="true" /> {strings.watch.start}
					</button>
				)}
			</div>
		</Scroll>
	);
}

function NewNote(): ReactElement {
	const run = useRun();
	const { draft, setDraft, clearSaved } = useNoteDraft(null);
	const [isPinned, setPinned] = useState(true);
	const isSaving = useRef(false);
	const placeText = useRunState(({ plan }) => {
		const { eventIndex, pin } = run.notes.nextPlace;
		return labels.newPlace(pin.atUs, eventIndex < 0 ? plan.nodes[pin.node]?.name : labels.event(eventIndex));
	});
	const text = draft?.trim() ?? "";
	const add = async (event: FormEvent): Promise<void> => {
		event.preventDefault();
		if (text === "" || isSaving.current) return;
		isSaving.current = true;
		focusWorkplace();
		if (await run.notes.add(isPinned ? run.notes.nextPlace : noPlace, text)) {
			clearSaved();
			setPinned(true);
		}
		isSaving.current = false;
	};
	return (
		<form className="note-form" onSubmit={(event) => void add(event)}>
			<label className="note-place" title={labels.pinHint}>
				<input type="checkbox" checked={isPinned} onChange={({ target }) => setPinned(target.checked)} /> {placeText}
			</label>
			<NoteField
				id={noteFieldId}
				aria-label={labels.add}
				placeholder={labels.placeholder}
				value={draft ?? ""}
				onChange={({ target }) => setDraft(target.value)}
			/>
			<button type="submit" className="button" title={`${labels.add} (Enter)`} disabled={text === ""}>
				{labels.add}
			</button>
		</form>
	);
}
