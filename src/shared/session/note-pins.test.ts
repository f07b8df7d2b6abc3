import { expect, test } from "vitest";
import { numberNotes, pinTimeUs } from "./note-pins.ts";

const branches = [
	{ branch: 0, parent: -1, forkUs: 0, forkIndex: 0, endUs: 100 },
	{ branch: 1, parent: 0, forkUs: 50, forkIndex: 5, endUs: 100 },
	{ branch: 2, parent: 1, forkUs: 20, forkIndex: 2, endUs: 100 },
];
const noteAt = (branch: number, atUs: number) => ({
	branch,
	eventIndex: -1,
	pin: { atUs, node: -1 },
	text: `${branch}@${atUs}`,
});
const notes = [
	noteAt(0, 50),
	noteAt(1, 60),
	noteAt(0, 30),
	noteAt(0, 10),
	noteAt(2, 25),
	{ branch: 0, eventIndex: -1, text: "loose" },
];

test.each([
	[0, ["1 0@10", "2 0@30", "3 0@50"]],
	[1, ["1 0@10", "2 0@30", "3 0@50", "4 1@60"]],
	[2, ["1 0@10", "2 2@25"]],
])("branch %i numbers its own pins by time, with those up to every fork above it", (branch, expected) => {
	const numbered = numberNotes(notes, { branch, branches, endUs: 100 });
	expect(numbered.map(({ number, note }) => `${number} ${note.text}`)).toEqual(expected);
});

test("a note that was written after the last event stays, at the end of the run", () => {
	expect(numberNotes(notes, { branch: 0, branches, endUs: 45 }).map(({ atUs }) => atUs)).toEqual([10, 30, 45]);
});

test("a note on an event at the time of the fork is inherited only with its event", () => {
	const onEvents = [4, 5].map((eventIndex) => ({ ...noteAt(0, 50), eventIndex }));
	expect(numberNotes(onEvents, { branch: 1, branches, endUs: 100 }).map(({ note }) => note.eventIndex)).toEqual([4]);
});

test("a note after the last event has the same time in its branch, in a branch from there, and in any other", () => {
	const late = noteAt(0, 55);
	const ended = branches.map((each) => (each.branch === 0 ? { ...each, endUs: 50 } : each));
	expect([
		numberNotes([late], { branch: 0, branches: ended, endUs: 50 })[0]?.atUs,
		numberNotes([late], { branch: 1, branches: ended, endUs: 100 })[0]?.atUs,
		pinTimeUs(late.pin, 0, ended),
	]).toEqual([50, 50, 50]);
});
