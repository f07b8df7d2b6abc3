/** UI strings for a course's table of marks, its class list and its late rule. */
import { joinWithAnd } from "../../../shared/command/wording.ts";
import { pluralise } from "../../../shared/plural.ts";

const namesMax = 5;
const quoteAll = (titles: readonly string[]): string => joinWithAnd(titles.map((title) => `“${title}”`));

export const termStrings = {
	term: {
		title: "Marks of the course",
		loading: "Adding up the marks…",
		counts: (students: number, finalTotals: number) =>
			`${pluralise(students, "student")}. ${finalTotals === 0 ? "No total is final yet" : `The total is final for ${finalTotals}`}.`,
		noAssignments: "This course has no assignments yet. Add them under Edit, in your list.",
		noStudents: "No students yet. Open a class list, or mark the hand-ins of an assignment.",
		search: "Find a student",
		number: "Number",
		total: "Total",
		soFar: "so far",
		unmatched: "unmatched",
		forfeited: "gives no points",
		markAssignment: (title: string) => `Mark ${title}`,
		outOf: (points: number) => `of ${points}`,
		ownList: "own list",
		ownLateRule: "own late rule",
		finalHint: "A total is final once all its work is marked, and no warning can change its points.",
		zeroHint: (titles: readonly string[]) =>
			`For missing work in ${quoteAll(titles)}, give 0 points under the assignment's “Deadline and attempts…”.`,
		someStudents: (names: readonly string[]) =>
			names.length > namesMax
				? `${names.slice(0, namesMax).join("; ")} and ${names.length - namesMax} more`
				: names.join("; "),
		anonymous: (titles: readonly string[]) =>
			`The points of ${quoteAll(titles)} stay out of the table until you reveal the names.`,
		outdated: (titles: readonly string[]) => `The hand-ins of ${quoteAll(titles)} are waiting to be marked.`,
		markAgain: "Mark them now",
		marking: "Marking the hand-ins…",
		warnings: (count: number) => pluralise(count, "warning"),
		save: "Save the table…",
		formats: { xlsx: "For Excel", csv: "As CSV" },
		pointsDialog: {
			title: "Change your students' points?",
			reason: "An assignment uses the class list and the late rule of its course, unless it has its own.",
		},
		classDialog: {
			open: "Class list and late rule…",
			title: "Class list and late rule",
			scope: "Every assignment of this course uses them, unless it has its own. They are never published.",
			list: "Class list",
			listed: (students: number, groups: number) =>
				`${pluralise(students, "student")}${groups === 0 ? "" : ` in ${pluralise(groups, "group")}`}.`,
			noList: "This course has no class list.",
			removeList: "Remove the list",
			latenessHint:
				"Only your platform can say who is late. For Moodle, open each assignment's grading worksheet under its “Check the files…”.",
			changesIn: (title: string, students: number) =>
				`In “${title}”, this will change the points of ${pluralise(students, "student")}.`,
			save: "Save",
			confirm: "Change these points",
			cancel: "Cancel",
		},
		inAssignment: {
			followRule: (course: string) => `Use the late rule of “${course}”`,
			usesList: (courses: readonly string[]) => `This assignment uses the class list of ${quoteAll(courses)}.`,
			hasOwnList: "This assignment has its own class list.",
			useList: "Use the course's list",
			confirmList: {
				title: "Use the course's class list?",
				text: "This removes the assignment's own list. Lateness and groups that only this list has are lost, which can change points. Your marks and extensions stay.",
				confirmLabel: "Use the course's list",
			},
			name: "Name of a student who has not handed in yet",
			addName: "Add this name",
		},
	},
} as const;
