/**
 * Recognises Quorate's files by their content, and tells the user where one belongs if it is opened in another place.
 * Validates nothing: a damaged file keeps its kind, so that its reader can name the damage. Pure.
 */
import { QuorateError } from "../errors.ts";

/** Node and browsers both provide it, but this folder is compiled without their types. */
declare const TextDecoder: new (encoding: string) => { decode(bytes: Uint8Array): string };

const openAdvice = "Open it with “Open a file…” on the start page";

/** A hand-in is a session with answers, which only the session's reader can see. */
export const fileKinds = {
	session: { noun: "a session or a hand-in", advice: `${openAdvice}, or with quorate info.` },
	progress: { noun: "a progress file", advice: `${openAdvice}.` },
	archive: { noun: "an archive of a student's work", advice: `${openAdvice}.` },
	assignment: { noun: "an assignment for students", advice: `${openAdvice}, or with quorate assignment work.` },
	key: { noun: "the key of an assignment", advice: "Open it under “For teachers”, or with quorate mark --key." },
	course: { noun: "a course", advice: `${openAdvice}, or with quorate course.` },
	lab: { noun: "a lab", advice: `${openAdvice}, or with quorate run.` },
	lesson: { noun: "a lesson", advice: `${openAdvice}, or with quorate lessons.` },
	page: { noun: "a web page", advice: "Open it in a browser." },
	scormPackage: {
		noun: "a course for a learning platform",
		advice: "Upload it there as a SCORM package. To open the course in Quorate, use its course file.",
	},
	table: { noun: "a table of marks", advice: "Open it in a spreadsheet." },
	progressDatabase: {
		noun: "the progress database of a session folder",
		advice: "Leave it in its folder. To move your work, select “Save progress for another computer…”.",
	},
	marksDatabase: {
		noun: "a teacher's database of marks",
		advice: "Leave it in its folder. Quorate reads it when you mark that class again.",
	},
} as const;
export type FileKind = keyof typeof fileKinds;

/** SQLite's `application_id` of each database: "Quor", "QPRG", "QMRK" and "QARC". */
export const applicationIds = {
	session: 0x51756f72,
	progressDatabase: 0x51505247,
	marksDatabase: 0x514d524b,
	archive: 0x51415243,
} as const;
/** https://www.sqlite.org/fileformat2.html#the_database_header */
const applicationIdOffset = 68;
/** Enough to recognise any file, except a JSON file whose keys were reordered. */
export const headBytes = 65_536;
/** Keys and courses contain assignments, so they come first. */
const jsonKinds = ["course", "key", "assignment", "progress"] as const;

/** Without a byte-order mark, UTF-16 is recognised by the zero half of a leading ASCII character. */
export function detectUnicodeEncoding([first, second]: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
	if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
	if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return "utf-16be";
	return "utf-8";
}

/** @param head at least the first 72 bytes */
export function recogniseDatabase(head: Uint8Array): FileKind | null {
	if (head.length < applicationIdOffset + 4 || String.fromCharCode(...head.subarray(0, 6)) !== "SQLite") return null;
	const id = new DataView(head.buffer, head.byteOffset).getInt32(applicationIdOffset);
	return (Object.entries(applicationIds).find(([, known]) => known === id)?.[0] ?? null) as FileKind | null;
}

/** A ZIP file's first entry has its name after a header of 30 bytes. Ours is the page of the course. */
const isScormPackage = (head: Uint8Array): boolean =>
	/^PK.{28}quorate-course-[0-9a-f]{16}\.html/s.test(String.fromCharCode(...head.subarray(0, 80)));

function recogniseText(text: string): FileKind | null {
	const head = text.slice(0, headBytes).trimStart().replaceAll(/\r\n?/g, "\n");
	// A database or an archive may contain a lab.
	if (head.includes("\0")) return null;
	// After a comment or in a code fence, the file is damaged but keeps its kind.
	if (/^(?:\/\/.*\n|```.*\n)?\{/.test(head))
		return jsonKinds.find((kind) => new RegExp(`"format"\\s*:\\s*"quorate-${kind}"`).test(text)) ?? null;
	if (/^<!doctype html/i.test(head)) return "page";
	if (/^"?name"?[,;\t]"?number"?[,;\t].*left to mark/.test(head)) return "table";
	if (
		/^---[ \t]*\n.*?\n---[ \t]*\n/s.test(head) &&
		/^## /m.test(head) &&
		!/^nodes *:/m.test(head.split("\n---")[0] ?? "")
	)
		return "lesson";
	// A guide may quote a lab.
	return /^shows *:/m.test(head) && /^nodes *:/m.test(head) && !head.includes("\n```") ? "lab" : null;
}

/** @param content the file or its head @returns null for other files */
export function recogniseFile(content: Uint8Array | string): FileKind | null {
	if (typeof content === "string") return recogniseText(content);
	if (isScormPackage(content)) return "scormPackage";
	return recogniseDatabase(content) ?? recogniseText(new TextDecoder(detectUnicodeEncoding(content)).decode(content));
}

export const archiveExtension = ".qarchive";
const kindsByExtension: ReadonlyMap<string, FileKind> = new Map([
	[".quorate", "session"],
	[".yaml", "lab"],
	[".yml", "lab"],
	[".md", "lesson"],
	[".json", "progress"],
	[archiveExtension, "archive"],
]);
export const fileExtensions: readonly string[] = [...kindsByExtension.keys()];

/** For a file whose content is not recognised: the kind whose reader can best say what is wrong with it. */
export const guessKindByName = (name: string): FileKind | null =>
	kindsByExtension.get(name.slice(name.lastIndexOf(".")).toLowerCase()) ?? null;

/** Inputs that are not one kind of file, with the kinds that they accept. */
const otherInputs = {
	answers: { noun: "an answer sheet", accepts: [] },
	design: { noun: "a design", accepts: ["lab"] },
	list: { noun: "a list or a table", accepts: ["table"] },
	lessonPart: { noun: "a lesson, or one of its labs, programs or pictures", accepts: ["lesson", "lab"] },
	program: { noun: "a program", accepts: ["lab", "lesson"] },
	text: { noun: "a text file", accepts: Object.keys(fileKinds).filter((kind) => !(kind in applicationIds)) },
} as const;
export type ExpectedFile = FileKind | keyof typeof otherInputs;

export interface FileExpectation {
	/** For messages. */
	readonly fileName: string;
	readonly expected: ExpectedFile;
}

/** Lets unrecognised files pass. @throws QuorateError `lab-invalid`, which says where the file opens */
export function refuseOtherKind(kind: FileKind | null, { fileName, expected }: FileExpectation): void {
	const input: { readonly noun: string; readonly accepts?: readonly string[] } = { ...fileKinds, ...otherInputs }[
		expected
	];
	if (kind === null || kind === expected || input.accepts?.includes(kind) === true) return;
	const { noun, advice } = fileKinds[kind];
	throw new QuorateError("lab-invalid", `${fileName} is ${noun}, not ${input.noun}`, { advice });
}

/** @throws QuorateError `lab-invalid` if no screen of the window shows this kind */
export function requireOpenable(kind: FileKind, fileName: string): void {
	const { noun, advice } = fileKinds[kind];
	if (
		kind === "page" ||
		kind === "scormPackage" ||
		kind === "table" ||
		kind === "progressDatabase" ||
		kind === "marksDatabase"
	)
		throw new QuorateError("lab-invalid", `${fileName} is ${noun}`, { advice });
}
