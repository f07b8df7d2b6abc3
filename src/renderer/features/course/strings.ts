/** UI strings for courses: the teacher's screen, and a student's start page. */
import { pluralise } from "../../../shared/plural.ts";

export const courseStrings = {
	course: {
		kinds: { lesson: "Lesson", lab: "Lab", assignment: "Assignment" },
		edition: (edition: number) => `Edition ${edition}`,
		installed: (title: string, edition: number) => `You have edition ${edition} of “${title}”.`,
		updated: (title: string, edition: number) => `“${title}” is now at edition ${edition}. Your progress was kept.`,
		older: (title: string, edition: number, formerEdition: number) =>
			`This file is edition ${edition} of “${title}”, but you have edition ${formerEdition}. Nothing was changed.`,
		diverged: (title: string, edition: number, formerEdition: number) =>
			edition === formerEdition
				? `You already have a different edition ${edition} of “${title}”. Nothing was changed.`
				: `Edition ${edition} of “${title}” was made separately from your edition ${formerEdition}. Nothing was changed.`,
		installAnyway: "Use this file anyway",
		supplied: {
			older: (title: string, edition: number, ownEdition: number) =>
				`You are on edition ${ownEdition} of “${title}”, but this copy of Quorate comes with the earlier edition ${edition}.`,
			diverged: (title: string, edition: number, ownEdition: number) =>
				`You are on edition ${ownEdition} of “${title}”, but your teacher has provided a different edition${edition === ownEdition ? " with the same number" : `, number ${edition}`}.`,
			keepsWork: "If you switch, your work is kept.",
			install: "Switch to that edition",
		},
		open: "Open lesson",
		openOf: (title: string) => `Open lesson “${title}”`,
		opens: (date: string) => `Opens on ${date}.`,
		notOpen: (title: string, date: string) => `“${title}” opens on ${date}.`,
		thisItem: (kind: string) => `This ${kind}`,
		missing: {
			lesson: "This lesson needs a newer version of Quorate.",
			assignment: "Open the course file again to get this assignment.",
		},
		remove: "Remove course",
		removeEffect: (title: string) =>
			`“${title}” will leave the start page. Your progress is kept, and so are the assignments that you have begun.`,
		invalid: (count: number) => `${pluralise(count, "course file")} cannot be used`,
	},
	coursePlan: {
		title: "Edit the course",
		untitled: "Untitled course",
		name: "Title of the course",
		offered: { lesson: "Lessons", lab: "Labs", assignment: "Assignments" },
		search: "Search the material",
		nothingFound: "Nothing found.",
		lessonNumber: (number: number) => `Lesson ${number}`,
		tickedTitles: (titles: readonly string[]) => `Selected: ${titles.join("; ")}`,
		addAssignment: "Add assignment file…",
		inCourses: (titles: readonly string[]) => `in “${titles.join("”, “")}”`,
		changedOn: (date: string) => `last changed on ${date}`,
		assignmentsHint: "The assignments that you make under “For teachers” are listed here.",
		selected: "In this course",
		empty: "Nothing is selected. Tick the lessons, labs and assignments that your students should get.",
		edits: {
			up: (title: string) => `Move “${title}” up`,
			down: (title: string) => `Move “${title}” down`,
			remove: (title: string) => `Remove “${title}”`,
		},
		schedule: (title: string) => `Set the opening date of “${title}”`,
		opening: {
			field: "Opening date, in your time zone",
			none: "Without a date, students can open it at once.",
			inThePast: "This date is in the past.",
		},
		checking: "Checking the material…",
		testing: (title: string) => `Comparing “${title}” with its runs…`,
		untested: (title: string, reason: string) => `“${title}” could not be compared with its runs: ${reason}`,
	},
} as const;
