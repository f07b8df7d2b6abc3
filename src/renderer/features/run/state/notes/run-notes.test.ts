import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import type { NoteView } from "../../../../state/contract-types.ts";
import { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";
import { noPlace, RunNotes } from "./run-notes.ts";

const oldNote: NoteView = { id: 1, wallMs: 1, branch: 0, eventIndex: -1, text: "old" };
const newNote: NoteView = { id: 2, wallMs: 2, branch: 0, eventIndex: -1, text: "new" };

/** A host that acts on each call at once, and whose replies arrive in any order. */
function createClient(scheduler: fc.Scheduler): LabClient {
	let notes = [oldNote];
	const call = (name: string): Promise<object> => {
		if (name === "notes.add") notes = [...notes, newNote];
		if (name === "notes.change") notes = notes.filter((note) => note !== oldNote);
		return scheduler.schedule(Promise.resolve({ notes, branches: [], note: newNote }), name);
	};
	return { call } as unknown as LabClient;
}

test("the listed notes are the stored ones, in whatever order changes and lists are answered", async () => {
	const property = fc.asyncProperty(fc.scheduler(), async (scheduler) => {
		const run = { session: "noted", branch: 0, kind: "live" };
		const store = new Store({ run, notes: [oldNote], branchOrigins: [], selection: null } as unknown as RunState);
		const notes = new RunNotes({
			client: createClient(scheduler),
			store,
			notify: () => 0,
			goTo: async () => undefined,
			attempt: (reply) => reply,
		});
		const refresh = (): Promise<void> => notes.refresh();
		const actions = [refresh, refresh, () => notes.add(noPlace, newNote.text), () => notes.delete(oldNote)];
		const done = actions.map((action) => scheduler.schedule(Promise.resolve()).then<unknown>(action));
		await scheduler.waitFor(Promise.all(done));
		expect(store.get().notes).toEqual([newNote]);
	});
	await fc.assert(property, { seed: 1, numRuns: 200 });
});
