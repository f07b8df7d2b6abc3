/** Stores the edits that a teacher made in a texts.csv. Importing the same file again changes nothing. */
import type { MarkedHandIn } from "../../shared/assignment/marked-hand-in.ts";
import { questionName } from "../../shared/assignment/questions.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { ClassResults } from "../../shared/marking/class-results.ts";
import { extraCell } from "../../shared/marking/mark-merge.ts";
import { uploaderOf } from "../../shared/marking/platform-names.ts";
import { emptyMark, type MarkTarget, type MarkValue } from "../../shared/marking/records.ts";
import { answerDigest, uploadId } from "../../shared/marking/uploads.ts";
import type { TeacherTables } from "./teacher-store.ts";
import type { TextRow, TextsSheet } from "./texts-file.ts";

type TargetFinder = (row: TextRow) => MarkTarget | undefined;

/** Finds the answer for a row without a reference: by path, or by name and text if the file has moved. */
export function targetFinder({ files }: ClassResults, format1: readonly MarkedHandIn[]): TargetFinder {
	const current = files.flatMap(({ file, attempt: { id, result } }) => (result === null ? [] : { file, id, result }));
	const old = format1.map((result) => {
		const same = current.find((candidate) => candidate.result.hash === result.hash && `/${candidate.file}`.endsWith(`/${result.file.normalize("NFC")}`));
		return { file: result.file, id: same?.id ?? uploadId(uploaderOf(result.file), result), result };
	});
	return ({ cells }) => {
		const targetsIn = (sources: typeof current): readonly MarkTarget[] =>
			sources
				.flatMap(({ id, result }) =>
					result.questions
						.filter(({ lesson, question }) => lesson === cells.lesson.trim() && question === cells.id.trim())
						.map(({ lesson, question, answer }) => ({ attempt: id, question: questionName(lesson, question), answer: answerDigest(answer) })),
				)
				.filter(({ answer }) => cells.text.trim() === "" || answer === cells.text.trim());
		const uniqueTarget = (targets: readonly MarkTarget[]): MarkTarget | undefined =>
			new Set(targets.map(({ attempt }) => attempt)).size === 1 ? targets[0] : undefined;
		return (
			targetsIn(old.filter(({ file }) => file === cells.file)).at(-1) ??
			uniqueTarget(targetsIn(current.filter(({ file }) => `/${file}`.endsWith(`/${cells.file.trim()}`)))) ??
			uniqueTarget(targetsIn(current.filter(({ result }) => result.student.name === cells.name)))
		);
	};
}

const isEmpty = ({ points, comment, extra }: MarkValue): boolean => points === null && comment === "" && extra.length === 0;

/** A cell that still shows the exported value is not an edit, so importing a stale copy reverts nothing. */
function withEdits(typed: MarkValue, { exported, before }: { readonly exported: MarkValue; readonly before: MarkValue }): MarkValue {
	const pick = <Cell>(read: (value: MarkValue) => Cell): Cell => read(read(typed) === read(exported) ? before : typed);
	const extra = [...new Set([...before.extra, ...typed.extra].map(({ column }) => column))]
		.map((column) => ({ column, cell: pick((value) => extraCell(value, column)) }))
		.filter(({ cell }) => cell !== "");
	return { points: pick(({ points }) => points), comment: pick(({ comment }) => comment), extra };
}

export interface ImportedRow {
	readonly row: TextRow;
	readonly target: MarkTarget | undefined;
}

interface ImportOptions {
	/** For messages. */
	readonly path: string;
	/** Identifies the file in the database. */
	readonly scope: string;
	readonly findTarget: TargetFinder;
}

/** @returns the rows that hold anything typed, and warnings @throws QuorateError `usage` if two rows contradict each other */
export function importTexts(
	tables: TeacherTables,
	sheet: TextsSheet,
	{ path, scope, findTarget }: ImportOptions,
): { readonly rows: readonly ImportedRow[]; readonly warnings: readonly string[] } {
	const imported = tables.entries("imported");
	const warnings: string[] = [];
	const edited = new Map<string, TextRow>();
	const rows = sheet.rows.map((row) => ({ row, target: row.reference?.target ?? (isEmpty(row.value) ? undefined : findTarget(row)) }));
	for (const { row, target } of rows) {
		const location = `${path}, row ${row.number} (${row.cells.name || row.cells.file})`;
		if (target === undefined) {
			if (row.cells.points.trim() !== "" || row.value.comment !== "") warnings.push(`${location} fits no answer. The row is kept, but does not count.`);
			continue;
		}
		const revision = row.reference?.revision ?? "";
		const name = `${scope} ${target.attempt} ${target.question} ${revision}`;
		const exported = tables.revision(revision)?.value ?? emptyMark;
		const seen = imported.get(name) ?? exported;
		const after = withEdits(row.value, { exported, before: seen });
		if (JSON.stringify(after) === JSON.stringify(seen)) continue;
		// A second edit of one exported row may come from a colleague's copy of the file, so it conflicts with the first.
		const before = {
			points: after.points === seen.points ? seen.points : exported.points,
			comment: after.comment === seen.comment ? seen.comment : exported.comment,
			extra: seen.extra,
		};
		const earlierRow = edited.get(name) ?? row;
		if (earlierRow.value.points !== null && row.value.points !== null && earlierRow.value.points !== row.value.points)
			throw new QuorateError("usage", `${location} and row ${earlierRow.number} give different points for the same answer`, {
				advice: "Delete one of the rows.",
			});
		edited.set(name, row);
		warnings.push(...tables.edit({ target, before, after }).map((conflict) => `${location}: ${conflict}`));
		tables.put("imported", name, after);
	}
	return { rows: rows.filter(({ row }) => !isEmpty(row.value) || row.cells.id.trim() === ""), warnings };
}
