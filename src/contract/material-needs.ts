/** The capabilities that labs and lessons need, as far as that is known without compiling them. Pure. */
import { detachFiles } from "../shared/program/attached-files.ts";
import { isPythonPath, isWasmPath } from "../shared/program/source-path.ts";
import { languageBlocks } from "../teaching/lesson/exercise.ts";
import type { Lesson, LessonBlock } from "../teaching/lesson/lesson.ts";
import type { Capability } from "./capabilities.ts";

/** The needs of the built-in lab or lesson with this id. A test compares them with the compiled labs. */
export const builtInNeeds = (id: string): readonly Capability[] => (id === "misbehaving" ? ["nodeThreads"] : []);

export function programNeeds(path: string): readonly Capability[] {
	if (isPythonPath(path)) return ["python"];
	return isWasmPath(path) ? ["modules"] : [];
}

/** @param labText with its programs attached */
const attachedFileNeeds = (labText: string): readonly Capability[] =>
	[...detachFiles(labText).files.keys()].flatMap(programNeeds);

/** An exercise in two languages can be solved without Python. */
function requiredLab(block: LessonBlock): readonly string[] {
	if (block.kind === "program") return [(languageBlocks(block).find(({ file }) => !isPythonPath(file)) ?? block).lab];
	return "lab" in block ? [block.lab] : [];
}

export function lessonNeeds({ steps, labs = {} }: Lesson, labNeeds = attachedFileNeeds): readonly Capability[] {
	const ids = new Set(steps.flatMap(({ blocks }) => blocks.flatMap(requiredLab)));
	return [...ids].flatMap((id) => (Object.hasOwn(labs, id) ? labNeeds(labs[id] as string) : builtInNeeds(id)));
}
