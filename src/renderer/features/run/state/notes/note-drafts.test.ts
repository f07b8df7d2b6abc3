import { expect, test } from "vitest";
import { listUnsavedWrites } from "../../../../state/unsaved-work.ts";
import { NoteDrafts } from "./note-drafts.ts";

test("a draft is unsaved work that follows its session until it is deleted", () => {
	const drafts = new NoteDrafts();
	drafts.set("monday", null, "Half a thought");
	drafts.moveSession("monday", "tuesday");
	expect([drafts.get("monday", null), drafts.get("tuesday", null)]).toEqual([null, "Half a thought"]);
	expect(listUnsavedWrites()).toMatchObject([{ place: "tuesday", text: "Half a thought" }]);
	drafts.moveSession("tuesday", null);
	expect(listUnsavedWrites()).toEqual([]);
});

test("an edit survives the new id of its note, and is unsaved only if it differs", () => {
	const drafts = new NoteDrafts();
	const provisional = { id: -1, wallMs: 5, eventIndex: 3, text: "old" };
	const stored = { ...provisional, id: 1 };
	drafts.set("monday", provisional, "old");
	expect(drafts.hasUnsaved("monday")).toBe(false);
	drafts.set("monday", provisional, "new");
	expect([drafts.get("monday", stored), drafts.get("monday", null)]).toEqual(["new", null]);
	expect(drafts.hasUnsaved("monday")).toBe(true);
	drafts.set("monday", stored, null);
	expect(drafts.hasUnsaved("monday")).toBe(false);
});
