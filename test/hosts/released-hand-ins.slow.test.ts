/** Complements released-files.test.ts with the hand-ins that take seconds to mark. */
import { test } from "vitest";
import { expectReleasedMarks, setUpFilesOf } from "../support/release-archive.ts";

setUpFilesOf("6c8c6553");

const timeoutMs = 120_000;

test(
	"hand-ins of release 6c8c6553 with JavaScript, Python and designs get the same marks",
	() => expectReleasedMarks("handIns"),
	timeoutMs,
);
