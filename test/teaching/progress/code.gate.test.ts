// Also runs under Wine.
/** Tests how the code of programs is compacted in a log, and carried by a progress file. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { appendActions, type LogEntry, mergeEntries } from "../../../src/main/teaching/progress/log-entries.ts";
import { listVersions } from "../../../src/renderer/features/lessons/state/exercise-source.ts";
import { codeDigest } from "../../../src/teaching/lesson/exercise.ts";
import { type LessonAction, logLimits } from "../../../src/teaching/lesson/progress/action-log.ts";
import { Computer, computerWithAda } from "./fixtures.ts";

const code = (text: string): LessonAction => ({ kind: "code", block: "counter", text });
const writerId = (index: number): string => index.toString(16).padStart(16, "0");

test("a progress file carries code to another computer", () => {
	const home = computerWithAda();
	const school = new Computer();
	home.append("ada", [code("typed at home")]);
	school.import(home.transfer.exportFile("ada"));
	expect(school.log("ada").at(-1)).toEqual(code("typed at home"));
});

test("the log keeps the last text of the latest writers, however much they type and test", () => {
	let entries: readonly LogEntry[] = [];
	for (let edit = 0; edit < 300; edit++) {
		const actions: LessonAction[] = [
			code(String(edit)),
			{ kind: "tested", block: "counter", digest: String(edit), isPassed: false },
		];
		entries = appendActions(entries, actions, { writer: writerId(Math.floor(edit / 10)), nowMs: 0 });
	}
	expect(entries).toHaveLength(2 * logLimits.codeVersions);
	expect(entries.flatMap(({ action }) => (action.kind === "code" ? [action.text] : [])).slice(-3)).toEqual([
		"279",
		"289",
		"299",
	]);
});

test("the latest versions keep their results, and the last one that passed outlasts them", () => {
	let entries: readonly LogEntry[] = [];
	for (let version = 0; version < 30; version++) {
		const text = String(version);
		const tested: LessonAction[] = [
			{ kind: "code", block: "counter", text, isKept: true },
			{ kind: "tested", block: "counter", digest: codeDigest(text), isPassed: version < 3 },
		];
		entries = appendActions(entries, [code(text), ...tested, ...tested], { writer: writerId(0), nowMs: 0 });
	}
	const log = entries.map(({ action }) => action);
	const latest = Array.from({ length: 9 }, (_, age) => ({ text: String(29 - age), result: "failed" }));
	expect(listVersions(log, { id: "counter", file: "counter.js" })).toEqual([
		...latest,
		{ text: "2", result: "passed" },
	]);
});

test("logs with code merge to the same result in any order", async () => {
	const action = fc.constantFrom<LessonAction>(
		code("a"),
		{ kind: "tested", block: "counter", digest: codeDigest("a"), isPassed: true },
		{ kind: "tested", block: "counter", digest: codeDigest("a"), isPassed: false },
		{ kind: "code", block: "counter", text: "b", isKept: true },
		{ kind: "code", block: "other", text: "c" },
	);
	const history = fc.array(fc.record({ writer: fc.nat(14), action, copies: fc.nat(7) }), {
		minLength: 20,
		maxLength: 60,
	});
	const property = fc.property(history, (items) => {
		const entries = items.map((item, atMs) => ({ atMs, writer: writerId(item.writer), action: item.action }));
		const [a = [], b = [], c = []] = [1, 2, 4].map((bit) =>
			mergeEntries(
				[],
				entries.filter((_, index) => ((items[index]?.copies ?? 0) & bit) !== 0),
			),
		);
		const merged = mergeEntries(mergeEntries(a, b), c);
		expect(mergeEntries(a, mergeEntries(c, b))).toEqual(merged);
		expect(mergeEntries(merged, a)).toEqual(merged);
	});
	await fc.assert(property, { seed: 1, numRuns: 100 });
});
