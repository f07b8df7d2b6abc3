/** UI strings for working on and handing in assignments. */
import { pluralise } from "../../../shared/plural.ts";

const formatSaveTime = (wallMs: number): string =>
	new Date(wallMs).toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" });

export const assignmentStrings = {
	assignment: {
		answerSaved: "Your answer is kept. Your teacher marks it.",
		change: "Change my answer",
		answerNow: "Answer now",
		warnings: {
			runChanged: "You changed the run after this answer. Check it again.",
			runMissing: "The run for this answer is not on this computer. Restart its task, and answer again.",
			outdated:
				"This question has changed since you answered it. Unless you answer it again, your earlier answer is marked as the question was asked then.",
			unsolved: "The goal is not reached yet.",
			unreadable: "This is not a clear number. Correct it in the lesson.",
			unchanged: "This is still the starter code. It gets no points.",
			inherited:
				"This stage has no code of its own yet, so it gets no points. Open it and select “Test” to hand in your code from the earlier stage.",
			untested: "You have not tested this version of your program. Open the lesson and select “Test”.",
			failing: "This program does not pass the test.",
			otherPasses:
				"Your program in the other language passes the test, but this one is handed in. To change that, open the lesson and select the other language.",
			copyConflict:
				"You changed this program here and in your other editor. This is the text of the other editor; the lesson has both.",
			copyUnreadable:
				"The file in your other editor cannot be read, so its changes are missing. Open the lesson to see why.",
		},
		designWarnings: {
			unchanged: "This is still the starting design. It gets no points.",
			untested:
				"You have not tested this version of your design. If it is incomplete or changes something fixed, it gets no points. Open the lesson and select “Test my design”.",
			failing: "This design does not pass all levels of the test.",
			copyConflict:
				"You changed this design here and in your other editor. This is the text of the other editor; the lesson has both.",
		},
		loading: "Your answers are being collected…",
		unsaved: "Your latest work could not be saved, so it is missing here.",
		notesMissing:
			"Some runs that you explored are not on this computer, so their notes are missing. All your answers are in the file.",
		selected: (name: string) => `Selected: ${name}`,
		back: "Assignment",
		toAssignment: "Go back to the assignment",
		toStart: "Start",
		begin: "Begin",
		name: "Your name",
		nameHint: "With commas between the names of a group.",
		tooManyNames: "Too many names.",
		oneName: "This counts as one name, so a partner gets no points.",
		number: "Student number",
		numberHint: "If your school gives numbers. It decides your run, so type it correctly.",
		groupNumberHint: "Only your own, if your school gives numbers. It decides your group's run.",
		groupHint: "One of you hands in the file. Partners get the points once your teacher has confirmed the group.",
		answersFollowName:
			"Another name or a number gives you another run, without your answers. They stay saved under your old name.",
		answersFollowNumber:
			"You keep your answers if you change only the name. Another number gives you another run, without them.",
		otherComputer: "Did you begin on another computer? Open the progress file or the hand-in that you saved there.",
		lessonBegun: "Begun, not finished",
		lessons: "Lessons",
		content: "What you hand in",
		studentLine: (name: string, number: string) => `Name: ${name}${number === "" ? "" : `, number ${number}`}`,
		counts: (answers: number, all: number) => `${answers} of ${pluralise(all, "answer")}`,
		warningCount: (count: number) => `Read the ${count === 1 ? "warning" : `${count} warnings`} below before you save.`,
		correctName: "Correct the name…",
		none: "No answer yet",
		notAgain: "Not answered again yet",
		program: (lines: number) => `Your program, ${pluralise(lines, "line")}`,
		design: "Your design",
		handIn: "Save the file to hand in…",
		handInSubject: "The hand-in",
		handInHint:
			"The file also has your predictions, commands and notes. Send it to your teacher, or put it on a USB stick.",
		creatingFile: "The file is being made…",
		saveStatus: ({ savedMs, hasChanged }: { readonly savedMs: number; readonly hasChanged: boolean }) =>
			hasChanged
				? `Changed since you saved it on ${formatSaveTime(savedMs)}. Save the file to hand in again.`
				: `Saved for handing in on ${formatSaveTime(savedMs)}.`,
		downloadStatus: ({ savedMs, hasChanged }: { readonly savedMs: number; readonly hasChanged: boolean }) =>
			hasChanged
				? `Changed since you made the file on ${formatSaveTime(savedMs)}. Save the file to hand in again.`
				: `The file for handing in was made on ${formatSaveTime(savedMs)}. Check that it is in your downloads.`,
		sendDownload: (name: string) => `Then send “${name}” to your teacher. Quorate does not send it for you.`,
		sendFile: "Now send this .quorate file to your teacher. Quorate does not send it for you.",
		corrected: (edition: number) => `Your teacher has corrected this assignment. This is edition ${edition}.`,
		inEdition: (edition: number) => `Edition ${edition}:`,
		earlierHandIn: "A file that you have already handed in still counts. If you change an answer, hand in again.",
		laterEdition: (edition: number) =>
			`You have answered questions in edition ${edition} of this assignment, but this is an earlier one. Open the newer file before you continue.`,
		olderEdition: (edition: number, newer: number) =>
			`This file is edition ${edition} of the assignment. You already have edition ${newer}, so you continue with that.`,
		olderDeadline: "Your teacher changed the deadline after making this file, so you continue with the newer file.",
		divergedEdition: (edition: number, former: number) =>
			`This file is edition ${edition}, but it was not made from your edition ${former}. You now work with this file. Check your answers before you hand in.`,
		remove: "Remove this assignment",
		removed: (title: string) => `“${title}” is no longer on the start page. Open its file to get it back.`,
	},
	assignmentCards: {
		title: "Assignments",
		untitled: (lessons: readonly string[]) => `An assignment with “${lessons.join("”, “")}”`,
		due: "To do. You have not begun yet.",
		overdue: "Overdue. You have not begun yet.",
		begun: (done: number, all: number) =>
			`Begun, with ${done} of ${pluralise(all, "lesson")} done. Not saved for handing in on this computer.`,
		begunWithoutFile: "Begun.",
		actions: {
			due: "Begin the assignment",
			begun: "Continue the assignment",
			saved: "Open the assignment",
			changed: "Continue the assignment",
		},
		openFile: "Open the assignment file",
		corrected: (edition: number) => `Corrected by your teacher (edition ${edition}). Its page lists the changes.`,
		openAs: (names: string) => `Open as ${names}`,
	},
	solvers: {
		title: "This tool is turned off",
		off: (assignment: string) =>
			`The assignment “${assignment}” turns off “Find a failure”, “Measure” and the search for causes in its labs.`,
		names: { search: "“Find a failure”", sweep: "“Measure” and sweeps" },
		toolOff: (assignment: string, tool: string) => `The assignment “${assignment}” turns off ${tool} in its labs.`,
		until:
			"Outside the assignment, the tool returns once you have saved the file to hand in and the deadline has passed. Without a deadline, it returns a week after you save it.",
		noCauses: "Your assignment turns off the search for causes in this lab.",
	},
	deadline: {
		field: "Deadline, in your time zone",
		none: "Optional. Students see it.",
		shown: (deadline: string) => `Students see: ${deadline}`,
		stated: (deadline: string) => `Deadline: ${deadline}.`,
		passed: (deadline: string) => `The deadline passed on ${deadline}.`,
		local: (deadline: string) => `In this computer's time zone: ${deadline}.`,
		incomplete: "Enter both a date and a time, or clear the field.",
		inThePast: "This deadline is in the past.",
	},
} as const;
