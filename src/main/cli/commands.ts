/**
 * The CLI's commands, each loaded only when it is needed: compiling all of them takes longer than a short run. Must not
 * import any of them statically. Thread: main.
 */
import type { CommandContext } from "./command-context.ts";

type AddCommand = (context: CommandContext) => void;

/** By the command's name, in the order of the help. */
const loaders = new Map<string, () => Promise<AddCommand>>([
	["labs", async () => (await import("./library/labs-command.ts")).addLabsCommand],
	["lab", async () => (await import("./library/lab-program.ts")).addLabCommands],
	["lessons", async () => (await import("./library/lessons-command.ts")).addLessonsCommand],
	["run", async () => (await import("./run/run-command.ts")).addRunCommand],
	["measure", async () => (await import("./batch/measure-command.ts")).addMeasureCommand],
	["sweep", async () => (await import("./batch/sweep-command.ts")).addSweepCommand],
	["search", async () => (await import("./batch/search-command.ts")).addSearchCommand],
	["test", async () => (await import("./test/test-command.ts")).addTestCommand],
	["exercise", async () => (await import("./test/exercise-command.ts")).addExerciseCommand],
	["why", async () => (await import("./sessions/why-command.ts")).addWhyCommand],
	["replay", async () => (await import("./sessions/replay-command.ts")).addReplayCommand],
	["verify", async () => (await import("./sessions/verify-command.ts")).addVerifyCommand],
	["info", async () => (await import("./sessions/info-command.ts")).addInfoCommand],
	["export", async () => (await import("./sessions/export-command.ts")).addExportCommand],
	["assignment", async () => (await import("./marking/assignment-program.ts")).addAssignmentCommands],
	["course", async () => (await import("./library/course-command.ts")).addCourseCommand],
	["mark", async () => (await import("./marking/assignment-program.ts")).addMarkCommand],
	["serve", async () => (await import("./serve-command.ts")).addServeCommand],
	["coupling", async () => (await import("./coupling-command.ts")).addCouplingCommand],
]);

/** Loads the command that the arguments name. The help, and the suggestion for an unknown name, need all of them. */
export function loadCommands([name = ""]: readonly string[]): Promise<readonly AddCommand[]> {
	if (name === "--version") return Promise.resolve([]);
	const named = loaders.get(name);
	const needed = named === undefined ? [...loaders.values()] : [named];
	return Promise.all(needed.map((load) => load()));
}
