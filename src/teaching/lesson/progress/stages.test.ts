import { expect, test } from "vitest";
import { codeStatus, inLanguage, type ProgramBlock } from "../exercise.ts";
import type { LessonStep } from "../lesson.ts";
import type { ActionLog } from "./action-log.ts";
import { foldLog } from "./lesson-work.ts";
import { editorLanguage, inheritedCode, stagesOf } from "./stages.ts";

const program = (id: string, name: string): ProgramBlock => ({
	kind: "program",
	id,
	text: "",
	lab: "lab.yaml",
	variant: null,
	parameters: {},
	seed: null,
	file: `${name}.js`,
	hints: [],
	feedback: "",
	alternative: { lab: `python-${id}`, file: `${name}.py`, hints: [] },
});

const first = program("first", "raft");
const unrelated = program("unrelated", "client");
const second = program("second", "raft");
const third = program("third", "raft");
const steps = [first, unrelated, second, third].map((block) => ({ blocks: [block] }) as unknown as LessonStep);
const pythonLabs = [first, unrelated, second, third].map(({ id }) => [`python-${id}`, "title: In Python"]);
const lesson = {
	steps,
	labs: { "lab.yaml": "title: A lab", "other.yaml": "title: Another", ...Object.fromEntries(pythonLabs) },
};

const code = (block: string, text: string): ActionLog[number] => ({ kind: "code", block, text });

test("the stages are the programs with the same file, in either language", () => {
	expect(stagesOf(lesson, second)).toEqual([first, second, third]);
	expect(stagesOf(lesson, inLanguage(second, "python"))).toEqual([first, second, third]);
	expect(stagesOf(lesson, unrelated)).toEqual([unrelated]);
});

test("a file with the same name in another lab is no stage", () => {
	expect(stagesOf(lesson, { ...second, id: "other", lab: "other.yaml" })).toEqual([]);
});

test("an untouched stage takes the latest code of the nearest earlier stage, but is not answered by it", () => {
	const work = foldLog([code("first", "one"), code("unrelated", "other"), code("first", "two")]);
	expect([first, second, third].map((stage) => inheritedCode(lesson, stage, work))).toEqual([undefined, "two", "two"]);
	expect(codeStatus(lesson, second, work.blocks.get("second"))).toBe("unchanged");
});

test("a stage with its own code ignores later changes to an earlier stage", () => {
	const work = foldLog([code("first", "one"), code("second", "two"), code("first", "three")]);
	expect(inheritedCode(lesson, second, work)).toBeUndefined();
	expect(inheritedCode(lesson, third, work)).toBe("two");
});

test("an untouched stage continues in the language of the stage before it", () => {
	const log: ActionLog = [{ kind: "code", block: "first", text: "pass", language: "python" }];
	const work = foldLog(log);
	expect([third, unrelated].map((block) => editorLanguage(lesson, block, work))).toEqual(["python", "javascript"]);
	expect(inheritedCode(lesson, inLanguage(third, "python"), work)).toBe("pass");
	expect(inheritedCode(lesson, inLanguage(third, "javascript"), work)).toBeUndefined();
	const switched = foldLog([...log, { kind: "language", block: "second", language: "javascript" }]);
	expect(editorLanguage(lesson, third, switched)).toBe("javascript");
});
