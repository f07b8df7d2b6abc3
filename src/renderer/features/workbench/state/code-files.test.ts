import { expect, test } from "vitest";
import { MemoryCodeSource } from "../../../../../test/support/browser/memory-code-source.ts";
import { CodeFiles } from "./code-files.ts";

function open(text = "start") {
	const source = new MemoryCodeSource({ "a.js": text });
	const files = new CodeFiles(source);
	source.store.subscribe(() => files.takeSourceChanges());
	const document = files.document("a.js");
	if (document === undefined) throw new Error("the file is not open");
	return { source, files, document };
}

test("every edit reaches the source before it is saved, with the file's line endings", () => {
	const { source, document } = open("a\r\nb\r\n");
	document.type("a\nb\nc\n");
	expect(source.drafts.get("a.js")).toBe("a\r\nb\r\nc\r\n");
});

test("a change from outside replaces saved text, and can be undone", async () => {
	const { source, files, document } = open();
	document.type("mine");
	await files.save();
	source.write("a.js", "other");
	expect([document.text, files.state.conflicts.size]).toEqual(["other", 0]);
	document.undo();
	expect(source.drafts.get("a.js")).toBe("mine");
	expect(document.text).toBe("mine");
});

test.each([
	["mine", "mine"],
	["other", "other 2"],
] as const)("a change from outside replaces neither version until the user chooses: %s", async (choice, expected) => {
	const { source, files, document } = open();
	document.type("mine");
	source.write("a.js", "other 1");
	source.write("a.js", "other 2");
	await files.save();
	expect([document.text, source.store.get().files.get("a.js")]).toEqual(["mine", "other 2"]);
	files.resolve("a.js", choice);
	await files.save();
	expect([
		document.text,
		source.drafts.get("a.js"),
		source.store.get().files.get("a.js"),
		files.state.conflicts.size,
	]).toEqual([expected, expected, expected, 0]);
});

test("a change from outside that the save itself finds is a conflict", async () => {
	const { source, files, document } = open();
	source.save = async () => source.write("a.js", "other");
	document.type("mine");
	await files.save();
	expect([document.text, files.state.conflicts.get("a.js")]).toEqual(["mine", "other"]);
});

test("text that could not be saved is not replaced", async () => {
	const { source, files, document } = open();
	source.save = async () => source.store.set({ saveState: "failed" });
	document.type("mine");
	await files.save();
	source.write("a.js", "other");
	expect([document.text, files.state.conflicts.get("a.js")]).toEqual(["mine", "other"]);
});

test("a source that reports each edit late causes no conflict", () => {
	const { source, files, document } = open();
	const edits = ["a", "ab", "a", "ac"];
	for (const text of edits) document.type(text);
	for (const text of edits) source.write("a.js", text);
	expect([document.text, files.state.conflicts.size]).toEqual(["ac", 0]);
});

test("another editor can go back to a text that was typed here earlier", async () => {
	const { source, files, document } = open();
	for (const text of ["a", "ab", "a"]) document.type(text);
	await files.save();
	source.write("a.js", "ab");
	expect(document.text).toBe("ab");
});

test("a version that the user chose replaces edits without a question", () => {
	const { source, files, document } = open();
	document.type("mine");
	source.store.set({ chosenText: "earlier" });
	source.write("a.js", "earlier");
	expect([document.text, files.state.conflicts.size]).toEqual(["earlier", 0]);
});

test("the user is not asked again about a conflict that the source has resolved", () => {
	const { source, files, document } = open();
	Object.assign(source, { resolvesConflicts: true });
	document.type("mine");
	source.write("a.js", "other");
	expect([document.text, files.state.conflicts.size]).toEqual(["other", 0]);
});

test("files appear and disappear with the source's", () => {
	const { source, files } = open();
	source.store.set({ files: new Map([["b.js", "new"]]) });
	expect([...files.state.texts]).toEqual([["b.js", "new"]]);
});
