import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { TempFolder } from "../../../test/support/temp-folder.ts";
import { indexInBatch, type Part, partSize, wholeBatch } from "../../shared/batch/part.ts";
import { z } from "../../shared/encoding/schema.ts";
import { identifyBatch } from "./identity.ts";
import { type JournalHeader, JournalWriter, readJournal, readJournalHeader } from "./journal.ts";
import { findParts, journalPath, mergeParts } from "./merge.ts";

const schema = z.string();
const identity = identifyBatch("sweep", { labText: "lab", options: [] });
const resultOf = (index: number): string => `résultat ${index}`;
const results = (count: number): string[] => Array.from({ length: count }, (_, index) => resultOf(index));

let folder: TempFolder;
let out: string;
beforeEach(() => {
	folder = new TempFolder();
	out = folder.file("runs.csv");
});
afterEach(() => folder.remove());

/** Runs or resumes a part, up to `countMax` results. */
function runPart(
	part: Part,
	{
		countMax = Number.POSITIVE_INFINITY,
		canReplace = false,
		...changes
	}: Partial<JournalHeader> & { countMax?: number; canReplace?: boolean } = {},
): string {
	const header: JournalHeader = { format: 1, identity, ...part, total: 10, details: null, ...changes };
	const path = journalPath(out, part);
	const writer = new JournalWriter(path, header, { schema, canReplace });
	for (let position = writer.resumed.saved; position < Math.min(countMax, partSize(header.total, part)); position++)
		writer.append(resultOf(indexInBatch(position, part)));
	writer.close();
	return path;
}

const merged = (isLast = (_: string): boolean => false): string[] => [
	...mergeParts(findParts(out, "sweep"), { schema, isLast }),
];

test("a journal that is cut off anywhere is resumed to the same results", () => {
	const path = runPart(wholeBatch, { total: 2 });
	const bytes = readFileSync(path);
	for (let length = 0; length <= bytes.length; length += length < bytes.length - 45 ? 60 : 1) {
		writeFileSync(path, bytes.subarray(0, length));
		expect([...readJournal(runPart(wholeBatch, { total: 2 }), schema)], `${length} bytes`).toEqual(results(2));
	}
});

test("repeated and damaged lines are skipped, and the results after a gap are made again", () => {
	const path = runPart(wholeBatch, { total: 2_000 });
	writeFileSync(
		path,
		readFileSync(path, "utf8")
			.replace(/\n\[3,.*/, "$&$&")
			.replace('[1500,"', "[1500,"),
	);
	expect([...readJournal(path, schema)]).toEqual(results(1_500));
	expect([...readJournal(runPart(wholeBatch, { total: 2_000 }), schema)]).toEqual(results(2_000));
});

test.each([
	["a different lab file", identifyBatch("sweep", { labText: "edited", options: [] })],
	["other options", identifyBatch("sweep", { labText: "lab", options: [1] })],
	["another version of Quorate", { ...identity, simulator: "older" }],
])("results made with %s are neither resumed nor merged, and are replaced only on request", (difference, other) => {
	const path = runPart({ part: 1, parts: 2 }, { identity: other });
	const before = readFileSync(path, "utf8");
	runPart({ part: 2, parts: 2 });
	expect(() => runPart({ part: 1, parts: 2 })).toThrow(difference);
	expect(readFileSync(path, "utf8")).toBe(before);
	expect(() => merged()).toThrow(difference);
	runPart({ part: 1, parts: 2 }, { canReplace: true });
	expect(merged()).toEqual(results(10));
});

test("a file that is no journal is not overwritten", () => {
	writeFileSync(journalPath(out, wholeBatch), "my notes");
	expect(() => runPart(wholeBatch)).toThrow("is damaged");
});

test.each([1, 3, 16])("%i parts merge into the results of the unsplit batch", (parts) => {
	for (let part = 1; part <= parts; part++) runPart({ part, parts });
	expect(merged()).toEqual(results(10));
});

test("a merge names missing and unfinished parts, and refuses another split", () => {
	expect(() => merged()).toThrow("No parts");
	for (const part of [1, 3, 7]) runPart({ part, parts: 8 }, { total: 80, countMax: part === 3 ? 9 : 10 });
	expect(() => merged()).toThrow("Missing parts: 2,4-6,8 of 8. Unfinished part: 3 of 8");
	runPart({ part: 1, parts: 2 }, { total: 80 });
	expect(() => merged()).toThrow("another number of parts");
});

test("parts that end early merge up to the lowest last result", () => {
	const isLast = (result: string): boolean => [resultOf(3), resultOf(6)].includes(result);
	runPart({ part: 1, parts: 2 }, { countMax: 4 });
	const second = runPart({ part: 2, parts: 2 }, { countMax: 2 });
	expect(merged(isLast)).toEqual(results(4));
	rmSync(second);
	expect(() => merged(isLast)).toThrow("Missing part: 2 of 2");
});

test("an overlong first line is no header, and the results after it are still read", () => {
	const path = runPart(wholeBatch);
	writeFileSync(path, " ".repeat(4_300_000) + readFileSync(path, "utf8"));
	expect(readJournalHeader(path)).toBeUndefined();
	expect([...readJournal(path, schema)]).toEqual(results(10));
});
