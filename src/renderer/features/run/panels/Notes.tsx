/** The notes panel: user notes, attached to an event or to the session. */
import { Pencil, Pin, StickyNote, Trash2 } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { Scroll } from "../../../parts/Scroll.tsx";
import type { NoteView } from "../../../state/contract-types.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { DraftSubject } from "../state/notes/note-drafts.ts";

const labels = strings.notes;
const editLabels = strings.noteChanges;

interface NoteDraft {
	/** Null if there is no draft. */
	readonly draft: string | null;
	setDraft(text: string | null): void;
	/** Discards the draft after it was saved, unless the user has typed more meanwhile. */
	clearSaved(): void;
}

function useNoteDraft(subject: DraftSubject): NoteDraft {
	const { noteDrafts } = useApp();
	const session = useRunState((state) => state.run.session);
	const draft = useStore(noteDrafts.store, () => noteDrafts.get(session, subject));
	return {
		draft,
		setDraft: (text) => noteDrafts.set(session, subject, text),
		clearSaved() {
			if (noteDrafts.get(session, subject) === draft) noteDrafts.set(session, subject, null);
		},
	};
}

export function Notes(): ReactElement {
	const run = useRun();
	const notes = useRunState((state) => state.notes);
	const selection = useRunState((state) => state.selection);
	const { draft, setDraft, clearSaved } = useNoteDraft(null);
	const text = draft ?? "";
	const eventIndex = selection?.kind === "event" ? selection.index : -1;
	useEffect(() => {
		void run.notes.refresh();
	}, [run]);
	return (
		<Scroll label={labels.label}>
			<div className="panel-body">
				<form
					className="field"
					onSubmit={(event) => {
						event.preventDefault();
						if (text.trim() !== "")
							void run.notes.add(eventIndex, text.trim()).then((isAdded) => isAdded && clearSaved());
					}}
				>
					<textarea
						className="input"
						aria-label={labels.add}
						placeholder={labels.placeholder}
						value={text}
						onChange={(event) => setDraft(event.target.value)}
					/>
					<button type="submit" className="button" disabled={text.trim() === ""}>
						<StickyNote size={16} aria-hidden="true" /> {labels.add} ·{" "}
						{eventIndex < 0 ? labels.pinnedToSession : labels.pinnedTo(eventIndex)}
					</button>
				</form>
				{notes.length === 0 && <p className="soft">{labels.none}</p>}
				{notes.map((note) => (
					<Note key={note.id} note={note} />
				))}
			</div>
		</Scroll>
	);
}

function Note({ note }: { readonly note: NoteView }): ReactElement {
	const run = useRun();
	const { eventIndex, text } = note;
	const { draft, setDraft, clearSaved } = useNoteDraft(note);
	const save = async (): Promise<void> => {
		const newText = draft?.trim() ?? "";
		if (newText !== "" && (newText === text || (await run.notes.change(note, newText)))) clearSaved();
	};
	return (
		<article className="pinned-note">
			{draft === null ? (
				<p>{text}</p>
			) : (
				<form
					className="field"
					onSubmit={(event) => {
						event.preventDefault();
						void save();
					}}
				>
					<textarea
						className="input"
						aria-label={editLabels.text}
						value={draft}
						onChange={(event) => setDraft(event.target.value)}
					/>
					<div className="note-buttons">
						<button type="submit" className="button" aria-disabled={draft.trim() === ""}>
							{editLabels.save}
						</button>
						<button type="button" className="button quiet" onClick={() => setDraft(null)}>
							{strings.app.cancel}
						</button>
					</div>
				</form>
			)}
			<div className="note-buttons">
				{eventIndex < 0 ? (
					<small>{labels.pinnedToSession}</small>
				) : (
					<button
						type="button"
						className="neighbour"
						onClick={() => run.selection.inspect({ kind: "event", index: eventIndex })}
					>
						<small>
							<Pin size={13} aria-hidden="true" /> {labels.pinnedTo(eventIndex)}
						</small>
					</button>
				)}
				{draft === null && (
					<>
						<IconButton
							icon={Pencil}
							label={editLabels.editNote(text)}
							title={editLabels.edit}
							onClick={() => setDraft(text)}
						/>
						<IconButton
							icon={Trash2}
							label={editLabels.deleteNote(text)}
							title={editLabels.delete}
							onClick={() => void run.notes.change(note, null)}
						/>
					</>
				)}
			</div>
		</article>
	);
}
