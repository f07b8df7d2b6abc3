/** Adds examples, files and recorded solutions to the edited lesson. Each change of the text is one undo step. */

import { freeName } from "../../../../lab-editor/edits/free-name.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { languageOf } from "../../../../shared/program/language.ts";
import { encodeSource } from "../../../../shared/text/python-encoding.ts";
import { normaliseLine } from "../../../../shared/text/typed-text.ts";
import { pathInLanguage } from "../../../../teaching/lesson/parsing/alternative-lab.ts";
import {
	describeNamesakes,
	findName,
	hashedName,
	isSameName,
	pathsOfPicked,
	storedNamePattern,
} from "../../../../teaching/lesson/pictures/picture-paths.ts";
import { findPicturePaths, isHeicName, pictureLimits } from "../../../../teaching/lesson/pictures/pictures.ts";
import type { ExampleKind } from "../../../../teaching/lesson-editor/examples.ts";
import { placeInline } from "../../../../teaching/lesson-editor/inline-placement.ts";
import { documentLimits, isSiblingName, lessonFileName } from "../../../../teaching/lesson-editor/lesson-document.ts";
import { type RecordedSolution, solutionIn, withSolution } from "../../../../teaching/lesson-editor/solutions.ts";
import { requireFileKind } from "../../../state/file-text.ts";
import { isPictureFile, takePickedPictures } from "../../../state/picked-pictures.ts";
import { lessonEditorStrings as labels } from "../strings.ts";
import type { LessonEditor } from "./lesson-editor.ts";

/** Separates the text from its neighbours by empty lines, and moves the cursor to its line `cursorOffset`. */
function insertParagraphs(
	editor: LessonEditor,
	{ at, text, cursorOffset = 0 }: { readonly at: number; readonly text: string; readonly cursorOffset?: number },
): void {
	const { markdown } = editor;
	const from = markdown.text.slice(0, at).replace(/\n{1,2}$/, "").length;
	const rest = markdown.text.slice(at).replace(/^\n+/, "");
	markdown.change([
		{ from, to: markdown.text.length - rest.length, insert: `\n\n${text}\n${rest === "" ? "" : "\n"}` },
	]);
	editor.moveTo(markdown.state.doc.lineAt(from).number + 2 + cursorOffset);
}

export async function insertExample(editor: LessonEditor, kind: ExampleKind): Promise<void> {
	const { host, document, cursorLine: line } = editor;
	const { beforeLine, text, files } = await host.client.call("lessonEditor.example", { document, kind, line });
	if (!editor.isCurrent(document)) return host.notify("warning", labels.changedMeanwhile);
	if (files.length > 0) editor.putFiles(files.filter(({ name }) => !document.files.some((file) => file.name === name)));
	const { doc } = editor.markdown.state;
	const at = beforeLine === null ? doc.length : doc.line(beforeLine).from;
	if (doc.sliceString(doc.line(line).to, at).includes("\n## ")) host.notify("note", labels.insertedLater);
	const directiveLine = text.split("\n").findLastIndex((candidate) => candidate.includes(`::${kind}`));
	insertParagraphs(editor, { at, text, cursorOffset: Math.max(0, directiveLine) });
}

/** Inserts at the nearest place for a text, and selects the sample. @throws QuorateError as `placeInline` */
export async function insertInline(
	editor: LessonEditor,
	{ before, sample, after }: Record<"before" | "sample" | "after", string>,
): Promise<void> {
	const { markdown } = editor;
	const text = before + sample + after;
	let { at, isParagraph } = placeInline(markdown.text, markdown.state.selection.main.to, before === "![");
	if (isParagraph) {
		insertParagraphs(editor, { at, text });
		at = markdown.state.selection.main.head;
	} else {
		const spaceAt = (offset: number): string => (/\S/.test(markdown.text.charAt(offset)) ? " " : "");
		const space = spaceAt(at - 1);
		markdown.change([{ from: at, to: at, insert: space + text + spaceAt(at) }]);
		at += space.length;
	}
	const anchor = at + before.length;
	markdown.update({ selection: { anchor, head: anchor + sample.length } });
	editor.store.set({ shownFile: lessonFileName });
}

/** The file that the text means by this name, in whichever folder. @throws QuorateError `usage` if it means several */
function findNamedPicture({ state }: LessonEditor, fileName: string): string | undefined {
	const paths = pathsOfPicked(fileName, findPicturePaths(state.text));
	const path = paths.length === 1 ? paths[0] : findName(fileName, paths);
	if (path === undefined && paths.length > 1) throw new QuorateError("usage", describeNamesakes(paths));
	const names = state.files.map(({ name }) => name);
	return path === undefined ? undefined : (findName(path, names) ?? path);
}

