/** `quorate exercise`: lists the exercises and design tasks, or writes the starter files of one into a folder. */

import { join } from "node:path";
import { isDesign } from "../../../teaching/lesson/exercise.ts";
import { requireFolderName } from "../../files/file-type.ts";
import { listExercises, readExercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";
import type { CommandContext } from "../command-context.ts";
import { exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { type LanguageFlag, parseLanguage } from "../language-flag.ts";
import { type LibraryFlag, libraryOf, libraryOption } from "../library-flag.ts";
import { ownCommand } from "../own-command.ts";
import { designFiles } from "./design-files.ts";
import { starterFiles, writeNewFiles } from "./exercise-files.ts";

export function addExerciseCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("exercise")
		.argument("[name]", "name of an exercise, or a lesson file")
		.argument("[folder]", "folder for the files (default: the current folder)")
		.description("list the exercises and design tasks, or get the starting files of one; never replaces a file")
		.option("--language <name>", "javascript or python (default: the exercise's first language)")
		.option(...libraryOption)
		.action((name: string | undefined, folder: string | undefined, flags: LibraryFlag & LanguageFlag) => {
			const lines =
				name === undefined ? listLines(libraryOf(flags)) : startExercise({ name, folder: folder ?? "." }, flags);
			for (const line of lines) terminal.line(printable(line));
			finish(exitCodes.ok);
		});
}

function listLines(library: string): readonly string[] {
	const exercises = listExercises(library);
	const width = Math.max(...exercises.map(({ name }) => name.length));
	return [
		...exercises.map(({ name, title }) => `${name.padEnd(width)}  ${title}`),
		"",
		"To get the starter code: quorate exercise NAME FOLDER",
		"To get it in Python: quorate exercise NAME FOLDER --language python",
	];
}

function startExercise(
	{ name, folder }: { readonly name: string; readonly folder: string },
	flags: LibraryFlag & LanguageFlag,
): readonly string[] {
	requireFolderName(folder);
	const exercise = readExercise(name, libraryOf(flags), parseLanguage(flags));
	const files = isDesign(exercise) ? designFiles(exercise) : starterFiles(exercise);
	const existingPaths = writeNewFiles(folder, files);
	const library = flags.library === undefined ? [] : ["--library", flags.library];
	const testCommand = (tested: string): string =>
		ownCommand(["test", join(folder, exercise.file), "--exercise", tested, ...library]);
	const subject = isDesign(exercise) ? "design" : "program";
	const testLines = exercise.stage?.names.map((stage, index) => `To test stage ${index + 1}: ${testCommand(stage)}`);
	return [
		exercise.title,
		...[...files.keys()].map((path) =>
			existingPaths.includes(path)
				? `  kept   ${join(folder, path)} (it already exists)`
				: `  wrote  ${join(folder, path)}`,
		),
		...(testLines ?? [`To test your ${subject}: ${testCommand(name)}`]),
	];
}
