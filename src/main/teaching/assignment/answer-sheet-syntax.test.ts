import { expect, test } from "vitest";
import { parseAnswerSheet } from "./answer-sheet-syntax.ts";

const parseAnswer = (answer: string) =>
	parseAnswerSheet(`quiz:\n  first: &one 1\n  why: ${answer}\n  # a comment\n  last: 2\n`, "a.yaml")
		.get("quiz")
		?.get("why");

test.each([
	"Server #3 is down",
	"One reason: it waits",
	"#3 is down",
	"It is # 3",
	'"Lost" means gone',
	'"web" #3 is down',
	"*really* slow",
	"[1] says so",
	"{x}",
	"> 3 nodes",
	"- none",
	"!important",
	"@web-1",
	"1.000",
])("the text %s is kept as typed", (typed) => expect(parseAnswer(typed)?.text).toBe(typed));

test.each([
	['"a: #1"  # a comment', "a: #1"],
	["|\n    one #1\n    two: 2", "one #1\ntwo: 2\n"],
	["one #1\n    two: 2\n\n    #3", "one #1 two: 2\n#3"],
	["  # later", ""],
])("the text %j is read as %j", (typed, text) => expect(parseAnswer(typed)?.text).toBe(text));

test.each([
	["2   # an option", "2"],
	["[2, 1] # an order", "2, 1"],
	["\n  - 2\n  - 1", "2, 1"],
	["*one", "1"],
	["~", ""],
])("the value %j is read as %j", (typed, value) => expect(parseAnswer(typed)?.value).toBe(value));

test.each([
	"quiz:\r\twhy:yes\r",
	"---\nquiz:\n\u00a0\u00a0why:\u00a0yes",
	'{\n  "quiz": {\n    "why": "yes"\n  }\n}',
	"quiz: { why: yes }",
	"```yaml\nquiz:\n  why: yes\n```",
])("the sheet %j is read", (sheet) => {
	expect(parseAnswerSheet(sheet, "a.yaml").get("quiz")?.get("why")?.text).toBe("yes");
});

test.each([
	["nested brackets", "[".repeat(100_000), "the limit is 32 levels"],
	["nested lists", `\n    ${"- ".repeat(1_000)}x`, "the limit is 32 levels"],
	["too many lines", "\n".repeat(10_000), "lines"],
	["two answers to a question", "1\n  why: 2", "unique at line 4"],
])("a sheet with %s is rejected", (_what, typed, message) => expect(() => parseAnswer(typed)).toThrow(message));
