/** Merges sessions, each with the files that describe it. A name that is taken gets a number. */
import { basename, join } from "node:path";
import { replaceFileSync } from "../files/atomic-file.ts";
import { Library, viewFileKinds } from "../lab-service/library/library.ts";
import { extension, truncateName } from "../lab-service/library/session-names.ts";
import { recoverSession } from "../session-store/recover-session.ts";
import { listSessionItems } from "./library-items.ts";
import type { LibraryMerge } from "./library-merge.ts";

async function moveSession(merge: LibraryMerge, item: string): Promise<void> {
	const [home, library] = [new Library(merge.home), new Library(merge.library)];
	const session = item.slice(0, -extension.length);
	// The journal of a killed writer has its last events, or undoes half a commit.
	if (home.filesOf(session).length > 1) recoverSession(join(merge.home, item));
	if (!merge.isChanged(item)) return;
	await home.whileLocked(session, async () => {
		await merge.place(item, {
			numberedName: (number) => `${truncateName(session)} ${number}${extension}`,
			mayReplace: () => !library.isUnclosed(session),
			prepare: (name) => {
				const placed = basename(name, extension);
				library.deleteLayout(placed);
				for (const kind of viewFileKinds) {
					const text = home.readViewFile(kind, session);
					if (text !== null) replaceFileSync(library.viewFilePath(kind, placed), text);
				}
			},
		});
		await merge.discard(item);
		home.deleteLayout(session);
	});
}

export async function mergeSessions(merge: LibraryMerge): Promise<void> {
	for (const item of listSessionItems(merge.home)) await merge.attempt(item, () => moveSession(merge, item));
}
