/** The unfinished text of a note, which outlasts its panel and a reload. */
import { useApp, useRunState } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import type { DraftSubject } from "../../state/notes/note-drafts.ts";

interface NoteDraft {
	/** Null if there is no draft. */
	readonly draft: string | null;
	setDraft(text: string | null): void;
	/** Discards the draft after it was saved, unless the user has typed more meanwhile. */
	clearSaved(): void;
}

export function useNoteDraft(subject: DraftSubject): NoteDraft {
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
