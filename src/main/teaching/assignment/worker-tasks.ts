/**
 * The tasks that `WorkPool` threads run to create assignments and to save and mark hand-ins (students' submitted
 * files). Each depends only on its input.
 */

import { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { type Finding, walkLesson } from "../../../engine/lesson/lesson-walk.ts";
import { checkExercises } from "../../../engine/program-test/program-tests.ts";
import type { ProgramLanguage } from "../../../shared/program/language.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import type { MarkedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import type { ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import type { SimulationRequest, SimulationResult } from "../../../teaching/lesson/progress/simulation.ts";
import type { ScalesRequest, TryScales } from "../../../teaching/lesson/progress/try-scales.ts";
import { compareAnswers } from "../../../teaching/marking/similarity/compare-answers.ts";
import { engineContext } from "../../run/engine-context.ts";
import { type TaskDeclarations, withFiles, withoutFiles } from "../../threads/task-needs.ts";
import { createPlanCache } from "../lesson-catalog/lesson-catalog.ts";
import { readTryScales } from "../lesson-catalog/read-try-scales.ts";
import { type CodeToMark, type MarkingVerdict, testForMarking } from "./changed-versions.ts";
import { lessonEditorTaskNeeds, lessonEditorTasks } from "./lesson-editor-tasks.ts";
import { type HandInFile, markHandIn } from "./mark-hand-in.ts";
import { type HandInWork, type RecordedHandIn, recordHandIn, writeHandIn } from "./save-hand-in.ts";

/** Returns a lab's compiled plan. Cached, so each thread compiles a lab once. */
const planOf = createPlanCache();
/** Students with the same seed share its cached results. */
const simulator = new LessonSimulator(engineContext, planOf);

export const workerTasks = {
	...lessonEditorTasks,

	/** Returns the lesson's claims (checkable statements about its runs) that are false with this seed. */
	testSeed({ lesson, seed }: { readonly lesson: ParsedLesson; readonly seed: number }): readonly Finding[] {
		return walkLesson(engineContext, lesson, { seed, planOf });
	},

	/** Tests the starter code and the solution of each exercise, with the seeds that will mark it. */
	checkExercises({
		lesson,
		firstSeed,
		languages,
	}: {
		readonly lesson: ParsedLesson;
		readonly firstSeed: number;
		readonly languages: readonly ProgramLanguage[];
	}): readonly Finding[] {
		return checkExercises(engineContext, lesson, firstSeed, languages);
	},

	testCode: (toTest: CodeToMark): MarkingVerdict => testForMarking(engineContext, toTest),

	/** Leaves programs unmarked; see `ProgramMarker`. */
	markHandIn({
		file,
		key,
		parts,
	}: {
		readonly file: HandInFile;
		readonly key: AssignmentKey;
		readonly parts?: readonly number[];
	}): MarkedHandIn {
		return markHandIn(file, key, simulator, parts);
	},

	compareAnswers,

	simulate(request: SimulationRequest): SimulationResult {
		return simulator.answer(request);
	},

	readTryScales: (request: ScalesRequest): TryScales => readTryScales(request, planOf),

	recordHandIn(work: HandInWork): RecordedHandIn {
		return recordHandIn(work, simulator);
	},

	writeHandIn,
} as const;

export type WorkerTasks = typeof workerTasks;

export const workerTaskNeeds: TaskDeclarations<WorkerTasks> = {
	...lessonEditorTaskNeeds,
	testSeed: withoutFiles,
	checkExercises: withoutFiles,
	testCode: withoutFiles,
	markHandIn: withFiles,
	compareAnswers: withoutFiles,
	simulate: withoutFiles,
	readTryScales: withoutFiles,
	recordHandIn: withoutFiles,
	writeHandIn: withFiles,
};
