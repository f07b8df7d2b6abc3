/**
 * Imports the teacher's edits from texts.csv (the "sheet"), which has one row of points and comment per free-text
 * answer. A row's "target" is the answer that it marks. Importing the same file again changes nothing.
 */

import { QuorateError } from "../../../shared/errors.ts";
import type { MarkedHandIn } from "../../../teaching/assignment/marked-hand-in.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import type { ClassResults } from "../../../teaching/marking/class-results.ts";
import { extraCell } from "../../../teaching/marking/concurrent-edits.ts";
import { areSameTicks } from "../../../teaching/marking/criteria.ts";
import { digestOfAnswer } from "../../../teaching/marking/name-redaction.ts";
import { parseUploader } from "../../../teaching/marking/platform-names.ts";
import { emptyMark, givesPoints, type MarkTarget, type MarkValue } from "../../../teaching/marking/records.ts";
import { uploadId } from "../../../teaching/marking/uploads.ts";
import type { TeacherTables } from "./teacher-store.ts";
import type { TextRow, TextsSheet } from "./texts-file.ts";

type TargetFinder = (row: TextRow) => MarkTarget | undefined;

/**
 * Finds the target of a row that lacks the `mark` column's reference: by file path, or by student name and answer
 * digest if the file has moved.
 */
export function createTargetFinder({ files }: ClassResults, format1Results: readonly MarkedHandIn[]): TargetFinder {
	const currentFiles = files.flatMap(({ file, attempt: { id, result } }) =>
		result === null ? [] : { file, id, result },
	);
	const legacyFiles = format1Results.map((result) => {
		const sameFile = currentFiles.find(
			(candidate) =>
				candidate.result.hash === result.hash && `/${candidate.file}`.endsWith(`/${result.file.normalize("NFC")}`),
		);
		return { file: result.file, id: sameFile?.id ?? uploadId(parseUploader(result.file), result), result };
	});
	return ({ cells }) => {
		const findTargets = (sources: typeof currentFiles): readonly MarkTarget[] =>
			sources
				.flatMap(({ id, result }) =>
					result.questions
						.filter(({ lesson, question }) => lesson === cells.lesson.trim() && question === cells.id.trim())
						.map((mark) => ({
							attempt: id,
							question: qualifiedQuestionId(mark.lesson, mark.question),
							answer: digestOfAnswer(mark),
						})),
				)
				.filter(({ answer }) => cells.text.trim() === "" || answer === cells.text.trim());
		const uniqueTarget = (targets: readonly MarkTarget[]): MarkTarget | undefined =>
			new Set(targets.map(({ attempt }) => attempt)).size === 1 ? targets[0] : undefined;
		return (
			findTargets(legacyFiles.filter(({ file }) => file === cells.file)).at(-1) ??
			uniqueTarget(findTargets(currentFiles.filter(({ file }) => `/${file}`.endsWith(`/${cells.file.trim()}`)))) ??
			uniqueTarget(findTargets(currentFiles.filter(({ result }) => result.student.name === cells.name)))
		);
	};
}

const isEmpty = (value: MarkValue): boolean => !givesPoints(value) && value.comment === "" && value.extra.length === 0;

/**
 * Applies the sheet's edited cells to `before`. A cell that still shows the exported value is not an edit, so importing
 * a stale copy reverts nothing.
 */
function applySheetEdits(
	sheetValue: MarkValue,
	{ exported, before }: { readonly exported: MarkValue; readonly before: MarkValue },
): MarkValue {
	const mergeCell = <Cell>(read: (value: MarkValue) => Cell): Cell =>
		read(read(sheetValue) === read(exported) ? before : sheetValue);
	const extra = [...new Set([...before.extra, ...sheetValue.extra].map(({ column }) => column))]
		.map((column) => ({ column, cell: mergeCell((value) => extraCell(value, column)) }))
		.filter(({ cell }) => cell !== "");
	const { ticks } = areSameTicks(sheetValue.ticks, exported.ticks) ? before : sheetValue;
	return { points: mergeCell(({ points }) => points), comment: mergeCell(({ comment }) => comment), extra, ticks };
}

export interface ImportedRow {
	readonly row: TextRow;
	readonly target: MarkTarget | undefined;
}

interface ImportOptions {
	/** For messages. */
	readonly path: string;
	/** Namespace of this file's rows in the database: the relative path of its folder. */
	readonly scope: string;
	readonly findTarget: TargetFinder;
}

/**
 * @returns the rows that contain teacher input, and warnings
 * @throws QuorateError `usage` if two rows contradict each other
 */
export function importTextsSheet(
	tables: TeacherTables,
	sheet: TextsSheet,
	{ path, scope, findTarget }: ImportOptions,
): { readonly rows: readonly ImportedRow[]; readonly warnings: readonly string[] } {
	const previousImports = tables.entries("imported");
	const warnings = [...sheet.warnings];
	const editedRows = new Map<string, TextRow>();
	const rows = sheet.rows.map((row) => ({
		row,
		target: row.reference?.target ?? (isEmpty(row.value) ? undefined : findTarget(row)),
	}));
	for (const { row, target } of rows) {
		const location = `${path}, row ${row.number} (${row.cells.name || row.cells.file})`;
		if (target === undefined) {
			if (row.cells.points.trim() !== "" || givesPoints(row.value) || row.value.comment !== "")
				warnings.push(`${location} fits no answer. The row is kept, but does not count.`);
			continue;
		}
		const revision = row.reference?.revision ?? "";
		const importKey = `${scope} ${target.attempt} ${target.question} ${revision}`;
		const exported = tables.revision(revision)?.value ?? emptyMark;
		const lastImported = previousImports.get(importKey) ?? exported;
		const sheetValue = sheet.hasTicks ? row.value : { ...row.value, ticks: exported.ticks };
		const after = applySheetEdits(sheetValue, { exported, before: lastImported });
		const { basis: _, ...lastCells } = lastImported;
		if (JSON.stringify(after) === JSON.stringify(lastCells)) continue;
		const keepsTicks = areSameTicks(after.ticks, lastImported.ticks);
		// A second edit of one exported row may come from a colleague's copy of the file, so it conflicts with the first.
		const before = {
			points: after.points === lastImported.points ? lastImported.points : exported.points,
			comment: after.comment === lastImported.comment ? lastImported.comment : exported.comment,
			extra: lastImported.extra,
			ticks: exported.ticks,
		};
		const earlierRow = editedRows.get(importKey) ?? row;
		if (earlierRow.value.points !== null && row.value.points !== null && earlierRow.value.points !== row.value.points)
			throw new QuorateError(
				"usage",
				`${location} and row ${earlierRow.number} give different points for the same answer`,
				{
					advice: "Delete one of the rows.",
				},
			);
		editedRows.set(importKey, row);
		const basis = after.points === lastImported.points && keepsTicks ? undefined : row.reference?.basis;
		const { ticks } = keepsTicks ? exported : after;
		const edit = { target, before, after: { ...after, ticks, ...(basis !== undefined && { basis }) } };
		warnings.push(...tables.edit(edit).map((conflict) => `${location}: ${conflict}`));
		tables.put("imported", importKey, after);
	}
	return { rows: rows.filter(({ row }) => !isEmpty(row.value) || row.cells.id.trim() === ""), warnings };
}
