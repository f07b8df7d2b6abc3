import { expect, test } from "vitest";
import { numberNotes } from "./note-pins.ts";

const branches = [
	{ branch: 0, parent: -1, forkUs: 0 },
	{ branch: 1, parent: 0, forkUs: 50 },
	{ branch: 2, parent: 1, forkUs: 20 },
];
const noteAt = (branch: number, atUs: number) => ({ branch, pin: { atUs, node: -1 }, text: `${branch}@${atUs}` });
const notes = [noteAt(0, 50), noteAt(1, 60), noteAt(0, 30), noteAt(0, 10), noteAt(2, 25), { branch: 0, text: "loose" }];

test.each([
	[0, ["1 0@10", "2 0@30", "3 0@50"]],
	[1, ["1 0@10", "2 0@30", "3 1@60"]],
	[2, ["1 0@10", "2 2@25"]],
])("branch %i numbers its own pins by time, with those from before every fork above it", (branch, expected) => {
	const numbered = numberNotes(notes, { branch, branches, endUs: 100 });
	expect(numbered.map(({ number, note }) => `${number} ${note.text}`)).toEqual(expected);
});

test("a note that was written after the last event stays, at the end of the run", () => {
	expect(numberNotes(notes, { branch: 0, branches, endUs: 45 }).map(({ atUs }) => atUs)).toEqual([10, 30, 45]);
});
