/** Complements released-files.test.ts with the hand-ins that take seconds to mark. */
import { readFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import { expectReleasedMarks, markReleasedClass, setUpFilesOf } from "../support/hosts/release-archive.ts";

const timeoutMs = 120_000;

describe.each([
	["built-in lessons that were corrected or renumbered since", "6c8c6553-lessons"],
	["Python programs", "aac4432bb"],
])("released hand-ins with %s (%s)", (_, archive) => {
	setUpFilesOf(archive);
	test("get the same marks", () => expectReleasedMarks("handIns"), timeoutMs);
});

describe.each([
	["JavaScript, Python and designs", "6c8c6553"],
	["two editions, a history and a deduction", "7043e85d"],
])("released hand-ins with %s (%s)", (_, archive) => {
	setUpFilesOf(archive);
	const design = "canteen/site";
	const readRows = (table: string) => parse<Record<string, string>>(table, { bom: true, columns: true });

	test("keep all their saved marks", () => expectReleasedMarks("both"), timeoutMs);

	test(
		"get the same marks without those, except that a design with changed services waits for the teacher",
		async () => {
			const note = `Mark ${design} yourself, because this may differ in your Quorate: the service balancer, the service crowd, the service web-server.`;
			const expected = readRows(readFileSync("expected/marks.csv", "utf8")).map((row) => {
				if (row[design] === "") return row;
				const points = String(Number(row.points) - Number(row[design]));
				return { ...row, points, "left to mark": "1", remarks: `${row.remarks} ${note}`.trim(), [design]: "to mark" };
			});
			expect(readRows(await markReleasedClass("handIns"))).toEqual(expected);
		},
		timeoutMs,
	);
});
