import { expect, test } from "vitest";
import { basicLab, compile, compileError } from "../../../test/support/runs/lab-text.ts";
import { completeCommand } from "../command/command-completion.ts";

const variant = "variants:\n  - id: other\n    title: Other\n";

test("hold compiles to the same plan as clog", () => {
	const { story } = compile(`${basicLab}story: [1s hold crowd -> web-1]\n`, { story: ["2s hold crowd web-2"] });
	expect(story).toEqual(
		compile(`${basicLab}story: [1s clog crowd -> web-1]\n`, { story: ["2s clog crowd web-2"] }).story,
	);
	expect(story.map(({ line }) => line)).toEqual(["clog crowd -> web-1", "clog crowd web-2"]);
});

test("hold and its links are completed", () => {
	const plan = compile(basicLab);
	expect(completeCommand("ho", plan)).toEqual(["hold"]);
	expect(completeCommand("hold web-1 ", plan)).toEqual(["hold web-1 crowd", "hold web-1 ->"]);
});

test.each([
	["scenario", "scenario", "addScenario"],
	["story", "scenario", "addStory"],
	["scenario", "story", "addScenario"],
	["story", "story", "addStory"],
])("a lab's %s is replaced by a variant's %s and extended by %s", (labKey, replaceKey, addKey) => {
	const text = `${basicLab}${labKey}: [1s crash web-1]\n${variant}    ${replaceKey}: [2s crash web-2]\n    ${addKey}: [3s crash web-3]\n`;
	expect(compile(text).story.map(({ line }) => line)).toEqual(["crash web-1"]);
	expect(compile(text, { variant: "other" }).story.map(({ line }) => line)).toEqual(["crash web-2", "crash web-3"]);
});

test.each([
	["scenario: []\nstory: []\n", '16:1: "scenario" and "story" mean the same'],
	[`${variant}    scenario: []\n    story: []\n`, '19:5: "scenario" and "story" mean the same'],
	[`${variant}    addScenario: []\n    addStory: []\n`, '19:5: "addScenario" and "addStory" mean the same'],
	["scenario:\n  - 6s crash wbe-3\n", "16:14: node not found"],
])("%j is rejected at its line", (text, problem) => {
	expect(compileError(basicLab + text).message).toContain(problem);
});
