/** Validates the files of a `:::program` directive. Pure. */

import { startingDesign } from "../../../shared/design/task.ts";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { isDesign, type ProgramBlock } from "../exercise.ts";
import { lessonLimits } from "../lesson.ts";

export interface ExerciseFiles {
	/** Undefined for a lab of Quorate. */
	readonly labText: string | undefined;
	/** `text` is undefined if the file is missing. */
	readonly solution: { readonly name: string; readonly text: string | undefined } | undefined;
}

export interface ExerciseProblem {
	readonly attribute: "lab" | "file" | "solution";
	readonly message: string;
}

export function findFileProblem(
	{ file }: Pick<ProgramBlock, "file">,
	{ labText, solution }: ExerciseFiles,
): ExerciseProblem | undefined {
	if (labText === undefined)
		return {
			attribute: "lab",
			message: "an exercise needs a lab of your own that runs the program, such as lab: lab.yaml",
		};
	const { files } = detachFiles(labText);
	const starter = isDesign({ file }) ? startingDesign(labText) : files.get(file);
	const tooLong = `expected at most ${lessonLimits.codeChars} characters in this file`;
	if (starter === undefined) {
		const hint = suggestionHint(file, [...files.keys()]) || `; it needs a line such as service: ./${file}`;
		return { attribute: "file", message: `the lab runs no file ${file}${hint}` };
	}
	if (starter.length > lessonLimits.codeChars) return { attribute: "file", message: tooLong };
	if (solution === undefined) return undefined;
	// Case-insensitive, like the file systems of Windows and macOS.
	if ([...files.keys()].some((path) => path.toLowerCase() === solution.name.toLowerCase()))
		return {
			attribute: "solution",
			message: `the lab uses ${solution.name}, so students would get it; put the solution in a file of its own`,
		};
	if (solution.text === undefined)
		return { attribute: "solution", message: `expected the file ${solution.name} beside the lesson` };
	return solution.text.length > lessonLimits.codeChars ? { attribute: "solution", message: tooLong } : undefined;
}
