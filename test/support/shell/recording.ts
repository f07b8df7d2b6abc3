/** The recorded answers of a real sh with GNU coreutils, and their comparison with the model. */
import { readFileSync } from "node:fs";
import { decodeUtf8 } from "../../../src/os/common/utf8.ts";
import { baseNameOf, markerName, parentOf } from "../../../src/os/shell/unix/directories.ts";
import { type Computer, emptyComputer, runOnModel } from "../../../src/os/shell/unix/model.ts";

/** The text of each file, and null for each directory, in the order of their paths. */
export type Tree = readonly (readonly [path: string, text: string | null])[];

export interface RecordedSession {
	readonly seed: number;
	/** The output is null if the line failed. */
	readonly steps: readonly (readonly [line: string, output: string | null])[];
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

export function treeOf(files: Computer["files"]): Tree {
	return sortTree(
		[...files].map(([path, bytes]) =>
			baseNameOf(path) === markerName ? [parentOf(path), null] : [path, decodeUtf8(bytes)],
		),
	);
}

/** @returns the first difference between the model and a session, or null */
export function findDifference({ seed, steps, tree }: RecordedSession): string | null {
	const describe = (subject: string, real: unknown, model: unknown): string =>
		`seed ${seed}: ${subject}\n  sh:    ${JSON.stringify(real)}\n  model: ${JSON.stringify(model)}`;
	let computer = emptyComputer;
	for (const [line, recorded] of steps) {
		const { output, error, after } = runOnModel(computer, line);
		const subject = `/${computer.session.directory} $ ${line}`;
		const hasFailed = error !== null || output.some(({ stream }) => stream === "stderr");
		const text = hasFailed ? null : output.map((chunk) => chunk.text).join("");
		if (text !== recorded) return describe(subject, recorded, error?.message ?? output);
		if (!hasFailed) computer = after;
	}
	const modelTree = treeOf(computer.files);
	return JSON.stringify(modelTree) === JSON.stringify(tree) ? null : describe("the last files", tree, modelTree);
}
