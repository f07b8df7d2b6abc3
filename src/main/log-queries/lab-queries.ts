/** The queries that list, read and compile labs and lessons. They run on a reader thread, so they may block. */

import type { CallRequest } from "../../contract/calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { buildDesignLab } from "../../engine/design-test/design-lab.ts";
import type { LabText } from "../../engine/run/lab-text.ts";
import { recoverOverrides, withAttachmentNames } from "../../engine/run/recover-overrides.ts";
import { prepareSearch } from "../../engine/search/search-setup.ts";
import { prepareSweep, type SweepSetup } from "../../engine/sweep/sweep-setup.ts";
import { type FailedRun, findDesignRemedies } from "../../engine/why/design-remedies.ts";
import { serviceTables } from "../../os/registry.ts";
import type { SweepRow } from "../../shared/batch/sweep-row.ts";
import type { SweepSpec } from "../../shared/batch/sweep-spec.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import { reopenTask, type TaskFiles } from "../../teaching/design-task/saved-task.ts";
import { measuredLab, measurementSpec, offerQuestions, prepareMeasurement } from "../batch/measure/measurement.ts";
import { withSweptSettings } from "../batch/swept-settings.ts";
import { findCourseLesson } from "../catalog/course-catalog.ts";
import type { FileSummaries } from "../catalog/file-summaries.ts";
import { resolveLabName } from "../catalog/lab-catalog.ts";
import { checkEditedLab, type EditorCheck } from "../programs/editor-check.ts";
import { engineContext } from "../run/engine-context.ts";
import { type LabOptions, prepareLab } from "../run/options.ts";
import { type AssignedLesson, questionsToAssign } from "../teaching/assignment/new-assignment.ts";
import { listLessons, readLesson } from "../teaching/lesson-catalog/lesson-catalog.ts";
import { readLessonWithHistory } from "../teaching/lesson-catalog/lesson-history.ts";
import { exportLessons } from "../teaching/lesson-export/export-lessons.ts";
import { describeLabFully, listLabs, readUserLab, type StoredLab } from "./labs.ts";
import { prepareTask } from "./prepare-task.ts";
import type { QueryHandlers } from "./query-hooks.ts";

/** The library folder, whose labs and lessons extend the shipped ones. */
interface InLibrary {
	readonly library: string;
}

interface ForWindow extends InLibrary {
	/** Hides the library's own lessons, which can be those of an assignment, with its answers. */
	readonly isGuest?: boolean;
}

/** `lab` also has the files that the user has added to the run. */
interface MeasuredRun {
	readonly lab: LabText;
	readonly plan: Plan;
	readonly labText: string;
}

export function createLabQueries(registry: ServiceRegistry, summaries: FileSummaries) {
	return {
		labs: ({ library }: InLibrary) => listLabs(registry, { library, summaries }),
		lab: (params: InLibrary & { readonly lab: string; readonly stored?: StoredLab | undefined }) =>
			describeLabFully(params),
		/** Reads and compiles a user's own lab file. */
		ownLab: (params: { readonly path: string; readonly fileName: string }) => readUserLab(params, registry),
		checkLab: (request: EditorCheck) => checkEditedLab(request, registry.values()),
		lessons: ({ language, library, isGuest }: ForWindow & CallRequest<"lessons.list">) =>
			listLessons(language, { library: isGuest ? undefined : library, summaries }),
		lesson: ({ lesson, language, library, isGuest }: ForWindow & CallRequest<"lessons.read">) => ({
			lesson:
				findCourseLesson(library, { id: lesson, language }) ??
				readLessonWithHistory(lesson, language, isGuest ? undefined : library),
		}),
		lessonExport: ({ lesson, language, format, library }: InLibrary & CallRequest<"lessons.export">) => ({
			bytes: exportLessons([readLesson(lesson, language, { library })], format),
		}),
		compile: ({ library, ...options }: InLibrary & LabOptions) => {
			const found = options.stored ?? resolveLabName(options.lab, library);
			const source = typeof found === "string" ? { lab: found } : { stored: found };
			const { lab, plan, warnings } = prepareLab({ ...options, ...source }, registry);
			return { plan, labText: lab.text, guide: lab.guide, warnings };
		},
		prepareSweep: ({ lab, spec }: { readonly lab: LabText; readonly spec: SweepSpec }) =>
			prepareSweep(engineContext, withSweptSettings(lab, spec), spec),
		offerQuestions: ({ lab, plan, labText }: MeasuredRun) =>
			offerQuestions(lab, recoverOverrides(serviceTables, plan, labText)),
		measurementSpec: ({ plan, labText, ...asked }: MeasuredRun & Parameters<typeof measurementSpec>[1]) =>
			measurementSpec(recoverOverrides(serviceTables, plan, labText), asked),
		prepareMeasurement: ({ lab, spec }: { readonly lab: LabText; readonly spec: SweepSpec }) =>
			prepareMeasurement(lab, spec),
		measuredLab: ({
			setup,
			index,
			row,
		}: {
			readonly setup: SweepSetup;
			readonly index: number;
			readonly row: SweepRow;
		}) => measuredLab(setup, index, row),
		prepareSearch: ({ lab, spec }: { readonly lab: LabText; readonly spec: SearchSpec }) =>
			prepareSearch(engineContext, lab, spec),
		designLab: (texts: { readonly task: LabText; readonly design: string }) => buildDesignLab(serviceTables, texts),
		designRemedies: ({ lab, failedRun }: { readonly lab: LabText; readonly failedRun: FailedRun }) =>
			findDesignRemedies(engineContext, lab, failedRun),
		prepareTask,
		reopenTask: (files: TaskFiles) => reopenTask(files, [...serviceTables.registry.values()]),
		/** Recovers the overrides with which a plan was compiled from its lab. */
		setup: ({ plan, labText }: { readonly plan: Plan; readonly labText: string }) => {
			const {
				variant = "",
				parameters = {},
				untilUs = null,
				story = [],
				freePlay,
				withoutScenario,
				invariants,
			} = recoverOverrides(serviceTables, plan, labText);
			return {
				variant,
				parameters: { ...parameters },
				untilUs,
				story: [...withAttachmentNames(story, plan, labText)],
				...(freePlay && { freePlay }),
				...(withoutScenario && { withoutScenario }),
				...(invariants && { invariants }),
			};
		},
		/** Lists the graded questions of lessons. */
		questions: ({ lessons }: { readonly lessons: readonly AssignedLesson[] }) => questionsToAssign(lessons),
	} satisfies QueryHandlers;
}
