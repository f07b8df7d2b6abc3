// Also runs under Wine.
/** Exercises in JavaScript and Python: the lesson's syntax, the student's choice, and the assignment. Runs no program. */
import { afterAll, describe, expect, test } from "vitest";
import { loadAssignedLessons } from "../../../src/main/lab-service/marking/assignments.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import {
	type LessonText,
	parseWithLabs,
	readLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { detachFiles } from "../../../src/shared/program/attached-files.ts";
import type { ProgramLanguage } from "../../../src/shared/program/language.ts";
import {
	answeredProgram,
	chosenLanguage,
	codeStatus,
	currentCode,
	inLanguage,
	languageBlocks,
	type ProgramBlock,
	programBlocksOf,
	starterCode,
	testDigest,
} from "../../../src/teaching/lesson/exercise.ts";
import { type ActionLog, actionLog, type LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { compactLog, foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { withDeadline } from "../../../src/teaching/marking/key-correction.ts";
import { trustingTester, withoutSources } from "../../support/teaching/assignment.ts";
import {
	counterCode,
	exerciseFiles,
	pythonCounterCode,
	twoLanguageFiles,
	writeExercise,
} from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

type Files = { readonly [name: string]: string };
let folderCount = 0;
const read = (files: Files): LessonText => readLessonText(writeExercise(folder.file(`${folderCount++}`), files));
const edited = (from: string, to: string): Files => ({
	...twoLanguageFiles,
	"lesson.md": twoLanguageFiles["lesson.md"].replace(from, to),
});
const without = (name: string): Files =>
	Object.fromEntries(Object.entries(twoLanguageFiles).filter(([other]) => other !== name));
const blockOf = (text: LessonText): ProgramBlock =>
	programBlocksOf(parseWithLabs(text).lesson.steps)[0] as ProgramBlock;

const text = read(twoLanguageFiles);
const { lesson, solutions } = parseWithLabs(text);
const block = blockOf(text);

describe("the lesson", () => {
	test("each language has its starter code, hints and solution, and both have the judge", () => {
		const programs = languageBlocks(block).map((program) => ({
			starter: starterCode(lesson, program),
			hints: program.hints,
			files: [...detachFiles(lesson.labs?.[program.lab] ?? "").files.keys()],
		}));
		expect(programs).toEqual([
			{
				starter: counterCode.starter,
				hints: ["Use the disk.", "Return an object."],
				files: ["counter.js", "judge.js"],
			},
			{
				starter: pythonCounterCode.starter,
				hints: ["Use the disk.", "Return a dict."],
				files: ["counter.py", "judge.js"],
			},
		]);
		expect(solutions.get("counter")?.map(({ code }) => code)).toEqual([
			counterCode.solution,
			pythonCounterCode.solution,
		]);
	});

	test.each([
		["python", ["counter.py"]],
		["javascript", ["counter.js"]],
		['"Python, JavaScript"', ["counter.py", "counter.js"]],
		["“javascript python”", ["counter.js", "counter.py"]],
	])("languages=%s allows %j", (languages, files) => {
		const program = blockOf(read(edited('"javascript, python"', languages)));
		expect(languageBlocks(program).map(({ file }) => file)).toEqual(files);
	});

	test("without `languages`, a Python file beside the starter and a hint's first word change nothing", () => {
		const program = blockOf(read(edited(' languages="javascript, python"', "")));
		expect(program).not.toHaveProperty("alternative");
		expect(program.hints).toContain("Python: Return a dict.");
	});

	test("the lab can name the Python file, and the Python starter can import a module", () => {
		const { lesson: parsed } = parseWithLabs(
			read({
				...edited("counter.js solution=solution.js", "counter.py solution=solution.py"),
				"lab.yaml": exerciseFiles["lab.yaml"].replace("counter.js", "counter.py"),
				"counter.py": `import tools\n${pythonCounterCode.starter}`,
				"tools.py": "step = 1\n",
			}),
		);
		const labs = programBlocksOf(parsed.steps)
			.flatMap(languageBlocks)
			.map(({ lab }) => [...detachFiles(parsed.labs?.[lab] ?? "").files.keys()]);
		expect(labs).toEqual([
			["counter.js", "judge.js"],
			["counter.py", "judge.js", "tools.py"],
		]);
	});

	test("files that were picked in the window give the same lesson", () => {
		const { "lesson.md": lessonText, ...labFiles } = { ...exerciseFiles, ...twoLanguageFiles };
		const picked = loadAssignedLessons([{ lesson: "rising", text: lessonText, labFiles, questions: [] }], folder.path);
		expect(picked.map((each) => parseWithLabs(each.text).lesson)).toEqual([lesson]);
	});

	test.each([
		["program file not found: counter.py", without("counter.py")],
		["expected the file solution.py beside the lesson", without("solution.py")],
		["expected javascript, python, or both", edited("python", "go")],
		["the lab uses solution.py, so students would get it", { ...twoLanguageFiles, "counter.py": "import solution\n" }],
	])("a mistake is reported at the directive: %s", (message, files) => {
		expect(() => parseWithLabs(read(files))).toThrow(new RegExp(`lesson.md:9:\\d+: .*${message}`));
	});
});

describe("the program that counts", () => {
	const javaScript: LessonAction = { kind: "code", block: "counter", text: counterCode.solution };
	const python: LessonAction = { ...javaScript, text: pythonCounterCode.forgetful, language: "python" };
	const choose = (language: ProgramLanguage): LessonAction => ({ kind: "language", block: "counter", language });
	const workOf = (log: ActionLog) => foldLog(actionLog.parse(log)).blocks.get("counter");

	test.each<[string, ActionLog, ProgramLanguage, string]>([
		["nothing was done", [], "javascript", counterCode.starter],
		["both have code", [javaScript, choose("python"), python], "python", pythonCounterCode.forgetful],
		[
			"the student went back",
			[javaScript, choose("python"), python, choose("javascript")],
			"javascript",
			counterCode.solution,
		],
		["the student only looked at Python", [javaScript, choose("python")], "python", counterCode.solution],
		[
			"Python was reset",
			[javaScript, choose("python"), python, { ...python, text: pythonCounterCode.starter }],
			"python",
			counterCode.solution,
		],
		["the other copy was edited later", [choose("python"), python, javaScript], "python", pythonCounterCode.forgetful],
		[
			"the lesson was repeated",
			[javaScript, choose("python"), python, { kind: "repeat" }],
			"python",
			pythonCounterCode.forgetful,
		],
	])("if %s, also in the log of a hand-in", (_, log, language, code) => {
		for (const work of [workOf(log), workOf(compactLog(log))])
			expect([chosenLanguage(block, work), currentCode(lesson, block, work)]).toEqual([language, code]);
	});

	test("a language that the exercise does not allow never counts", () => {
		const program = inLanguage(block, "javascript");
		const work = workOf([choose("python"), python]);
		expect([answeredProgram(lesson, program, work).file, codeStatus(lesson, program, work)]).toEqual([
			"counter.js",
			"unchanged",
		]);
	});

	test("each language has its own test result", () => {
		const digest = testDigest(lesson, block, counterCode.solution);
		const work = workOf([
			javaScript,
			{ kind: "tested", block: "counter", digest, isPassed: true },
			{ ...python, text: counterCode.solution },
		]);
		expect(languageBlocks(block).map((program) => codeStatus(lesson, program, work))).toEqual(["passing", "untested"]);
	});
});

describe("an assignment", () => {
	const make = (languages?: readonly ProgramLanguage[], lessonText = text) =>
		makeAssignment(
			{
				title: "Numbers",
				seeds: 1,
				points: {},
				languages,
				lessons: [{ text: lessonText, isOpen: false, questions: [] }],
			},
			trustingTester,
		);

	test.each<[readonly ProgramLanguage[] | undefined, readonly string[]]>([
		[undefined, [counterCode.starter, pythonCounterCode.starter]],
		[["python"], [pythonCounterCode.starter]],
		[["javascript"], [counterCode.starter]],
	])("with the languages %j has their programs, also after a new deadline", async (languages, starters) => {
		const key = withDeadline(await make(languages), "2027-01-15T23:59+01:00");
		for (const each of [key.assignment.parts[0]?.cases[0]?.lesson ?? lesson, key.parts[0]?.cases[0] ?? lesson]) {
			const programs = programBlocksOf(each.steps).flatMap(languageBlocks);
			expect(programs.map((program) => starterCode(each, program))).toEqual(starters);
			expect(Object.keys(each.labs ?? {})).toHaveLength(starters.length);
		}
		expect(JSON.stringify(withoutSources(key))).not.toContain("secret");
	});

	test("cannot require a language that an exercise lacks", async () => {
		await expect(make(["python"], read({}))).rejects.toThrow('"Rising numbers" allows only JavaScript, not Python');
	});
});
