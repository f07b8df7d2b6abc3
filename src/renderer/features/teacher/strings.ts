/** UI strings for the teachers' screen. */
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
} as const;
