// Also runs under Wine.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { portableContents } from "../../../scripts/portable/contents.ts";
import { programLanguages } from "../../../src/shared/program/language.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { readBuilderConfig } from "../../support/hosts/packaging.ts";
import { exerciseNames, solutionOf, starterOf } from "./exercise-cases.ts";

const squeeze = (text: string): string => text.replaceAll(/\s/g, "");

test("every built-in exercise has a reference solution, and only its description, lab, judge and starter code in its folder", () => {
	const lessons = join(rootDirectory, "resources/lessons");
	const folders = readdirSync(lessons).filter((name) => name.startsWith("exercise-"));
	expect(folders.sort()).toEqual(exerciseNames.map((name) => `exercise-${name}`).sort());
	for (const name of exerciseNames)
		expect(
			readdirSync(join(lessons, `exercise-${name}`))
				.filter((file) => !file.startsWith("judge"))
				.sort(),
		).toEqual([`${name}.js`, `${name}.py`, "lab.yaml", "lesson.md"].sort());
});

test("no file that a package takes from the repository contains a solution", () => {
	// out/ is built from src/, which may not import from test/.
	const npmFiles: string[] = JSON.parse(readFileSync(join(rootDirectory, "package.json"), "utf8")).files;
	const roots = new Set(
		[...npmFiles, ...readBuilderConfig().files.map((entry) => (typeof entry === "string" ? entry : entry.from))]
			.filter((path) => !path.startsWith("!"))
			.map((path) => path.split("/")[0]),
	);
	expect(
		[...roots].filter(
			(root) => !["out", "resources", "scripts", "docs", "node_modules", "package.json"].includes(root!),
		),
	).toEqual([]);

	const texts = ["resources", "scripts", "docs", "src"]
		.flatMap((folder) => readdirSync(join(rootDirectory, folder), { recursive: true, withFileTypes: true }))
		.filter(
			(entry) =>
				entry.isFile() && /\.(md|[cm]?js|tsx?|py|yaml|json)$/.test(entry.name) && !entry.name.includes(".test."),
		)
		.map((entry) => ({ name: entry.name, text: squeeze(readFileSync(join(entry.parentPath, entry.name), "utf8")) }));
	for (const [name, language] of exerciseNames.flatMap((name) =>
		programLanguages.map((each) => [name, each] as const),
	)) {
		const starter = squeeze(starterOf(name, language));
		const ownLines = solutionOf(name, language)
			.split("\n")
			.map(squeeze)
			.filter((line) => line.length > 20 && !starter.includes(line));
		const leaks = texts.filter(
			({ text }) => ownLines.filter((line) => text.includes(line)).length > ownLines.length / 2,
		);
		expect(
			leaks.map((file) => file.name),
			name,
		).toEqual([]);
	}
});

test("the portable folder has the starter code, and no other file of that name", () => {
	const files = portableContents({
		system: "linux-x64",
		version: "1.0.0",
		node: new Uint8Array(),
		nodeLicense: new Uint8Array(),
	});
	const starters = files.map(({ path }) => path).filter((path) => !path.includes("/programs/examples/"));
	for (const name of exerciseNames)
		for (const file of [`${name}.js`, `${name}.py`])
			expect(starters.filter((path) => path.endsWith(`/${file}`))).toEqual([
				`program/resources/lessons/exercise-${name}/${file}`,
			]);
});
