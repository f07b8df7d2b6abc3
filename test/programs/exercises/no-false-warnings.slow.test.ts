/** The correct programs of the repository get no warning, although the checker understands them. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { prepareSearch } from "../../../src/engine/search/search-setup.ts";
import { labTemplates } from "../../../src/lab-editor/palette/templates.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceNamesOf } from "../../../src/shared/projection/program-nodes.ts";
import { searchSpecDefault } from "../../../src/shared/search/search-spec.ts";
import { findWarnings } from "../../../src/teaching/program-check/warnings.ts";
import { programApi as api } from "../../support/programs/program-warnings.ts";
import {
	type ExerciseName,
	exerciseLab,
	exerciseNames,
	programs,
	solutionOf,
	sourceOf,
	starterOf,
} from "./exercise-cases.ts";

const root = join(import.meta.dirname, "../../..");
const readAll = (pattern: string): (readonly [string, string])[] =>
	globSync(pattern, { cwd: root }).map((path) => [path, readFileSync(join(root, path), "utf8")]);
const check = (path: string, source: string) => findWarnings(new Map([[path, source]]), { api, mainPaths: [path] });

const correctPrograms = [
	...readAll("{resources/{labs,lessons,programs/examples},test/programs/exercises/solutions}/**/*.{js,ts}"),
	...labTemplates.flatMap(({ files }) => [...files]).filter(([path]) => path.endsWith(".js")),
	...exerciseNames.flatMap((name) =>
		Object.entries(programs[name].alternatives).map(
			([title, text]) => [`${name} ${title}.js`, sourceOf(name, text)] as const,
		),
	),
	...readAll("docs/**/*.md").flatMap(([path, text]) =>
		[...text.matchAll(/```([jt]s)\n(.*?)```/gs)]
			.filter(([, , source]) => source?.includes("export default"))
			.map(([, extension, source = ""]) => [`${path}.${extension}`, source] as const),
	),
];

test("no starter, solution, alternative, template or example has a warning", () => {
	expect(correctPrograms.length).toBeGreaterThan(25);
	for (const [path, source] of correctPrograms)
		expect(check(path, source), path).toEqual({ warnings: [], unchecked: [] });
});

test.each(exerciseNames)("each misspelt member of the node in the solution of %s is found at its place", (name) => {
	const source = solutionOf(name)
		.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, "")
		.replace(/\bnode\.\w+/g, "$&X");
	const places = [...source.matchAll(/(?<=\bnode\.)\w+X/g)].map(({ index }) => index);
	expect(check("a.js", source).warnings.map(({ from }) => from)).toEqual(places);
});

function judgeWarnings(name: ExerciseName, sources: readonly string[]): readonly string[] {
	const services = serviceNamesOf(
		prepareSearch(engineContext, exerciseLab(name, starterOf(name)), searchSpecDefault).plan,
	);
	return sources.flatMap((source) =>
		findWarnings(new Map([["a.js", source]]), { api, mainPaths: ["a.js"], services }).warnings.map(({ from, to }) =>
			source.slice(from, to),
		),
	);
}

test.each(exerciseNames)("the replies of the starter and the solutions of %s suit its judge", (name) => {
	const alternatives = Object.values(programs[name].alternatives).map((text) => sourceOf(name, text));
	expect(judgeWarnings(name, [starterOf(name), solutionOf(name), ...alternatives])).toEqual([]);
});

test.each([
	["broadcast", '"read", () => ({ messages:', '"read", () => ({ mesages:', "mesages"],
	["lamport-clocks", "({ time: await", "({ tiem: await", "tiem"],
	["lamport-clocks", "return { time }", "return { clock: time }", '"send"'],
	["leader-election", "{ leader, term: ownTerm }", "{ isLeader: leader, term: ownTerm }", "isLeader"],
	["leader-election", "{ leader, term: ownTerm }", "{ leader, ownTerm }", '"status"'],
	["load-balancer", "{ result:", "{ reslut:", "reslut"],
	["register", "{ value: latest", "{ val: latest", "val"],
] as const)("the solution of %s fails and gets a warning if %s becomes %s", (name, before, after, marked) => {
	const source = sourceOf(name, [[before, after]]);
	expect(judgeWarnings(name, [source])).toEqual([marked]);
	expect(testInline(engineContext, exerciseLab(name, source), { seeds: 1 }).status).toBe("failed");
});

test("a misspelt receipt gets a warning, and the failure names the field where the code hides the reply", () => {
	const misspell = (source: string): string => source.replaceAll("{ receipt:", "{ reciept:");
	expect(judgeWarnings("at-most-once", [misspell(starterOf("at-most-once"))])).toEqual(["reciept"]);
	const { explanation } = testInline(engineContext, exerciseLab("at-most-once", misspell(solutionOf("at-most-once"))), {
		seeds: 1,
	});
	expect(explanation).toContain("without the field receipt");
});
