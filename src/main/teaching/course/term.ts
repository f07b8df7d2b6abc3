/** Reads the marking of a course's assignments for its table. Writes nothing. */
import { setImmediate } from "node:timers/promises";
import type { CallReply } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { CourseItem } from "../../../teaching/course/course.ts";
import type { CoursePlan } from "../../../teaching/course/course-plan.ts";
import { deriveClassResults } from "../../../teaching/marking/class-results.ts";
import { listCorrectableQuestions } from "../../../teaching/marking/correctable-questions.ts";
import { deriveTermTable, type TermAssignment } from "../../../teaching/marking/term-table.ts";
import { readClassesWith, readClassSettings } from "../marking/course-class-file.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";

function readAssignment(library: string, course: string, { id, title }: CourseItem): TermAssignment {
	const folder = MarkingFolder.in(library, id);
	try {
		const marking = folder.load();
		const records = marking.records();
		const classes = readClassesWith(library, id);
		const hasList = classes.some((each) => each.course.id === course && each.students !== null);
		const others = hasList ? classes.filter((each) => each.course.id !== course) : [];
		const keyPoints = listCorrectableQuestions(marking.key).reduce((sum, { points }) => sum + points, 0);
		return {
			id,
			title: marking.key.assignment.title,
			marking: {
				results: deriveClassResults(records),
				roster: records.roster,
				hasOwnList: records.hasOwnRoster === true,
				otherStudents: others.flatMap(({ students }) => students ?? []),
				hasFiles: records.files.length > 0,
				isCurrent: folder.isCurrent(records),
				keyPointsMax: Number(keyPoints.toFixed(6)),
			},
		};
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		return { id, title, problem: error.message };
	}
}

/** @throws QuorateError */
export async function readTerm(library: string, { id, title, items }: CoursePlan): Promise<CallReply<"teaching.term">> {
	const settings = readClassSettings(library, id);
	const assignments: TermAssignment[] = [];
	for (const item of items.filter(({ kind }) => kind === "assignment")) {
		assignments.push(readAssignment(library, id, item));
		// A term has thousands of results, which other calls must not wait for.
		await setImmediate();
	}
	return { title, settings, table: deriveTermTable(assignments, settings.students) };
}
