/** Handlers of the calls for a course's class list, late rule and table of marks. */
import type { termCalls } from "../../../contract/term-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { CoursePlan } from "../../../teaching/course/course-plan.ts";
import { toSharedList } from "../../../teaching/marking/course-class.ts";
import { termSheet } from "../../../teaching/marking/term-sheet.ts";
import { editClass, previewClassEdit } from "../../teaching/course/course-classes.ts";
import { PlanFolder } from "../../teaching/course/plan-folder.ts";
import { readTerm } from "../../teaching/course/term.ts";
import { parseClassList } from "../../teaching/marking/class-list-file.ts";
import { readClassSettings } from "../../teaching/marking/course-class-file.ts";
import { spreadsheetText } from "../../teaching/marking/gradebook-export.ts";
import { MarkingFolder } from "../../teaching/marking/marking-folder.ts";
import { formatWorkbook } from "../../teaching/marking/workbook.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import { offerDownload } from "../marking/marking-calls.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";

export function termHandlers(library: string, files: FileTransfers): CallHandlers<keyof typeof termCalls> {
	const plans = new PlanFolder(library);
	const planOf = (course: string): CoursePlan => {
		if (!plans.has(course)) throw new QuorateError("usage", "This course is no longer in your library");
		return plans.plan(course);
	};
	return {
		"teaching.term": ({ course }) => readTerm(library, planOf(course)),
		"teaching.exportTerm": async ({ course, format }) => {
			const { title, table } = await readTerm(library, planOf(course));
			const sheet = termSheet(table);
			const content = format === "xlsx" ? await formatWorkbook(sheet, "Marks") : Buffer.from(spreadsheetText(sheet));
			return { ticket: offerDownload(files, content, `${title || "Course"} - marks`, format).ticket };
		},
		"teaching.readClassList": async ({ course, table, name }) => {
			const { roster, notes, warnings } = await parseClassList(table, name, "course");
			return { students: toSharedList(roster, readClassSettings(library, course).students), notes, warnings };
		},
		"teaching.previewClass": ({ course, edit }) => ({ effects: previewClassEdit(library, planOf(course), edit) }),
		"teaching.editClass": ({ course, edit }) => emptyReply(editClass(library, planOf(course), edit)),
		"teaching.useCourseList": ({ assignment }) =>
			emptyReply(MarkingFolder.in(library, assignment).load().removeOwnRoster()),
	};
}
