/**
 * The export formats for lessons, shared by the command line and the UI. `page` is a printable sheet for the teacher.
 * Pure.
 */

export const lessonFormats = ["page", "moodle", "qti"] as const;
export type LessonFormat = (typeof lessonFormats)[number];

interface LessonFormatInfo {
	readonly summary: string;
	/** File extension, without the leading dot. */
	readonly extension: string;
	readonly mediaType: string;
	readonly isBinary: boolean;
}

export const lessonFormatInfo: { readonly [F in LessonFormat]: LessonFormatInfo } = {
	page: {
		summary: "idea, answers and numbers for the teacher, to print",
		extension: "html",
		mediaType: "text/html",
		isBinary: false,
	},
	moodle: {
		summary: "questions for Moodle (Moodle XML)",
		extension: "moodle.xml",
		mediaType: "application/xml",
		isBinary: false,
	},
	qti: {
		summary: "questions for Canvas and others (QTI 2.1)",
		extension: "qti.zip",
		mediaType: "application/zip",
		isBinary: true,
	},
};
