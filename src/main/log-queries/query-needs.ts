/** Declares for each query of a reader thread whether it needs the library's files. */

import { briefWithoutFiles, type TaskDeclaration, withFiles, withoutFiles } from "../threads/task-needs.ts";
import type { QueryName, QueryParams } from "./log-reader.ts";

const otherQueryNeeds: { readonly [Name in Exclude<QueryName, `log.${string}`>]: TaskDeclaration<QueryParams<Name>> } =
	{
		causes: withoutFiles,
		checkLab: ({ folder }) => (folder === undefined ? withoutFiles : withFiles),
		coupling: withoutFiles,
		designRemedies: withoutFiles,

		designLab: briefWithoutFiles,
		measuredLab: briefWithoutFiles,
		measurementSpec: briefWithoutFiles,
		offerQuestions: briefWithoutFiles,
		prepareMeasurement: briefWithoutFiles,
		prepareSearch: briefWithoutFiles,
		prepareSweep: briefWithoutFiles,
		prepareTask: briefWithoutFiles,
		ready: briefWithoutFiles,
		reopenTask: briefWithoutFiles,
		setup: briefWithoutFiles,

		// Sessions and batches
		addNote: withFiles,
		attachmentNames: withFiles,
		changeNote: withFiles,
		check: withFiles,
		copy: withFiles,
		describe: withFiles,
		export: withFiles,
		forget: withFiles,
		handIn: withFiles,
		isPlainRun: withFiles,
		notedRuns: withFiles,
		notes: withFiles,
		omitFault: withFiles,
		open: withFiles,
		prepareContinue: withFiles,
		prepareFork: withFiles,
		prepareRerun: withFiles,
		reportCauses: withFiles,
		savedBatch: withFiles,
		scenario: withFiles,
		revision: withFiles,
		settle: withFiles,
		shellHistory: withFiles,
		shownRun: withFiles,
		summary: withFiles,
		takeRun: withFiles,
		verify: withFiles,

		// Labs and lessons
		compile: withFiles,
		lab: withFiles,
		labs: withFiles,
		lesson: withFiles,
		lessonExport: withFiles,
		lessons: withFiles,
		ownLab: withFiles,
		questions: withFiles,

		// Courses
		checkCourse: withFiles,
		checkCoursePage: withFiles,
		changedItems: withFiles,
		coursePlans: withFiles,
		draftCourse: withFiles,
		teachingItems: withFiles,
		courses: withFiles,
		incomingCourse: withFiles,
		offerAssignment: withFiles,
		publishCourse: withFiles,
		reopenCourse: withFiles,
	};

/** Undefined for an unknown query. */
export function queryNeedsOf(name: string): TaskDeclaration<never> | undefined {
	const declarations: { readonly [name: string]: TaskDeclaration<never> } = otherQueryNeeds;
	return name.startsWith("log.") ? withFiles : declarations[name];
}
