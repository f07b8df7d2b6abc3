// Also runs under Wine.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { answer, Computer, computerWithAda } from "./fixtures.ts";

const sampleFileText = (): string => new TextDecoder().decode(computerWithAda().transfer.exportFile("ada"));
const withLessons = (text: string, lessons: unknown): string => JSON.stringify({ ...JSON.parse(text), lessons });

test.each(["utf8", "utf16le"] as const)(
	"a progress file re-saved as %s with a byte-order mark and CRLF can be imported",
	(encoding) => {
		const computer = new Computer();
		computer.import(Buffer.from(`\ufeff${sampleFileText().replaceAll("\n", "\r\n")}`, encoding));
		expect(computer.log("ada")).toEqual([answer("first")]);
	},
);

test.each<[string, (text: string) => string]>([
	["is empty", () => "\n"],
	["is not a progress file", () => "null"],
	["is incomplete or damaged.", (text) => text.slice(0, 200)],
	["has progress format 8", (text) => text.replace('"version": 7', '"version": 8')],
	["is damaged at lessons.0.entries.0.action.text", (text) => text.replace('"first"', "1")],
	["is damaged at id", (text) => text.replace('"ada"', '"a/b"')],
	["more than 20,000 items", (text) => withLessons(text, Array(20_001).fill(0))],
	["more than 300,000 values", (text) => withLessons(text, Array(20).fill(Array(20_000).fill(0)))],
	[
		"is damaged",
		(text) =>
			JSON.stringify({ ...JSON.parse(text), works: [{ lessons: Array(4).fill({ entries: Array(20_000).fill({}) }) }] }),
	],
	// Not valid JSON, so only a check before parsing gives this message.
	["is too large", () => `[${"{},".repeat(400_000)}`],
	["the limit is 32 levels", () => "[".repeat(100_000)],
	["at most 16000000", (text) => text.padEnd(16_000_001)],
])("an invalid progress file is rejected with an error that contains: %s", (expectedMessage, corrupt) => {
	const computer = new Computer();
	expect(() => computer.import(corrupt(sampleFileText()))).toThrow(expectedMessage);
	expect(computer.store.list()).toEqual([]);
});

test("a file of format 4 opens with its repeated lesson and its other lesson, and is written whole", () => {
	const text = readFileSync(
		new URL("../../fixtures/progress/format-4/repeated.progress.json", import.meta.url),
		"utf8",
	);
	const computer = new Computer();
	expect(computer.import(text).lessons).toEqual([
		{ lesson: "commit", step: 1, isDone: true },
		{ lesson: "raft", step: 2, isDone: false },
	]);
	const written = JSON.parse(new TextDecoder().decode(computer.transfer.exportFile("ada")));
	expect(written).toEqual({ ...JSON.parse(text), version: 7 });
});
