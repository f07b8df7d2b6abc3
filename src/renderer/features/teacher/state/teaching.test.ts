import { expect, test } from "vitest";
import { Teaching, type TeachingHost } from "./teaching.ts";

test.each([
	["saved", true],
	["cancelled", false],
	["download", false],
])("a backup is recorded only if its file is known to exist: %s", async (outcome, isRecorded) => {
	const calls: string[] = [];
	const call = async (name: string): Promise<unknown> => {
		calls.push(name);
		return { file: { ticket: "ticket" }, items: [], invalid: [], ids: [] };
	};
	const client = { call, on: () => () => {} };
	const host = { client, save: async () => outcome, notify: () => {} } as unknown as TeachingHost;
	await new Teaching(host).saveBackup("week");
	expect(calls.includes("teaching.recordBackup")).toBe(isRecorded);
});

test("a published course has no changes at once, and an earlier search does not bring them back", async () => {
	const search = Promise.withResolvers<unknown>();
	const nextSearchStart = Promise.withResolvers<void>();
	let searchCount = 0;
	const call = async (name: string): Promise<unknown> => {
		if (name !== "teaching.listChanged") return { items: [], invalid: [] };
		if (++searchCount === 1) return search.promise;
		nextSearchStart.resolve();
		return new Promise(() => {});
	};
	const teaching = new Teaching({ client: { call, on: () => () => {} } } as unknown as TeachingHost);
	const ids = ["course", "week", "other"];
	teaching.store.set({ changedIds: ids });
	await teaching.refresh();

	teaching.markPublished({ id: "course", assignments: [{ id: "week", title: "Week" }] });
	expect(teaching.store.get().changedIds).toEqual(["other"]);
	await teaching.refresh();
	search.resolve({ ids });
	await nextSearchStart.promise;
	expect(teaching.store.get().changedIds).toEqual(["other"]);
});
