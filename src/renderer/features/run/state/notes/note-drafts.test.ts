import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { listUnsavedWrites, unsavedWriters } from "../../../../state/unsaved-work.ts";
import { draftBackup } from "./draft-backup.ts";
import { keepNoteDrafts, NoteDrafts } from "./note-drafts.ts";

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

function stubStorage(name: "sessionStorage" | "localStorage"): Map<string, string> {
	const stored = new Map<string, string>();
	vi.stubGlobal(name, {
		getItem: (key: string) => stored.get(key) ?? null,
		setItem: (key: string, text: string) => stored.set(key, text),
		removeItem: (key: string) => stored.delete(key),
	});
	onTestFinished(() => void vi.unstubAllGlobals());
	return stored;
}

test("the stored drafts of a note and of a file are read whole", () => {
	const stored = readFileSync("test/fixtures/library/browser-drafts-1.json", "utf8");
	stubStorage("localStorage").set("quorate.noteDrafts monday", stored);
	expect(draftBackup.read("monday")).toEqual(JSON.parse(stored));
});

test("a draft survives a reload until it is added or discarded", () => {
	stubStorage("sessionStorage");
	const loadPage = (): NoteDrafts => {
		const drafts = new NoteDrafts();
		keepNoteDrafts(drafts);
		onTestFinished(() => drafts.moveSession("monday", null));
		return drafts;
	};
	loadPage().set("monday", null, "Half a thought");
	const reloaded = loadPage();
	expect(reloaded.get("monday", null)).toBe("Half a thought");
	reloaded.set("monday", null, null);
	expect(loadPage().get("monday", null)).toBeNull();
});

function openWindow(): NoteDrafts {
	const drafts = new NoteDrafts();
	drafts.backup = draftBackup;
	onTestFinished(() => void unsavedWriters.delete(drafts));
	return drafts;
}

test("a draft of a killed application returns with its session, even after a rename", () => {
	const stored = stubStorage("localStorage");
	openWindow().set("monday", null, "Half a thought");
	const restarted = openWindow();
	expect(restarted.hasUnsaved("monday")).toBe(true);
	restarted.moveSession("monday", "tuesday");
	const third = openWindow();
	third.recover("tuesday");
	expect(third.get("tuesday", null)).toBe("Half a thought");
	third.set("tuesday", null, null);
	expect(stored.size).toBe(0);
});

test("a window that discards its drafts leaves those of another window", () => {
	stubStorage("localStorage");
	const [first, second] = [openWindow(), openWindow()];
	first.set("monday", null, "Half a thought");
	second.set("tuesday", null, "Another thought");
	second.discardBackup();
	expect(["monday", "tuesday"].map((session) => openWindow().hasUnsaved(session))).toEqual([true, false]);
});

test("a damaged backup is ignored", () => {
	const stored = stubStorage("localStorage");
	openWindow().set("monday", null, "Half a thought");
	for (const key of stored.keys()) stored.set(key, '[{"text":1}]');
	expect(openWindow().hasUnsaved("monday")).toBe(false);
});
