/** The engine's "not a function" is shown with the call that failed, as Node shows it. */
import { expect, test } from "vitest";
import { nameErrorSubject } from "../../src/shared/program/error-subject.ts";
import { programApi } from "../support/programs/program-warnings.ts";
import { runApi, runProgram } from "./program-run.ts";

function subjectOf({ crashes, plan }: ReturnType<typeof runApi>): string | undefined {
	// The recorded text is part of the digest.
	expect(crashes[0]).toContain("TypeError: not a function. Check the spelling");
	return /TypeError: (.*) is not a function/.exec(nameErrorSubject(crashes[0]!, plan))?.[1];
}

test.each([
	['const seen = new Set();\nseen.push(String(1).trim(), "other(");', "seen.push"],
	["const seen = new Map();\nif (seen.size() > Math.abs(1)) seen.clear();", "seen.size"],
	["const seen = [];\nseen.add({\n  id: String(1),\n  // lost(\n});", "seen.add"],
	["const seen = new Set();\nseen.add(1);\nseen.forEach((item) => {\n  item.run();\n});", "item.run"],
	["const list = [1];\nlist\n  .map(String)\n  .unique()\n  .join();", "unique"],
	["const list = [1];\nconst action = 2;\nlist.forEach(action);", "action"],
	["const state = {};\nfunction save() {}\nnode.log(save(), Math.max(1, state?.load(1)));", "state?.load"],
	["node.sned(JSON.stringify(1));", "node.sned"],
	["const a = { f() {} };\nconst b = {};\nb.g(a.f());", "b.g or a.f"],
	['const table = {};\ntable["a"](1);', undefined],
])("%j names %s", (body, subject) => {
	expect(subjectOf(runApi(body, { duration: "10ms" }))).toBe(subject);
});

test("an imported function has its own name", () => {
	const files = {
		"main.js": 'import { run } from "./lib.js";\nexport default () => run(1);',
		"lib.js": "export const run = 1;",
	};
	expect(subjectOf(runProgram({ files, duration: "10ms" }))).toBe("run");
});

test("no method of the API is ever blamed", () => {
	const calls = Object.entries({ Node: "node", Disk: "node.disk", Judge: "node.judge" }).flatMap(([type, owner]) =>
		programApi.get(type)!.flatMap(({ name, isMethod }) => (isMethod ? [`${owner}.${name}()`] : [])),
	);
	expect(subjectOf(runApi(`const state = {};\nstate.load(() => [${calls}]);`, { duration: "10ms" }))).toBe(
		"state.load",
	);
});