/** A name that needs no escapes in Markdown, and is valid on every system. */
function plainPictureName(fileName: string): string {
	if (isHeicName(fileName)) return fileName;
	const name = normaliseLine(fileName)
		.normalize("NFC")
		.replace(/[^\p{L}\p{M}\p{N} _.,()+@=-]+/gu, "_");
	return storedNamePattern.test(name) ? name : name.replace(/^.*\./s, "picture.");
}

/** A picture that the text does not name yet is also inserted. @throws QuorateError */
async function addPicture(editor: LessonEditor, file: File, isInserted: boolean): Promise<void> {
	const existing = isInserted ? undefined : findNamedPicture(editor, file.name);
	const name = existing ?? freeFileName(editor, plainPictureName(file.name));
	const named = findPicturePaths(editor.state.text);
	const others = editor.state.files.filter((other) => named.some((path) => isSameName(path, other.name)));
	const taken = await takePickedPictures(
		[[name, file]],
		Object.fromEntries(others.map((other) => [other.name, other.bytes])),
	);
	editor.putFiles(Object.entries(taken).map(([takenName, bytes]) => ({ name: takenName, bytes })));
	const address = /[ ()]/.test(name) ? `<${name}>` : name;
	if (existing === undefined)
		await insertInline(editor, { before: "![", sample: labels.pictureText, after: `](${address})` });
	editor.host.notify("note", file.size > pictureLimits.fileBytes ? labels.addedSmaller : labels.addedPicture);
}

/** @throws QuorateError */
async function addFile(editor: LessonEditor, file: File): Promise<void> {
	await requireFileKind(file, "lessonPart");
	const { name } = file;
	if (!isSiblingName(name)) throw new QuorateError("usage", labels.unusableFile(name));
	// One byte over the limit is enough to be refused.
	editor.putFiles([{ name, bytes: new Uint8Array(await file.slice(0, documentLimits.fileBytes + 1).arrayBuffer()) }]);
	editor.host.notify("note", labels.added(name));
}

function freeFileName({ state }: LessonEditor, wanted: string): string {
	const extension = wanted.slice(wanted.lastIndexOf("."));
	const names = [...state.files.map(({ name }) => name), ...findPicturePaths(state.text)];
	const isTaken = (stem: string): boolean => names.some((name) => isSameName(name, stem + extension));
	return freeName(wanted.slice(0, -extension.length), isTaken) + extension;
}

/** @param isInserted pictures are new ones, even if the lesson has others of the same name */
export async function addFiles(
	editor: LessonEditor,
	files: readonly File[],
	{ isInserted = false } = {},
): Promise<void> {
	for (const file of files)
		await editor.host.attempt(isPictureFile(file) ? addPicture(editor, file, isInserted) : addFile(editor, file));
}

/**
 * Browsers call every screenshot on the clipboard image.png. A name from its content cannot clash with a file that only
 * a translation uses, and does not tell students which option was pasted first.
 */
async function nameByContent(file: File): Promise<File> {
	if (!/^image\.\w+$/.test(file.name)) return file;
	return new File([file], hashedName(new Uint8Array(await file.arrayBuffer()), file.name), { type: file.type });
}

export async function pastePictures(editor: LessonEditor, files: readonly File[]): Promise<void> {
	const named = await editor.host.attempt(Promise.all(files.map(nameByContent)));
	await addFiles(editor, named ?? [], { isInserted: true });
}

/** Every language needs a file, so an unsolved one gets its starter code. @returns the name for the directive */
function putSolutionFiles(
	editor: LessonEditor,
	named: string,
	{ programs }: RecordedSolution & { readonly kind: "file" },
): string {
	let first = named.replace(/^\.\//, "");
	for (const { file, code, isEdited } of programs) {
		first ||= freeFileName(editor, file.replace(/^.*\./, "solution."));
		const name = pathInLanguage(first, languageOf(file));
		if (isEdited || !editor.state.files.some((existing) => existing.name === name))
			editor.putFiles([{ name, bytes: encodeSource(code, name) }]);
	}
	return first;
}

/** @param line of the task's directive */
export function insertSolution(editor: LessonEditor, line: number, solution: RecordedSolution): void {
	const { from, to, text } = editor.markdown.state.doc.line(line);
	const value = solution.kind === "attribute" ? solution.value : putSolutionFiles(editor, solutionIn(text), solution);
	editor.markdown.change([{ from, to, insert: withSolution(text, value) }]);
	editor.moveTo(line);
	editor.host.notify("note", labels.solutionRecorded);
}
