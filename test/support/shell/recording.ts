/** The recorded answers of a real bash with GNU's tools, and their comparison with the model. */
import { readFileSync } from "node:fs";
import { bytesOfText, textOfBytes } from "../../../src/os/common/byte-text.ts";
import { contentSum } from "../../../src/os/common/content.ts";
import { baseNameOf, markerName, parentOf } from "../../../src/os/shell/unix/directories.ts";
import { type Computer, emptyComputer, runOnModel } from "../../../src/os/shell/unix/model.ts";

/** The text of each file, and null for each directory, in the order of their paths. */
export type Tree = readonly (readonly [path: string, text: string | null])[];

/** The words of a message are not compared. */
export type RecordedStep = readonly [
	line: string,
	stdout: string,
	status: number,
	hasMessage: boolean,
	treeSum: number,
];

export interface RecordedSession {
	readonly seed: number;
	readonly steps: readonly RecordedStep[];
	/** After the last step. */
	readonly tree: Tree;
}

/** The first line has the versions of the tools, and each other line one session. */
export const recordingFile = new URL("../../fixtures/coreutils.jsonl", import.meta.url);

export function readRecording(): readonly RecordedSession[] {
	const [, ...sessions] = readFileSync(recordingFile, "utf8").trimEnd().split("\n");
	return sessions.map((line) => JSON.parse(line) as RecordedSession);
}

export function sortTree(tree: Tree): Tree {
	return tree.toSorted(([a], [b]) => (a < b ? -1 : 1));
}

export function sumOfTree(tree: Tree): number {
	return contentSum(bytesOfText(JSON.stringify(tree)));
}

export function treeOf(files: Computer["files"]): Tree {
	return sortTree(
		[...files].map(([path, bytes]) =>
			baseNameOf(path) === markerName ? [parentOf(path), null] : [path, textOfBytes(bytes)],
		),
	);
}

/** @returns the first difference between the model and a session, or null */
export function findDifference({ seed, steps }: RecordedSession): string | null {
	let computer = emptyComputer;
	for (const [line, ...recorded] of steps) {
		const { output, error, status, after } = runOnModel(computer, line);
		const textOf = (wanted: string): string =>
			output.map(({ stream, text }) => (stream === wanted ? text : "")).join("");
		const message = textOf("stderr") + (error?.message ?? "");
		// Two commands can each print a part of one character.
		const stdout = textOfBytes(bytesOfText(textOf("stdout")));
		const actual = [stdout, status, message !== "", sumOfTree(treeOf(after.files))];
		if (JSON.stringify(actual) !== JSON.stringify(recorded))
			return [
				`seed ${seed}: /${computer.session.directory} $ ${line}`,
				`  bash:  ${JSON.stringify(recorded)}`,
				`  model: ${JSON.stringify(actual)} ${JSON.stringify(message)}`,
				`  files: ${JSON.stringify(treeOf(computer.files))}`,
			].join("\n");
		computer = after;
	}
	return null;
}
