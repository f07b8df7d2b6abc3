import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { findFilesToOpen } from "./session-files.ts";

test("finds session files among the arguments, as paths or file URLs with special characters", () => {
	const path = "/home/ada/My Größe #1 100%.quorate";
	const args = [
		".",
		"--a-switch=x.quorate",
		"monday.quorate",
		pathToFileURL(path).href,
		"file://localhost/b.QUORATE",
		"file:///notes.txt",
		"notes.txt",
	];
	expect(findFilesToOpen(args, "/work")).toEqual(["/work/monday.quorate", path, "/b.QUORATE"]);
});

test("a malformed or remote URL does not throw", () => {
	expect(findFilesToOpen(["file:///%zz.quorate", "https://example.org/notes"], "/work")).toHaveLength(1);
});
