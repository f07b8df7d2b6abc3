// Also runs under Wine.
/** A finished exercise is not listed as done while its code fails the test. */
import { expect, test } from "vitest";
import { codeDigest } from "../../../src/teaching/lesson/exercise.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { computerWithAda } from "./fixtures.ts";

const block = "counter";
const code = (text: string): ActionLog => [{ kind: "code", block, text }];
const tested = (text: string, isPassed: boolean): ActionLog => [
	...code(text),
	{ kind: "tested", block, digest: codeDigest(text), isPassed },
];
const done = { isDone: true };
const failing = { isDone: false, isFailing: true };

test.each<[string, ActionLog, object]>([
	["an edit that is not tested", code("new"), done],
	["a failed test", tested("wrong", false), failing],
	["an edit after a failed test", [...tested("wrong", false), ...code("new")], failing],
	["a correction that passes", [...tested("wrong", false), ...tested("new", true)], done],
	["the return to the code that passed", [...tested("wrong", false), ...code("right")], done],
	[
		"a test of the starter code in another language",
		[
			{ kind: "language", block, language: "python" },
			{ kind: "tested", block, digest: codeDigest("starter"), isPassed: false, language: "python" },
		],
		done,
	],
])("after %s, the list shows what is true of the code, and the lesson stays finished", (_what, actions, expected) => {
	const computer = computerWithAda();
	computer.append("ada", [...tested("first", false), ...tested("right", true), { kind: "finish" }]);
	computer.append("ada", actions);
	expect(computer.store.list()[0]?.lessons).toEqual([{ lesson: "commit", step: -1, ...expected }]);
	expect(foldLog(computer.log("ada")).isDone).toBe(true);
});

test("a failed test in the extra part leaves the lesson done, unlike one of a skipped exercise", () => {
	const computer = computerWithAda();
	const failure = (id: string): ActionLog => [
		{ kind: "code", block: id, text: "wrong" },
		{ kind: "tested", block: id, digest: codeDigest("wrong"), isPassed: false },
	];
	computer.append("ada", [{ kind: "skip", block }, { kind: "finish" }, ...failure("extra"), { kind: "finish" }]);
	expect(computer.store.list()[0]?.lessons).toMatchObject([done]);
	computer.append("ada", failure(block));
	expect(computer.store.list()[0]?.lessons).toMatchObject([failing]);
});
