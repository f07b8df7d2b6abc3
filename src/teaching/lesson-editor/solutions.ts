/** Turns what a teacher did in a task into the `solution` attribute of its directive. Pure. */
import { formatDurationUs } from "../../shared/units.ts";
import { codeOfFile, codeStatus, languageBlocks, starterCode } from "../lesson/exercise.ts";
import type { Lesson } from "../lesson/lesson.ts";
import type { LessonWork } from "../lesson/progress/lesson-work.ts";
import type { BlockProgress } from "../lesson/progress/progress.ts";

/** The directive up to its opening brace, its attributes, and the rest. */
const directivePattern = /^(\s*:+\w+(?:\[.*?\])?\{)(.*)(\}\s*)$/;
const attributePattern = /([^\s=]+)(?:\s*=\s*(?:["“„]([^"“”]*)["“”]|'([^']*)'|(\S*)))?/g;

const findSolution = (attributes: string): RegExpExecArray | undefined =>
	[...attributes.matchAll(attributePattern)].find(([, name]) => name === "solution");

/** Empty if the directive has none. */
export function solutionIn(directiveLine: string): string {
	return (
		findSolution(directivePattern.exec(directiveLine)?.[2] ?? "")
			?.slice(2)
			.join("")
			.trim() ?? ""
	);
}

export function withSolution(directiveLine: string, solution: string): string {
	const [, start, attributes, end] = directivePattern.exec(directiveLine) ?? [];
	if (attributes === undefined) return directiveLine;
	const written = `solution="${solution.replaceAll("&", "&amp;").replaceAll('"', "&quot;")}"`;
	const old = findSolution(attributes);
	if (old === undefined) return `${start}${attributes} ${written}${end}`;
	return `${start}${attributes.slice(0, old.index)}${written}${attributes.slice(old.index + old[0].length)}${end}`;
}

/** A task must be previewed before its solution can be recorded. The stand-in is a valid command in every lab. */
export function withStandInSolutions(text: string): string {
	return text.replace(/^ *:::(?:task|wait)\b.*$/gm, (line) =>
		solutionIn(line) === "" ? withSolution(line, "heal partition") : line,
	);
}

export type RecordedSolution =
	| { readonly kind: "attribute"; readonly value: string }
	| {
			readonly kind: "file";
			readonly programs: readonly { readonly file: string; readonly code: string; readonly isEdited: boolean }[];
	  };

/** Null unless the task was solved in a way that a `solution` can express. Any edited code counts, so that it can be kept. */
export function recordedSolution(
	lesson: Lesson,
	work: LessonWork,
	{ key, block, status, trials }: BlockProgress,
): RecordedSolution | null {
	const blockWork = work.blocks.get(key);
	if (block.kind === "program" && codeStatus(lesson, block, blockWork) !== "unchanged") {
		const programs = languageBlocks(block).map((program) => {
			const code = codeOfFile(lesson, program, blockWork);
			return { file: program.file, code, isEdited: code !== starterCode(lesson, program) };
		});
		return { kind: "file", programs };
	}
	if (status !== "done" || blockWork === undefined) return null;
	if (block.kind === "try") return { kind: "attribute", value: String(trials.at(-1)?.value) };
	const commands = blockWork.moves
		.filter((move) => move.kind === "command")
		.map(({ line, offsetUs }) => (offsetUs === 0 ? line : `${formatDurationUs(offsetUs)} ${line}`));
	const isExpressible = commands.length > 0 && !commands.some((command) => command.includes(";"));
	return isExpressible ? { kind: "attribute", value: commands.join("; ") } : null;
}
