/** Warnings about disk space, and the steps that free it. No rendering. */
import type { LabClient } from "../../../../contract/client.ts";
import type { SessionEntry } from "../../../state/contract-types.ts";
import type { Notice } from "../../../state/notices.ts";
import { type Store, until } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";

const labels = strings.library;
const dayMs = 86_400_000;
export const agesMs = { month: 30 * dayMs, week: 7 * dayMs, day: dayMs, any: Number.NEGATIVE_INFINITY } as const;
export type Age = keyof typeof agesMs;
/** The free space often does not show a quota, so a library of this size is pointed out too. */
const largeLibraryBytes = 2e9;

type DiskSpaceDialog =
	{ readonly kind: "oldRuns" } | { readonly kind: "emptyTrash"; readonly sessions: readonly SessionEntry[] };

export interface DiskSpaceHost {
	readonly client: LabClient;
	readonly store: Pick<Store<object>, "subscribe">;
	readonly state: { readonly hasListings: boolean; readonly sessions: readonly SessionEntry[] };
	readonly messages: {
		notify(tone: Notice["tone"], text: string, details?: Partial<Notice>): number;
		dismiss(id: number): void;
		attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
	};
	openDialog(dialog: DiskSpaceDialog): void;
}

export const totalBytes = (files: readonly SessionEntry[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);

export function olderThan(age: Age, files: readonly SessionEntry[], nowMs: number): readonly SessionEntry[] {
	return files.filter(({ changedMs }) => nowMs - changedMs > agesMs[age]);
}

/** Warns whenever the service reports low space, and once if the library is large. */
export function watchDiskSpace(app: DiskSpaceHost): void {
	const action = { label: labels.oldRuns.open, perform: () => app.openDialog({ kind: "oldRuns" }) };
	let warningId = 0;
	app.client.on("lowSpace", ({ freeBytes }) => {
		app.messages.dismiss(warningId);
		warningId = app.messages.notify("warning", labels.lowSpace(freeBytes), { advice: labels.lowSpaceAdvice, action });
	});
	void until([app.store], () => app.state.hasListings).then(() => {
		const bytes = totalBytes(app.state.sessions);
		if (bytes > largeLibraryBytes)
			app.messages.notify("note", labels.large(bytes), { advice: labels.largeAdvice, action });
	});
}

export async function askToEmptyTrash(app: DiskSpaceHost): Promise<void> {
	const reply = await app.messages.attempt(app.client.call("sessions.listTrash", {}));
	if (reply !== undefined) app.openDialog({ kind: "emptyTrash", sessions: reply.sessions });
}

export async function trashOldRuns(app: DiskSpaceHost, sessions: readonly SessionEntry[]): Promise<void> {
	const reply = await app.messages.attempt(app.client.call("sessions.trashPlain", { sessions }));
	if (reply === undefined) return;
	const { moved, isInSystemTrash, error } = reply;
	const { oldRuns } = labels;
	if (moved > 0) {
		const action = { label: labels.emptyTrash, perform: () => void askToEmptyTrash(app) };
		const nextStep = isInSystemTrash ? { advice: oldRuns.emptySystem } : { advice: oldRuns.emptyOwn, action };
		app.messages.notify("note", oldRuns.moved(moved), nextStep);
	}
	if (error !== null) app.messages.notify("fault", error.message, error);
	else if (moved < sessions.length) app.messages.notify("warning", oldRuns.kept(sessions.length - moved));
}
