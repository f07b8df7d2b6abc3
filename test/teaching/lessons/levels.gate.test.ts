// Also runs under Wine.
/** How a lesson declares the levels of an exercise, and what the check of a lesson says about them. */

import { afterAll, expect, test } from "vitest";
import { checkExercises } from "../../../src/engine/program-test/program-tests.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { parseWithLabs, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import type { Level } from "../../../src/teaching/lesson/level.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";
import { counterCode, exerciseFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

const directive = (attributes: string): string => `:::level[A level]{${attributes}}\nIts text.\n:::\n\n`;

function parse(levels: readonly string[], files: { readonly [name: string]: string } = {}): ParsedLesson {
	const lesson = exerciseFiles["lesson.md"].replace("## Afterwards", `${levels.map(directive).join("")}## Afterwards`);
	return parseWithLabs(readLessonText(writeExercise(folder.path, { "lesson.md": lesson, ...files })));
}

const levelsOf = ({ lesson }: ParsedLesson): readonly Level[] => programBlocksOf(lesson.steps)[0]?.levels ?? [];
const findings = (parsed: ParsedLesson): readonly string[] =>
	checkExercises(engineContext, parsed).map(({ message }) => message);

test("a level has the values of its directive, and the last one is the full test", () => {
	const levels = [
		'#easy faults="drop, hold" faultsMax=2 faultDuration=50ms commands="1s pause server"',
		"#all weight=3",
	];
	expect(levelsOf(parse(levels))).toEqual([
		{
			id: "easy",
			title: "A level",
			weight: 1,
			text: "Its text.",
			test: { kinds: ["clog", "drop"], scenario: ["1s pause server"], faultsMax: 2, faultDurationUsMax: 50_000 },
		},
		{ id: "all", title: "A level", weight: 3, text: "Its text.", test: null },
	]);
});

test.each([
	["faults=none", []],
	["faults=crash", ["crash", "restart"]],
	["faults=cut", ["cut", "heal"]],
	['faults="pause, crash"', ["crash", "restart", "pause", "resume"]],
	["faults=crash scenario=none", []],
	["faults=none scenario=pause", ["pause", "resume"]],
])("a level with %s keeps these commands of the scenario: %j", (attributes, words) => {
	const lines = ["crash server", "restart server", "cut judge server", "heal all", "pause server", "resume server"];
	const scenario = lines.map((line, index) => `  - ${100 * (index + 1)}ms ${line}\n`).join("");
	const [level] = levelsOf(
		parse([`#easy ${attributes}`, "#all"], { "lab.yaml": `${exerciseFiles["lab.yaml"]}scenario:\n${scenario}` }),
	);
	expect(level?.test?.scenario.map((line) => line.split(" ")[1])).toEqual(words);
});

test.each([
	[["#a faults=none", "#b faults=crash"], /:21:1: expected a last level without faults=/],
	[["#a", "#b faults=none", "#c"], /:21:1: the level before this has no faults=/],
	[["#a"], /:17:1: expected a level with faults= before the full test/],
	[["#a faults=none", "#b weight=0"], /expected a weight above 0/],
	[["#a faults=none", "#a"], /there is another level called a/],
	[["#a faults=none weight=101", "#b"], /expected a whole number from 0 to 100/],
	[["#a faults=crashes", "#b"], /expected none, or some of crash, /],
	[['#a faults="none, crash"', "#b"], /expected none, or some of crash, /],
	[["#a faults=none checks=judged", "#b"], /the lab has no check "judged"/],
	[['#a faults=none commands="1s crash nobody"', "#b"], /:17:\d+: .*nobody/],
	[["#a faults=none", "#b faultsMax=1"], /is the full test, which faultsMax cannot change/],
	[[..."abcdef"].map((id) => `#${id} faults=none`).concat("#all"), /expected at most 6 levels/],
])("the levels %j are refused", (levels, message) => {
	expect(() => parse(levels)).toThrow(message);
});

test("a level that does not follow a program is refused", () => {
	const lesson = `${exerciseFiles["lesson.md"]}\n${directive("#all")}`;
	expect(() => parse([], { "lesson.md": lesson })).toThrow("expected :::level directly after the end of :::program");
});

test("the check reports a level that the starter code earns, unless it has no weight", () => {
	const files = { "counter.js": counterCode.forgetful };
	expect(findings(parse(["#calm faults=none", "#all"], files))).toEqual([
		"the starter code counter.js earns the level calm; make that level harder, or give it weight=0",
	]);
	expect(findings(parse(["#calm faults=none weight=0", "#all"], files))).toEqual([]);
});

test("the check reports a level that requires no progress", () => {
	// Without a message, a program without handlers has no error either.
	const judge = exerciseFiles["judge.js"].replace("let last = 0;", "let last = 0;\nawait node.sleep(3000);");
	const lab = `${exerciseFiles["lab.yaml"]}checks:
  - { id: judged, expression: holds program.judge, shows: Numbers rise. }
  - { id: calm, expression: crashes == 0, shows: No node crashes. }
`;
	expect(findings(parse(["#safe faults=none checks=calm", "#all"], { "judge.js": judge, "lab.yaml": lab }))).toContain(
		"a program that does nothing earns the level safe; make that level harder, or give it weight=0",
	);
});

test("the check reports a level that the solution fails, although it passes the full test", () => {
	expect(findings(parse(['#hard faults=none commands="0s cut judge server"', "#all"]))).toEqual([
		expect.stringMatching(/^the solution solution.js does not pass the level hard\. /),
	]);
});
