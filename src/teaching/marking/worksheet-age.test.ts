import { expect, test } from "vitest";
import type { MarkingRecords, ReceivedFile, Roster } from "./records.ts";
import { hasOutgrownWorksheet, hasUnusedClassList } from "./worksheet-age.ts";

const source = { stored: "", entries: [] };
const uploader = { platform: "moodle", id: "1", name: "Student 1" } as const;
const student = { id: "moodle-1", name: "Student 1", number: "", account: null };
const plainList = [{ student, alias: "", labels: [] }];
const worksheet = [{ student, alias: "", labels: [], status: "Submitted for grading" }];

const handIn = (hash: string): ReceivedFile => ({ file: hash, source, uploader, content: { kind: "handIn", hash } });

const toRecords = (roster: Roster | null, ...files: ReceivedFile[]): MarkingRecords => ({
	files,
	roster,
	results: [],
	marks: [],
	decisions: [],
});

test("only changed work in a further download outgrows a worksheet", () => {
	const first = toRecords(worksheet, handIn("a"));
	expect(hasOutgrownWorksheet(first, toRecords(worksheet, handIn("b")))).toBe(true);
	expect(hasOutgrownWorksheet(first, toRecords(worksheet, handIn("a"), handIn("a")))).toBe(false);
	expect(hasOutgrownWorksheet(first, toRecords(plainList, handIn("b")))).toBe(false);
	expect(hasOutgrownWorksheet(toRecords(worksheet), first)).toBe(false);
});

test("a skipped table may be the class list, unless it is a student's or there is a list", () => {
	const table: ReceivedFile = { file: "Grades.CSV", source, uploader: null, content: { kind: "skipped", reason: "" } };
	expect(hasUnusedClassList(toRecords(null, table))).toBe(true);
	expect(hasUnusedClassList(toRecords(null, { ...table, uploader }))).toBe(false);
	expect(hasUnusedClassList(toRecords(plainList, table))).toBe(false);
});
