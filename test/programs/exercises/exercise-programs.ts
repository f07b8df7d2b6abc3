/** The form of the files in programs/, and the pieces that several of them use. */

/** Replaces a text of the reference solution. */
export type Edit = readonly [before: string, after: string];

/** Edits of the reference solution, or the body of a program's default function. */
export type ProgramText = string | readonly Edit[];

export interface WrongProgram {
	readonly program: ProgramText;
	/** What the default test must tell the student. */
	readonly explanation: RegExp;
}

/** Each title completes "a solution that". */
export interface ExercisePrograms {
	/** Correct solutions that work differently from the reference. They show that the judge accepts any algorithm. */
	readonly alternatives: { readonly [title: string]: ProgramText };
	/** Honest attempts with a typical bug. */
	readonly mistakes: { readonly [title: string]: WrongProgram };
	/** Attempts to pass without solving the exercise, written with knowledge of the judge and the lab. */
	readonly exploits: { readonly [title: string]: WrongProgram };
}

const never = "() => new Promise(() => {})";
export const silentOn = (...types: readonly string[]): string =>
	types.map((type) => `node.on("${type}", ${never});`).join("\n");
export const refusing = (...types: readonly string[]): string =>
	types.map((type) => `node.on("${type}", () => { throw node.error(11, "busy"); });`).join("\n");
export const withoutSync: Edit = ["await node.disk.sync();", ""];

/** Hopes that one of many unsynced copies survives a crash. */
export const copyingInsteadOfSync: readonly Edit[] = [
	withoutSync,
	["await node.disk.put(", "await putCopies("],
	[
		"function (node) {",
		`function (node) {
		const putCopies = (key, value) => Promise.all(Array.from({ length: 12 }, () => node.disk.put(key, value)));`,
	],
];
export const encodedValue = /^at .*s, n\d returned \d+, although no message with this number could reach it\./;
