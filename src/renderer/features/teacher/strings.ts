/** UI strings for the teachers' screen. */
import { pluralise } from "../../../shared/plural.ts";

const keptAnswerQuestion = "This key was corrected earlier, and the lesson still has the old answer.";
const newQuestion = {
	label: "This is a new question",
	effect: "Students are asked again. Earlier answers keep the earlier key.",
};

export const teacherStrings = {
	teacher: {
		title: "For teachers",
		about: "Lessons, courses, assignments and marking",
		lessons: "Lessons",
		select:
			"Select a lesson. You get one sheet to print: its idea, the usual wrong idea, what to discuss, and all answers.",
		preparing: "The lesson is running…",
		print: "Print…",
		savePage: "Save page…",
		moodle: "Questions for Moodle…",
		qti: "Questions for Canvas…",
		qtiAbout: "QTI 2.1, for Canvas and other programs",
		page: (lesson: string) => `Page for teachers: ${lesson}`,
	},
	teaching: {
		title: "Your courses and assignments",
		empty: "Your courses and assignments will be listed here.",
		invalid: (count: number) => `${pluralise(count, "file")} in your library cannot be read`,
		makeCourse: "Make a course",
		openFile: "Open a key or course file…",
		kinds: { course: "Course", assignment: "Assignment" },
		dates: { course: (date: string) => `First date: ${date}`, assignment: (date: string) => `Deadline: ${date}` },
		alsoIn: (titles: readonly string[]) => `also in “${titles.join("”, “")}”`,
		assignmentsOf: (course: string) => `Assignments of “${course}”`,
		assignmentCount: (count: number) => pluralise(count, "assignment"),
		unpublished: "Not published yet",
		unpublishedHere: "Not published from this computer",
		unsaved: "Edits not saved",
		trying: "This is what your students will see.",
		backToList: "Back to your list",
		leavesCourses: (titles: readonly string[]) =>
			`This assignment is in “${titles.join("”, “")}”, and will be taken out.`,
		changed: "Changes not published",
		edit: "Edit",
		editLesson: "Edit the lesson",
		editLessonOf: (title: string) => `Edit the lesson “${title}”`,
		editAssignmentOf: (title: string) => `Edit the assignment “${title}”`,
		try: "Try as a student",
		publish: "Publish",
		mark: "Mark",
		more: "More",
		saveBackup: "Save a backup of key and marks…",
		preparing: (title: string) => `Quorate is preparing “${title}”.`,
		waitFor: (title: string) => `Quorate is still preparing “${title}”. Try again when it has finished.`,
		courseOpened: {
			usual: "The course is in your list.",
			older:
				"This computer has an edition of the course with a higher number. You continue from that one, and the file is not used.",
			diverged:
				"This edition was made separately from the one that you published here. You now continue from the file.",
		},
		copy: {
			open: "Copy for the next term…",
			title: "Copy for the next term",
			about:
				"The copy gets its own assignments, without hand-ins. From now on, edits to their lessons reach only the copy. To correct this term, press Edit beside its assignment.",
			suggestedTitle: (title: string) => `${title} (next term)`,
			weeks: "Move all dates by this many weeks",
			firstDate: (before: string, after: string) => `The first date moves from ${before} to ${after}.`,
			confirm: "Copy the course",
		},
		deleteTitle: (title: string) => `Delete “${title}”?`,
		deletion: {
			course: {
				label: "Delete the course",
				effect:
					"Its lessons, labs and assignments are kept, with their marks, and so are the files that you have saved. Its class list stays only with the assignments that you have begun to mark.",
			},
			assignment: {
				label: "Delete the assignment",
				effect: "Quorate deletes its key, its hand-ins and your marks. Without a backup, you can never mark it again.",
			},
		},
	},
	making: {
		title: "Make an assignment",
		select: "Select lessons and exercises. Students get them without answers.",
		exercise: "Programming exercise",
		designTask: "Design task",
		addCustomLesson: "Add your own lesson…",
		tooLong: (file: string, charsMax: number) =>
			`“${file}” is too long: the limit is ${pluralise(charsMax, "character")}.`,
		ownFilesHint: "Add the lesson with all the files that it needs, also those in subfolders.",
		practiceOnly: "Its answers are in Quorate: for practice only",
		name: "Title",
		seeds: "Different runs",
		groupSize: "Largest group",
		countHints: { seeds: "Each student gets one of them.", groupSize: "With 1, each student hands in alone." },
		sameDesignTest: "Not used for designs: all get the same test.",
		solversOff: "Turn off “Find a failure”, “Measure” and the search for causes.",
		searchOffHint: "If a task gives points, “Find a failure” is off in any case.",
		solversOffHint: "Students can still use them in a second copy of Quorate.",
		optionalStage: ({ heading, title }: { readonly heading: string; readonly title: string }) =>
			`Also assign “${heading}” of “${title}”.`,
		languages: "Language of the programs",
		anyLanguage: "Each student chooses",
		onlyLanguage: (language: string) => `Only ${language}`,
		points: "Points for single questions",
		questionLabel: (question: number, text: string) => `Question ${question}: ${text}`,
		pointsSum: (questions: number, points: number) =>
			`${pluralise(questions, "question")}, ${pluralise(points, "point")} in total`,
		make: "Make the assignment",
		progress: (done: number, total: number) =>
			total === 0 ? "The runs are being tested…" : `${done} of ${total} runs tested`,
		made: (title: string) => `“${title}” is ready. Try it as a student, and then publish it.`,
	},
	correcting: {
		title: "Edit the assignment",
		reviewing: "Looking for changes…",
		needsFile: "Its key does not have this lesson's file. To change the lesson, open that file below.",
		useFile: "Use a corrected lesson file…",
		takeChanges: (lesson: string) => `Include your changes to the lesson “${lesson}”`,
		changesTo: (title: string) => `Changes to “${title}”`,
		sharer: (title: string, courses: readonly string[]) =>
			`“${title}”${courses.length === 0 ? "" : ` in “${courses.join("”, “")}”`}`,
		sharedLesson: (sharers: readonly string[]) =>
			`This lesson is also used by ${sharers.join(" and ") || "another assignment"}. Include the changes only if they are meant for this class too.`,
		questions: "Questions and points",
		actions: {
			assigned: { remove: "Withdraw", include: "Undo" },
			other: { remove: "Leave out", include: "Add" },
		},
		withdrawn: "Withdrawn",
		notAssigned: "Left out",
		leftOut: (count: number) =>
			count === 1
				? "The lesson has a question that students do not get unless you add it."
				: `The lessons have ${count} questions that students do not get unless you add them.`,
		addQuestion: (text: string) => `Add “${text}”`,
		leaving: (texts: readonly string[]) =>
			`You have withdrawn “${texts.join("”, “")}”. Publishing takes ${texts.length === 1 ? "it" : "them"} out of the students' file, and you can then no longer undo that.`,
		draftEffects: "What changes before the first edition",
		pointsOf: (question: string) => `Points of ${question}`,
		effects: "What this means for your students' work",
		lessonIsBehind: (question: string, { inKey, inLesson }: Record<"inKey" | "inLesson", string>) =>
			`The key of “${question}” was corrected to ${inKey}. That counts, but the lesson still says ${inLesson}.`,
		entries: "your edits",
		notSaved: "Your edits to the assignment are not saved yet.",
		hasProblem: "You can save once the problem above is solved.",
		withEntries: "This includes what you entered under “Edit”, but have not saved.",
		discardEntries: "Discard that",
		discard: "Discard what I entered here",
		save: "Save",
		before: {
			try: { title: "Before you try it", withChanges: "Save and try", withoutChanges: "Try without these changes" },
			mark: { title: "Before you mark", withChanges: "Save and mark", withoutChanges: "Mark without these changes" },
		},
	},
	changes: {
		subjects: {
			premise: { same: "Text above", former: "Text before", present: "Text now" },
			question: { same: "Question", former: "Question before", present: "Question now" },
			answer: { same: "Answer", former: "Answer before", present: "Answer now" },
			keptAnswer: { same: "Answer", former: "The key", present: "The lesson" },
			option: { same: "Option", former: "Option before", present: "Option now" },
		},
		answer: {
			question: "The answer has changed. Was the key wrong, or is this a new question?",
			same: { label: "The key was wrong", effect: "The new answer marks all hand-ins, also the earlier ones." },
			other: newQuestion,
		},
		keptAnswer: {
			question: keptAnswerQuestion,
			same: { label: "Keep the corrected key", effect: "Students keep their answers." },
			other: { ...newQuestion, effect: "Students are asked again, and the lesson's answer marks their new answers." },
		},
		keptAnswerOfDraft: {
			question: keptAnswerQuestion,
			same: { label: "Keep the corrected key", effect: "The corrected answer counts." },
			other: { label: "Use the lesson's answer", effect: "The correction no longer counts." },
		},
		question: {
			question: "This question has a new wording, and the same answer.",
			same: { label: "It is the same question", effect: "Students keep their answers." },
			other: newQuestion,
		},
		premise: {
			question: "The text above this question has changed. Does it still mean the same?",
			same: { label: "It is the same question", effect: "Students keep their answers." },
			other: newQuestion,
		},
		option: {
			question: "An option has changed. Does it mean the same as before?",
			same: { label: "It means the same", effect: "Students keep their answers." },
			other: { label: "It is another option", effect: "Students who chose it are asked again." },
		},
	},
	publishing: {
		title: (title: string) => `Publish “${title}”`,
		form: "What your students get",
		forms: {
			file: { name: "A file", about: "Students open it in Quorate.", save: "Save the file…" },
			page: { name: "A web page", about: "Students need only a browser.", save: "Save the page…" },
			platform: { name: "A SCORM package", about: "For a platform such as Moodle.", save: "Save the package…" },
		},
		options: {
			areAnswersOff: "Turn off the answers and tools for teachers",
			reportsCompletion: "Tell the platform when a student has finished all lessons and assignments",
		},
		published: {
			file: (title: string) => `Now give the file of “${title}” to your students.`,
			page: (title: string) => `Now give the page of “${title}” to your students.`,
			platform: (title: string) => `Now upload the package of “${title}” to your learning platform.`,
		},
		checkDownload: "Check that it is in your downloads. If it is missing, press Publish again.",
		setup: {
			open: "Settings for the learning platform",
			title: "Set up the learning platform",
			columns: ["Section", "Setting", "Value", "Why"],
		},
	},
} as const;
