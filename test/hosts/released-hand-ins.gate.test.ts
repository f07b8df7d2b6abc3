/** Complements released-files.test.ts with the hand-ins that take seconds to mark. */
import { describe, test } from "vitest";
import { expectReleasedMarks, setUpFilesOf } from "../support/hosts/release-archive.ts";

const timeoutMs = 120_000;

describe.each([
	["JavaScript, Python and designs", "6c8c6553"],
	["built-in lessons that were corrected or renumbered since", "6c8c6553-lessons"],
	["two editions, a history and a deduction", "7043e85d"],
	["Python programs", "aac4432bb"],
])("released hand-ins with %s (%s)", (_, archive) => {
	setUpFilesOf(archive);
	test("get the same marks", () => expectReleasedMarks("handIns"), timeoutMs);
});
