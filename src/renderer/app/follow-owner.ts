/** Replaces what the window has of one learner's work when the next one begins. No rendering. */
import type { Batches } from "../features/batches/state/batches.ts";
import type { NoteDrafts } from "../features/run/state/notes/note-drafts.ts";
import type { AppHost } from "../shell/app-host.ts";
import type { Listings } from "../shell/listings.ts";

export interface OwnerHost extends Pick<AppHost, "learners" | "store"> {
	readonly listings: Pick<Listings, "refreshAll">;
	readonly noteDrafts: NoteDrafts;
	readonly batches: Pick<Batches, "drafts">;
}

export function followOwner({ learners, store, listings, noteDrafts, batches }: OwnerHost): void {
	learners.onOwnerChange((previous) => {
		noteDrafts.owner = learners.owner;
		if (previous !== null) {
			const sessions = store.get().sessions.filter(({ isOwn }) => isOwn !== true);
			store.set({ sessions, runs: [], jobs: [], ownLabs: [], notices: [] });
			for (const forms of Object.values(batches.drafts)) forms.clear();
		}
		void listings.refreshAll(Promise.resolve());
	});
}
